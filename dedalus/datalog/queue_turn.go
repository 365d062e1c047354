package datalog

import "slices"

// This file decides which waiting message a node takes. The rules are linear in the number of
// possible messages, because no rule compares two of them.
//
// Invariant: any set of inputs yields one taken message. Inputs only narrow the candidates, and those
// that name no eligible message are ignored, so the solver needs no constraints on them.

// take adds the rules that take the smallest candidate of the first relation that has one. The
// candidates are the messages that inputs name, or else all messages that it is fair to take:
//
//	p.candidate(M) :- p.eligible(M), an input names M;
//	overridden(N) :- p.eligible(M), an input names M;
//	p.candidate(M) :- p.eligible(M), notin overridden(N), notin p.unfair(M);
func (q *queueing) take(b *inbox) {
	m := b.message()
	eligible, candidate := holds(b.waiting, m...), holds(q.marking(b, CandidateHelper), m...)
	if q.inOrder(b) {
		eligible = holds(q.marking(b, EligibleHelper), m...)
	} else if q.keepsCopies(b) && q.fair {
		eligible = q.preferDueCopies(b)
	}
	smallest := q.takeSmallest(b, candidate)
	overridden := q.shared("overridden")
	for _, named := range q.inputs(b, eligible, smallest) {
		body := append([]Literal{eligible}, named...)
		q.add(Deductive, candidate, body...)
		q.add(Deductive, overridden, body...)
	}
	byDefault := []Literal{eligible, not(overridden)}
	if q.fair {
		byDefault = append(byDefault, not(q.limitOvertaking(b, eligible)))
	}
	q.add(Deductive, candidate, byDefault...)
}

// takeSmallest defines p.taken one column at a time, and returns the helper for each prefix of a
// message. Among copies that differ only in their send times, it takes the one that has a time, because
// a duplicate can wait without holding up its link. If the queue keeps copies, it takes the oldest.
//
//	p.first1(N) :- p.candidate(N, _, …), no earlier relation has a candidate;
//	p.first2(N, min<X>) :- p.first1(N), p.candidate(N, X, _, …);
func (q *queueing) takeSmallest(b *inbox, candidate Literal) (prefixes []RelID) {
	m, types := b.message(), q.w.Relations[b.waiting].Types
	starting := func(of *inbox, prefix []Term) Literal {
		rest := slices.Repeat([]Term{wildcardTerm}, len(of.message())-len(prefix))
		return holds(q.marking(of, CandidateHelper), slices.Concat(prefix, rest)...)
	}
	for n := 1; n < len(m); n++ {
		prefixes = append(prefixes, q.declare(b.relation, "first"+Int(int64(n)).String(), TurnHelper, types[:n:n]))
	}
	body := []Literal{starting(b, m[:1])}
	for _, earlier := range q.inboxes[:slices.Index(q.inboxes, b)] {
		body = append(body, not(starting(earlier, m[:1])))
	}
	q.add(Deductive, holds(prefixes[0], receiver), body...)
	for n := 2; n < len(m); n++ {
		r := q.add(Deductive, holds(prefixes[n-1], m[:n]...), holds(prefixes[n-2], m[:n-1]...), starting(b, m[:n]))
		r.Head.Args[n-1].Aggregate = Min
	}
	r := q.add(Deductive, holds(q.marking(b, TakenHelper), m...), holds(prefixes[len(m)-2], m[:len(m)-1]...), candidate)
	if q.duplicates {
		r.Head.Args[len(m)-1].Aggregate = Max
	} else if q.keepsCopies(b) && !q.fifo {
		r.Head.Args[len(m)-1].Aggregate = Min
	}
	return prefixes
}

// inputs declares the inputs that override the default, and returns the premises by which each names a
// message. One names a tuple, and stands for its first sender. The other names any other sender too.
func (q *queueing) inputs(b *inbox, eligible Literal, prefixes []RelID) [][]Literal {
	input := func(suffix string, options Literal, envelope ...Type) Literal {
		id, args := q.named(b.relation, suffix, ChoiceHelper, envelope...), options.Atom.Args
		point := &ChoicePoint{
			Options: q.w.Relations[options.Atom.Relation].Name, Taken: q.w.Relations[prefixes[len(args)-1]].Name,
			Number: 1, Pos: b.position, Outranked: true,
		}
		for i := 1; i < len(args); i++ {
			point.Columns = append(point.Columns, i)
		}
		q.w.Relations[id].Choice, q.w.Relations[id].Queue = point, q.number
		return holds(id, args...)
	}
	option := holds(q.named(b.relation, "option", EligibleHelper), b.tuple...)
	q.add(Deductive, option, eligible)
	named := [][]Literal{{input("choice", option)}}
	if q.tupleNamesSender(b) {
		return named
	}
	from := append(slices.Clip(b.tuple), sender)
	first, firstSender := q.named(b.relation, "earliest", TurnHelper, Text), variableTerm(len(b.tuple))
	rival := holds(q.named(b.relation, "rival", EligibleHelper, Text), from...)
	q.add(Deductive, holds(first, from...), eligible).Head.Args[len(b.tuple)].Aggregate = Min
	earliest := holds(first, append(slices.Clip(b.tuple), firstSender)...)
	q.add(Deductive, rival, eligible, earliest, compare(firstSender, Less, sender))
	return append(named, []Literal{rival, input("choice_from", rival, Text)})
}

// tupleNamesSender reports whether one column holds the sender in all messages of a relation.
func (q *queueing) tupleNamesSender(b *inbox) bool {
	for column := range b.tuple {
		other := func(r Rule) bool {
			return r.Head.Relation == b.arrived && r.Head.Args[column] != r.Head.Args[len(b.tuple)]
		}
		if !slices.ContainsFunc(q.w.Rules, other) {
			return true
		}
	}
	return false
}
