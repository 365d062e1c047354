package facts

import (
	"cmp"
	"slices"
	"strings"

	"molly/dedalus/datalog"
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

	// Keeps is set if the guard prevents the deletion or replacement of a tuple, not its derivation.
	Keeps bool
	// Option is set for a Positive guard of a wait if the node only has to take Tuple.
	Option *Option
	// Actual is set for a Positive guard of a wait if Tuple has another value; see [History.Actual].
	Actual *datalog.Fact

	Attempt   Binding
	Literal   int
	Count     Variable      // the one of Variables that counts Counted
	Variables []Variable    // of a Comparison
	Operands  []eval.FactID // the premises that supply the variables

	predicate predicate
}

// Variable is a variable of a comparison. That of a count is named "#" and the counted relation.
type Variable struct {
	Name  string
	Value datalog.Value
	// Source is the tuple that supplies the value, or the pattern that it counts. It has no Args if the
	// rule computes the value. Column is empty unless several columns of Source could have the value.
	Source  datalog.Fact
	Column  string
	Counts  bool
	Filters []Filter // of a count

	start Binding // of the rule that counts
}

// Guard describes a literal that fails. It returns nil if the compiler generated the literal.
func (h *History) Guard(b Binding, literal int) *Guard {
	l := &b.Rule.Body[literal]
	g := &Guard{Kind: l.Kind, Counted: datalog.NoRelation, Attempt: b, Literal: literal}
	if l.Kind == datalog.Comparison {
		return h.comparison(g, l)
	}
	g.Tuple = b.Atom(literal)
	if h.Purpose(l.Atom.Relation) == datalog.CountHelper || h.Purpose(l.Atom.Relation) == datalog.NonzeroHelper {
		return h.otherCount(b, literal)
	}
	if !h.IsSource(l.Atom.Relation) || l.Atom.At > b.Time || h.Has(g.Tuple) != (l.Kind == datalog.Negative) {
		return nil
	}
	if l.Kind == datalog.Negative {
		g.Tuple = h.Run.Fact(h.Find(g.Tuple)[0])
	}
	return g
}

// otherCount describes the comparison that fails if a count in a premise has no tuple with the
// required result.
func (h *History) otherCount(b Binding, literal int) *Guard {
	atom := b.Rule.Body[literal].Atom
	result := atom.Args[len(atom.Args)-1]
	if result.Kind != datalog.Variable {
		return nil
	}
	b.Vars = slices.Clone(b.Vars)
	b.Vars[result.Var] = datalog.Value{}
	found := h.Find(b.Atom(literal))
	b.Vars[result.Var] = datalog.Int(0)
	if found != nil {
		b.Vars[result.Var] = h.Run.Args(found[0])[len(atom.Args)-1]
		b.Premises = append(slices.Clip(b.Premises), found[0])
	}
	for i, l := range b.Rule.Body {
		if holds, decided := h.test(b, i); l.Kind == datalog.Comparison && decided && !holds {
			return h.Guard(b, i)
		}
	}
	return nil
}

func (h *History) comparison(g *Guard, l *datalog.Literal) *Guard {
	b, p := g.Attempt, h.predicateOf(g.Attempt.Rule, *l)
	values, known := p.sides(b)
	if !known || !b.Rule.Pos.IsValid() || b.Rule.Generated() {
		return nil
	}
	names, own := slices.Clone(p.rule.Vars), Binding{Rule: p.rule, Time: b.Time, Vars: p.vars(b)}
	for _, v := range p.variables() {
		variable := h.variable(b, names[v])
		if count, ok := h.countedBy(own, v); ok {
			variable = count
			names[v] = count.CountName(h.Program.SourceName, " with ", " without ")
		}
		variable.Name, variable.Value = names[v], own.Vars[v]
		varies := variable.Counts && (variable.Filters != nil || !h.Constant[variable.Source.Relation])
		if varies && g.Counted == datalog.NoRelation {
			g.Counted, g.Count = variable.Source.Relation, variable
		}
		g.Variables = append(g.Variables, variable)
		g.Operands = append(g.Operands, h.operands(b, p.rule.Vars[v])...)
	}
	g.predicate = p
	g.Op, g.Values = p.op, values
	g.Left, g.Right = formatSide(p.left, names), formatSide(p.right, names)
	if g.Variables == nil {
		g.nameConstants(h.Program.ComparedConstants[l.Pos])
	}
	return g
}

