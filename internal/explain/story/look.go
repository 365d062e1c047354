package story

import (
	"slices"

	"molly/failure"
)

// Look is how the figures of a story present a step.
type Look struct {
	// Again lists the later steps for which this one stands, and Into is the inverse. They are
	// equal unless Varies is set. In that case each number changes by a constant.
	Again  []*Step
	Into   *Step
	Varies bool
	// Period, if not 0, is that of the [Loop] whose first turn has the step.
	Period int
	turns  []*Step // its repetitions in the later turns

	Omitted bool // it is in the run, but not in [Story.Slice]
	Marked  bool // the author or [Story.Against] emphasizes it
	// Hidden is set for a step of the derivation that only connects others, such as a counter's step.
	Hidden bool
	// Aside is set for a change outside the derivation that removes one of its tuples.
	Aside bool

	kept bool // the author or [Story.Against] asks for it, so no figure folds or omits it
}

// Look returns how the figures present a step.
func (s *Story) Look(step *Step) Look {
	if l := s.looks[step]; l != nil {
		return *l
	}
	return Look{Hidden: step.input().absorbed}
}

// look is Look for a caller that may change it.
func (s *Story) look(step *Step) *Look {
	if s.looks[step] == nil {
		s.looks[step] = new(s.Look(step))
	}
	return s.looks[step]
}

// IsMarked reports whether the figures emphasize a step.
func (s *Story) IsMarked(step *Step) bool { return s.Look(step).Marked }

// IsKept reports whether the author or [Story.Against] asks for a step.
func (s *Story) IsKept(step *Step) bool { return s.Look(step).kept }

// AllFaults returns the faults of a step and of those for which it stands.
func (s *Story) AllFaults(step *Step) []failure.Fault {
	faults := slices.Clone(step.Faults)
	for _, later := range slices.Concat(s.Look(step).Again, s.Look(step).turns) {
		faults = append(faults, s.AllFaults(later)...)
	}
	return faults
}

// Representative returns the step that stands for a step in a chart.
func (s *Story) Representative(step *Step) *Step {
	for s.Look(step).Into != nil {
		step = s.Look(step).Into
	}
	return step
}

// separate lets a step stand for itself again. If it is part of a series whose numbers change, it also takes
// over the rest of the series, because a label cannot show a gap.
func (s *Story) separate(step *Step) {
	l := s.look(step)
	if l.Into == nil {
		return
	}
	first := s.look(l.Into)
	if i := slices.Index(first.Again, step); i >= 0 && first.Varies {
		for _, later := range first.Again[i+1:] {
			s.addRepetition(step, later)
		}
		first.Again = first.Again[:i]
	}
	isStep := func(later *Step) bool { return later == step }
	first.Again = slices.DeleteFunc(first.Again, isStep)
	first.turns = slices.DeleteFunc(first.turns, isStep)
	l.Into = nil
}

// addRepetition lets a step stand for a later one.
func (s *Story) addRepetition(first, later *Step) {
	l := s.look(first)
	l.Again = append(l.Again, later)
	l.Varies = l.Varies || !first.hasValuesOf(later)
	s.look(later).Into = first
}
