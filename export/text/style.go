package text

import (
	"molly/failure"
	"molly/internal/front/render/ansi"
)

// Style configures the output. The zero value is plain text, for files, pipes and tests.
type Style struct {
	Colour bool // use ANSI escape sequences
	Boxes  bool // draw tables with box-drawing characters instead of ASCII
	// EachLoss lists every lost message, instead of summarizing related losses.
	EachLoss bool
}

// faults describes the faults of a scenario in words.
func (s Style) faults(list failure.Scenario) []string {
	if s.EachLoss {
		return list.Describe()
	}
	return list.Summary()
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
