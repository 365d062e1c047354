package text

import (
	"cmp"

	"molly/internal/explain/cause"
	"molly/internal/explain/outline"
	"molly/internal/explain/wording"
	"molly/internal/output/ansi"
)

// Style configures the output. The zero value is plain text, for files, pipes and tests.
type Style struct {
	Colour bool // use ANSI escape sequences
	Boxes  bool // draw tables with box-drawing characters instead of ASCII
	// Width is the number of columns to which a cause is fitted. It is at most 120, and 0 selects that.
	Width int
}

// widest is the default and the limit of Style.Width.
const widest = 120

// cause writes the cause of a violation, and leaves room to indent it.
func (s Style) cause(c *cause.Cause) string {
	page := s.page(c)
	c.Write(page)
	return page.String()
}

// guesses writes the waits that no rerun confirms, or returns "".
func (s Style) guesses(c *cause.Cause) string {
	page := &wording.Page{Width: s.indentedWidth(), Abbreviations: abbreviations(c.Program)}
	wording.Guesses(c.Story, page)
	return page.String()
}

// outline writes the outline of a long cause, or returns "". The cause may be nil.
func (s Style) outline(c *cause.Cause) string {
	if c == nil {
		return ""
	}
	page := s.page(c)
	if o := outline.OfLong(c.Story); o != nil {
		o.Write(page)
	}
	return page.String()
}

func (s Style) page(c *cause.Cause) *wording.Page {
	paint := map[wording.Emphasis]func(string) string{wording.Fault: s.painter(Doubt), wording.Conflict: s.painter(Bad)}
	return &wording.Page{Width: s.indentedWidth(), Paint: paint, Abbreviations: abbreviations(c.Program)}
}

func (s Style) indentedWidth() int { return min(cmp.Or(s.Width, widest), widest) - len("  ") }

func (s Style) painter(c Colour) func(string) string {
	return func(text string) string { return s.Paint(c, text) }
}

// Colour is a terminal colour, named by its meaning.
type Colour string

// The colours.
const (
	Good  Colour = ansi.Good
	Bad   Colour = ansi.Bad
	Doubt Colour = ansi.Doubt
	Title Colour = "1"
	Faint Colour = "2"
)

// Paint colours a text if the style has colours.
func (s Style) Paint(c Colour, text string) string {
	if !s.Colour {
		return text
	}
	return ansi.Paint(string(c), text)
}
