package facts

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// AddPremises adds the premises of a binding that the author wrote, except trivial comparisons.
func (h *History) AddPremises(list []string, b Binding) []string {
	for _, p := range b.Premises {
		if h.Purpose(h.Run.Relation(p)) == datalog.BranchHelper {
			list = h.AddPremises(list, h.Derive(p).Winners[0])
		}
	}
	for i, l := range b.Rule.Body {
		isAdded := l.Kind != datalog.Comparison &&
			(h.Purpose(l.Atom.Relation) != "" || l.Atom.Relation == h.Paused || IsStamp(h.Program, b.Rule, l))
		if isAdded || (l.Kind == datalog.Comparison && h.IsTrivial(b, i)) {
			continue
		}
		if text := h.Premise(b, i); !slices.Contains(list, text) {
			list = append(list, text)
		}
	}
	return list
}

// Premise writes a literal with values for its variables.
func (h *History) Premise(b Binding, literal int) string {
	l := b.Rule.Body[literal]
	switch {
	case l.Kind == datalog.Comparison:
		p := h.predicateOf(b.Rule, l)
		values := eval.ShownVars(p.rule, p.vars(b))
		return formatSide(p.left, values) + " " + p.op.String() + " " + formatSide(p.right, values)
	case l.Atom.At > 0:
		return h.Program.FormatLiteral(eval.Shown(b.Rule, b.Vars), l)
	}
	tuple := b.Atom(literal)
	for _, p := range b.Premises {
		if fact := h.Run.Fact(p); l.Kind == datalog.Positive && Covers(tuple, fact) {
			tuple = fact // it has the values of the wildcards
			break
		}
	}
	text := datalog.FormatTuple(h.Program.SourceName(tuple.Relation), tuple.Args)
	if l.Kind == datalog.Negative {
		return "notin " + text
	}
	return text
}

// IsTrivial reports whether a comparison that holds only binds a variable, distinguishes two values
// or tests a sign. A threshold or a tie is never trivial, because it may be the bug.
func (h *History) IsTrivial(b Binding, literal int) bool {
	l := b.Rule.Body[literal]
	g := h.Guard(b, literal)
	switch {
	case g == nil:
		return true
	case g.Counted != datalog.NoRelation, len(g.Values[0]) > 1:
		return false
	}
	return l.Op == datalog.Equal || l.Op == datalog.NotEqual ||
		(l.Op == datalog.Less && l.Left.Value == datalog.Int(0)) ||
		(l.Op == datalog.Greater && l.Right.Value == datalog.Int(0))
}
