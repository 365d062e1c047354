package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// closestAttempts returns the attempts to end a wait that fail at the fewest premises, one for each rule
// and node. It returns none if a rule fires, as for a message that is sent but has not arrived yet. The
// remote attempts lack only an option, or belong to a node that has state only for the view that they lack.
func (t *teller) closestAttempts(w *wait) (list, remote []facts.Binding) {
	try := func(rules []*datalog.Rule, pattern datalog.Fact) {
		for _, rule := range rules {
			var all, involved []facts.Binding
			for _, node := range t.Run.Nodes() {
				b, ok := t.lastingAttempt(rule, node, pattern)
				if ok && t.PassedOver(b, 0) != nil {
					remote = append(remote, b)
				} else if ok && !t.isFutile(b, w) {
					all = append(all, b)
					if t.isInvolved(b) {
						involved = append(involved, b)
					} else if g := t.lastingGuard(b); g != nil && t.isInvolved(g.Attempt) {
						remote = append(remote, b)
					}
				}
			}
			if involved != nil || len(all) > 1 {
				all = involved
			}
			list = append(list, all...)
		}
	}
	if !w.holds {
		try(t.Derivers(w.Relation), w.Fact)
	} else {
		try(t.Deleters(w.Relation), w.Fact)
		for _, ending := range t.Endings(w.Fact) {
			try(t.Derivers(ending.Relation), ending)
		}
		if t.Program.Relations[w.Relation].Key != nil {
			same := func(r *datalog.Rule) bool { return t.OnlyWrites(r, w.Fact) }
			try(slices.DeleteFunc(t.Writers(w.Relation), same), t.KeyPattern(w.Fact))
		}
	}
	slices.SortStableFunc(list, func(a, b facts.Binding) int { return len(a.Failed) - len(b.Failed) })
	if len(list) == 0 {
		return nil, remote
	}
	fewest := len(list[0].Failed)
	if fewest == 0 {
		return nil, nil
	}
	return slices.DeleteFunc(list, func(b facts.Binding) bool { return len(b.Failed) > fewest }), remote
}

// lastingAttempt returns the closest attempt of a live node at the end of the run: in the last turn of
// the loop, or else in the last round. One that has its messages is closer than any other.
func (t *teller) lastingAttempt(rule *datalog.Rule, node string, pattern datalog.Fact) (best facts.Binding, found bool) {
	first, last := t.story.Violated.Time, t.story.Violated.Time
	if loop := t.story.Loop; loop != nil {
		first -= loop.Period
	}
	start, unifies := t.ForHead(rule, facts.At(pattern, 2), false)
	if !unifies || rule.Location == nil || t.CrashedBefore(node, last+1) ||
		!facts.Bind([]datalog.Term{*rule.Location}, []datalog.Value{datalog.String(node)}, start.Vars) {
		return best, false
	}
	cost := func(b facts.Binding) int {
		if slices.ContainsFunc(b.Failed, func(i int) bool { return t.Awaits(b.Rule.Body[i]) }) {
			return facts.MaxFailures + len(b.Failed)
		}
		return len(b.Failed)
	}
	for start.Time = last; start.Time >= max(first, 1); start.Time-- {
		for _, b := range t.Attempts(start, facts.MaxFailures) {
			head, _ := t.Source(b.Group())
			if (!found || cost(b) < cost(best)) && t.Possible(b) && facts.Agree(head.Args, pattern.Args) {
				best, found = b, true
			}
		}
	}
	return best, found
}

// isFutile reports whether an attempt to end a wait needs an optional input or a restart, on which progress
// cannot rely, a fact that its node was never given, or another tuple of the same relation first.
func (t *teller) isFutile(b facts.Binding, w *wait) bool {
	return slices.ContainsFunc(b.Failed, func(i int) bool {
		if b.Rule.Body[i].Kind != datalog.Positive {
			return false
		}
		missing := b.Atom(i)
		if g := t.RootGuard(b, i, 0); g != nil && g.Kind == datalog.Positive {
			missing = g.Tuple
		}
		r := missing.Relation
		return t.Purpose(r) == datalog.OccursHelper || t.Optional[r] || r == t.Program.Boot ||
			t.Input[r] && !t.Sent[r] && !t.IsFleeting(missing) || r == w.Relation && t.NodeOf(missing) == t.NodeOf(w.Fact)
	})
}

// isInvolved reports whether the node of an attempt has state for it, or has ever had the relations that
// it lacks. A rule that does not name its node can be tried at every node, but most have no part in it.
func (t *teller) isInvolved(b facts.Binding) bool {
	hasState := slices.ContainsFunc(t.WithPremises(b.Premises), func(f eval.FactID) bool {
		r := t.Run.Relation(f)
		return t.IsSource(r) && !t.Program.BuiltIn(r) // the rules for a FIFO link read the time
	})
	return hasState || !slices.ContainsFunc(b.Failed, func(i int) bool {
		if b.Rule.Body[i].Kind != datalog.Positive {
			return false
		}
		local := datalog.Fact{Relation: b.Rule.Body[i].Atom.Relation, Time: b.Time + 1}
		local.Args = make([]datalog.Value, len(b.Rule.Body[i].Atom.Args))
		local.Args[0] = b.Atom(i).Args[0]
		_, held := t.LastHeld(local)
		return !held
	})
}
