package waits

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// maxNeeds limits the search for near misses, which a rule that counts down would make endless.
const maxNeeds = 32

// nearMisses returns the first of some attempts, which says what the goal lacks, and one that says why:
// a message that is underway, or else the nearest guard behind the first that state refuses.
func (q *inquiry) nearMisses(attempts []Wait, test Test) (list []Wait) {
	isBehindFirst := func(w Wait) bool { return w.origin == attempts[0].Guard }
	reason := slices.IndexFunc(attempts, func(w Wait) bool { return q.Underway(w.Guard) })
	if reason < 0 {
		reason = slices.IndexFunc(attempts, func(w Wait) bool { return isBehindFirst(w) && q.isRefused(w) })
	}
	if reason < 0 {
		reason = slices.IndexFunc(attempts, isBehindFirst)
	}
	for i, w := range attempts {
		if i == 0 || i == reason {
			w.Test = test
			list = append(list, w)
		}
	}
	return list
}

// isRefused reports whether state stops an attempt, and not only a tuple that has yet to come.
func (q *inquiry) isRefused(w Wait) bool {
	return !w.Guard.IsMissing() || q.History.IsFleeting(w.Guard.Tuple) || q.History.IsReplaced(w.Guard)
}

// closestAttempts lists the attempts to meet the needs of the goal, and then their own, breadth first.
func (q *inquiry) closestAttempts(ctx context.Context) (list []Wait) {
	h, seen := q.History, map[facts.TupleAt]bool{}
	for needs := slices.Clone(q.Needs); len(needs) > 0 && len(seen) < maxNeeds; needs = needs[1:] {
		need := needs[0]
		if seen[timeless(need.Fact)] || h.Constant[need.Relation] || ctx.Err() != nil {
			continue
		}
		seen[timeless(need.Fact)] = true
		if excess, exceeds := h.Excess(need.Fact); exceeds && !need.Ends {
			if h.IsView(need.Relation) { // a stored maximum or minimum has no contributions to remove
				needs = append(needs, from(need.origin, removals(h, []eval.FactID{excess}))...)
			}
			continue
		}
		for _, b := range q.attemptsFor(need) {
			w, ok := q.waitAt(b, q.nearestGuard(b))
			if need.origin != nil && q.countsDown(need, w.Guard) {
				continue
			}
			w.origin = need.origin
			origin := need.origin
			if ok {
				list = append(list, w)
				origin = cmp.Or(origin, w.Guard)
			}
			if w.Guard == nil || q.Underway(w.Guard) || (!ok && h.IsHandler(b.Rule)) {
				continue
			}
			needs = append(needs, from(origin, NeedsOf(h, w.Guard))...)
		}
		if need.Ends {
			for _, ending := range h.Endings(need.Fact) {
				needs = append(needs, Need{Fact: ending, origin: need.origin})
			}
		}
	}
	return list
}

// countsDown reports whether an attempt at a past value of a counter needs another past value, which says
// nothing new. The guard may be nil.
func (q *inquiry) countsDown(need Need, g *facts.Guard) bool {
	ofCounter := g != nil && g.IsMissing() && g.Tuple.Relation == need.Relation
	return ofCounter && q.History.IsPast(need.Fact) && q.History.IsPast(g.Tuple)
}

// from sets the origin of some needs.
func from(origin *facts.Guard, needs []Need) []Need {
	for i := range needs {
		needs[i].origin = origin
	}
	return needs
}

// attemptsFor returns the closest attempt of each rule and node to meet a need, the closest first.
func (q *inquiry) attemptsFor(need Need) (list []facts.Binding) {
	h := q.History
	try := func(rules []*datalog.Rule, head datalog.Fact) {
		for i := range rules {
			for _, node := range h.Run.Nodes() {
				attempts := q.attemptsAt(node, rules[i:i+1], head)
				isOwn := node == h.NodeOf(head) && !h.Sent[head.Relation]
				if len(attempts) > 0 && (isOwn || q.isInvolved(attempts[0])) {
					list = append(list, attempts[0])
				}
			}
		}
	}
	if need.Ends {
		try(h.Deleters(need.Relation), need.Fact)
	} else {
		try(h.Derivers(need.Relation), need.Fact)
	}
	if need.Ends && h.Program.Relations[need.Relation].Key != nil {
		rewrites := func(r *datalog.Rule) bool { return h.OnlyWrites(r, need.Fact) }
		try(slices.DeleteFunc(h.Writers(need.Relation), rewrites), h.KeyPattern(need.Fact))
	}
	slices.SortStableFunc(list, q.closerFirst)
	return list
}

