package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
)

// The numbers of choices and of quorums per rule that every explanation includes.
const (
	maxChoices = 2
	maxQuorums = 1
)

// explainDecisions marks and adds the steps that decide the violation, besides faults and inputs:
// choices, quorums, events that change nothing, and the rules that fail to derive a missing tuple.
func (s *slicer) explainDecisions() {
	events := s.ranked()
	slices.SortStableFunc(events, func(a, b *event) int { return cmp.Compare(a.distance, b.distance) })
	decisions := map[datalog.Position]int{}
	for _, e := range events {
		at, limit := s.out.Position(e.Step), maxChoices
		if e.votes != nil {
			limit = maxQuorums
		}
		if e.decides && !e.setup && decisions[at] < limit {
			e.guard = true
			decisions[at]++
		}
	}
	s.explainUnchanged(events)
	for _, c := range s.out.Conflict {
		if !c.Holds {
			s.explainMissing(c.Fact)
		}
	}
	for _, e := range s.slice() {
		if e.Kind == StepBlocked && e.guard && !e.internal {
			s.addAlternatives(e)
		}
	}
}

// guardAt records a failed derivation as a step that every explanation includes. It returns nil if
// the tuple holds or has no name in the source program.
func (s *slicer) guardAt(a attempt) *event {
	e := s.blocked(a, guardLevels)
	if e == nil || e.internal {
		return nil
	}
	e.guard = true
	return e
}

// explainMissing adds a failed deductive rule for a required tuple that never held, unless the slice
// has one.
func (s *slicer) explainMissing(pattern datalog.Fact) {
	blocks := func(e *event) bool { return e.Kind == StepBlocked && e.guard && covers(pattern, e.Tuple) }
	if s.state[pattern.Relation] || len(s.timesOf(pattern)) > 0 || slices.ContainsFunc(s.slice(), blocks) {
		return
	}
	for _, rule := range s.writers(pattern.Relation) {
		for _, a := range s.failedAttempts(rule, pattern, nil) {
			if rule.Timing != datalog.Deductive || len(a.missing()) > 0 {
				continue
			}
			if e := s.guardAt(a); e != nil {
				missing := s.missing(pattern)
				missing.causes = append(missing.causes, e)
				return
			}
		}
	}
}

// addAlternatives adds the other rules that could have derived the tuple of a blocked step in the
// same round, each with its failing premises.
func (s *slicer) addAlternatives(blocked *event) {
	done := []datalog.Position{s.out.Position(blocked.Step)}
	for _, rule := range s.writers(blocked.Tuple.Relation) {
		goal := datalog.Fact{Relation: rule.Head.Relation, Args: blocked.Tuple.Args, Time: headTime(rule, blocked.Time)}
		here := func(a *assignment) bool {
			return rule.Location == nil || blocked.Node == "" || a.equate(*rule.Location, datalog.String(blocked.Node), len(rule.Body))
		}
		for _, a := range s.failedAttempts(rule, goal, here) {
			if slices.Contains(done, rule.Pos) || s.program.IsDefault(rule) || !s.isCandidate(a) {
				continue
			}
			if e := s.guardAt(a); e != nil {
				done, s.roots = append(done, rule.Pos), append(s.roots, e)
			}
		}
	}
}

// isCandidate reports whether a failed derivation has its trigger: it lacks no message, input or
// built-in tuple, and has some premise that can change.
func (s *slicer) isCandidate(a attempt) bool {
	for _, pattern := range a.missing() {
		if s.sent(pattern.Relation) || s.static[pattern.Relation] || len(s.rulesOf(pattern.Relation)) == 0 {
			return false
		}
	}
	for _, f := range s.satisfied(a) {
		if r := s.run.Relation(f); !s.static[r] && !s.program.BuiltIn(r) {
			return len(a.missing()) <= 1
		}
	}
	return false
}

// noteQuorum records the members of a count and, if they are nodes, the messages that it counts.
func (s *slicer) noteQuorum(e *event, d derivation) {
	e.counted = s.members(d)
	if !s.areNodes(e.counted) {
		return
	}
	seen := map[*event]bool{nil: true}
	var visit func(reader, store *event)
	visit = func(reader, store *event) {
		for _, r := range reader.reads {
			from := r.from
			if seen[from] {
				continue
			}
			seen[from] = true
			switch {
			case from.IsMessage() && (slices.Contains(e.counted, from.Node) || store == nil):
				e.votes, e.stores = append(e.votes, from), append(e.stores, store)
			case from.View:
				visit(from, store)
			case from.Kind == StepDerived && store == nil:
				visit(from, from)
			}
		}
	}
	visit(e, nil)
	e.decides = e.votes != nil
}

// considerNearest keeps a run without the violation if it lacks fewer steps of the slice than the
// nearest so far.
func (s *slicer) considerNearest(passing *builder) {
	differences := 0
	for _, e := range s.slice() {
		if e.absentFrom(passing) {
			differences++
		}
	}
	if s.nearest == nil || differences < s.differences {
		s.nearest, s.differences = passing, differences
	}
}

// absentFrom reports whether another run lacks the tuple that an event derives.
func (e *event) absentFrom(other *builder) bool {
	return (e.Kind == StepDerived || e.Kind == StepSent) && !other.has(e.Tuple)
}
