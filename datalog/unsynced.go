package datalog

import (
	"slices"

	"molly/failure"
)

// storage rewrites every relation that is declared with synced by.
func (w *rewriter) storage() {
	done := &w.rewritten
	for i, r := range w.Relations {
		if r.SyncedBy == "" {
			continue
		}
		id := RelID(i)
		if !done.storage {
			done.storage, done.failing = true, w.helper(id, FailingHelper, Text)
			w.builtin(&w.Now, "now", id, Text, Integer)
			w.builtin(&w.Outage, "outage", id, Text, Text, Integer, Integer)
			done.outage = w.Outage
		}
		w.unsynced(id)
	}
}

// defineFailing adds failing(N) :- now(N, T), outage(N, N, T + 1, _). A run of unbounded length
// cannot look up the times of outages, so its environment supplies the relation instead.
func (w *rewriter) defineFailing(unbounded bool) {
	done := &w.rewritten
	if done.unbounded, w.Outage = unbounded, done.outage; !unbounded {
		node, time := variableTerm(0), variableTerm(1)
		w.source = "an outage can undo unsynced writes"
		w.add(Deductive, holds(done.failing, node), holds(w.Now, node, time), holds(w.Outage, node, node, plus(time, 1), Term{Kind: Wildcard}))
	} else if w.Relations[done.outage].Purpose == BuiltinHelper {
		w.Outage = NoRelation
	}
}

