package dedalus

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/failure"
)

// prefixes reads a clause's keywords `may`, `fault` and `delete`, and its limit `up to N times`.
func (b *builder) prefixes(c *clause, n *syntax.Tree, e *syntax.Effect) {
	c.may, c.fault, c.deletes = n.May != nil || n.Fault != nil, n.Fault != nil, e.Delete != nil
	switch {
	case c.fault && n.May != nil:
		b.fail(spanOf(*n.May), "may", "`may` cannot be combined with `fault`", "remove `may`: a fault is always optional")
	case c.fault && c.fact:
		b.fail(spanOf(*n.Fault), "may", "`fault` needs a rule", "state where the fault can occur: `fault corrupt(N) :- value(N, _);`")
	case c.deletes && c.fact:
		b.fail(spanOf(*e.Delete), "delete", "`delete` needs a rule", deleteExample)
	case n.Limit != nil && n.LastLimit != nil:
		b.fail(spanOf(*n.LastLimit), "may", "this rule has two limits", "remove one of them")
	}
	if limit := cmp.Or(n.Limit, n.LastLimit); limit != nil {
		c.limit = b.term(&syntax.Expr{Token: *limit})
		if !c.may {
			b.fail(c.limit.span, "may", "only an input can have `up to`", "write `may p(\"a\")@1..9 up to 3 times;`")
		}
	}
}

// mayRule checks the head of a may rule.
func (ch *checker) mayRule(c *clause) {
	for _, col := range c.cols {
		if col.aggregate != datalog.NoAggregate {
			ch.fail(col.function, "may", col.aggregateName()+" is not allowed in the head of an optional rule",
				"compute it in another rule, and read that relation here")
		}
	}
}

// optional rewrites may p(X) :- body. The input p.occurs has the tuples of p.possible as options:
//
//	p(X) :- body, p.occurs(X);
//	p.possible(X) :- body;
//
// In an @async rule each sender decides, so the helper relations begin with the sender.
func (s *desugaring) optional(c *clause) []*clause {
	if c.may && c.everywhere {
		c = s.atEveryNode(c)[0]
		c.limit = cmp.Or(c.limit, c.constant(datalog.Int(1)))
	}
	if !c.may || c.fact {
		return []*clause{c}
	}
	if c.heads != nil && c.heads[0].pos != c.pos {
		return s.follow(c)
	}
	possible, occurs := s.sharedHelper(c, datalog.PossibleHelper), s.sharedHelper(c, datalog.OccursHelper)
	point := &datalog.ChoicePoint{
		Options: possible, Sent: c.timing == datalog.Asynchronous, Pos: c.pos,
		Optional: true, Deletes: c.deletes, Repeats: failure.Unlimited, WhileDown: true,
	}
	if c.fault {
		point.Fault, point.Repeats = failure.Declared, 0
	}
	if c.limit != nil {
		point.Repeats = int(c.limit.value.Number()) - 1
	}
	args, names := c.args(), "may "+c.name
	if point.Sent { // the inputs of an @async rule include the sender, and are named like those of choose rules
		args, names = slices.Insert(args, 0, c.home().args[0]), c.name
	} else if c.deletes {
		names = "delete " + c.name
	}
	if s.helpers[occurs].Choice == nil { // the variants of a rule have one input
		s.chosen[names]++
		point.Number = s.chosen[names]
		s.helpers[occurs] = datalog.Relation{For: c.name, Purpose: datalog.OccursHelper, Choice: point}
	}
	s.decisions[c.pos] = c.premise(datalog.Positive, occurs, args)
	result := *c
	result.limit, result.body = nil, append(slices.Clip(c.body), s.decisions[c.pos])
	return []*clause{&result, c.rule(possible, args, c.body...)}
}
