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
	s.chosen[c.name]++
	option, choice := s.helper(c.name, datalog.OptionHelper), s.helper(c.name, datalog.ChoiceHelper)
	rejected := s.helper(c.name, datalog.RejectedHelper)
	point := &datalog.ChoicePoint{
		Options: option, Sent: c.timing == datalog.Asynchronous, Number: s.chosen[c.name], Pos: c.pos,
	}
	s.helpers[choice] = datalog.Relation{For: c.name, Purpose: datalog.ChoiceHelper, Choice: point}
	args := c.args()
	if home := c.home(); c.timing == datalog.Inductive && home != nil && !sameTerm(home.args[0], args[0]) {
		// A remote write can reach a node that is down now and restarts in the next round.
		for _, name := range []string{option, rejected} {
			s.helpers[name] = datalog.Relation{For: c.name, Purpose: s.helpers[name].Purpose, Ghost: true}
		}
		point.WhileDown = true
	}
	if point.Sent {
		args = slices.Insert(args, 0, c.home().args[0])
	}
	this, other := c.variables("X", len(args)), c.variables("Y", len(args))
	var x, y []*expr
	for i := range args {
		if j := i - len(args) + len(c.cols); j >= 0 && c.cols[j].choose {
			point.Columns, x, y = append(point.Columns, i), append(x, this[i]), append(y, other[i])
		} else {
			other[i] = this[i]
		}
	}
	reject := func(smaller, larger []*expr, because *literal) *clause {
		body := []*literal{c.premise(datalog.Positive, option, this), c.premise(datalog.Positive, option, other)}
		body = append(body, compareTuples(smaller, datalog.Less, larger)...)
		return c.rule(rejected, this, append(body, because)...)
	}
	result := c.rule(c.name, c.args(), append(slices.Clip(c.body), c.premise(datalog.Negative, rejected, args))...)
	result.timing, result.deletes = c.timing, c.deletes
	return []*clause{
		result, c.rule(option, args, c.body...),
		reject(y, x, c.premise(datalog.Negative, choice, this)),
		reject(x, y, c.premise(datalog.Positive, choice, other)),
	}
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
