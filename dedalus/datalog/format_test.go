package datalog_test

import (
	"testing"

	"molly/dedalus/datalog"
)

func variable(v datalog.VarID) datalog.Term { return datalog.Term{Kind: datalog.Variable, Var: v} }

func integer(n int64) datalog.Term {
	return datalog.Term{Kind: datalog.Constant, Value: datalog.Int(n)}
}

func operation(left datalog.Term, op datalog.Operator, right datalog.Term) datalog.Term {
	return datalog.Term{Kind: datalog.Expression, Op: op, Left: &left, Right: &right}
}

func TestTermFormat(t *testing.T) {
	x, y := variable(0), variable(1)
	for want, term := range map[string]datalog.Term{
		"X":                 x,
		"_":                 {Kind: datalog.Wildcard},
		`"a\n"`:             {Kind: datalog.Constant, Value: datalog.String("a\n")},
		"X + -1":            operation(x, datalog.Add, integer(-1)),
		"X - Y - 1":         operation(operation(x, datalog.Sub, y), datalog.Sub, integer(1)),
		"X - (Y - 1)":       operation(x, datalog.Sub, operation(y, datalog.Sub, integer(1))),
		"X * Y + 1":         operation(operation(x, datalog.Mul, y), datalog.Add, integer(1)),
		"X * (Y + 1)":       operation(x, datalog.Mul, operation(y, datalog.Add, integer(1))),
		"(X - 1) % Y":       operation(operation(x, datalog.Sub, integer(1)), datalog.Rem, y),
		"X / Y / 2":         operation(operation(x, datalog.Div, y), datalog.Div, integer(2)),
		"X / (Y * 2)":       operation(x, datalog.Div, operation(y, datalog.Mul, integer(2))),
		"X + (1 + Y)":       operation(x, datalog.Add, operation(integer(1), datalog.Add, y)),
		"(X + 1) * (X + Y)": operation(operation(x, datalog.Add, integer(1)), datalog.Mul, operation(x, datalog.Add, y)),
	} {
		if got := term.Format([]string{"X", "Y"}); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
}

// example builds a program with one rule of each timing, without the parser.
func example() *datalog.Program {
	at := datalog.Position{File: "x.ded", Line: 7, Column: 1}
	n := variable(0)
	return &datalog.Program{
		Relations: []datalog.Relation{
			{Name: "p", Types: []datalog.Type{datalog.Text, datalog.Integer}},
			{Name: "q", Types: []datalog.Type{datalog.Text, datalog.Integer}},
			{Name: "time", Types: []datalog.Type{datalog.Text}},
		},
		Facts: []datalog.Fact{{Relation: 0, Args: []datalog.Value{datalog.String("a"), datalog.Int(-1)}, Time: 2, Pos: at}},
		Rules: []datalog.Rule{
			{
				ID: 0, Pos: at, Vars: []string{"N", "Time"}, Location: &n,
				Head: datalog.Head{Relation: 1, Args: []datalog.HeadTerm{{Term: n}, {Aggregate: datalog.Count, Term: variable(1)}}},
				Body: []datalog.Literal{
					{Kind: datalog.Positive, Atom: datalog.Atom{Relation: 0, Args: []datalog.Term{n, variable(1)}}},
					{Kind: datalog.Positive, Atom: datalog.Atom{Relation: 0, Args: []datalog.Term{n, {Kind: datalog.Wildcard}}, At: 2}},
					{Kind: datalog.Negative, Atom: datalog.Atom{Relation: 0, Args: []datalog.Term{n, {Kind: datalog.Wildcard}}, At: 3}},
				},
			},
			{
				ID: 1, Pos: at, Vars: []string{"N", "X"}, Location: &n, Timing: datalog.Inductive,
				Head: datalog.Head{Relation: 0, Args: []datalog.HeadTerm{{Term: n}, {Term: operation(variable(1), datalog.Div, integer(2))}}},
				Body: []datalog.Literal{
					{Kind: datalog.Positive, Atom: datalog.Atom{Relation: 0, Args: []datalog.Term{n, variable(1)}}},
					{Kind: datalog.Comparison, Op: datalog.Less, Left: variable(1), Right: integer(3)},
				},
			},
			{
				ID: 2, Pos: at, Vars: []string{"N"}, Location: &n, Timing: datalog.Asynchronous,
				Head: datalog.Head{Relation: 2, Args: []datalog.HeadTerm{{Term: datalog.Term{Kind: datalog.Constant, Value: datalog.String("b")}}}},
				Body: []datalog.Literal{
					{Kind: datalog.Positive, Atom: datalog.Atom{Relation: 1, Args: []datalog.Term{n, {Kind: datalog.Wildcard}}}},
					{Kind: datalog.Negative, Atom: datalog.Atom{Relation: 2, Args: []datalog.Term{n}}},
				},
			},
			{
				ID: 3, Pos: at, Vars: nil,
				Head: datalog.Head{Relation: 2, Args: []datalog.HeadTerm{{Term: datalog.Term{Kind: datalog.Constant, Value: datalog.String("c")}}}},
				Body: []datalog.Literal{{Kind: datalog.Comparison, Op: datalog.Equal, Left: integer(1), Right: integer(1)}},
			},
		},
		Strata: []datalog.Stratum{{Relations: []datalog.RelID{0}}, {Relations: []datalog.RelID{1}}, {Relations: []datalog.RelID{2}}},
		Crash:  datalog.NoRelation, Boot: datalog.NoRelation, Outage: datalog.NoRelation, Member: datalog.NoRelation, Now: datalog.NoRelation,
		Pre: datalog.NoRelation, Post: datalog.NoRelation, Never: datalog.NoRelation,
	}
}

func TestFormatRule(t *testing.T) {
	p := example()
	for i, want := range []string{
		"q(N, count<Time>) :- p(N, Time), p(N, _)@2, notin p(N, _)@3;",
		"p(N, X / 2)@next :- p(N, X), X < 3;",
		`time("b")@async :- q(N, _), notin time(N);`,
		`time("c") :- 1 == 1;`,
	} {
		if got := p.FormatRule(&p.Rules[i]); got != want {
			t.Errorf("%s, want %s", got, want)
		}
	}
	if got := p.FormatFact(p.Facts[0]); got != `p("a", -1)@2` {
		t.Errorf("fact %s", got)
	}
}
