package verify

import (
	"fmt"
	"slices"

	"molly/dedalus"
)

// The codes of the doubts about a vacuous invariant, and about an unstated network.
const (
	CodeVacuous     = "vacuous"
	CodeLateMessage = "late-message"
)

// Doubt is a warning that can hide a violation, and that no lint:ignore comment suppresses.
type Doubt struct {
	dedalus.Diagnostic
	// Comment states that the spec is meant as written. It belongs on the line of the warning if OnLine is set.
	Comment string
	OnLine  bool
}

// Doubts are the reasons to think that a spec is not the intended one. Vacuous invariants come last.
type Doubts []Doubt

// Pending returns the doubt of a result whose doubts have not been sought.
func Pending() Doubts {
	d := dedalus.Warned("unfinished", "the search for doubts has not run")
	return Doubts{{Diagnostic: d}}
}

// DoubtsIn selects the doubts among some warnings about a program, with the likely causes first.
func DoubtsIn(p *dedalus.Program, warnings dedalus.Diagnostics) (list Doubts) {
	var effects Doubts // an unused relation or a silent node is more often the effect of a mistake than its cause
	for _, d := range p.InOrder(p.Unignored(warnings)) {
		if d.Class() != dedalus.Doubt {
			continue
		}
		comment, onLine := p.IgnoreComment(d)
		if d.Code == CodeLateMessage {
			comment = "// molly: delay=0"
		}
		if d.Pos.IsValid() && d.Code != "unread" {
			list = append(list, Doubt{d, comment, onLine})
		} else {
			effects = append(effects, Doubt{d, comment, onLine})
		}
	}
	return append(list, effects...)
}

// Mistake returns the first doubt that is not about vacuity, or nil. Vacuity leaves the results of the other
// invariants intact, but a mistake can affect them all.
func (list Doubts) Mistake() *Doubt {
	if i := slices.IndexFunc(list, func(d Doubt) bool { return d.Code != CodeVacuous }); i >= 0 {
		return &list[i]
	}
	return nil
}

// Codes returns the distinct codes, in order.
func (list Doubts) Codes() (codes []string) {
	for _, d := range list {
		codes = append(codes, d.Code)
	}
	slices.Sort(codes)
	return slices.Compact(codes)
}

// Describe returns the reason and the remedy of the first doubt, or "".
func (list Doubts) Describe() string {
	if len(list) == 0 {
		return ""
	}
	return list[0].Describe()
}

// Reason names the doubt and its line.
func (d *Doubt) Reason() string {
	text := d.Message
	if d.Code != CodeVacuous && d.Code != "unfinished" && d.Code != CodeLateMessage {
		text = "a warning can hide a violation: " + text
	}
	if d.Pos.IsValid() {
		text += " (" + d.Pos.Short() + ")"
	}
	return text
}

// Place returns where the comment belongs.
func (d *Doubt) Place() string {
	switch {
	case d.OnLine:
		return d.Pos.Short()
	case d.Pos.IsValid():
		return d.Pos.File
	}
	return "the spec"
}

// Describe returns the reason and the remedy, for output that has only one line.
func (d *Doubt) Describe() string {
	return fmt.Sprintf("%s; if that is intended, add `%s` to %s", d.Reason(), d.Comment, d.Place())
}

// Diagnostic converts a warning about a program.
func (w Warning) Diagnostic(p *dedalus.Program) dedalus.Diagnostic {
	if p.Datalog().Without != nil && w.Code != CodeLateMessage && w.Code != "unfinished" {
		w.Hint, w.Fixes = "this may be an effect of --"+dedalus.WithoutKey, nil // the spec as written may need no edit
	}
	return dedalus.Diagnostic{
		Severity: dedalus.Warning, Code: w.Code, Message: w.Text, Pos: w.Pos, Line: p.Line(w.Pos), Width: max(w.Width, 1),
		Notes: w.Notes, Fixes: w.Fixes, Hint: w.Hint, Harmless: w.Harmless,
	}
}
