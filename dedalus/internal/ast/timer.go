package ast

import "molly/dedalus/datalog"

// Timer is the end of a rule such as `… after 2 every 4`, with the default for an omitted duration.
type Timer struct {
	Span         // the position of the first keyword
	After, Every *Expr
}

// Varies reports whether there is a timer, and one of its durations has a variable.
func (t *Timer) Varies() (varies bool) {
	if t != nil {
		t.After.Variables(func(*Expr) { varies = true })
		t.Every.Variables(func(*Expr) { varies = true })
	}
	return varies
}

// AllHeads returns the clauses that share the body of c, including c.
func (c *Clause) AllHeads() []*Clause {
	if c.Heads == nil {
		return []*Clause{c}
	}
	return c.Heads
}

// Number returns the value of an integer expression without variables.
func (e *Expr) Number() (n int64, ok bool) {
	if e.Kind != datalog.Expression {
		return e.Value.Number(), e.Kind == datalog.Constant && e.Value.Type() == datalog.Integer
	}
	x, knownX := e.Left.Number()
	y, knownY := e.Right.Number()
	if !knownX || !knownY || e.Op.Overflows(x, y) {
		return 0, false
	}
	return e.Op.Apply(x, y)
}
