package story

import (
	"slices"

	"molly/dedalus/datalog"
)

// foldCounting folds the steps of a line whose numbers change. A label has only the first numbers and a count,
// so each step stands for one step of each later moment, without gaps, and its numbers change by a constant.
func (f *folder) foldCounting(l *Line) {
	heads := slices.Clone(l.Steps) // by position in the line, the step that begins the current series
	for _, later := range l.Again {
		unmatched := slices.Clone(later.Steps)
		for k, head := range heads {
			// Steps are matched in order, not by value: if a window slides, its second number becomes its first.
			i := slices.IndexFunc(unmatched, head.resembles)
			if i < 0 {
				continue
			}
			s := unmatched[i]
			unmatched = slices.Delete(unmatched, i, i+1)
			if !s.Conflict && !f.story.IsKept(s) && f.story.continuesSeries(head, s) {
				f.story.addRepetition(head, s)
			} else {
				heads[k] = s
			}
		}
	}
}

// continuesSeries reports whether a step has the next numbers of the series that a first one begins.
func (s *Story) continuesSeries(first, next *Step) bool {
	again := s.Look(first).Again
	if len(again) == 0 {
		return true
	}
	for i, start := range first.Subject().Args {
		if start.Type() != datalog.Integer {
			continue
		}
		stride := again[0].Subject().Args[i].Number() - start.Number()
		if next.Subject().Args[i].Number() != start.Number()+stride*int64(len(again)+1) {
			return false
		}
	}
	return true
}