// nameConstants restores the names in a switch such as Flaw == 1, whose values alone explain nothing.
func (g *Guard) nameConstants(definitions []string) {
	for _, definition := range definitions {
		switch name, value, _ := strings.Cut(definition, "="); value {
		case g.Left:
			g.Left = name
		case g.Right:
			g.Right = name
		}
	}
}

// variable finds the first premise of the source program that binds a variable.
func (h *History) variable(b Binding, name string) Variable {
	v := datalog.VarID(slices.Index(b.Rule.Vars, name))
	for i, l := range b.Rule.Body {
		column := slices.IndexFunc(l.Atom.Args, func(t datalog.Term) bool { return IsVar(t, v) })
		if l.Kind != datalog.Positive || column < 1 || slices.Contains(b.Failed, i) {
			continue
		}
		r := h.Program.Relations[l.Atom.Relation]
		if !h.IsSource(l.Atom.Relation) && r.Name != h.Program.LocalTime {
			continue
		}
		found := Variable{Source: b.Atom(i)}
		for other := 1; other < r.Arity(); other++ {
			if other != column && r.Types[other] == r.Types[column] && !slices.Contains(r.Key, other) {
				found.Column = name
			}
		}
		if found.Column != "" && r.Columns != nil {
			found.Column = r.Columns[column]
		}
		return found
	}
	return Variable{}
}

// Sides writes the sides of a comparison, with a text in place of each variable.
func (g *Guard) Sides(text func(Variable) string) (left, right string) {
	if g.Variables == nil {
		return g.Left, g.Right
	}
	p := g.predicate
	names := slices.Clone(p.rule.Vars)
	for i, v := range p.variables() {
		names[v] = text(g.Variables[i])
	}
	return formatSide(p.left, names), formatSide(p.right, names)
}

// operands returns the premises of a binding that have a variable as an argument.
func (h *History) operands(b Binding, name string) (list []eval.FactID) {
	v := datalog.VarID(slices.Index(b.Rule.Vars, name))
	for i, l := range b.Rule.Body {
		if l.Kind != datalog.Positive ||
			!slices.ContainsFunc(l.Atom.Args, func(t datalog.Term) bool { return IsVar(t, v) }) {
			continue
		}
		for _, p := range b.Premises {
			if Covers(b.Atom(i), h.Run.Fact(p)) {
				list = append(list, p)
			}
		}
	}
	return list
}

// IsMissing reports whether a guard lacks a tuple that other rules would have to derive.
func (g *Guard) IsMissing() bool { return g.Kind == datalog.Positive && g.Option == nil }

// Position returns that of the premise or, if the premise is generated, of its rule.
func (g *Guard) Position() datalog.Position {
	l := g.Attempt.Rule.Body[g.Literal]
	return cmp.Or(l.Pos, l.Atom.Pos, g.Attempt.Rule.Pos)
}

// Order compares the sides of a comparison, and returns -1, 0 or 1.
func (g *Guard) Order() int { return cmp.Compare(datalog.CompareTuples(g.Values[0], g.Values[1]), 0) }

// IsThreshold reports whether a guard compares a count with a constant.
func (g *Guard) IsThreshold() bool {
	return g.Counted != datalog.NoRelation && g.Right == g.Values[1][0].String()
}

