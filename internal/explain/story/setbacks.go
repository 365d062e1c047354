package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// undelivered returns the lost messages for a pattern that no later message of their sender makes up for.
func (b *builder) undelivered(pattern datalog.Fact) (lost []*Step) {
	delivered := map[arrival]bool{}
	for _, m := range slices.Backward(b.byRelation[pattern.Relation]) {
		if !m.inRun || !facts.Covers(pattern, m.Tuple) {
			continue
		}
		key := m.sentAs(0)
		if !m.Lost() {
			delivered[key] = true
		} else if (m.Message().Delivery.Lost || m.Message().Unread) && !delivered[key] {
			lost = append(lost, m)
		}
	}
	return lost
}

// firstLike returns the step that stands for a refusal: that of the loop, or else the first equal one,
// since which the node has refused.
func (b *builder) firstLike(refusal *Step) *Step {
	s := b.story.Representative(refusal)
	if b.story.Look(s).Period > 0 || s.Guard == nil {
		return s
	}
	for _, earlier := range b.setbacks[s.Tuple.Relation] {
		equal := earlier.Node == s.Node && earlier.Guard.Key() == s.Guard.Key() &&
			slices.Equal(earlier.Tuple.Args, s.Tuple.Args)
		if equal && earlier.Time < s.Time && !b.isOvercome(earlier) {
			return b.story.Representative(earlier)
		}
	}
	return s
}

// isOvercome reports whether the node of a refusal sends or has its tuple later.
func (b *builder) isOvercome(refusal *Step) bool {
	if b.Sent[refusal.Tuple.Relation] {
		return slices.ContainsFunc(b.byRelation[refusal.Tuple.Relation], func(m *Step) bool {
			return m.Node == refusal.Node && m.Time > refusal.Time && facts.Covers(refusal.Tuple, m.Tuple)
		})
	}
	f, held := b.LastHeld(facts.At(refusal.Tuple, b.story.Violated.Time+1))
	return held && !refusal.Guard.Keeps && b.Run.Time(f) > refusal.Time
}

func refusalAt(steps []*Step, node string, g *facts.Guard) *Step {
	for _, s := range steps {
		if s.Kind != Refusal || s.Node != node {
			continue
		}
		if s.Guard.Key() == g.Key() || (s.Refusal().Ignored && s.failsLike(g)) {
			return s
		}
	}
	return nil
}

// failsLike reports whether any guard of a step is the same premise, or tests the same tuple.
func (s *Step) failsLike(g *facts.Guard) bool {
	return slices.ContainsFunc(s.guards(), func(own *facts.Guard) bool {
		sameTuple := g.Kind != datalog.Comparison && own.Kind == g.Kind && facts.Covers(own.Tuple, g.Tuple)
		return sameTuple || own.Key() == g.Key()
	})
}
