package dedalus

import (
	"slices"

	"molly/datalog"
)

// star builds the location * (every node) of a fact. Until desugaring, "" stands for it.
func (b *builder) star(c *clause, canBeFirst bool, at span) column {
	switch {
	case !c.fact:
		b.fail(at, "fact", "`*` is not allowed in a rule", "bind a variable to every node with `member(N, M)`")
	case !canBeFirst:
		b.misplacedStar(at)
	}
	c.everywhere = true
	return column{expr: at.constant(datalog.String("")), star: true}
}

func (b *builder) misplacedStar(at span) {
	b.fail(at, "fact", "`*` is allowed only in the first column", "derive the tuples from `member(N, M)`")
}

// atEveryNode rewrites the fact p(*, X)@2..5:
//
//	p(N, X) :- now(N, T), T >= 2, T <= 5;
func (s *desugaring) atEveryNode(c *clause) []*clause {
	if !c.everywhere || !c.fact {
		return []*clause{c}
	}
	node, time := c.variable("N"), c.variable("T")
	rule := *c
	rule.fact, rule.when, rule.cols = false, timeSuffix{}, slices.Concat([]column{{expr: node}}, c.cols[1:])
	rule.body = []*literal{c.premise(datalog.Positive, s.builtin(nowName), []*expr{node, time})}
	bound := func(op datalog.CompareOp, limit int) {
		rule.body = append(rule.body, c.comparison(time, op, c.constant(datalog.Int(int64(limit)))))
	}
	if c.when.time > 1 {
		bound(datalog.GreaterEqual, c.when.time)
	}
	if !c.when.open() {
		bound(datalog.LessEqual, c.when.last())
	}
	if len(rule.body) == 1 {
		rule.body[0] = s.isUp(node)
	}
	return []*clause{&rule}
}

// isUp returns a premise that binds a variable to each node that is up.
func (s *desugaring) isUp(node *expr) *literal {
	return node.premise(datalog.Positive, s.builtin(memberName), []*expr{node, node})
}

// builtin returns the name under which generated rules read a built-in relation, even if the
// program defines a relation of that name.
func (s *desugaring) builtin(name string) string {
	if s.builtinOf(name) != nil {
		return name
	}
	if s.aliases[name] == "" {
		s.aliases[name] = s.unusedName(name + ".builtin")
	}
	return s.aliases[name]
}
