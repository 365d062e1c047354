// Package may implements optional inputs and declared faults.
package may

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/failure"
)

// CheckHead checks the head of a may rule.
func CheckHead(u *unit.Unit, c *ast.Clause) {
	for _, col := range c.Cols {
		if col.Aggregate != datalog.NoAggregate && !col.Choose {
			u.Fail(col.Function, "may", col.AggregateName()+" is not allowed in the head of an optional rule",
				"compute it in another rule, and read that relation here")
		}
	}
}

// Rewrite rewrites may p(X) :- body. The input p.occurs has the tuples of p.possible as options:
//
//	p(X) :- body, p.occurs(X);
//	p.possible(X) :- body;
//
// In an @async rule each sender decides, so the helper relations begin with the sender. A choose in the head stays
// in the first rule. It then selects one of the tuples that occur, so each group gets at most one.
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if c.May && c.Everywhere {
		c.Limit = cmp.Or(c.Limit, c.Constant(datalog.Int(1)))
	}
	if !c.May || c.Fact {
		return []*ast.Clause{c}
	}
	if c.Heads != nil && c.Heads[0].Pos != c.Pos {
		return follow(s, c)
	}
	possible, occurs := s.SharedHelper(c, datalog.PossibleHelper), s.SharedHelper(c, datalog.OccursHelper)
	point := &datalog.ChoicePoint{
		Options: possible, Sent: c.Timing == datalog.Asynchronous, Pos: c.Pos,
		Optional: true, Deletes: c.Deletes, Repeats: failure.Unlimited, WhileDown: true,
	}
	if c.Fault {
		point.Fault, point.Repeats = failure.Declared, 0
	}
	if c.Limit != nil {
		point.Repeats = int(c.Limit.Value.Number()) - 1
	}
	args, names := c.Args(), "may "+c.Name
	if point.Sent { // the inputs of an @async rule include the sender, and are named like those of choose rules
		args, names = slices.Insert(args, 0, c.Home().Args[0]), c.Name
	} else if c.Deletes {
		names = "delete " + c.Name
	}
	if s.Helpers[occurs].Choice == nil { // the variants of a rule have one input
		s.Chosen[names]++
		point.Number = s.Chosen[names]
		s.Helpers[occurs] = datalog.Relation{For: c.Name, Purpose: datalog.OccursHelper, Choice: point}
	}
	s.Decisions[c.Pos] = c.Premise(datalog.Positive, occurs, args)
	result := *c
	result.Limit, result.Body = nil, append(slices.Clip(c.Body), s.Decisions[c.Pos])
	return []*ast.Clause{&result, c.Rule(possible, args, c.Body...)}
}

// follow rewrites a further head of a may or fault rule. The first head's input decides for all:
//
//	q(Y) :- body, p.occurs(X);
func follow(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	result := *c
	result.Limit = nil
	result.Body = append(slices.Clip(c.Body), s.Decisions[c.Heads[0].Pos])
	return []*ast.Clause{&result}
}
