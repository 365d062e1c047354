package story

import (
	"cmp"
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
)

// Guard is a premise that fails.
type Guard struct {
	Kind datalog.LiteralKind
	// Tuple is the pattern that a Positive premise lacks, or the tuple that a Negative one finds.
	Tuple datalog.Fact

	// Of a Comparison: its sides as written and as computed. Only tuples have several values.
	Op          datalog.CompareOp
	Left, Right string
	Values      [2][]datalog.Value
	// Counted is the source relation whose number of tuples the comparison tests, or NoRelation.
	Counted datalog.RelID

	// Keeps is set if the guard prevents the deletion of a tuple, not its derivation.
	Keeps bool
	// Option is set for a Positive guard of a wait if the node only has to take Tuple.
	Option *Option

	attempt   binding
	literal   int
	counted   datalog.Fact  // the pattern of the counted tuples
	variables []string      // of a Comparison, as in "V = 5"
	operands  []eval.FactID // the premises that supply the variables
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
	b, p := g.attempt, t.predicateOf(g.attempt.rule, *l)
	values, known := p.sides(b)
	if !known || !b.rule.Pos.IsValid() || b.rule.Generated() {
		return nil
	}
	names, own := slices.Clone(p.rule.Vars), binding{rule: p.rule, time: b.time, vars: p.vars(b)}
	for _, v := range p.variables() {
		if counted, ok := t.countedBy(own, v); ok {
			names[v] = "#" + t.program.SourceName(counted.Relation)
			if g.Counted == datalog.NoRelation && !t.constant[counted.Relation] {
				g.Counted, g.counted = counted.Relation, counted
			}
		}
		g.variables = append(g.variables, names[v]+" = "+own.vars[v].String())
		g.operands = append(g.operands, t.operands(b, p.rule.Vars[v])...)
	}
	g.Op, g.Values = p.op, values
	g.Left, g.Right = formatSide(p.left, names), formatSide(p.right, names)
	return g
}

// operands returns the premises of a binding that have a variable as an argument.
func (t *teller) operands(b binding, name string) (list []eval.FactID) {
	v := datalog.VarID(slices.Index(b.rule.Vars, name))
	for i, l := range b.rule.Body {
		if l.Kind != datalog.Positive || !slices.ContainsFunc(l.Atom.Args, func(t datalog.Term) bool { return isVar(t, v) }) {
			continue
		}
		for _, p := range b.premises {
			if covers(b.atom(i), t.run.Fact(p)) {
				list = append(list, p)
			}
		}
	}
	return list
}

// isMissing reports whether a guard lacks a tuple that other rules would have to derive.
func (g *Guard) isMissing() bool { return g.Kind == datalog.Positive && g.Option == nil }

// Order compares the sides of a comparison, and returns -1, 0 or 1.
func (g *Guard) Order() int { return cmp.Compare(datalog.CompareTuples(g.Values[0], g.Values[1]), 0) }

// isThreshold reports whether a guard compares a count with a constant.
func (g *Guard) isThreshold() bool {
	return g.Counted != datalog.NoRelation && g.Right == g.Values[1][0].String()
}

