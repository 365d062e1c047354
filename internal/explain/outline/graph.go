package outline

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/facts"
)

// graph links the steps of a run to their premises.
type graph struct {
	told    *story.Story
	index   *story.Index
	initial map[*story.Step]bool
	counted map[datalog.RelID]bool
}

func newGraph(s *story.Story) *graph {
	g := &graph{told: s, index: s.Index}
	g.initial = map[*story.Step]bool{}
	g.counted = map[datalog.RelID]bool{}
	for r, relation := range s.Index.Program.Relations {
		g.counted[s.Index.Counted(datalog.RelID(r), relation.Arity()-1)] = true
	}
	delete(g.counted, datalog.NoRelation)
	return g
}

func (g *graph) premises(s *story.Step) (list []*story.Step) {
	for _, c := range g.told.Basis(s) {
		if c.Step != s {
			list = append(list, c.Step)
		}
	}
	if s.Trigger != nil {
		list = appendNew(list, s.Trigger)
	}
	return list
}

// ancestors returns some steps and their transitive premises, except those that seen has. It adds
// them to seen.
func (g *graph) ancestors(steps []*story.Step, seen map[*story.Step]bool) (list []*story.Step) {
	for work := slices.Clone(steps); len(work) > 0; work = work[1:] {
		if s := work[0]; !seen[s] {
			seen[s] = true
			list = append(list, s)
			work = append(work, g.premises(s)...)
		}
	}
	return list
}

// past returns some steps and their ancestors, in time order.
func (g *graph) past(steps []*story.Step) []*story.Step {
	list := g.ancestors(steps, map[*story.Step]bool{})
	slices.SortStableFunc(list, inOrder)
	return list
}

func inOrder(a, b *story.Step) int { return cmp.Or(a.Time-b.Time, cmp.Compare(a.Kind, b.Kind)) }

// isInitial reports whether a step only states a tuple with which the run begins.
func (g *graph) isInitial(s *story.Step) bool {
	if s.Kind != story.Gain || s.Tuple.Time != 1 {
		return false
	}
	if _, known := g.initial[s]; !known {
		g.initial[s] = true // ends a cycle
		g.initial[s] = every(g.premises(s), g.isInitial)
	}
	return g.initial[s]
}

// readable returns the first round in which a rule can read the result of a step.
func readable(s *story.Step) int { return max(s.Time, s.Tuple.Time, s.Message().Arrives) }

// Stops reports whether a step is a crash, an outage or a pause.
func Stops(s *story.Step) bool {
	kinds := []failure.Kind{failure.Crash, failure.Outage, failure.Pause}
	return s.Kind == story.Fault && slices.Contains(kinds, s.Faults[0].Kind)
}

func isReceipt(s *story.Step) bool { return s.Kind == story.Message || s.Kind == story.Handle }

// isInput reports whether a step is an input, or a message that its sender chooses to send.
func isInput(s *story.Step) bool {
	return s.Kind == story.Input || (s.Kind == story.Message && s.IsChosen())
}

func isChoice(s *story.Step) bool {
	return s.Kind == story.Input && s.Faults != nil && s.Faults[0].IsChoice()
}

func isLate(m *story.Step) bool { return m.Late() || m.Message().Delivery.Copy }

// alike reports whether two tuples differ at most in their nodes and times.
func alike(a, b datalog.Fact) bool {
	return a.Relation != datalog.NoRelation && facts.Covers(facts.Unlocated(a), b)
}

func (g *graph) isPart(s *story.Step) bool {
	return s.Tuple.Relation != datalog.NoRelation && g.index.IsPart(s.Tuple.Relation)
}

func (g *graph) isGhost(r datalog.RelID) bool { return g.index.Program.Relations[r].Ghost }

// isState reports whether the nodes of the protocol store a relation.
func (g *graph) isState(r datalog.RelID) bool { return g.index.Stored[r] && !g.isGhost(r) }

// isArrival reports whether a step is a message or an input, or stores one at once.
func (g *graph) isArrival(s *story.Step) bool {
	isEvent := func(c *story.Step) bool { return isReceipt(c) || c.Kind == story.Input }
	if s.Kind != story.Gain || s.Tuple.Time != s.Time {
		return isEvent(s)
	}
	return slices.ContainsFunc(g.premises(s), func(c *story.Step) bool {
		return isEvent(c) && readable(c) == s.Time
	})
}

// enablers returns the premise of a step that comes last, with the others of its relation. They are
// a trigger or a quorum. A deadline that the step waits for comes last, unless an event prompts the step.
func (g *graph) enablers(s *story.Step) []*story.Step {
	causes := slices.DeleteFunc(g.premises(s), g.isInitial)
	if len(causes) == 0 {
		return nil
	}
	isPrompt := func(c *story.Step) bool { return g.isArrival(c) && readable(c) == s.Time }
	if deadlines := g.passedDeadlines(s); len(deadlines) > 0 && !slices.ContainsFunc(causes, isPrompt) {
		return deadlines
	}
	members := map[datalog.RelID]int{}
	for _, c := range causes {
		members[c.Tuple.Relation]++
	}
	negated := map[*story.Step]bool{} // such a premise only keeps another rule from firing
	for _, c := range g.told.Basis(s) {
		negated[c.Step] = c.Absence
	}
	last := slices.MaxFunc(causes, func(a, b *story.Step) int {
		return cmp.Or(
			readable(a)-readable(b),
			prefer(!negated[a], !negated[b]),
			prefer(g.isArrival(a), g.isArrival(b)),
			prefer(a.Kind != story.Input, b.Kind != story.Input),
			prefer(!g.isPart(a), !g.isPart(b)),
			members[a.Tuple.Relation]-members[b.Tuple.Relation],
			prefer(a.Kind != story.Timeout, b.Kind != story.Timeout),
		)
	})
	return filter(causes, func(c *story.Step) bool {
		return c.Tuple.Relation == last.Tuple.Relation && c.Kind == last.Kind
	})
}

// waitsForTimer reports whether a timer determines how long after an enabler a step happens. A deadline
// and a counter of rounds are timers too.
func (g *graph) waitsForTimer(s, enabler *story.Step) bool {
	if s.Kind == story.Timeout || g.told.IsTick(s) || slices.Contains(g.passedDeadlines(s), enabler) {
		return true
	}
	return g.index.Period(s) > 0 && readable(enabler) < s.Time
}

// prefer orders false before true.
func prefer(a, b bool) int {
	switch {
	case a == b:
		return 0
	case a:
		return 1
	}
	return -1
}
