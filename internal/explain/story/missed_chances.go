package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// MissedChances returns the events that failed to change the state behind a wait, unless a wait restates
// them, and the writes by which they fail.
func (s *Story) MissedChances(wait *Step) (list []*Step) {
	b := s.builder
	for _, refusal := range b.missedChances(wait) {
		if slices.ContainsFunc(s.Waits, refusal.restates) {
			continue
		}
		list = append(list, refusal)
		if refusal.Guard != nil {
			list = append(list, b.writesIn(b.guardReads(refusal.Guard))...)
		}
	}
	return list
}

// missedChances returns the last event that fails to change the state behind a wait, and the last
// one that ignores its message or the answer that is sent instead. A missing rule has no guard, so
// these are its only trace.
func (b *builder) missedChances(wait *Step) (list []*Step) {
	addLast := func(refusals []*Step, since int) {
		refusals = slices.DeleteFunc(refusals, func(s *Step) bool {
			return s.Trigger == nil || s.Time < since || s.restates(wait)
		})
		if len(refusals) == 0 {
			return
		}
		last := slices.MaxFunc(refusals, func(p, q *Step) int { return p.Time - q.Time })
		if first := b.firstLike(last); first.Time >= since {
			last = first
		}
		list = append(list, last)
	}
	written := 0
	for _, s := range b.writesIn(b.guardReads(wait.Guard)) {
		written = max(written, s.Tuple.Time)
	}
	var unchanged, ignored []*Step
	for _, f := range b.obstacles(wait.Guard) {
		unchanged = append(unchanged, slices.DeleteFunc(b.refusalsOf(f), b.isOvercome)...)
	}
	for _, m := range b.Messages {
		awaited := wait.Guard.IsMissing() && facts.Covers(wait.Guard.Tuple, m.Tuple)
		sameLink := m.Node == wait.Node && m.To == b.NodeOf(wait.Tuple)
		if awaited || (sameLink && m.Tuple.Relation == wait.Tuple.Relation) {
			ignored = append(ignored, b.refusedIn[m]...)
		}
	}
	addLast(unchanged, written)
	addLast(slices.DeleteFunc(ignored, func(s *Step) bool { return !s.Refusal().Ignored }), 0)
	return list
}

// obstacles returns the tuple that a guard lacks or counts, and the stored ones by which it fails.
func (b *builder) obstacles(g *facts.Guard) (list []datalog.Fact) {
	var read []eval.FactID
	switch {
	case g.IsMissing():
		return []datalog.Fact{g.Tuple}
	case g.Counted != datalog.NoRelation:
		return []datalog.Fact{g.Count.Source}
	case g.Kind == datalog.Negative:
		read = b.Find(g.Tuple)
	}
	for _, f := range b.WithPremises(slices.Concat(read, g.Operands)) {
		if b.Stored[b.Run.Relation(f)] {
			list = append(list, b.Run.Fact(f))
		}
	}
	return list
}

// restates reports whether a refusal is of the same node and rule as a wait.
func (s *Step) restates(wait *Step) bool {
	sameRule := func(g *facts.Guard) bool { return g.Attempt.Rule.Pos == wait.Guard.Attempt.Rule.Pos }
	return s.Node == wait.Node && (s.failsAt(wait.Guard) || slices.ContainsFunc(s.guards(), sameRule))
}
