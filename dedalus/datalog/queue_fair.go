package datalog

import "slices"

// A progress property needs a bound on how long a message waits. The bound is as weak as is practical,
// so that it excludes starvation but few other orders. A node works in passes. A pass begins with the
// messages that are left at the end of a round, and ends when it has handled those. Taking a newer
// message is unfair if the pass has already taken a newer message of that relation and sender.
//
// Invariant: every due message still waits, and none is unfair, so a node always has a fair choice.

// Starving returns the relation of the nodes that take a message unfairly in a round, or NoRelation.
// Only an input causes that. If it has a tuple from EFF on, a run need not satisfy pre and post, or the
// default invariant.
func (p *Program) Starving() RelID {
	return RelID(slices.IndexFunc(p.Relations, func(r Relation) bool { return r.Purpose == StarvesHelper }))
}

// limitOvertaking adds the rules of the passes, and returns p.unfair(M):
//
//	unfinished(N) :- p.deferred(M), p.due(M);
//	p.due(M)@next :- p.deferred(M), p.due(M) or notin unfinished(N);
//	p.overtook(N, S)@next :- unfinished(N), p.overtook(N, S) or (p.taken(M), notin p.due(M));
//	p.unfair(M) :- p.eligible(M), p.overtook(N, S), notin p.due(M);
//	starves(N) :- p.taken(M), p.unfair(M);
func (q *queueing) limitOvertaking(b *inbox, eligible Literal) (unfair Literal) {
	m, location := b.message(), q.w.Relations[b.relation].Types[0]
	deferred := holds(b.deferred, m...)
	taken, due := holds(q.marking(b, TakenHelper), m...), holds(q.marking(b, DueHelper), m...)
	overtook := holds(q.declare(b.relation, "overtook", OvertookHelper, []Type{location, Text}), receiver, sender)
	unfinished := q.shared("unfinished")
	q.add(Deductive, unfinished, deferred, due)
	q.add(Inductive, due, deferred, due)
	q.add(Inductive, due, deferred, not(unfinished))
	q.add(Inductive, overtook, overtook, unfinished)
	q.add(Inductive, overtook, taken, not(due), unfinished)

	unfair = holds(q.marking(b, UnfairHelper), m...)
	q.add(Deductive, unfair, eligible, overtook, not(due))
	if location != Text {
		return unfair // no message arrives
	}
	if q.w.Starving() == NoRelation {
		q.declare(b.relation, "starves", StarvesHelper, []Type{Text})
	}
	starves := holds(q.w.Starving(), receiver)
	q.add(Deductive, starves, taken, unfair)
	// Evaluators skip relations that the protocol does not read. This rule derives nothing new.
	q.add(Deductive, unfinished, starves, deferred, due)
	return unfair
}
