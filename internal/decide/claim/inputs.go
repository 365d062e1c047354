package claim

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/clause"
	"molly/internal/spec/clock"
)

// A limit belongs to a may clause, and not to its relation. This file decides whether a statement
// about the whole relation is true too.

// mayClause is a may fact or a may rule.
type mayClause struct {
	pos    datalog.Position
	tuples pattern
	last   int // the last time of its inputs, or the end of the run
	rounds int // in which it offers an input
	most   int // the occurrences that it allows for each tuple, or [failure.Unlimited] and more

	deletes   bool
	perSender bool // several nodes can send the same tuple
}

// limited reports whether the limit on occurrences excludes some runs.
func (c mayClause) limited() bool { return c.most < min(c.rounds, failure.Unlimited) }

// pattern stands for a set of tuples. A zero value matches any value.
type pattern []datalog.Value

func patternOf(args []datalog.Term) (p pattern) {
	for _, t := range args {
		var v datalog.Value
		if t.Kind == datalog.Constant {
			v = t.Value
		}
		p = append(p, v)
	}
	return p
}

func (p pattern) overlaps(other pattern) bool {
	for i := range min(len(p), len(other)) { // a queued message has further columns
		bothKnown := p[i] != datalog.Value{} && other[i] != datalog.Value{}
		if bothKnown && p[i] != other[i] {
			return false
		}
	}
	return true
}

// relationInputs has the may clauses of one relation.
type relationInputs struct {
	name    string
	clauses []mayClause
}

// optionalInputs returns the may clauses of each relation, for runs that end at eot.
func optionalInputs(p *datalog.Program, eot int) (list []relationInputs) {
	add := func(name string, c mayClause) {
		i := slices.IndexFunc(list, func(known relationInputs) bool { return known.name == name })
		if i < 0 {
			i = len(list)
			list = append(list, relationInputs{name: name})
		}
		list[i].clauses = append(list[i].clauses, c)
	}
	for _, in := range p.Inputs {
		if r := p.Relations[p.Delivered(in.Relation)]; r.For == "" && !in.Fault.Kind.IsDeclared() {
			add(r.Name, mayFact(in, eot))
		}
	}
	for _, r := range p.Relations {
		c := r.Choice
		if c == nil || !c.Optional || c.Fault.IsDeclared() {
			continue
		}
		for i := range p.Rules { // a rule with a disjunction has several
			if options := &p.Rules[i]; p.Relations[options.Head.Relation].Name == c.Options {
				add(r.For, mayRule(p, c, options, eot))
			}
		}
	}
	return list
}

func mayFact(in datalog.Input, eot int) mayClause {
	c := mayClause{pos: in.Pos, tuples: in.Args, most: in.Repeats + 1}
	if in.Open {
		c.last, c.rounds = eot, eot-in.Times[0]+1
	} else {
		c.last, c.rounds = min(in.Times[len(in.Times)-1], eot), len(in.Times)
	}
	return c
}

// mayRule describes a may rule, given a rule that derives its options.
func mayRule(p *datalog.Program, point *datalog.ChoicePoint, options *datalog.Rule, eot int) mayClause {
	last := cmp.Or(clock.LastRound(p, options), eot) // a range at every node is a rule that reads the clock
	c := mayClause{pos: point.Pos, most: point.Repeats + 1, deletes: point.Deletes}
	c.last, c.rounds = min(last, eot), last
	var args []datalog.Term
	for _, column := range options.Head.Args {
		args = append(args, column.Term)
	}
	if point.Sent {
		sender := args[0]
		args = args[1:]
		isSender := func(t datalog.Term) bool { return t.Kind == datalog.Variable && t.Var == sender.Var }
		c.perSender = sender.Kind == datalog.Variable && !slices.ContainsFunc(args, isSender)
	}
	c.tuples = patternOf(args)
	return c
}

// endsTogether reports whether all clauses have the same last time.
func (r relationInputs) endsTogether() bool {
	return !slices.ContainsFunc(r.clauses, func(c mayClause) bool { return c.last != r.clauses[0].last })
}

// hasOneLimit reports whether the clauses that limit their tuples agree, and no tuple of the
// relation can occur more often than they allow.
func (r relationInputs) hasOneLimit(p *datalog.Program) bool {
	first := slices.IndexFunc(r.clauses, mayClause.limited)
	if first < 0 {
		return false
	}
	limit := r.clauses[first].most
	for i, c := range r.clauses {
		differs := min(c.most, c.rounds) > limit || (c.limited() && c.most != limit)
		addsUp := slices.ContainsFunc(r.clauses[:i], func(other mayClause) bool {
			return other.pos != c.pos && other.tuples.overlaps(c.tuples)
		})
		if differs || addsUp || c.deletes || c.perSender {
			return false
		}
	}
	return !r.hasOtherSource(p)
}

// hasOtherSource reports whether a clause without may derives tuples of the relation.
func (r relationInputs) hasOtherSource(p *datalog.Program) bool {
	for i := range p.Rules {
		rule := &p.Rules[i]
		if p.SourceName(rule.Head.Relation) != r.name || !clause.IsWritten(p, rule) {
			continue
		}
		if !slices.ContainsFunc(r.clauses, func(c mayClause) bool { return c.pos == rule.Pos }) {
			return true
		}
	}
	return slices.ContainsFunc(p.Facts, func(f datalog.Fact) bool { return p.SourceName(f.Relation) == r.name })
}

// limitOf returns a limit of one clause. Unless it applies to the whole relation, it names the clause.
func (r relationInputs) limitOf(c mayClause, value int, whole bool) inputLimit {
	limit := inputLimit{value: value, relations: []string{r.name}}
	if whole {
		return limit
	}
	sharesLine := slices.ContainsFunc(r.clauses, func(other mayClause) bool {
		return other.pos != c.pos && other.pos.File == c.pos.File && other.pos.Line == c.pos.Line
	})
	position := c.pos.Short()
	if sharesLine {
		position = c.pos.String()
	}
	limit.clauses = []string{position}
	return limit
}
