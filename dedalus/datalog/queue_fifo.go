package datalog

// This file keeps the order of FIFO links in a queue. The messages that a node sends to another in one
// round form a batch, in which they have no order.
//
// Invariant: the network delivers the batches of a link in order, although several can arrive together.
// The smallest send time that waits is therefore the head of the link. The time 0 marks a message outside
// that order, which neither waits for others nor holds them up.

// inOrder reports whether the messages of a relation keep the order of their links.
func (q *queueing) inOrder(b *inbox) bool { return q.fifo && !b.gathered }

// unordered returns the premises under which an arriving message loses its send time,
// and whether that is possible.
func (q *queueing) unordered(b *inbox) (premises []Literal, possible bool) {
	if q.inOrder(b) && q.duplicates {
		return []Literal{q.shared("duplicate", sender, stamp)}, true
	}
	return nil, !q.inOrder(b) && !q.keepsCopies(b)
}

// original returns the premises that a message arrives and is no duplicate.
func (q *queueing) original(arrives Literal) []Literal {
	if q.duplicates {
		return []Literal{arrives, not(q.shared("duplicate", sender, stamp))}
	}
	return []Literal{arrives}
}

// orderLinks makes only the oldest batch of each link eligible:
//
//	pending(N, S, T) :- p.waiting(X, S, T), T > 0;
//	behind(N, S, T) :- pending(N, S, T), pending(N, S, U), U < T;
//	p.eligible(X, S, T) :- p.waiting(X, S, T), notin behind(N, S, T);
func (q *queueing) orderLinks(b *inbox) {
	m := b.message()
	pending, behind := q.shared("pending", sender, stamp), q.shared("behind", sender, stamp)
	q.add(Deductive, pending, holds(b.waiting, m...), compare(stamp, Greater, unstamped))
	q.add(Deductive, holds(q.marking(b, EligibleHelper), m...), holds(b.waiting, m...), not(behind))
	if !q.copies {
		q.mergeRetransmissions(b)
	}
	if q.ordering {
		return
	}
	q.ordering = true
	q.add(Deductive, behind, pending, q.shared("pending", sender, older), compare(older, Less, stamp))
	if q.duplicates {
		q.detectDuplicates()
	}
}

// mergeRetransmissions drops a message that was sent at T if a copy from time U is still there, unless a
// message that is not sent again at T lies between them. Otherwise "lock, unlock, lock" would lose its
// last step.
//
//	p.present(X, S, U) :- p.backlog(X, S, U) or p.arrived(X, S, U);
//	gap(N, S, T, V) :- batch(N, S, T), p.present(X, S, V), V < T, notin p.arrived(X, S, T);
//	separated(N, S, T, U) :- gap(N, S, T, V), p.present(_, S, U), U <= V;
//	p.merged(X, S, T) :- p.arrived(X, S, T), p.present(X, S, U), U < T, notin separated(N, S, T, U);
func (q *queueing) mergeRetransmissions(b *inbox) {
	m := b.message()
	arrives, batch := holds(b.arrived, m...), q.shared("batch", sender, stamp)
	present := func(time Term) Literal { return holds(q.marking(b, PresentHelper), enveloped(b.tuple, time)...) }
	gap, separated := q.shared("gap", sender, stamp, barrier), q.shared("separated", sender, stamp, older)
	q.add(Deductive, batch, arrives)
	q.add(Deductive, present(stamp), holds(b.backlog, m...), compare(stamp, Greater, unstamped))
	q.add(Deductive, present(stamp), q.original(arrives)...)
	q.add(Deductive, gap, batch, present(barrier), compare(barrier, Less, stamp), not(arrives))
	q.add(Deductive, separated, gap, present(older), compare(older, LessEqual, barrier))
	merged := holds(q.marking(b, MergedHelper), m...)
	q.add(Deductive, merged, arrives, present(older), compare(older, Less, stamp), not(separated))
}

// detectDuplicates marks the batches that are no newer than one that arrived in an earlier round.
// Originals arrive in order, so such a batch can only be a duplicate.
func (q *queueing) detectDuplicates() {
	batch, duplicate := q.shared("batch", sender, stamp), q.shared("duplicate", sender, stamp)
	seen, latest := q.shared("seen", sender, stamp), q.shared("latest", sender, stamp)
	q.w.Relations[latest.Atom.Relation].Purpose = LatestHelper
	q.add(Deductive, seen, batch)
	q.add(Deductive, seen, latest)
	q.add(Inductive, latest, seen).Head.Args[2].Aggregate = Max
	q.add(Deductive, duplicate, batch, q.shared("latest", sender, older), compare(stamp, LessEqual, older))
}
