// Package scope states what a pass covers, assumes and leaves out. The text, HTML and JSON reports
// all render a [Scope], so that none of them claims more than another.
package scope

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
	"molly/internal/tolerance"
)

// Scope is the section "Covered" of a pass.
type Scope struct {
	Lines []Line

	// Parts of Lines, for machine-readable output.
	Assumed       []string
	Cutoffs       []string // see [tolerance.Cutoffs]
	NotCovered    []string // see [tolerance.NotCovered]
	AlsoCovered   []string // see [tolerance.Extent.Beyond]
	CounterLimits []string // of a proof; see [counter.Limits]
}

// Line is one statement of a scope.
type Line struct {
	Caveat  string // a label to highlight before the text, or ""
	Text    string
	Details []string // clauses or commands to list below the text
}

// The values of Line.Caveat.
const (
	note       = "Note:"
	notCovered = "Not covered:"
)

func (s *Scope) add(format string, args ...any) { s.warn("", format, args...) }

func (s *Scope) warn(caveat, format string, args ...any) {
	s.Lines = append(s.Lines, Line{Caveat: caveat, Text: fmt.Sprintf(format, args...)})
}

// detail adds to the last line.
func (s *Scope) detail(format string, args ...any) {
	last := &s.Lines[len(s.Lines)-1]
	last.Details = append(last.Details, fmt.Sprintf(format, args...))
}

// assume adds an assumption of some properties, or of all if none are named.
func (s *Scope) assume(properties, format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	s.Assumed = append(s.Assumed, text)
	if properties == "" {
		s.add("Assumed: %s", text)
	} else {
		s.add("Assumed for %s: %s", properties, text)
	}
}

// exclude ends a scope with the cutoffs and the kinds of faults that it leaves out.
func (s *Scope) exclude(program *datalog.Program, spec failure.Spec, kinds []string) {
	s.NotCovered = kinds
	s.Cutoffs = tolerance.Cutoffs(program, spec)
	if s.Cutoffs != nil {
		s.warn(notCovered, "%s", strings.Join(s.Cutoffs, "; "))
	}
	line := func(advice string, omit func(string) bool) {
		if list := slices.DeleteFunc(slices.Clone(kinds), omit); len(list) > 0 {
			s.warn(notCovered, "%s; see %s", strings.Join(list, ", "), advice)
		}
	}
	line("molly tolerance", tolerance.HasRecipe)
	line("molly help cookbook", func(kind string) bool { return !tolerance.HasRecipe(kind) })
	s.warn(notCovered, "%s", tolerance.OtherSizes)
}