// NeedsMore reports whether the count of a failed comparison is too small.
func (g *Guard) NeedsMore() bool {
	order, strict := g.Order(), datalog.Greater
	if !strings.Contains(g.Left, g.Count.Name) {
		order, strict = -order, datalog.Less
	}
	return order < 0 || (order == 0 && g.Op == strict)
}

// countedBy describes a variable that holds a count.
func (h *History) countedBy(b Binding, v datalog.VarID) (Variable, bool) {
	for i, l := range b.Rule.Body {
		column := slices.IndexFunc(l.Atom.Args, func(t datalog.Term) bool { return IsVar(t, v) })
		if l.Kind != datalog.Positive || column < 0 {
			continue
		}
		relation := h.Counted(l.Atom.Relation, column)
		if relation == datalog.NoRelation {
			continue
		}
		pattern := datalog.Fact{Relation: relation, Time: b.Time}
		pattern.Args = make([]datalog.Value, h.Program.Relations[relation].Arity())
		for _, rule := range h.Rules[l.Atom.Relation] {
			start, ok := h.ForHead(rule, b.Atom(i), false)
			at := slices.IndexFunc(rule.Body, func(l datalog.Literal) bool {
				return l.Kind == datalog.Positive && l.Atom.Relation == relation
			})
			if ok && at >= 0 {
				pattern = start.Atom(at)
			}
		}
		start := h.countingRule(b.Atom(i))
		return Variable{Source: pattern, Counts: true, Filters: h.filters(start.Rule, relation), start: start}, true
	}
	return Variable{}, false
}

// IsSwitch reports whether a guard only compares constants, as in Flaw == 1. It selects a variant of the
// protocol, and so does not describe one.
func (g *Guard) IsSwitch() bool { return g.Kind == datalog.Comparison && g.Variables == nil }

// RootGuard is like Guard, but looks into a missing view if a single premise keeps it from holding. An
// input of the scenario that its may rule does not offer is such a view.
func (h *History) RootGuard(b Binding, literal, depth int) *Guard {
	return h.DeepGuard(b, literal, depth, func(g *Guard) bool { return !h.AwaitsEvent(g) })
}

// DeepGuard is RootGuard with a test for the guards inside views. Of several rules for a view, it prefers
// one that a compared program lacks.
func (h *History) DeepGuard(b Binding, literal, depth int, wanted func(*Guard) bool) *Guard {
	l := &b.Rule.Body[literal]
	derived := l.Kind == datalog.Positive && (h.IsView(l.Atom.Relation) || h.isMay(l.Atom.Relation))
	if !derived || l.Atom.At > 0 || depth >= maxDepth { // a guard belongs to the round of its step
		return h.Guard(b, literal)
	}
	var first *Guard
	for _, inner := range h.FailedAttempts(h.Rules[l.Atom.Relation], b.Atom(literal)) {
		if len(inner.Failed) > 1 {
			break
		}
		if h.onlyExcludes(inner) {
			continue
		}
		g := h.DeepGuard(inner, inner.Failed[0], depth+1, wanted)
		if g == nil || !wanted(g) || g.IsSwitch() {
			continue
		}
		if h.Edited == nil || h.Edited(inner.Rule) || h.Edited(g.Attempt.Rule) {
			return g
		}
		first = cmp.Or(first, g)
	}
	return cmp.Or(first, h.Guard(b, literal))
}

// WriteGuards returns the guards that each alone keep a node from writing a pattern in a round,
// early enough for the pattern's time.
func (h *History) WriteGuards(pattern datalog.Fact, node string, time int) (list []*Guard) {
	for _, rule := range h.Writers(pattern.Relation) {
		want := At(pattern, time)
		if rule.Timing != datalog.Deductive {
			want.Time++
		}
		if want.Time > pattern.Time || h.Has(want) {
			continue
		}
		for _, b := range h.FailedAttemptsAt(node, rule, want) {
			if g := h.RootGuard(b, b.Failed[0], 0); g != nil && len(b.Failed) == 1 {
				list = append(list, g)
			}
		}
	}
	return list
}

