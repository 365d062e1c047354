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
	done.unbounded = unbounded
	w.Outage = done.outage
	if !unbounded {
		node, time := variableTerm(0), variableTerm(1)
		w.source = "an outage can undo unsynced writes"
		w.add(Deductive, holds(done.failing, node), holds(w.Now, node, time), holds(w.Outage, node, node, plus(time, 1), Term{Kind: Wildcard}))
	} else if w.Relations[done.outage].Purpose == BuiltinHelper {
		w.Outage = NoRelation
	}
}

// disk is the rewriting of one relation p that is declared with synced by.
type disk struct {
	w             *rewriter
	id            RelID
	x, key        []Term // a variable for each column, and those of the key
	keyTypes      []Type
	unflushed     Literal
	carried, next RelID
}

// unsynced lets an outage reset each key K of p to any state that it has had since the last flush.
// Without a declared key, K is the whole tuple. The loss is applied in the last round before the
// outage, because a node that is down runs no rules:
//
//	p.next(K, V) :- the body of each @next rule for p;
//	p.carried(K, V)@next :- the same bodies, so that it has exactly the stored tuples;
//	p.fresh(K) :- p.next(K, V), notin p.carried(K, _), and it persists until flush(N) holds;
//
//	p.lost(K, V) :- failing(N), notin flush(N), p.next(K, V), p.fresh(K), p.loses(K, V);
//	p(K, V)@next :- the body of each @next rule, notin p.lost(K, _), notin p.reverted(K, _);
//	p(K, V)@next :- p.reverted(K, V);
func (w *rewriter) unsynced(id RelID) {
	d, r := w.newDisk(id), w.Relations[id]
	x := d.x
	fresh := w.helper(id, FreshHelper, d.keyTypes...)
	writes := w.nextRules(id)
	w.add(Deductive, holds(fresh, d.key...), holds(d.next, x...), d.lacksKey(d.carried, x))
	d.keepUntilFlush(holds(fresh, d.key...))
	_, _, lost := d.fault([3]Purpose{UnsyncedHelper, LosesHelper, LostHelper}, []Literal{holds(d.next, x...), holds(fresh, d.key...)})
	undone := []RelID{lost}
	if !w.hasFrame(writes) { // tuples can disappear
		undone = append(undone, d.revert(lost))
	}
	survives := func(tuple []Term) (premises []Literal) {
		for _, relation := range undone {
			premises = append(premises, d.lacksKey(relation, tuple))
		}
		return premises
	}
	stored := append([]Literal{holds(d.next, x...)}, survives(x)...)
	w.add(Inductive, holds(d.carried, x...), stored...)
	for _, i := range writes {
		w.copyRule(i, d.next, Deductive)
		if w.Rules[i].Aggregates() { // its body does not bind the tuple
			rule := w.rule(Inductive, holds(id, x...), stored...)
			rule.Pos, rule.Source = w.Rules[i].Pos, w.Rules[i].Source
			w.Rules[i] = rule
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
			rule.Body = append(rule.Body, d.lacksKey(lost, append(rule.Head.terms(), x[1:]...)))
		}
		for _, reverted := range undone[1:] {
			w.add(Inductive, holds(RelID(i), x[0]), holds(reverted, x...))
		}
	}
}

func (w *rewriter) newDisk(id RelID) *disk {
	d, r := &disk{w: w, id: id, x: w.tuple(id)}, w.Relations[id]
	w.source = "stable " + r.Name + " synced by " + r.SyncedBy + ";"
	flush, _ := w.Lookup(r.SyncedBy)
	node := d.x[0]
	if done := &w.rewritten; done.pauses && !done.legacy { // a paused node does not sync its disk
		syncs := w.helper(id, SyncsHelper, Text)
		w.add(Deductive, holds(syncs, node), holds(flush, node), not(holds(done.paused, node)))
		flush = syncs
	}
	d.unflushed = not(holds(flush, node))
	for i, t := range r.Types {
		if r.Key == nil || slices.Contains(r.Key, i) {
			d.key, d.keyTypes = append(d.key, d.x[i]), append(d.keyTypes, t)
		}
	}
	d.carried, d.next = w.carried(id), w.helper(id, NextHelper)
	return d
}

// lacksKey returns notin relation(K, _) for the key of a tuple.
func (d *disk) lacksKey(relation RelID, tuple []Term) Literal {
	pattern := slices.Repeat([]Term{wildcardTerm}, len(tuple))
	for _, k := range d.key {
		pattern[k.Var] = tuple[k.Var]
	}
	return not(holds(relation, pattern...))
}

// otherValues returns, for each column outside the key, the premises that a relation has a tuple
// with the key of d.x and another value in that column.
func (d *disk) otherValues(relation RelID) (cases [][]Literal) {
	value := variableTerm(len(d.x))
	for i, column := range d.x {
		if !slices.Contains(d.key, column) {
			other := d.lacksKey(relation, d.x)
			other.Kind, other.Atom.Args[i] = Positive, value
			cases = append(cases, []Literal{other, compare(column, NotEqual, value)})
		}
	}
	return cases
}

func (d *disk) keepUntilFlush(l Literal) { d.w.add(Inductive, l, l, d.unflushed) }

