package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// undelivered returns the lost messages for a pattern that no later message of their sender makes up for.
func (t *builder) undelivered(pattern datalog.Fact) (lost []*Step) {
	delivered := map[arrival]bool{}
	for _, m := range slices.Backward(t.byRelation[pattern.Relation]) {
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

// erasures returns the steps in which an outage takes a tuple of a pattern from its node for good.
func (t *builder) erasures(pattern datalog.Fact) (list []*Step) {
	f, held := t.LastHeld(pattern)
	for _, s := range t.setbacks[pattern.Relation] {
		regained := held && t.Run.Time(f) >= s.Time
		if s.Kind == Loss && facts.Covers(pattern, s.Tuple) && !regained {
			list = append(list, s)
		}
	}
	return list
}

// lastRefused returns the steps in which the rule of a guard has the message that the guard lacks, to no
// effect. Only the last message of each sender counts.
func (t *builder) lastRefused(g *facts.Guard) (list []*Step) {
	if !g.IsMissing() {
		return nil
	}
	seen := map[string]bool{}
	for _, m := range slices.Backward(t.byRelation[g.Tuple.Relation]) {
		if m.Lost() || m.Message().Arrives >= t.end() || seen[m.Node] ||
			!facts.Covers(g.Tuple, m.Tuple) {
			continue
		}
		seen[m.Node] = true
		for _, s := range t.refusedIn[m] {
			if t.isRoutine(s) {
				continue
			}
			if s.Refusal().Ignored || s.Tuple.Relation == t.Served[g.Attempt.Rule.Head.Relation] {
				list = append(list, s)
			}
		}
	}
	return list
}

// firstLike returns the step that stands for a refusal: that of the loop, or else the first equal one,
// since which the node has refused.
func (t *builder) firstLike(refusal *Step) *Step {
	s := t.story.Representative(refusal)
	if t.story.Look(s).Period > 0 || s.Guard == nil {
		return s
	}
	for _, earlier := range t.setbacks[s.Tuple.Relation] {
		equal := earlier.Node == s.Node && earlier.Guard.Key() == s.Guard.Key() &&
			slices.Equal(earlier.Tuple.Args, s.Tuple.Args)
		if equal && earlier.Time < s.Time && !t.isOvercome(earlier) {
			return t.story.Representative(earlier)
		}
	}
	return s
}

// isOvercome reports whether the node of a refusal sends or has its tuple later.
func (t *builder) isOvercome(refusal *Step) bool {
	if t.Sent[refusal.Tuple.Relation] {
		return slices.ContainsFunc(t.byRelation[refusal.Tuple.Relation], func(m *Step) bool {
			return m.Node == refusal.Node && m.Time > refusal.Time && facts.Covers(refusal.Tuple, m.Tuple)
		})
	}
	f, held := t.LastHeld(facts.At(refusal.Tuple, t.story.Violated.Time+1))
	return held && !refusal.Guard.Keeps && t.Run.Time(f) > refusal.Time
}

// stillFails reports whether the state by which an earlier guard fails is the same at the end of the run.
func (t *builder) stillFails(g *facts.Guard) bool {
	last, obstacles := t.end(), g.Operands
	if g.Kind == datalog.Positive {
		return !t.IsMomentary(g.Tuple.Relation) && !t.Has(facts.At(g.Tuple, last))
	}
	if g.Kind == datalog.Negative {
		obstacles = t.Find(g.Tuple)
	}
	return g.Counted == datalog.NoRelation && !slices.ContainsFunc(t.WithPremises(obstacles), func(f eval.FactID) bool {
		r := t.Run.Relation(f)
		ofMessage := t.IsMomentary(r) && !t.Input[r]
		return t.IsSource(r) && !ofMessage && !t.Has(facts.At(t.Run.Fact(f), last))
	})
}
