package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/internal/explain/facts"
)

// closestAttempts returns the attempts to end a wait that fail at the fewest premises, one for each rule
// and node. It returns none if a rule fires, as for a message that is sent but has not arrived yet. The
// remote attempts are the other ones that fail.
func (t *builder) closestAttempts(w *wait) (list, remote []facts.Binding) {
	try := func(rules []*datalog.Rule, pattern datalog.Fact) {
		for _, rule := range rules {
			var involved, idle []facts.Binding
			for _, node := range t.Run.Nodes() {
				b, ok := t.lastingAttempt(rule, node, pattern)
				switch {
				case !ok:
				case t.PassedOver(b, 0) != nil:
					remote = append(remote, b)
				case t.isFutile(b):
				case t.needsPredecessor(b, w):
					remote = append(remote, b)
				case t.isInvolved(b):
					involved = append(involved, b)
				default:
					idle = append(idle, b)
				}
			}
			if involved == nil && len(idle) == 1 { // no other node can take this step
				involved, idle = idle, nil
			}
			list = append(list, involved...)
			remote = append(remote, idle...)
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
	fires := func(b facts.Binding) bool { return len(b.Failed) == 0 }
	closest := 0
	for closest < len(list) && !fires(list[0]) && len(list[closest].Failed) == len(list[0].Failed) {
		closest++
	}
	return list[:closest], slices.DeleteFunc(slices.Concat(list[closest:], remote), fires)
}

// attemptsByNode returns the closest attempt of each live node at a missing tuple of post.
func (t *builder) attemptsByNode(post datalog.Fact) (list []facts.Binding) {
	rules := t.Rules[post.Relation]
	for _, rule := range rules {
		start, unifies := t.ForHead(rule, post, false)
		located := slices.IndexFunc(rule.Body, func(l datalog.Literal) bool {
			return l.Kind != datalog.Comparison && !t.Constant[l.Atom.Relation]
		})
		// A rule with a variable in place of a name also matches the tuples of other invariants.
		own := slices.Contains(rules, t.story.Invariant) && constants(rule) >= constants(t.story.Invariant)
		if post.Relation != t.Program.Post || !unifies || !own || located < 0 {
			continue
		}
		for _, node := range t.Run.Nodes() {
			b := start
			b.Vars = slices.Clone(start.Vars)
			here := facts.Bind(rule.Body[located].Atom.Args[:1], []datalog.Value{datalog.String(node)}, b.Vars)
			if !here || t.CrashedBefore(node, post.Time+1) {
				continue
			}
			attempts := slices.DeleteFunc(t.Attempts(b, facts.MaxFailures), func(b facts.Binding) bool {
				return b.Failed == nil || !t.Possible(b)
			})
			if len(attempts) > 0 {
				list = append(list, slices.MinFunc(attempts, facts.CloserFirst))
			}
		}
	}
	return list
}

// lastingAttempt returns the closest attempt of a live node at the end of the run: in the last turn of
// the loop, or else in the last round. One that has its messages is closer than any other.
func (t *builder) lastingAttempt(rule *datalog.Rule, node string, pattern datalog.Fact) (best facts.Binding, found bool) {
	first, last := t.lastTurn()
	start, unifies := t.ForHead(rule, facts.At(pattern, 2), !facts.IsAdditive(rule))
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
	if found {
		best = t.lastRestart(start, t.latestLike(start, best))
	}
	return best, found
}

// missing returns the tuple that a failed positive premise lacks, behind its views.
func (t *builder) missing(b facts.Binding, literal int) (datalog.Fact, bool) {
	if b.Rule.Body[literal].Kind != datalog.Positive {
		return datalog.Fact{}, false
	}
	if g := t.RootGuard(b, literal, 0); g != nil && g.Kind == datalog.Positive {
		return g.Tuple, true
	}
	return b.Atom(literal), true
}

// isFutile reports whether an attempt needs an optional input or a restart, on which progress cannot rely,
// or a fact that its node was never given.
func (t *builder) isFutile(b facts.Binding) bool {
	return slices.ContainsFunc(b.Failed, func(i int) bool {
		f, lacks := t.missing(b, i)
		if !lacks {
			return false
		}
		r := f.Relation
		if t.Sent[r] { // an asynchronous network gives it inputs too, but its sender has the reason
			return false
		}
		neverGiven := t.Input[r] && !t.IsFleeting(f)
		return t.Purpose(r) == datalog.OccursHelper || t.Optional[r] || r == t.Program.Boot || neverGiven
	})
}

// needsPredecessor reports whether an attempt first needs another tuple of the awaited relation, such as
// the previous entry of a log. It moves that premise to the front of the failed ones.
func (t *builder) needsPredecessor(b facts.Binding, w *wait) bool {
	for k, i := range b.Failed {
		f, lacks := t.missing(b, i)
		// A view that merges the stored tuple with new ones has other rules that could end the wait.
		merges := lacks && b.Rule.Body[i].Atom.Relation != w.Relation && !w.holds && facts.Covers(w.Fact, f)
		if lacks && !merges && f.Relation == w.Relation && t.NodeOf(f) == t.NodeOf(w.Fact) {
			b.Failed[0], b.Failed[k] = b.Failed[k], b.Failed[0]
			return true
		}
	}
	return false
}

// isInvolved reports whether the node of an attempt has state for it, or has ever had the relations that
// it lacks. A rule that does not name its node can be tried at every node, but most have no part in it.
func (t *builder) isInvolved(b facts.Binding) bool {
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