// AwaitsEvent reports whether a guard only fails because no message or input arrives.
func (h *History) AwaitsEvent(g *Guard) bool {
	r := g.Tuple.Relation
	return g.Kind == datalog.Positive && ((h.isEvent(r) && !h.Stored[r]) || h.Program.BuiltIn(r))
}

// Implies reports whether a guard lacks a pattern, and another lacks only some tuples of it.
func (g *Guard) Implies(other *Guard) bool {
	return g.IsMissing() && other.IsMissing() && Covers(g.Tuple, other.Tuple) && !g.Tuple.Equal(other.Tuple)
}

// IsOfOtherRole reports whether the rule of an attempt can fire only at other nodes. A rule that does not name its
// node is tried at every node, although most lack its relations in every run.
func (h *History) IsOfOtherRole(b Binding) bool {
	if h.Location(b) == "" {
		return false
	}
	if h.placement == nil {
		h.placement = h.Program.Placement(h.Run.Nodes())
	}
	nodes := h.placement.Nodes(b.Rule, *b.Rule.Location)
	return nodes != nil && !slices.Contains(nodes, h.Location(b))
}

// Behind returns the comparisons by which the view of a Negative guard holds. They are those of the
// nearest rule that has any, because the name of a view hides the test that may be the bug.
func (h *History) Behind(g *Guard) (list []*Guard) {
	if g.Kind != datalog.Negative || !h.IsView(g.Tuple.Relation) {
		return nil
	}
	for _, f := range h.WithPremises(h.Find(g.Tuple)) {
		d := h.Derive(f)
		if d == nil || list != nil || !h.IsView(h.Run.Relation(f)) {
			continue
		}
		for i, l := range d.Rule.Body {
			if l.Kind != datalog.Comparison || h.IsTrivial(d.Winners[0], i) {
				continue
			}
			test := h.Guard(d.Winners[0], i) // the columns of a tuple comparison give the same one
			if !slices.ContainsFunc(list, func(known *Guard) bool { return known.Source() == test.Source() }) {
				list = append(list, test)
			}
		}
	}
	return list
}

// Instead returns the tuple that holds in place of a missing one: the only one with its key.
func (h *History) Instead(pattern datalog.Fact) (eval.FactID, bool) {
	if !h.IsSource(pattern.Relation) || h.isEvent(pattern.Relation) {
		return 0, false
	}
	found := h.Find(h.KeyPattern(pattern))
	if len(found) != 1 || (IsAny(pattern.Args[0]) && len(h.Program.Relations[pattern.Relation].Key) < 2) {
		return 0, false
	}
	return found[0], true
}

// GuardKey identifies a premise of the source program. The heads of one rule share it.
type GuardKey struct {
	pos           datalog.Position
	rule, literal int // of a generated premise
}

// Key identifies the premise of a guard, which may be nil.
func (g *Guard) Key() GuardKey {
	if g == nil {
		return GuardKey{literal: -1}
	}
	if pos := g.Attempt.Rule.Body[g.Literal].Pos; pos.IsValid() {
		return GuardKey{pos: pos}
	}
	return GuardKey{rule: g.Attempt.Rule.ID, literal: g.Literal}
}

// maxDepth limits how many missing views in a row a guard looks into.
const maxDepth = 4

// WhyNot returns the guard of the closest attempt to derive a missing view, or nil.
func (h *History) WhyNot(view datalog.Fact) *Guard {
	if !h.IsView(view.Relation) {
		return nil
	}
	for _, b := range h.FailedAttempts(h.Rules[view.Relation], view) {
		if !h.onlyExcludes(b) {
			return h.RootGuard(b, b.Failed[0], 0)
		}
	}
	return nil
}

// Source writes a comparison as in its rule.
func (g *Guard) Source() string { return g.Left + " " + g.Op.String() + " " + g.Right }
