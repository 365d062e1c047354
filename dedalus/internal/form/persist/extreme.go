package persist

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/build"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// extremeColumn reads the max or min of a declaration. The other columns are the key.
func extremeColumn(u *unit.Unit, d *ast.Declaration, r *syntax.Declared) {
	var others []int
	column := 0
	for _, f := range r.Fields {
		if f.Aggregate == nil {
			others = append(others, column)
			column++
			continue
		}
		at, function := ast.SpanOf(f.Aggregate.Function), f.Aggregate.Function.Value
		switch {
		case function != "max" && function != "min":
			u.Fail(at, d.Word(), function+" is not allowed in a declaration", "a column can keep its max or its min")
		case column == 0:
			u.Fail(at, d.Word(), function+" is not allowed in the first column", "the first column is the location")
		case d.Extreme != datalog.NoAggregate:
			u.Fail(at, d.Word(), d.Name+" has two max or min columns",
				"declare one relation for each, or write `max<T, I>` to keep the largest pair")
		case function == "max":
			d.Extreme = datalog.Max
		default:
			d.Extreme = datalog.Min
		}
		build.LimitExtreme(u.Reporter, f.Aggregate)
		column += len(f.Aggregate.Variables())
	}
	if d.Extreme == datalog.NoAggregate {
		return
	}
	if r.Key != nil && !slices.Equal(d.Key, others) {
		u.Fail(ast.SpanOf(r.Key[0].Name), d.Word(), fmt.Sprintf("the key of %s must have every column except the %s column", d.Name, d.Extreme),
			"remove `key(…)`")
	}
	d.Key = others
}

// displace returns the premise under which a keyed relation's old value survives the clauses in
// writers. old lists the premises that bind p.tuple to the old values. With max or min columns, the
// writers also get the returned premise, and a helper relation finds the losing values:
//
//	p.beaten(K, V) :- V and W are old or written values of K, V < W;
func (p *storage) displace(written string, writers []*ast.Clause, old []*ast.Literal) *ast.Literal {
	if p.Extreme == datalog.NoAggregate {
		return p.lacks(written, p.pattern)
	}
	beaten, other := p.desugaring.Helper(p.Name, datalog.BeatenHelper), slices.Clone(p.tuple)
	taken := p.Rule("", p.tuple).VariableNames()
	var value, otherValue []*ast.Expr
	for i, e := range p.pattern {
		if e.Kind == datalog.Wildcard {
			other[i] = p.Variable(ast.FreshName(taken, "Other"))
			value, otherValue = append(value, p.tuple[i]), append(otherValue, other[i])
		}
	}
	worse, better := datalog.Less, datalog.Greater
	if p.Extreme == datalog.Min {
		worse, better = better, worse
	}
	versus := func(loser []*ast.Expr, op datalog.CompareOp, premises ...*ast.Literal) {
		body := slices.Concat(premises, []*ast.Literal{p.holds(written, other)}, ast.CompareTuples(value, op, otherValue))
		p.list = append(p.list, p.Rule(beaten, loser, body...))
	}
	versus(p.tuple, worse, p.holds(written, p.tuple))
	if old != nil {
		versus(p.tuple, worse, old...)
		versus(other, better, old...)
	}
	for _, below := range p.versusDefaults(datalog.Less, datalog.Greater) {
		p.list = append(p.list, p.Rule(beaten, p.tuple, append([]*ast.Literal{p.holds(written, p.tuple)}, below...)...))
	}
	for _, c := range writers {
		if c.Fact || c.Aggregates() { // there is no body that binds the written tuple
			rule := c.Rule(c.Name, p.tuple, p.holds(written, p.tuple))
			rule.Timing, rule.Rows = c.Timing, c.Rows
			*c = *rule
		}
		c.Body = append(slices.Clip(c.Body), p.lacks(beaten, c.Args()))
	}
	return p.lacks(beaten, p.tuple)
}

// versusDefaults returns, for each default of max or min columns, the premises that compare p.tuple with
// it. It returns nil if the tuple need not compete with a default.
func (p *storage) versusDefaults(ifMax, ifMin datalog.CompareOp) (cases [][]*ast.Literal) {
	if p.Extreme == datalog.NoAggregate || !p.floored || p.desugaring.LegacyDefaults {
		return nil
	}
	op := ifMax
	if p.Extreme == datalog.Min {
		op = ifMin
	}
	for _, c := range p.Initial {
		p.desugaring.Floors = true
		cases = append(cases, append(ast.CompareTuples(p.tuple[1:], op, c.Args()[1:]), p.hasDefault(c)...))
	}
	return cases
}

// notBeatenByDefault returns a relation with the written tuples that can replace a default.
func (p *storage) notBeatenByDefault(written string, purpose datalog.Purpose) string {
	if written == "" {
		return written
	}
	cases := p.versusDefaults(datalog.GreaterEqual, datalog.LessEqual)
	if cases == nil {
		return written
	}
	name := p.desugaring.Helper(p.Name, purpose)
	for _, atLeast := range cases {
		p.list = append(p.list, p.Rule(name, p.tuple, append([]*ast.Literal{p.holds(written, p.tuple)}, atLeast...)...))
	}
	return name
}
