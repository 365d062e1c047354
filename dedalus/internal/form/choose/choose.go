// Package choose implements nondeterministic choice.
package choose

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// Rewrite rewrites p(G, choose<X>) :- body. The input p.choice overrides the smallest option:
//
//	p(G, X) :- body, notin p.rejected(G, X);
//	p.option(G, X) :- body;
//	p.rejected(G, X) :- p.option(G, X), p.option(G, Y), Y < X, notin p.choice(G, X);
//	p.rejected(G, X) :- p.option(G, X), p.option(G, Y), X < Y, p.choice(G, Y);
//
// In an @async rule each sender chooses, so the helper relations begin with the sender.
func Rewrite(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if !c.Chooses() {
		return []*ast.Clause{c}
	}
	option, choice := s.SharedHelper(c, datalog.OptionHelper), s.SharedHelper(c, datalog.ChoiceHelper)
	rejected := s.SharedHelper(c, datalog.RejectedHelper)
	args, sent := c.Args(), c.Timing == datalog.Asynchronous
	if sent {
		args = slices.Insert(args, 0, c.Home().Args[0])
	}
	result := c.Rule(c.Name, c.Args(), append(slices.Clip(c.Body), c.Premise(datalog.Negative, rejected, args))...)
	result.Timing, result.Deletes = c.Timing, c.Deletes
	list := []*ast.Clause{result, c.Rule(option, args, c.Body...)}
	if s.Helpers[choice].Choice != nil { // the variants of a rule make one choice
		return list
	}
	s.Chosen[c.Name]++
	point := &datalog.ChoicePoint{Options: option, Sent: sent, Number: s.Chosen[c.Name], Pos: c.Pos}
	s.Helpers[choice] = datalog.Relation{For: c.Name, Purpose: datalog.ChoiceHelper, Choice: point}
	point.WhileDown = s.OutlastOutage(c, option, rejected)
	for j, col := range c.Cols {
		if col.Choose {
			point.Columns = append(point.Columns, j+len(args)-len(c.Cols))
		}
	}
	names := unit.Selection{Option: option, Choice: choice, Rejected: rejected}
	return append(list, names.Rejections(c.Span, len(args), point.Columns)...)
}

// Lower lets a choose rule fire at a node that is down, if only invariants depend on
// the rule.
func Lower(u *unit.Unit, p *datalog.Program) {
	if !p.HasChoices() {
		return
	}
	var read []datalog.RelID // the relations that the protocol's @next and @async rules read
	for i, r := range p.Rules {
		for _, l := range r.Body {
			if r.Timing != datalog.Deductive && !p.GhostRule(&p.Rules[i]) && l.Kind != datalog.Comparison {
				read = append(read, l.Atom.Relation)
			}
		}
	}
	protocol := p.Cone(read, func(r *datalog.Rule, _ *datalog.Literal) bool { return !p.GhostRule(r) })
	for id, r := range p.Relations {
		if r.Choice != nil && !protocol[id] {
			r.Choice.WhileDown = true
		}
	}
}
