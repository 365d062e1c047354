package dedalus

import (
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// This file rewrites queues as release 3ea92fd did, because its certificates depend on the rules. Such
// a queue is a set of tuples: it knows neither senders nor the order of links, and it is not fair.

// enqueue rewrites the queues. The input p.choice overrides the default, which is the smallest tuple
// of the first relation that has one. For a relation p:
//
//	p.waiting(X)@async :- the body of each @async rule for p;
//	p(X) :- p.waiting(X), notin p.deferred(X);
//	p.waiting(X)@next :- p.deferred(X);
//
// A tuple is deferred as an option of choose is rejected. Also, if q comes after p:
//
//	q.deferred(N, Y) :- q.waiting(N, Y), p.waiting(N, _), notin q.choice(N, Y);
//	p.deferred(N, X) :- p.waiting(N, X), q.waiting(N, Y), q.choice(N, Y);
func (s *desugaring) enqueue(list []*clause) []*clause {
	if !s.legacyQueues {
		return list
	}
	for number, q := range s.queues {
		var selections []selection
		for i, n := range q {
			names, rules := s.dequeue(list, n, number+1, i > 0)
			selections = append(selections, names)
			list = append(list, rules...)
		}
		for i, first := range q {
			for j := i + 1; j < len(q); j++ {
				list = append(list, s.outrank(first, q[j], selections[i], selections[j])...)
			}
		}
	}
	return list
}

// divert sends the messages of a relation to a new helper, and returns its name.
func (s *desugaring) divert(list []*clause, relation string) string {
	waiting := s.helper(relation, datalog.WaitingHelper)
	for _, c := range list {
		if c.name == relation && (c.timing == datalog.Asynchronous || c.delivers) {
			c.name = waiting
		}
	}
	return waiting
}

// dequeue returns the helpers and rules for one relation of a queue.
func (s *desugaring) dequeue(list []*clause, n named, number int, outranked bool) (selection, []*clause) {
	names := selection{s.divert(list, n.name), s.helper(n.name, datalog.ChoiceHelper), s.helper(n.name, datalog.DeferredHelper)}
	x := n.variables("X", s.byName[n.name].columns)
	point := &datalog.ChoicePoint{Options: names.option, Number: 1, Pos: n.pos, Outranked: outranked}
	for i := 1; i < len(x); i++ {
		point.Columns = append(point.Columns, i)
	}
	s.helpers[names.choice] = datalog.Relation{For: n.name, Purpose: datalog.ChoiceHelper, Choice: point, Queue: number}
	s.helpers[names.option] = datalog.Relation{For: n.name, Purpose: datalog.WaitingHelper, Queue: number}
	s.quoted[n.pos] = "queue " + n.name + ";"

	waits := n.premise(datalog.Positive, names.option, x)
	stay := n.rule(names.option, x, waits, n.premise(datalog.Positive, names.rejected, x))
	stay.timing = datalog.Inductive
	rules := []*clause{n.rule(n.name, x, waits, n.premise(datalog.Negative, names.rejected, x)), stay}
	if len(x) > 1 {
		rules = append(rules, names.rejections(n.span, len(x), point.Columns)...)
	}
	for _, d := range s.parts {
		if d.Header.Name.Value == n.name {
			rules = append(rules, s.waitWithHeader(list, d, n, names)...)
		}
	}
	return names, rules
}

// outrank returns the rules that decide between two relations of a queue.
func (s *desugaring) outrank(p, q named, first, second selection) []*clause {
	x, y := p.variables("X", s.byName[p.name].columns), q.variables("Y", s.byName[q.name].columns)
	y[0] = x[0]
	some := slices.Repeat([]*expr{{span: p.span, kind: datalog.Wildcard}}, len(x))
	some[0] = x[0]
	waits := q.premise(datalog.Positive, second.option, y)
	return []*clause{
		q.rule(second.rejected, y, waits, p.premise(datalog.Positive, first.option, some), q.premise(datalog.Negative, second.choice, y)),
		p.rule(first.rejected, x, p.premise(datalog.Positive, first.option, x), waits, q.premise(datalog.Positive, second.choice, y)),
	}
}

// waitWithHeader lets a part wait as long as a matching header h does:
//
//	p(X) :- p.waiting(X), notin h.deferred(X);
//	p(X) :- p.waiting(X), h.waiting(X, Y), notin h.deferred(X, Y);
//	p.waiting(X)@next :- p.waiting(X), h.deferred(X);
func (s *desugaring) waitWithHeader(list []*clause, d *syntax.Part, header named, names selection) []*clause {
	part, at := d.Part.Name.Value, spanOf(d.Part.Name)
	s.quoted[at.pos] = "queue " + header.name + ";"
	x, one := at.variables("X", len(d.Part.Columns)), at.variables("Y", len(d.Header.Columns))
	some := slices.Repeat([]*expr{{span: at, kind: datalog.Wildcard}}, len(one))
	for i, c := range d.Header.Columns {
		if j := columnOf(d.Part, c.Name.Value); j >= 0 {
			one[i], some[i] = x[j], x[j]
		}
	}
	waiting := s.divert(list, part)
	waits := at.premise(datalog.Positive, waiting, x)
	stay := at.rule(waiting, x, waits, at.premise(datalog.Positive, names.rejected, some))
	stay.timing = datalog.Inductive
	return []*clause{
		at.rule(part, x, waits, at.premise(datalog.Negative, names.rejected, some)),
		at.rule(part, x, waits, at.premise(datalog.Positive, names.option, one), at.premise(datalog.Negative, names.rejected, one)),
		stay,
	}
}
