package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// Guard is a premise that fails.
type Guard struct {
	Kind datalog.LiteralKind
	// Tuple is the pattern that a Positive premise lacks, or the tuple that a Negative one finds.
	Tuple datalog.Fact

	// Of a Comparison: its operands as written and as computed.
	Op          datalog.CompareOp
	Left, Right string
	Values      [2]datalog.Value
	// Counted is the source relation whose number of tuples the comparison tests, or NoRelation.
	Counted datalog.RelID

	attempt binding
	literal int
	counted datalog.Fact // the pattern of the counted tuples
}

// guard describes a literal that fails. It returns nil if the compiler generated the literal.
func (t *teller) guard(b binding, literal int) *Guard {
	l := &b.rule.Body[literal]
	g := &Guard{Kind: l.Kind, Counted: datalog.NoRelation, attempt: b, literal: literal}
	if l.Kind == datalog.Comparison {
		return t.comparison(g, l)
	}
	g.Tuple = b.atom(literal)
	if t.purpose(l.Atom.Relation) == datalog.CountHelper || t.purpose(l.Atom.Relation) == datalog.NonzeroHelper {
		return t.otherCount(b, literal)
	}
	if !t.isSource(l.Atom.Relation) || l.Atom.At > b.time || t.has(g.Tuple) != (l.Kind == datalog.Negative) {
		return nil
	}
	if l.Kind == datalog.Negative {
		g.Tuple = t.run.Fact(t.find(g.Tuple)[0])
	}
	return g
}

// otherCount describes the comparison that fails if a count in a premise has no tuple with the
// required result.
func (t *teller) otherCount(b binding, literal int) *Guard {
	atom := b.rule.Body[literal].Atom
	result := atom.Args[len(atom.Args)-1]
	if result.Kind != datalog.Variable {
		return nil
	}
	b.vars = slices.Clone(b.vars)
	b.vars[result.Var] = datalog.Value{}
	found := t.find(b.atom(literal))
	b.vars[result.Var] = datalog.Int(0)
	if found != nil {
		b.vars[result.Var] = t.run.Args(found[0])[len(atom.Args)-1]
		b.premises = append(slices.Clip(b.premises), found[0])
	}
	for i, l := range b.rule.Body {
		if holds, decided := t.test(b, i); l.Kind == datalog.Comparison && decided && !holds {
			return t.guard(b, i)
		}
	}
	return nil
}

func (t *teller) comparison(g *Guard, l *datalog.Literal) *Guard {
	b := g.attempt
	left, okLeft := eval.Compute(l.Left, b.vars)
	right, okRight := eval.Compute(l.Right, b.vars)
	if !okLeft || !okRight || !b.rule.Pos.IsValid() || b.rule.Generated() {
		return nil
	}
	names := slices.Clone(b.rule.Vars)
	name := func(v datalog.VarID) {
		if counted, ok := t.countedBy(b, v); ok {
			names[v] = "#" + t.program.SourceName(counted.Relation)
			if g.Counted == datalog.NoRelation && !t.constant[counted.Relation] {
				g.Counted, g.counted = counted.Relation, counted
			}
		}
	}
	l.Left.Variables(name)
	l.Right.Variables(name)
	g.Op, g.Values = l.Op, [2]datalog.Value{left, right}
	g.Left, g.Right = l.Left.Format(names), l.Right.Format(names)
	return g
}

// countedBy returns the pattern of the tuples whose number a variable holds.
func (t *teller) countedBy(b binding, v datalog.VarID) (datalog.Fact, bool) {
	for i, l := range b.rule.Body {
		column := slices.IndexFunc(l.Atom.Args, func(t datalog.Term) bool { return isVar(t, v) })
		if l.Kind != datalog.Positive || column < 0 {
			continue
		}
		relation := t.counted(l.Atom.Relation, column)
		if relation == datalog.NoRelation {
			continue
		}
		pattern := datalog.Fact{Relation: relation, Time: b.time}
		pattern.Args = make([]datalog.Value, t.program.Relations[relation].Arity())
		for _, rule := range t.rules[l.Atom.Relation] {
			start, ok := t.forHead(rule, b.atom(i), false)
			at := slices.IndexFunc(rule.Body, func(l datalog.Literal) bool {
				return l.Kind == datalog.Positive && l.Atom.Relation == relation
			})
			if ok && at >= 0 {
				pattern = start.atom(at)
			}
		}
		return pattern, true
	}
	return datalog.Fact{}, false
}

// rootGuard is like guard, but looks into a missing view if a single premise keeps it from holding.
func (t *teller) rootGuard(b binding, literal, depth int) *Guard {
	if l := &b.rule.Body[literal]; l.Kind == datalog.Positive && t.isView(l.Atom.Relation) && depth < maxDepth {
		attempts := t.failedAttempts(t.rules[l.Atom.Relation], b.atom(literal))
		for _, inner := range attempts {
			if len(inner.failed) > 1 {
				break
			}
			if g := t.rootGuard(inner, inner.failed[0], depth+1); g != nil && !t.awaitsEvent(g) {
				return g
			}
		}
	}
	return t.guard(b, literal)
}

// awaitsEvent reports whether a guard only fails because no message or input arrives.
func (t *teller) awaitsEvent(g *Guard) bool {
	r := g.Tuple.Relation
	return g.Kind == datalog.Positive && (t.isEvent(r) && !t.stored[r] || t.program.BuiltIn(r))
}

// guardReads returns the steps by which a guard fails.
func (t *teller) guardReads(g *Guard) *reads {
	r := &reads{}
	switch g.Kind {
	case datalog.Negative:
		r.merge(t.read(t.find(g.Tuple)[0]), Cause{})
	case datalog.Positive:
		r.merge(t.lapsed(g.Tuple), Cause{Absence: true})
		if other, ok := t.instead(g.Tuple); ok {
			r.merge(t.read(other), Cause{})
		}
	case datalog.Comparison:
		l := &g.attempt.rule.Body[g.literal]
		compared := map[datalog.Value]bool{}
		note := func(v datalog.VarID) { compared[g.attempt.vars[v]] = true }
		l.Left.Variables(note)
		l.Right.Variables(note)
		for _, p := range g.attempt.premises {
			if slices.ContainsFunc(t.run.Args(p)[1:], func(v datalog.Value) bool { return compared[v] }) {
				r.merge(t.read(p), Cause{})
			}
		}
	}
	return r
}