// beforeOutage extends premises by those for an outage in the next round without a flush.
func (d *disk) beforeOutage(body ...Literal) []Literal {
	return append(body, holds(d.w.rewritten.failing, d.x[0]), d.unflushed)
}

// lostWrite adds the tuples that a lost write can name, and the fault itself.
func (d *disk) lostWrite(optionsPurpose, inputPurpose Purpose) (options, input RelID) {
	options, input = d.w.helper(d.id, optionsPurpose), d.w.helper(d.id, inputPurpose)
	d.w.Relations[input].Choice = &ChoicePoint{
		Options: d.w.Relations[options].Name, Optional: true, Repeats: failure.Unlimited, Fault: failure.LostWrite, Pos: d.w.Defined(d.id),
	}
	return options, input
}

// fault adds a lost write of the round before an outage, and the tuples that it affects.
func (d *disk) fault(purposes [3]Purpose, body []Literal, unless ...Literal) (options, input, affected RelID) {
	options, input = d.lostWrite(purposes[0], purposes[1])
	affected = d.w.helper(d.id, purposes[2])
	d.w.add(Deductive, holds(options, d.x...), d.beforeOutage(body...)...)
	d.w.add(Deductive, holds(affected, d.x...), append([]Literal{holds(options, d.x...), holds(input, d.x...)}, unless...)...)
	return options, input, affected
}

// revert lets an outage bring back an earlier tuple, and returns the relation of such tuples:
//
//	p.version(K, V) :- p.carried(K, V), and it persists until flush(N) holds;
//	p.reverted(K, V) :- failing(N), notin flush(N), p.version(K, V), notin p.next(K, V), p.reverts(K, V);
func (d *disk) revert(lost RelID) RelID {
	x := d.x
	version, ambiguous := d.w.helper(d.id, VersionHelper), d.w.helper(d.id, AmbiguousHelper, d.keyTypes...)
	d.w.add(Deductive, holds(version, x...), holds(d.carried, x...))
	d.keepUntilFlush(holds(version, x...))
	options, reverts, reverted := d.fault([3]Purpose{RevertibleHelper, RevertsHelper, RevertedHelper},
		[]Literal{holds(version, x...), not(holds(d.next, x...))}, d.lacksKey(lost, x), not(holds(ambiguous, d.key...)))
	for _, other := range d.otherValues(reverts) {
		d.w.add(Deductive, holds(ambiguous, d.key...), append([]Literal{holds(reverts, x...)}, other...)...)
	}
	d.w.add(Inductive, holds(d.id, x...), holds(reverted, x...))
	d.w.add(Inductive, holds(d.carried, x...), holds(reverted, x...))
	if len(d.key) < len(x) && !d.w.rewritten.legacy {
		d.revertSets(options, reverted, d.lacksKey(lost, x), d.lacksKey(reverts, x))
	}
	return reverted
}

// revertSets covers the keys that have several values, before or after the loss. A key can return
// to a single value that it still has among others. To return to several values, a fault marks the
// round in which it has them:
//
//	p.alone(K, V) :- p.carried(K, V), notin p.crowded(K), and it persists until flush(N) holds;
//	p.revertible(K, V) :- p.alone(K, V), p.next(K, W), V != W, failing(N), notin flush(N);
//	p.marked(K, V) :- p.carried(K, V), p.crowded(K), p.carried(K, W), p.durable(K, W), if K has no mark;
//	p.reverted(K, V) :- p.marked(K, V), failing(N), notin flush(N), if no other fault names K;
func (d *disk) revertSets(revertible, reverted RelID, noOtherFault ...Literal) {
	x, stored := d.x, holds(d.carried, d.x...)
	crowded, alone := holds(d.w.helper(d.id, CrowdedHelper, d.keyTypes...), d.key...), holds(d.w.helper(d.id, AloneHelper), x...)
	for _, other := range d.otherValues(d.carried) {
		d.w.add(Deductive, crowded, append([]Literal{stored}, other...)...)
	}
	d.w.add(Deductive, alone, stored, not(crowded))
	d.keepUntilFlush(alone)
	for _, other := range d.otherValues(d.next) {
		d.w.add(Deductive, holds(revertible, x...), d.beforeOutage(slices.Concat([]Literal{alone, holds(d.next, x...)}, other)...)...)
	}

	options, durable := d.lostWrite(VersionHelper, DurableHelper)
	marked, earlier := holds(d.w.helper(d.id, MarkedHelper), x...), d.w.helper(d.id, MarkedHelper)
	d.w.add(Deductive, holds(options, x...), stored, crowded, d.unflushed, d.lacksKey(earlier, x))
	named := d.w.tuple(d.id)
	for i, column := range x {
		if !slices.Contains(d.key, column) {
			named[i] = variableTerm(len(x) + i)
		}
	}
	d.w.add(Deductive, marked, holds(durable, named...), holds(options, named...), stored)
	d.w.add(Deductive, marked, holds(earlier, x...))
	d.w.add(Inductive, holds(earlier, x...), marked, d.unflushed)
	d.w.add(Deductive, holds(reverted, x...), append(d.beforeOutage(marked), noOtherFault...)...)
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
