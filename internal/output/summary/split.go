package summary

import "strings"

// Split is a writer that keeps the headline of a verdict apart from the sections below it, so that a command
// can print the headline before it has computed the cause, or has looked beyond the bounds.
type Split struct {
	text     strings.Builder
	headline int // its length
}

// Write implements io.Writer. It never fails.
func (s *Split) Write(p []byte) (int, error) { return s.text.Write(p) }

// EndHeadline marks the text so far as the headline.
func (s *Split) EndHeadline() { s.headline = s.text.Len() }

// Parts returns the headline, which is "" if none was marked, and the remaining text.
func (s *Split) Parts() (headline, rest string) {
	return s.text.String()[:s.headline], s.text.String()[s.headline:]
}