// needsMore reports whether the count of a failed comparison is too small.
func (g *Guard) needsMore(counted string) bool {
	order, strict := g.Order(), datalog.Greater
	if !strings.Contains(g.Left, "#"+counted) {
		order, strict = -order, datalog.Less
	}
	return order < 0 || order == 0 && g.Op == strict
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

// rootGuard is like guard, but looks into a missing view if a single premise keeps it from holding. An
// input of the scenario that its may rule does not offer is such a view.
func (t *teller) rootGuard(b binding, literal, depth int) *Guard {
	return t.deepGuard(b, literal, depth, func(g *Guard) bool { return !t.awaitsEvent(g) })
}

// deepGuard is rootGuard with a test for the guards inside views. Of several rules for a view, it prefers
// one that a compared program lacks.
func (t *teller) deepGuard(b binding, literal, depth int, wanted func(*Guard) bool) *Guard {
	l := &b.rule.Body[literal]
	derived := l.Kind == datalog.Positive && (t.isView(l.Atom.Relation) || t.isMay(l.Atom.Relation))
	if !derived || l.Atom.At > 0 || depth >= maxDepth { // a guard belongs to the round of its step
		return t.guard(b, literal)
	}
	var first *Guard
	for _, inner := range t.failedAttempts(t.rules[l.Atom.Relation], b.atom(literal)) {
		if len(inner.failed) > 1 {
			break
		}
		g := t.deepGuard(inner, inner.failed[0], depth+1, wanted)
		if g == nil || !wanted(g) {
			continue
		}
		if t.edited == nil || t.edited(inner.rule) || t.edited(g.attempt.rule) {
			return g
		}
		first = cmp.Or(first, g)
	}
	return cmp.Or(first, t.guard(b, literal))
}

// awaitsEvent reports whether a guard only fails because no message or input arrives.
func (t *teller) awaitsEvent(g *Guard) bool {
	r := g.Tuple.Relation
	return g.Kind == datalog.Positive && (t.isEvent(r) && !t.stored[r] || t.program.BuiltIn(r))
}

// guardReads returns the steps by which a guard fails.
func (t *teller) guardReads(g *Guard) *reads {
	r := &reads{}
	if g.Option != nil {
		t.readBinding(r, g.attempt)
		return r
	}
	switch g.Kind {
	case datalog.Negative:
		r.merge(t.read(t.find(g.Tuple)[0]), Cause{})
	case datalog.Positive:
		r.merge(t.lapsed(g.Tuple), Cause{Absence: true})
		r.merge(t.ended(g.Tuple), Cause{Absence: true})
		if other, ok := t.instead(g.Tuple); ok {
			r.merge(t.read(other), Cause{})
		}
	case datalog.Comparison:
		for _, p := range g.operands {
			r.merge(t.read(p), Cause{})
		}
	}
	return r
}

// ended returns the changes of state since which a missing view no longer holds.
func (t *teller) ended(view datalog.Fact) *reads {
	r := &reads{}
	if f, held := t.lastHeld(view); held && t.isView(view.Relation) && !t.isMomentary(view.Relation) {
		if loss := t.loss(f); loss != nil {
			r.merge(t.readsOf(loss), Cause{})
		}
	}
	return r
}

// behind returns the comparisons by which the view of a Negative guard holds. They are those of the
// nearest rule that has any, because the name of a view hides the test that may be the bug.
func (t *teller) behind(g *Guard) (list []*Guard) {
	if g.Kind != datalog.Negative || !t.isView(g.Tuple.Relation) {
		return nil
	}
	for _, f := range t.withPremises(t.find(g.Tuple)) {
		d := t.derive(f)
		if d == nil || list != nil || !t.isView(t.run.Relation(f)) {
			continue
		}
		for i, l := range d.rule.Body {
			if l.Kind != datalog.Comparison || t.isTrivial(d.winners[0], i) {
				continue
			}
			test := t.guard(d.winners[0], i) // the columns of a tuple comparison give the same one
			if !slices.ContainsFunc(list, func(known *Guard) bool { return known.source() == test.source() }) {
				list = append(list, test)
			}
		}
	}
	return list
}

// instead returns the tuple that holds in place of a missing one: the only one with its key.
func (t *teller) instead(pattern datalog.Fact) (eval.FactID, bool) {
	if !t.isSource(pattern.Relation) || t.isEvent(pattern.Relation) {
		return 0, false
	}
	found := t.find(t.keyPattern(pattern))
	if len(found) != 1 || isAny(pattern.Args[0]) && len(t.program.Relations[pattern.Relation].Key) < 2 {
		return 0, false
	}
	return found[0], true
}

// guardKey identifies a premise of the source program. The heads of one rule share it.
type guardKey struct {
	pos           datalog.Position
	rule, literal int // of a generated premise
}

func (g *Guard) key() guardKey {
	if g == nil {
		return guardKey{literal: -1}
	}
	if pos := g.attempt.rule.Body[g.literal].Pos; pos.IsValid() {
		return guardKey{pos: pos}
	}
	return guardKey{rule: g.attempt.rule.ID, literal: g.literal}
}

// maxDepth limits how many missing views in a row a guard looks into.
const maxDepth = 4
