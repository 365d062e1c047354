package outline

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// Changes returns the changes of the vocabulary in the order in which they take effect. A claim
// that holds adds its tuple, and any other removes it.
func (o *Outline) Changes() []story.Claim {
	steps := slices.Concat(o.Start, stepsOf(o.Milestones))
	list := filter(o.Effects(steps), func(c story.Claim) bool {
		return slices.Contains(o.Vocabulary, c.Relation)
	})
	slices.SortStableFunc(list, func(a, b story.Claim) int { return a.Time - b.Time })
	return list
}

// Effects returns the tuples that some steps of the outline add and remove, including the later end
// of a view.
func (o *Outline) Effects(steps []*story.Step) (list []story.Claim) {
	for _, s := range filter(steps, (*story.Step).IsChange) {
		if old := s.Change().Old; old != nil {
			list = append(list, story.Claim{Fact: facts.At(*old, s.Tuple.Time)})
		}
		list = append(list, story.Claim{Fact: s.Tuple, Holds: s.Kind == story.Gain})
		if end := o.Until[s]; end > 0 {
			list = append(list, story.Claim{Fact: facts.At(s.Tuple, end)})
		}
	}
	return list
}

// Phases returns the last round of each phase. A phase ends at a conflicting step, or before one
// of its new tuples disappears, so these rounds show every tuple that a milestone adds.
func (o *Outline) Phases() (rounds []int) {
	added := map[int][]datalog.Fact{}
	for _, c := range o.Changes() {
		if c.Holds && c.Time > 1 {
			added[c.Time] = append(added[c.Time], c.Fact)
		}
	}
	conflicts := map[int]bool{o.Story.Violated.Time: true}
	for _, s := range o.Steps() {
		if s.Conflict {
			conflicts[s.Tuple.Time] = true
		}
	}
	var fresh []datalog.Fact
	for time := 1; time <= o.Story.Violated.Time; time++ {
		fresh = append(fresh, added[time]...)
		lasts := func(f datalog.Fact) bool { return o.Story.Index.Has(facts.At(f, time+1)) }
		if conflicts[time] || !every(fresh, lasts) {
			rounds = append(rounds, time)
			fresh = nil
		}
	}
	return rounds
}

// End returns the round in which the view, the operation or the fault that a step begins is over. That
// is after the violation if it lasts, and 0 for any other step.
func (o *Outline) End(s *story.Step) int {
	x, never := o.Story.Index, max(s.Time, o.Story.Violated.Time)+1
	op, isOperation := o.operations[s]
	r := s.Tuple.Relation
	switch {
	case isOperation && op.result != nil:
		return 0
	case isOperation && op.Return != nil:
		return op.Return.Time
	case Stops(s) && s.Faults[0].Until > 0:
		return s.Faults[0].Until
	case isOperation, Stops(s):
		return never
	case s.Kind != story.Gain, !x.IsView(r), x.IsMomentary(r):
		return 0
	}
	end := s.Tuple.Time
	for end < never && (x.Has(facts.At(s.Tuple, end)) || x.IsPaused(s.Node, end)) {
		end++
	}
	return end
}
