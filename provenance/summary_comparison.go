package provenance

import (
	"slices"
	"strings"

	"molly/datalog"
	"molly/eval"
	"molly/internal/base/numeral"
)

// test is a comparison under a binding.
type test struct {
	source string // as the rule has it, such as "V <= T"
	values string // such as " (V = 5, T = 2)"; empty if it has no variables
	ground string // with values for the variables, such as "5 <= 2"
}

// comparison is a comparison of the source program. Its sides have one term each, unless it
// compares tuples.
type comparison struct {
	op          datalog.CompareOp
	left, right []datalog.Term
	rule        *datalog.Rule // the rule whose variables the terms use
}

// sourceComparison returns the comparison that a literal is, or is a column of. Desugaring gives a
// rule with a tuple comparison one case per column, and only the last case has all columns.
func (s *slicer) sourceComparison(rule *datalog.Rule, l datalog.Literal) comparison {
	single := comparison{l.Op, []datalog.Term{l.Left}, []datalog.Term{l.Right}, rule}
	cases := slices.DeleteFunc(s.rulesOf(rule.Head.Relation), func(r *datalog.Rule) bool {
		return r.Pos != rule.Pos || r.Timing != rule.Timing || r.Source != rule.Source || r.Source == ""
	})
	if len(cases) < 2 {
		return single
	}
	first, last := cases[0], cases[len(cases)-1]
	whole, found := comparison{rule: last}, false
	for _, column := range last.Body {
		same := func(other datalog.Literal) bool {
			return other.Kind == datalog.Comparison && s.program.FormatLiteral(first, other) == s.program.FormatLiteral(last, column)
		}
		if column.Kind != datalog.Comparison || slices.ContainsFunc(first.Body, same) {
			continue
		}
		whole.op, found = column.Op, found || column.Pos == l.Pos
		whole.left, whole.right = append(whole.left, column.Left), append(whole.right, column.Right)
		if column.Op == datalog.Equal {
			continue
		}
		if found {
			return whole
		}
		whole = comparison{rule: last}
	}
	return single
}

// binding translates a binding of another case of the same source rule.
func (c comparison) binding(rule *datalog.Rule, vars []datalog.Value) []datalog.Value {
	own := make([]datalog.Value, len(c.rule.Vars))
	for v, name := range c.rule.Vars {
		if i := slices.Index(rule.Vars, name); i >= 0 {
			own[v] = vars[i]
		}
	}
	return own
}

// fails reports whether a binding, which may be partial, makes the comparison false.
func (c comparison) fails(vars []datalog.Value) bool {
	for i := range c.left {
		x, okX := eval.Compute(c.left[i], vars)
		y, okY := eval.Compute(c.right[i], vars)
		if !okX || !okY {
			return false
		}
		if x != y {
			return !c.op.Holds(x.Compare(y))
		}
	}
	return !c.op.Holds(0)
}

func (c comparison) format(names []string) string {
	side := func(terms []datalog.Term) string {
		var texts []string
		for _, t := range terms {
			texts = append(texts, t.Format(names))
		}
		if len(texts) == 1 {
			return texts[0]
		}
		return "(" + strings.Join(texts, ", ") + ")"
	}
	return side(c.left) + " " + c.op.String() + " " + side(c.right)
}

// wrongCase reports whether a derivation fails at a column of a tuple comparison that another
// column decides.
func (s *slicer) wrongCase(rule *datalog.Rule, d failedDerivation) bool {
	return slices.ContainsFunc(d.failures, func(f failedPremise) bool {
		if f.kind != False || f.premise >= len(rule.Body) || rule.Body[f.premise].Kind != datalog.Comparison {
			return false
		}
		c := s.sourceComparison(rule, rule.Body[f.premise])
		return len(c.left) > 1 && !c.fails(c.binding(rule, d.vars))
	})
}

// testOf describes a comparison of a rule under a binding at a time.
func (s *slicer) testOf(rule *datalog.Rule, vars []datalog.Value, l datalog.Literal, time int) test {
	c := s.sourceComparison(rule, l)
	vars = c.binding(rule, vars)
	names, prefix := slices.Clone(c.rule.Vars), ""
	var values []string
	note := func(v datalog.VarID) {
		value := names[v] + " = " + vars[v].String()
		if count, ok := s.countBinding(c.rule, v); ok {
			pattern := atomAt(count, vars, time)
			names[v], prefix = countText(s.program, pattern.Relation, pattern.Args), "count "
			value = "count = " + vars[v].String() + s.membersOf(pattern)
		}
		if vars[v] != (datalog.Value{}) && !slices.Contains(values, value) {
			values = append(values, value)
		}
	}
	for _, t := range slices.Concat(c.left, c.right) {
		t.Variables(note)
	}
	t := test{source: c.format(names), ground: prefix + c.format(eval.ShownVars(c.rule, vars))}
	if values != nil {
		t.values = " (" + strings.Join(values, ", ") + ")"
	}
	return t
}

// countBinding returns the generated premise that binds a variable to a count<…> expression.
func (s *slicer) countBinding(rule *datalog.Rule, v datalog.VarID) (*datalog.Atom, bool) {
	for i := range rule.Body {
		l := &rule.Body[i]
		if !s.generated(*l) || s.purpose(l.Atom.Relation) != datalog.CountHelper {
			continue
		}
		if result := l.Atom.Args[len(l.Atom.Args)-1]; result.Kind == datalog.Variable && result.Var == v {
			return &l.Atom, true
		}
	}
	return nil, false
}

// membersOf names the nodes that a count<…> expression counts, as in ": a and b".
func (s *slicer) membersOf(count datalog.Fact) string {
	for _, f := range s.find(count) {
		d, derived := s.derive(f)
		if derived && d.row == nil && len(d.firings[0].Premises) > 0 {
			d, derived = s.derive(d.firings[0].Premises[0])
		}
		if members := s.members(d); derived && s.areNodes(members) && len(members) <= maxListed {
			return ": " + numeral.And(members)
		}
	}
	return ""
}

// members lists the values that a derivation counts. It is nil for other derivations.
func (s *slicer) members(d derivation) (list []string) {
	if d.row == nil {
		return nil
	}
	column := slices.IndexFunc(d.rule.Head.Args, func(t datalog.HeadTerm) bool { return t.Aggregate == datalog.Count })
	if column < 0 {
		return nil
	}
	for _, in := range d.firings {
		list = append(list, show(s.message(d.rule, in.vars)[column]))
	}
	slices.Sort(list)
	return slices.Compact(list)
}

func (s *slicer) areNodes(members []string) bool {
	return members != nil && !slices.ContainsFunc(members, func(member string) bool { return !s.nodes[member] })
}

// addTest adds a comparison to an event, once for all columns of a tuple comparison.
func (e *event) addTest(t test) {
	if !slices.Contains(e.tests, t) {
		e.tests = append(e.tests, t)
	}
}
