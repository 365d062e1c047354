package story

import (
	"context"

	"molly/dedalus/datalog"
)

// Context returns the context of the story. Once it ends, new steps lack their premises.
func (s *Story) Context() context.Context { return s.Index.ctx }

// Basis returns what the rule of a step reads. Unlike Step.Causes, it has no effects of faults.
func (s *Story) Basis(step *Step) []Cause { return s.Index.readsOf(step).causes }

// History returns the changes of a relation that take effect by the time of the violation.
func (s *Story) History(r datalog.RelID) []*Step { return s.Index.changesUntil(r, s.Violated.Time) }

// IsTick reports whether a change only advances a counter or a timer.
func (s *Story) IsTick(step *Step) bool { return s.Index.isTick(step) }

// Length estimates the rows of the cause, and reports whether they make a long run.
func (s *Story) Length() (rows int, long bool) {
	rows = s.rows((*Moment).abridgedSize)
	return rows, rows > longRun
}

// Edit returns the author's changes to the selection.
func (s *Story) Edit() Edit { return s.edit }

// Hides reports whether the author leaves out a step.
func (s *Story) Hides(step *Step) bool { return s.hides(step) && !s.IsKept(step) }