// attemptsAt returns the failed attempts of a live node at a head in the last turn, the closest first.
func (q *inquiry) attemptsAt(node string, rules []*datalog.Rule, head datalog.Fact) (list []facts.Binding) {
	for _, rule := range rules {
		for _, time := range q.lastTurn() {
			if rule.Timing != datalog.Deductive {
				time++
			}
			if q.isLive(node) {
				list = append(list, q.History.FailedAttemptsAt(node, rule, facts.At(head, time))...)
			}
		}
	}
	slices.SortStableFunc(list, q.closerFirst)
	return list
}

// closerFirst orders attempts by their failures. Of equally many, a missing event is the most remote.
func (q *inquiry) closerFirst(a, b facts.Binding) int {
	distance := func(b facts.Binding) int {
		if slices.ContainsFunc(b.Failed, func(i int) bool { return q.History.Awaits(b.Rule.Body[i]) }) {
			return 2*len(b.Failed) + 1
		}
		return 2 * len(b.Failed)
	}
	return distance(a) - distance(b)
}

// isInvolved reports whether the node of an attempt has state for it, or has ever had a relation that
// it lacks. A rule that does not name its node can be tried at every node, but most have no part in it.
func (q *inquiry) isInvolved(b facts.Binding) bool {
	h := q.History
	g := q.guardOf(b)
	if g != nil && (g.Option != nil || q.Underway(g)) {
		return true
	}
	if g != nil { // it may be inside a view
		b.Premises = slices.Concat(b.Premises, g.Attempt.Premises)
	}
	if b.Rule.Location.Kind == datalog.Constant {
		return true
	}
	isState := func(f eval.FactID) bool {
		return h.IsSource(h.Run.Relation(f)) && !h.Program.BuiltIn(h.Run.Relation(f))
	}
	hasHad := func(literal int) bool {
		if b.Rule.Body[literal].Kind != datalog.Positive {
			return true
		}
		local := b.Atom(literal)
		clear(local.Args[1:])
		_, held := h.LastHeld(facts.At(local, b.Time+1))
		return held
	}
	return slices.ContainsFunc(h.WithPremises(b.Premises), isState) || slices.ContainsFunc(b.Failed, hasHad)
}

// nearestGuard is guardOf, but prefers a value that the node is past. The other premises of the attempt,
// such as a message, would not help.
func (q *inquiry) nearestGuard(b facts.Binding) *facts.Guard {
	for _, literal := range b.Failed {
		if g := q.History.Guard(b, literal); g != nil && g.IsMissing() && q.History.IsPast(g.Tuple) {
			return g
		}
	}
	return q.guardOf(b)
}

// guardOf returns the option that an attempt passes over, or else its first failure behind the views.
func (q *inquiry) guardOf(b facts.Binding) *facts.Guard {
	h := q.History
	if g := h.PassedOver(b, 0); g != nil {
		return g
	}
	head, _ := h.Source(b.Group())
	return h.DeepGuard(b, b.Failed[0], 0, func(g *facts.Guard) bool {
		circular := g.IsMissing() && facts.Covers(head, g.Tuple)
		return !circular && (!h.AwaitsEvent(g) || h.Sent[g.Tuple.Relation])
	})
}

// NeedsOf returns the tuple that a guard lacks, or the stored ones by which it fails.
func NeedsOf(h *facts.History, g *facts.Guard) (list []Need) {
	obstacles := g.Operands
	for _, f := range h.Outstanding(g) {
		list = append(list, Need{Fact: f})
	}
	switch {
	case g.IsMissing():
		return []Need{{Fact: g.Tuple}}
	case g.Counted != datalog.NoRelation && g.NeedsMore():
		return append(list, Need{Fact: g.Count.Source})
	case g.Kind == datalog.Negative:
		obstacles = h.Find(g.Tuple)
	}
	return append(list, removals(h, obstacles)...)
}

// removals returns the stored tuples among and behind some facts, as needs to end them.
func removals(h *facts.History, obstacles []eval.FactID) (list []Need) {
	for _, f := range h.WithPremises(obstacles) {
		if h.Stored[h.Run.Relation(f)] {
			list = append(list, Need{Fact: h.Run.Fact(f), Ends: true})
		}
	}
	return list
}
