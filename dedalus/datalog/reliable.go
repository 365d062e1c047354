package datalog

import (
	"slices"

	"molly/failure"
)

// This file adapts async.go and pool.go to a reliable asynchronous network. Within bounds, a fault
// names the delay of one sending. Runs of any length have no longest delay, so there the pool counts
// the delayed copies of each message instead, or lists them if a queue or a FIFO link tells them apart.

// holdFaults adds the relation of the delays for each relation of messages.
func (w *rewriter) holdFaults() {
	w.rewritten.holds = true
	for id, r := range w.Relations {
		if r.Purpose == LoseHelper {
			w.numberedMessages(RelID(id), HoldHelper)
		}
	}
}

// numberedMessages adds a helper with the columns of a relation of messages, and a number.
func (w *rewriter) numberedMessages(like RelID, purpose Purpose) RelID {
	served, _ := w.Lookup(w.SourceName(like))
	return w.helper(served, purpose, append(slices.Clip(w.Relations[like].Types), Integer)...)
}

// companion returns the first helper with a purpose that has the columns of a relation of messages,
// followed by the given ones.
func (p *Program) companion(of RelID, purpose Purpose, more ...Type) RelID {
	types := slices.Concat(p.Relations[of].Types, more)
	return RelID(slices.IndexFunc(p.Relations, func(h Relation) bool {
		return h.For == p.SourceName(of) && h.Purpose == purpose && slices.Equal(h.Types, types)
	}))
}

// hasStamp reports whether a relation of senders and messages ends with a stamp that separates copies.
func (p *Program) hasStamp(messages RelID) bool {
	served, _ := p.Lookup(p.SourceName(messages))
	return p.rewritten.queues.copies && p.Relations[messages].Arity() > 1+p.Relations[served].Arity()
}

// faultTuple is [rewriter.tuple] as a fault has it. A fault has a time of its own, so its stamp is 0.
func (w *rewriter) faultTuple(messages RelID) []Term {
	x := w.tuple(messages)
	if w.hasStamp(messages) {
		x[len(x)-1] = unstamped
	}
	return x
}

// addHolds lists the delays of a message that can be sent now. Rounds are analyzed in order, so the
// first sending has every delay, and the inputs of a message are adjacent.
func (m *messages) addHolds(lose RelID, name string, args []Value, now int) {
	longest := m.spec.EFF - now - 1
	first, known := m.index[name]
	if !known {
		first = len(m.list)
		m.index[name] = first
		hold := m.program.companion(lose, HoldHelper, Integer)
		if m.program.hasStamp(lose) {
			args = append(slices.Clone(args[:len(args)-1]), unstamped.Value)
		}
		for rounds := 1; rounds <= longest; rounds++ {
			m.list = append(m.list, Input{
				Relation: hold, Args: append(slices.Clip(args), Int(int64(rounds))),
				Repeats: failure.Unlimited, Fault: failure.HoldMessage(name, 0, rounds),
			})
		}
	}
	for i := range longest {
		if !m.addTime(&m.list[first+i], now) {
			return // another rule has sent the message in this round
		}
	}
}

// countDown defines a pool of the delayed messages that are due, for a sender S and a message X:
//
//	p.lose(S, X) :- p.hold(S, X, _);
//	p.outlasted(S, X, D) :- p.hold(S, X, D), p.hold(S, X, E), D < E;
//	p.transit(S, X, D)@next :- p.sent(S, X), p.hold(S, X, D), notin p.outlasted(S, X, D), notin crashed(S);
//	p.transit(S, X, D - 1)@next :- p.transit(S, X, D), D > 0;
//	p.pool(S, X) :- p.transit(S, X, 0);
//	p.arrive(S, X) :- p.pool(S, X);
func (w *rewriter) countDown(pool, lose, arrive RelID, enters []Literal, fifo bool) {
	x := w.tuple(pool)
	fault := func(r RelID, number Term) Literal { return holds(r, append(w.faultTuple(pool), number)...) }
	with := func(r RelID, number Term) Literal { return holds(r, append(slices.Clip(x), number)...) }
	d, e := variableTerm(len(x)), variableTerm(len(x)+1)
	hold, outlasted := w.companion(lose, HoldHelper, Integer), w.companion(lose, OutlastedHelper, Integer)
	if outlasted == NoRelation { // several pools can share the fault
		outlasted = w.numberedMessages(lose, OutlastedHelper)
		w.add(Deductive, holds(lose, x...), with(hold, wildcardTerm))
		w.add(Deductive, with(outlasted, d), with(hold, d), with(hold, e), compare(d, Less, e))
	}
	transit := w.numberedMessages(lose, TransitHelper)
	w.Relations[transit].Ghost, w.Relations[arrive].Ghost = true, true
	w.add(Inductive, with(transit, d), append(enters, fault(hold, d), not(fault(outlasted, d)))...)
	w.add(Inductive, with(transit, plus(d, -1)), with(transit, d), compare(d, Greater, integerTerm(0)))
	w.add(Deductive, holds(pool, x...), with(transit, integerTerm(0)))
	w.add(Deductive, holds(arrive, x...), holds(pool, x...))
	if !fifo {
		return
	}
	// A new message is delayed until each earlier one on its link arrives. The longest delay counts.
	if w.rewritten.busyLinks == NoRelation {
		w.rewritten.busyLinks = w.helper(lose, TransitHelper, Text, Text, Integer)
	}
	if w.Relations[pool].Types[1] == Text {
		busy := holds(w.rewritten.busyLinks, x[0], x[1], d)
		w.add(Deductive, busy, with(transit, d), compare(d, Greater, integerTerm(1)))
		w.add(Deductive, fault(hold, plus(d, -1)), enters[0], busy)
	}
}

