package story

import (
	"molly/eval"
	"molly/internal/facts"
)

// isRenewed reports whether a fact is a view that has held in every round. The messages by which it holds,
// such as the heartbeats of a leader that never changes, only renew the initial state.
func (x *Index) isRenewed(f eval.FactID) bool {
	fact := x.Run.Fact(f)
	r := fact.Relation
	if !x.IsSource(r) || x.Stored[r] || x.Sent[r] || x.Derive(f) == nil || fact.Time == 1 {
		return false
	}
	for time := 1; time < fact.Time; time++ {
		if !x.Has(facts.At(fact, time)) {
			return false
		}
	}
	return true
}

// hideRenewals hides the steps that lead to a violation only through a renewal. A goal keeps them, because
// its cut may be there.
func (b *builder) hideRenewals() {
	matters := map[*Step]bool{}
	var visit func(*Step)
	visit = func(s *Step) {
		if matters[s] {
			return
		}
		matters[s] = true
		for _, c := range s.Causes {
			if !c.renews {
				visit(c.Step)
			}
		}
	}
	for _, c := range b.story.Roots() {
		visit(c.Step)
	}
	for _, s := range b.story.Steps {
		if s.essential {
			visit(s)
		}
	}
	for _, s := range b.story.Steps {
		if !matters[s] {
			b.story.look(s).Hidden = true
		}
	}
}
