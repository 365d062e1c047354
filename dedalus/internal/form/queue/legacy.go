package queue

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// This file rewrites queues as release 0.5.0 did, because its certificates depend on the rules. Such
// a queue is a set of tuples: it knows neither senders nor the order of links, and it is not fair.

// RewriteLegacy rewrites the queues. The input p.choice overrides the default, which is the smallest tuple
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
func RewriteLegacy(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
	if !s.LegacyQueues {
		return list
	}
	for number, q := range s.Queues {
		var selections []unit.Selection
		for i, n := range q {
			names, rules := dequeue(s, list, n, number+1, i > 0)
			selections = append(selections, names)
			list = append(list, rules...)
		}
		for i, first := range q {
			for j := i + 1; j < len(q); j++ {
				list = append(list, outrank(s, first, q[j], selections[i], selections[j])...)
			}
		}
	}
	return list
}

// divert sends the messages of a relation to a new helper, and returns its name.
func divert(s *unit.Desugaring, list []*ast.Clause, relation string) string {
	waiting := s.Helper(relation, datalog.WaitingHelper)
	for _, c := range list {
		if c.Name == relation && (c.Timing == datalog.Asynchronous || c.Delivers) {
			c.Name = waiting
		}
	}
	return waiting
}

// dequeue returns the helpers and rules for one relation of a queue.
func dequeue(s *unit.Desugaring, list []*ast.Clause, n ast.Named, number int, outranked bool) (unit.Selection, []*ast.Clause) {
	names := unit.Selection{Option: divert(s, list, n.Name), Choice: s.Helper(n.Name, datalog.ChoiceHelper), Rejected: s.Helper(n.Name, datalog.DeferredHelper)}
	x := n.Variables("X", s.ByName[n.Name].Columns)
	point := &datalog.ChoicePoint{Options: names.Option, Number: 1, Pos: n.Pos, Outranked: outranked}
	for i := 1; i < len(x); i++ {
		point.Columns = append(point.Columns, i)
	}
	s.Helpers[names.Choice] = datalog.Relation{For: n.Name, Purpose: datalog.ChoiceHelper, Choice: point, Queue: number}
	s.Helpers[names.Option] = datalog.Relation{For: n.Name, Purpose: datalog.WaitingHelper, Queue: number}
	s.Quoted[n.Pos] = "queue " + n.Name + ";"

	waits := n.Premise(datalog.Positive, names.Option, x)
	stay := n.Rule(names.Option, x, waits, n.Premise(datalog.Positive, names.Rejected, x))
	stay.Timing = datalog.Inductive
	rules := []*ast.Clause{n.Rule(n.Name, x, waits, n.Premise(datalog.Negative, names.Rejected, x)), stay}
	if len(x) > 1 {
		rules = append(rules, names.Rejections(n.Span, len(x), point.Columns)...)
	}
	for _, d := range s.Parts {
		if d.Header.Name.Value == n.Name {
			rules = append(rules, waitWithHeader(s, list, d, n, names)...)
		}
	}
	return names, rules
}

// outrank returns the rules that decide between two relations of a queue.
func outrank(s *unit.Desugaring, p, q ast.Named, first, second unit.Selection) []*ast.Clause {
	x, y := p.Variables("X", s.ByName[p.Name].Columns), q.Variables("Y", s.ByName[q.Name].Columns)
	y[0] = x[0]
	some := slices.Repeat([]*ast.Expr{{Span: p.Span, Kind: datalog.Wildcard}}, len(x))
	some[0] = x[0]
	waits := q.Premise(datalog.Positive, second.Option, y)
	return []*ast.Clause{
		q.Rule(second.Rejected, y, waits, p.Premise(datalog.Positive, first.Option, some), q.Premise(datalog.Negative, second.Choice, y)),
		p.Rule(first.Rejected, x, p.Premise(datalog.Positive, first.Option, x), waits, q.Premise(datalog.Positive, second.Choice, y)),
	}
}

// waitWithHeader lets a part wait as long as a matching header h does:
//
//	p(X) :- p.waiting(X), notin h.deferred(X);
//	p(X) :- p.waiting(X), h.waiting(X, Y), notin h.deferred(X, Y);
//	p.waiting(X)@next :- p.waiting(X), h.deferred(X);
func waitWithHeader(s *unit.Desugaring, list []*ast.Clause, d *syntax.Part, header ast.Named, names unit.Selection) []*ast.Clause {
	part, at := d.Part.Name.Value, ast.SpanOf(d.Part.Name)
	s.Quoted[at.Pos] = "queue " + header.Name + ";"
	x, one := at.Variables("X", len(d.Part.Columns)), at.Variables("Y", len(d.Header.Columns))
	some := slices.Repeat([]*ast.Expr{{Span: at, Kind: datalog.Wildcard}}, len(one))
	for i, c := range d.Header.Columns {
		if j := ast.ColumnOf(d.Part, c.Name.Value); j >= 0 {
			one[i], some[i] = x[j], x[j]
		}
	}
	waiting := divert(s, list, part)
	waits := at.Premise(datalog.Positive, waiting, x)
	stay := at.Rule(waiting, x, waits, at.Premise(datalog.Positive, names.Rejected, some))
	stay.Timing = datalog.Inductive
	return []*ast.Clause{
		at.Rule(part, x, waits, at.Premise(datalog.Negative, names.Rejected, some)),
		at.Rule(part, x, waits, at.Premise(datalog.Positive, names.Option, one), at.Premise(datalog.Negative, names.Rejected, one)),
		stay,
	}
}