// listCopies defines a pool of the delayed messages that are due, for runs of any length. T is the
// stamp of the round in which a message leaves, which a pause can make later than that of its envelope.
//
//	p.transit(S, X, freshStamp)@next :- p.sent(S, X), p.lose(S, X), notin crashed(S);
//	p.transit(S, X, T)@next :- p.transit(S, X, T), p.hold(S, X, T);
//	p.pool(S, X) :- p.transit(S, X, T), notin p.hold(S, X, T);
//	p.arrive(S, X) :- p.pool(S, X);
func (w *rewriter) listCopies(pool, lose, arrive RelID, enters []Literal) {
	x, fault := w.tuple(pool), w.faultTuple(pool)
	transit, hold := w.numberedMessages(lose, TransitHelper), w.companion(lose, HoldHelper, Integer)
	for _, r := range []RelID{transit, hold, arrive} {
		w.Relations[r].Ghost = true // the network goes on while the sender is down
	}
	travels, held := holds(transit, w.tuple(transit)...), holds(hold, w.tuple(transit)...)
	w.add(Inductive, holds(transit, append(slices.Clip(x), integerTerm(freshStamp))...), append(enters, holds(lose, fault...))...)
	w.add(Inductive, travels, travels, held)
	w.add(Deductive, holds(pool, x...), travels, not(held))
	w.add(Deductive, holds(arrive, x...), holds(pool, x...))
	options := w.messageRelation(lose, PossibleHelper)
	w.add(Deductive, holds(options, fault...), enters[0])
	w.offer(lose, options, failure.Lose)
}

// ListsCopies reports whether a program from [Program.WithPool] for runs of any length has a tuple in
// transit for each delayed copy of some messages, given a relation of their faults.
func (p *Program) ListsCopies(faults RelID, spec failure.Spec) bool {
	return spec.Reliable && (spec.FIFO || p.hasStamp(faults))
}

// HoldInput returns the relation that keeps such tuples in transit. The caller must supply it, and
// must keep the order of FIFO links.
func (p *Program) HoldInput(transit RelID) RelID { return p.companion(transit, HoldHelper) }

// ExactCopies is the number of delayed copies of one message that a program for runs of any length
// counts. If there are more, the message can arrive any number of times, and does so at least once.
const ExactCopies = 2

// countCopies defines a pool of the delayed messages. The input p.lose adds a copy, and p.arrive
// delivers one, or all of them if p.flush holds too.
func (w *rewriter) countCopies(pool, arrive RelID, enters []Literal) {
	x, copies := w.tuple(pool), w.numberedMessages(pool, CopiesHelper)
	w.Relations[copies].Ghost = true
	flush := w.Flush(arrive)
	if flush == NoRelation {
		flush = w.messageRelation(arrive, FlushHelper)
	}
	atLeast := func(n int) Literal {
		if n == 1 {
			return holds(pool, x...)
		}
		return holds(copies, append(slices.Clip(x), integerTerm(n))...)
	}
	const many = ExactCopies + 1
	noneArrives, someStay := not(holds(arrive, x...)), not(holds(flush, x...))
	w.add(Inductive, atLeast(1), enters...)
	for n := 1; n <= many; n++ {
		w.add(Inductive, atLeast(n), atLeast(n), noneArrives)
		w.add(Inductive, atLeast(n), atLeast(min(n+1, many)), someStay)
		if n > 1 {
			w.add(Inductive, atLeast(n), append(slices.Clip(enters), atLeast(n-1), noneArrives)...)
			w.add(Inductive, atLeast(n), append(slices.Clip(enters), atLeast(n), someStay)...)
		}
	}
}

// Flush returns the relation that turns the arrivals of a reliable asynchronous network into arrivals
// of all delayed copies. The caller of [Program.WithPool] must supply it if spec.EOT is 0.
func (p *Program) Flush(arrive RelID) RelID { return p.companion(arrive, FlushHelper) }