// unsynced lets an outage reset each key K of p to any state that it has had since the last flush.
// Without a declared key, K is the whole tuple. The loss is applied in the last round before the
// outage, because a node that is down runs no rules:
//
//	p.next(K, V) :- the body of each @next rule for p;
//	p.carried(K, V)@next :- the same bodies, so that it has exactly the stored tuples;
//	p.version(K, V) :- p.carried(K, V);
//	p.fresh(K) :- p.next(K, V), notin p.carried(K, _);
//	p.version and p.fresh persist until flush(N) holds;
//
//	p.lost(K, V) :- failing(N), notin flush(N), p.next(K, V), p.fresh(K), p.loses(K, V);
//	p.reverted(K, V) :- failing(N), notin flush(N), p.version(K, V), notin p.next(K, V), p.reverts(K, V);
//	p(K, V)@next :- the body of each @next rule, notin p.lost(K, _), notin p.reverted(K, _);
//	p(K, V)@next :- p.reverted(K, V);
func (w *rewriter) unsynced(id RelID) {
	r, x := w.Relations[id], w.tuple(id)
	w.source = "stable " + r.Name + " synced by " + r.SyncedBy + ";"
	flush, _ := w.Lookup(r.SyncedBy)
	unflushed := not(holds(flush, x[0]))
	var key []Term
	var keyTypes []Type
	for i, t := range r.Types {
		if r.Key == nil || slices.Contains(r.Key, i) {
			key, keyTypes = append(key, x[i]), append(keyTypes, t)
		}
	}
	// lacksKey is notin relation(K, _) for the key of a tuple.
	lacksKey := func(relation RelID, tuple []Term) Literal {
		pattern := slices.Repeat([]Term{{Kind: Wildcard}}, len(tuple))
		for _, k := range key {
			pattern[k.Var] = tuple[k.Var]
		}
		return not(holds(relation, pattern...))
	}
	// fault adds the tuples that a fault can affect, the fault, and the tuples that it does affect.
	fault := func(purposes [3]Purpose, body []Literal, unless ...Literal) (input, affected RelID) {
		options, input, affected := w.helper(id, purposes[0]), w.helper(id, purposes[1]), w.helper(id, purposes[2])
		w.Relations[input].Choice = &ChoicePoint{
			Options: w.Relations[options].Name, Optional: true, Repeats: failure.Unlimited, Fault: failure.LostWrite, Pos: w.Defined(id),
		}
		w.add(Deductive, holds(options, x...), append(body, holds(w.rewritten.failing, x[0]), unflushed)...)
		w.add(Deductive, holds(affected, x...), append([]Literal{holds(options, x...), holds(input, x...)}, unless...)...)
		return input, affected
	}

	carried, next, fresh := w.carried(id), w.helper(id, NextHelper), w.helper(id, FreshHelper, keyTypes...)
	writes := w.nextRules(id)
	w.add(Deductive, holds(fresh, key...), holds(next, x...), lacksKey(carried, x))
	w.add(Inductive, holds(fresh, key...), holds(fresh, key...), unflushed)
	_, lost := fault([3]Purpose{UnsyncedHelper, LosesHelper, LostHelper}, []Literal{holds(next, x...), holds(fresh, key...)})
	undone := []RelID{lost}
	if !slices.ContainsFunc(writes, func(i int) bool { return w.Rules[i].isFrame() }) { // tuples can disappear
		version, ambiguous := w.helper(id, VersionHelper), w.helper(id, AmbiguousHelper, keyTypes...)
		w.add(Deductive, holds(version, x...), holds(carried, x...))
		w.add(Inductive, holds(version, x...), holds(version, x...), unflushed)
		reverts, reverted := fault([3]Purpose{RevertibleHelper, RevertsHelper, RevertedHelper},
			[]Literal{holds(version, x...), not(holds(next, x...))}, lacksKey(lost, x), not(holds(ambiguous, key...)))
		for i := range x {
			if !slices.Contains(key, x[i]) {
				other := lacksKey(reverts, x)
				other.Kind, other.Atom.Args[i] = Positive, variableTerm(len(x))
				w.add(Deductive, holds(ambiguous, key...), holds(reverts, x...), other, compare(x[i], NotEqual, variableTerm(len(x))))
			}
		}
		w.add(Inductive, holds(id, x...), holds(reverted, x...))
		w.add(Inductive, holds(carried, x...), holds(reverted, x...))
		undone = append(undone, reverted)
	}
	survives := func(tuple []Term) (premises []Literal) {
		for _, relation := range undone {
			premises = append(premises, lacksKey(relation, tuple))
		}
		return premises
	}
	stored := append([]Literal{holds(next, x...)}, survives(x)...)
	w.add(Inductive, holds(carried, x...), stored...)
	for _, i := range writes {
		if w.copyRule(i, next, Deductive); w.Rules[i].Aggregates() { // its body does not bind the tuple
			w.add(Inductive, holds(id, x...), stored...)
			last := len(w.Rules) - 1
			w.Rules[last].Pos, w.Rules[last].Source = w.Rules[i].Pos, w.Rules[i].Source
			w.Rules[i], w.Rules = w.Rules[last], w.Rules[:last]
		} else {
			rule := w.edit(i)
			rule.Body = append(rule.Body, survives(rule.Head.terms())...)
		}
	}

	// A default applies at the nodes that the helper kept does not list, so that follows the loss.
	for i, h := range w.Relations {
		if h.For != r.Name || h.Purpose != KeptHelper {
			continue
		}
		for _, j := range w.nextRules(RelID(i)) {
			rule := w.edit(j)
			rule.Body = append(rule.Body, lacksKey(lost, append(rule.Head.terms(), x[1:]...)))
		}
		for _, reverted := range undone[1:] {
			w.add(Inductive, holds(RelID(i), x[0]), holds(reverted, x...))
		}
	}
}

// nextRules lists the @next rules of a relation.
func (w *rewriter) nextRules(id RelID) (list []int) {
	for i, r := range w.Rules {
		if r.Head.Relation == id && r.Timing == Inductive {
			list = append(list, i)
		}
	}
	return list
}

// carried returns a stable helper, without rules, for the stored tuples of a relation. It takes
// over the helper of the pause rewriting, which must also reflect a loss.
func (w *rewriter) carried(id RelID) RelID {
	served := w.Relations[id].Name
	i := RelID(slices.IndexFunc(w.Relations, func(h Relation) bool {
		return h.For == served && h.Purpose == CarriedHelper
	}))
	if i == NoRelation {
		i = w.helper(id, CarriedHelper)
		w.Stable = append(w.Stable, i)
	}
	w.Rules = slices.DeleteFunc(w.Rules, func(r Rule) bool { return r.Head.Relation == i })
	return i
}
