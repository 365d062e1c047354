package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// closestAttempts returns the attempts to end a wait that fail at the fewest premises, one for each rule
// and node. It returns none if a rule fires, as for a message that is sent but has not arrived yet. The
// remote attempts lack only an option, or belong to a node that has state only for the view that they lack.
func (t *teller) closestAttempts(w *wait) (list, remote []binding) {
	try := func(rules []*datalog.Rule, pattern datalog.Fact) {
		for _, rule := range rules {
			var all, involved []binding
			for _, node := range t.run.Nodes() {
				b, ok := t.lastingAttempt(rule, node, pattern)
				if ok && t.passedOver(b, 0) != nil {
					remote = append(remote, b)
				} else if ok && !t.isFutile(b, w) {
					all = append(all, b)
					if t.isInvolved(b) {
						involved = append(involved, b)
					} else if g := t.lastingGuard(b); g != nil && t.isInvolved(g.attempt) {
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
		try(t.derivers(w.Relation), w.Fact)
	} else {
		try(t.deleters(w.Relation), w.Fact)
		for _, ending := range t.endings(w.Fact) {
			try(t.derivers(ending.Relation), ending)
		}
		if t.program.Relations[w.Relation].Key != nil {
			same := func(r *datalog.Rule) bool { return t.onlyWrites(r, w.Fact) }
			try(slices.DeleteFunc(t.writers(w.Relation), same), t.keyPattern(w.Fact))
		}
	}
	slices.SortStableFunc(list, func(a, b binding) int { return len(a.failed) - len(b.failed) })
	if len(list) == 0 {
		return nil, remote
	}
	fewest := len(list[0].failed)
	if fewest == 0 {
		return nil, nil
	}
	return slices.DeleteFunc(list, func(b binding) bool { return len(b.failed) > fewest }), remote
}

// derivers returns the rules that make new tuples of a source relation.
func (s *schema) derivers(relation datalog.RelID) []*datalog.Rule {
	if s.stored[relation] || s.sent[relation] {
		return s.writers(relation)
	}
	return s.rules[relation]
}

// lastingAttempt returns the closest attempt of a live node at the end of the run: in the last turn of
// the loop, or else in the last round. One that has its messages is closer than any other.
func (t *teller) lastingAttempt(rule *datalog.Rule, node string, pattern datalog.Fact) (best binding, found bool) {
	first, last := t.story.Violated.Time, t.story.Violated.Time
	if loop := t.story.Loop; loop != nil {
		first -= loop.Period
	}
	start, unifies := t.forHead(rule, at(pattern, 2), false)
	if !unifies || rule.Location == nil || t.crashedBefore(node, last+1) ||
		!bind([]datalog.Term{*rule.Location}, []datalog.Value{datalog.String(node)}, start.vars) {
		return best, false
	}
	cost := func(b binding) int {
		if slices.ContainsFunc(b.failed, func(i int) bool { return t.awaits(b.rule.Body[i]) }) {
			return maxFailures + len(b.failed)
		}
		return len(b.failed)
	}
	for start.time = last; start.time >= max(first, 1); start.time-- {
		for _, b := range t.attempts(start, maxFailures) {
			head, _ := t.source(b.group())
			if (!found || cost(b) < cost(best)) && t.possible(b) && agree(head.Args, pattern.Args) {
				best, found = b, true
			}
		}
	}
	return best, found
}

// awaits reports whether a premise needs a message, an input, a timeout or a restart.
func (s *schema) awaits(l datalog.Literal) bool {
	return l.Kind == datalog.Positive && s.isMomentary(l.Atom.Relation)
}

// isFutile reports whether an attempt to end a wait needs an optional input or a restart, on which progress
// cannot rely, a fact that its node was never given, or another tuple of the same relation first.
func (t *teller) isFutile(b binding, w *wait) bool {
	return slices.ContainsFunc(b.failed, func(i int) bool {
		if b.rule.Body[i].Kind != datalog.Positive {
			return false
		}
		missing := b.atom(i)
		if g := t.rootGuard(b, i, 0); g != nil && g.Kind == datalog.Positive {
			missing = g.Tuple
		}
		r := missing.Relation
		return t.purpose(r) == datalog.OccursHelper || t.optional[r] || r == t.program.Boot ||
			t.input[r] && !t.sent[r] && !t.isFleeting(missing) || r == w.Relation && t.nodeOf(missing) == t.nodeOf(w.Fact)
	})
}

// isInvolved reports whether the node of an attempt has state for it, or has ever had the relations that
// it lacks. A rule that does not name its node can be tried at every node, but most have no part in it.
func (t *teller) isInvolved(b binding) bool {
	hasState := slices.ContainsFunc(t.withPremises(b.premises), func(f eval.FactID) bool {
		r := t.run.Relation(f)
		return t.isSource(r) && !t.program.BuiltIn(r) // the rules for a FIFO link read the time
	})
	return hasState || !slices.ContainsFunc(b.failed, func(i int) bool {
		if b.rule.Body[i].Kind != datalog.Positive {
			return false
		}
		local := datalog.Fact{Relation: b.rule.Body[i].Atom.Relation, Time: b.time + 1}
		local.Args = make([]datalog.Value, len(b.rule.Body[i].Atom.Args))
		local.Args[0] = b.atom(i).Args[0]
		_, held := t.lastHeld(local)
		return !held
	})
}

// onlyWrites reports whether a rule can give the key of a tuple no other value.
func (s *schema) onlyWrites(r *datalog.Rule, tuple datalog.Fact) bool {
	key := s.keyPattern(tuple)
	for i, column := range s.headColumns(r, len(tuple.Args)) {
		if isAny(key.Args[i]) && (column.Term.Kind != datalog.Constant || column.Term.Value != tuple.Args[i]) {
			return false
		}
	}
	return true
}

// isFleeting reports whether a missing tuple is a fact that the program gave for an earlier time.
func (t *teller) isFleeting(missing datalog.Fact) bool {
	_, held := t.lastHeld(missing)
	return held && t.input[missing.Relation] && !t.sent[missing.Relation]
}
