package engine

import (
	"unicode/utf16"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// Finding is an error or a warning about a program.
type Finding struct {
	Severity dedalus.Severity `json:"severity"`
	Code     string           `json:"code"`
	Message  string           `json:"message"`
	Hint     string           `json:"hint,omitempty"`
	Place    *Place           `json:"place,omitempty"`
	Notes    []Note           `json:"notes,omitempty"`
	Fixes    []Fix            `json:"fixes,omitempty"` // alternative fixes
}

// Note is a related location of a finding.
type Note struct {
	Message string `json:"message"`
	Place   *Place `json:"place,omitempty"`
}

// Fix is a suggested change. Its edits are in source order.
type Fix struct {
	Title string `json:"title"`
	Edits []Edit `json:"edits"`
}

// Edit replaces a source range.
type Edit struct {
	Place Place  `json:"place"`
	Text  string `json:"text"`
}

// Place is a source range. From and To are offsets in UTF-16 code units, as in JavaScript.
type Place struct {
	File   string `json:"file"`
	Line   int    `json:"line"`
	Column int    `json:"column"`
	From   int    `json:"from"`
	To     int    `json:"to"`
}

// locator converts source positions to Places, caching parsed files.
type locator struct {
	project Project
	texts   map[string]*syntax.File
}

func (p Project) locator() *locator { return &locator{p, map[string]*syntax.File{}} }

// of returns the range of width characters at a position, or nil if the file is unknown.
func (p *locator) of(at datalog.Position, width int) *Place {
	f, known := p.texts[at.File]
	if !known {
		if text, found := p.project.text(at.File); found {
			f = syntax.Parse(at.File, text)
		}
		p.texts[at.File] = f
	}
	if f == nil || !at.IsValid() {
		return nil
	}
	from := f.Offset(at.Line, at.Column)
	to := f.Offset(at.Line, at.Column+width)
	return &Place{at.File, at.Line, at.Column, utf16Len(f.Text[:from]), utf16Len(f.Text[:to])}
}

// utf16Len returns the length of text in UTF-16 code units.
func utf16Len(text string) int {
	n := 0
	for _, c := range text {
		n += utf16.RuneLen(c)
	}
	return n
}

// findings converts diagnostics for the page.
func (p Project) findings(list dedalus.Diagnostics) []Finding {
	at := p.locator()
	out := []Finding{}
	for _, d := range list {
		f := Finding{Severity: d.Severity, Code: d.Code, Message: d.Message, Hint: d.Hint, Place: at.of(d.Pos, d.Width)}
		for _, n := range d.Notes {
			f.Notes = append(f.Notes, Note{n.Text, at.of(n.Pos, 1)})
		}
		for _, change := range d.Fixes {
			if fix, ok := at.fix(change); ok {
				f.Fixes = append(f.Fixes, fix)
			}
		}
		out = append(out, f)
	}
	return out
}

// fix converts a suggested fix. It fails if an edit is in an unknown file.
func (p *locator) fix(change dedalus.Fix) (fix Fix, ok bool) {
	fix.Title = change.Title
	for _, e := range change.Edits {
		place := p.of(e.Pos, e.Width)
		if place == nil {
			return fix, false
		}
		fix.Edits = append(fix.Edits, Edit{*place, e.Text})
	}
	return fix, true
}
