package dedalus

import (
	"fmt"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
)

// maxCases limits the number of rules that the tuple comparisons of one rule expand to.
const maxCases = 256

// compareTuples returns one comparison per column, which is enough for the static checks. Unless op
// is equality, the first literal records the number of columns, for later desugaring.
func compareTuples(left []*expr, op datalog.CompareOp, right []*expr) (list []*literal) {
	for i, l := range left {
		list = append(list, l.comparison(l, op, right[i]))
	}
	if op != datalog.Equal {
		list[0].tuple = len(list)
	}
	return list
}

func (l *literal) lexicographic() bool { return l.tuple > 1 }

func (b *builder) tuples(n *syntax.TupleComparison) []*literal {
	if l, r := len(n.Left.Items), len(n.Right.Items); l != r {
		b.fail(spanOf(n.Op), "arity", fmt.Sprintf("cannot compare tuples of %d and %d values", l, r), "")
		return nil
	}
	var left, right []*expr
	for i, item := range n.Left.Items {
		left, right = append(left, b.expression(item)), append(right, b.expression(n.Right.Items[i]))
	}
	return compareTuples(left, compareOp(n.Op.Value), right)
}

func (b *builder) limitCases(c *clause) {
	cases := 1
	for _, l := range c.body {
		cases *= max(1, l.tuple)
		if cases > maxCases {
			b.fail(l.span, "syntax", fmt.Sprintf("the tuple comparisons of this rule have more than %d cases", maxCases),
				"move some of them to another rule")
			return
		}
	}
}

// tuples rewrites a rule with lexicographic comparisons, such as (A, B) < (C, D), to one rule per
// column that can decide them. If the rule aggregates, it must see all cases together, so the
// cases derive a helper relation instead.
func (s *desugaring) tuples(c *clause) []*clause {
	first := slices.IndexFunc(c.body, (*literal).lexicographic)
	if first < 0 || s.canceled() {
		return []*clause{c}
	}
	pairs := c.body[first:][:c.body[first].tuple]
	before, after := c.body[:first], c.body[first+len(pairs):]
	var list []*clause
	if c.aggregates() {
		args := c.args()[:1]
		if c.timing == datalog.Asynchronous {
			args[0] = c.home().args[0]
		}
		for _, l := range pairs {
			args = append(args, l.left, l.right)
		}
		ordered, whole := s.helper(c.name, datalog.OrderedHelper), *c
		whole.body = slices.Concat(before, after, []*literal{c.premise(datalog.Positive, ordered, args)})
		list = []*clause{&whole, c.rule(ordered, args, c.body...)}
	} else {
		for i := range pairs {
			part := *c
			part.body = slices.Concat(before, decidedBy(pairs, i), after)
			list = append(list, &part)
		}
	}
	return expand(list, s.tuples)
}

// decidedBy returns the comparisons under which one column makes a tuple comparison true.
func decidedBy(pairs []*literal, column int) (list []*literal) {
	add := func(left *expr, op datalog.CompareOp, right *expr) {
		list = append(list, left.comparison(left, op, right))
	}
	for _, l := range pairs[:column] {
		add(l.left, datalog.Equal, l.right)
	}
	switch l, last := pairs[column], column == len(pairs)-1; {
	case l.op == datalog.LessEqual && !last:
		add(l.left, datalog.Less, l.right)
	case l.op == datalog.GreaterEqual && !last:
		add(l.left, datalog.Greater, l.right)
	default:
		add(l.left, l.op, l.right)
	}
	for _, l := range pairs[column+1:] {
		for _, e := range []*expr{l.left, l.right} {
			if e.kind == datalog.Expression {
				add(e, datalog.Equal, e) // e == e keeps the expression, so that division by zero still discards the binding
			}
		}
	}
	return list
}
