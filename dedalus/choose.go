package dedalus

import (
	"slices"

	"molly/datalog"
)

const chooseName = "choose"

func (c *clause) chooses() bool {
	return slices.ContainsFunc(c.cols, func(col column) bool { return col.choose })
}

// aggregateName returns the aggregate of a column as the source spells it.
func (col column) aggregateName() string {
	if col.choose {
		return chooseName
	}
	return col.aggregate.String()
}

// choice rewrites p(G, choose<X>) :- body. The input p.choice overrides the smallest option:
//
//	p(G, X) :- body, notin p.rejected(G, X);
//	p.option(G, X) :- body;
//	p.rejected(G, X) :- p.option(G, X), p.option(G, Y), Y < X, notin p.choice(G, X);
//	p.rejected(G, X) :- p.option(G, X), p.option(G, Y), X < Y, p.choice(G, Y);
//
// In an @async rule each sender chooses, so the helper relations begin with the sender.
func (s *desugaring) choice(c *clause) []*clause {
	if !c.chooses() {
		return []*clause{c}
	}
	option, choice := s.sharedHelper(c, datalog.OptionHelper), s.sharedHelper(c, datalog.ChoiceHelper)
	rejected := s.sharedHelper(c, datalog.RejectedHelper)
	args, sent := c.args(), c.timing == datalog.Asynchronous
	if sent {
		args = slices.Insert(args, 0, c.home().args[0])
	}
	result := c.rule(c.name, c.args(), append(slices.Clip(c.body), c.premise(datalog.Negative, rejected, args))...)
	result.timing, result.deletes = c.timing, c.deletes
	list := []*clause{result, c.rule(option, args, c.body...)}
	if s.helpers[choice].Choice != nil { // the variants of a rule make one choice
		return list
	}
	s.chosen[c.name]++
	point := &datalog.ChoicePoint{Options: option, Sent: sent, Number: s.chosen[c.name], Pos: c.pos}
	s.helpers[choice] = datalog.Relation{For: c.name, Purpose: datalog.ChoiceHelper, Choice: point}
	point.WhileDown = s.outlastOutage(c, option, rejected)
	for j, col := range c.cols {
		if col.choose {
			point.Columns = append(point.Columns, j+len(args)-len(c.cols))
		}
	}
	names := selection{option, choice, rejected}
	return append(list, names.rejections(c.span, len(args), point.Columns)...)
}

// selection names the relations of a choice: the options, the input, and the options not taken.
type selection struct{ option, choice, rejected string }

// rejections returns the rules that reject all but one of the options that differ only in the chosen
// columns.
func (n selection) rejections(at span, arity int, chosen []int) []*clause {
	this := at.variables("X", arity)
	other, fresh := slices.Clone(this), at.variables("Y", arity)
	var x, y []*expr
	for _, i := range chosen {
		other[i] = fresh[i]
		x, y = append(x, this[i]), append(y, other[i])
	}
	reject := func(smaller, larger []*expr, because *literal) *clause {
		body := []*literal{at.premise(datalog.Positive, n.option, this), at.premise(datalog.Positive, n.option, other)}
		body = append(body, compareTuples(smaller, datalog.Less, larger)...)
		return at.rule(n.rejected, this, append(body, because)...)
	}
	return []*clause{
		reject(y, x, at.premise(datalog.Negative, n.choice, this)),
		reject(x, y, at.premise(datalog.Positive, n.choice, other)),
	}
}

// outlastOutage lets helpers at the location of a rule's head hold while that node is down, if the
// rule is a remote write: it can reach a node that restarts in the next round. It reports whether it did.
func (s *desugaring) outlastOutage(c *clause, helpers ...string) bool {
	home := c.home()
	if c.timing != datalog.Inductive || home == nil || sameTerm(home.args[0], c.cols[0].expr) {
		return false
	}
	for _, name := range helpers {
		h := s.helpers[name]
		h.Ghost = true
		s.helpers[name] = h
	}
	return true
}

// markObserverChoices lets a choose rule fire at a node that is down, if only invariants depend on
// the rule.
func markObserverChoices(p *datalog.Program) {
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
