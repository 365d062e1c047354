package facts

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
)

// Filter is a premise of a count that excludes some tuples of the counted relation.
type Filter struct {
	Relation datalog.RelID
	Negated  bool
}

// Counting names what a variable counts, as in "vote" or "backup without acked".
func (v Variable) Counting(name func(datalog.RelID) string, with, without string) string {
	var text strings.Builder
	text.WriteString(name(v.Source.Relation))
	for _, f := range v.Filters {
		if f.Negated {
			text.WriteString(without + name(f.Relation))
		} else {
			text.WriteString(with + name(f.Relation))
		}
	}
	return text.String()
}

// CountName is [Variable.Counting] as an operand, such as "#vote" or "#(backup without acked)".
func (v Variable) CountName(name func(datalog.RelID) string, with, without string) string {
	if v.Filters == nil {
		return "#" + name(v.Source.Relation)
	}
	return "#(" + v.Counting(name, with, without) + ")"
}

// countingRule starts a binding of the rule that computes a count. Its Rule is nil if there is none.
func (h *History) countingRule(count datalog.Fact) Binding {
	for _, rule := range h.Rules[count.Relation] {
		start, unifies := h.ForHead(rule, count, false)
		if !unifies {
			continue
		}
		if rule.Aggregates() {
			return start
		}
		for i, l := range rule.Body {
			if l.Kind == datalog.Positive && h.Purpose(l.Atom.Relation) == datalog.NonzeroHelper {
				return h.countingRule(start.Atom(i))
			}
		}
	}
	return Binding{}
}

// filters lists the relations that a counting rule negates, and the state that it joins on the counted
// variable. The rule may be nil.
func (s *Schema) filters(rule *datalog.Rule, counted datalog.RelID) (list []Filter) {
	if rule == nil {
		return nil
	}
	isCounted := func(t datalog.Term) bool {
		return slices.ContainsFunc(rule.Head.Args, func(column datalog.HeadTerm) bool {
			return column.Aggregate == datalog.Count && IsVar(t, column.Term.Var)
		})
	}
	for _, l := range rule.Body {
		r := l.Atom.Relation
		if l.Kind == datalog.Comparison || !s.IsSource(r) || r == s.Paused {
			continue
		}
		f := Filter{Relation: r, Negated: l.Kind == datalog.Negative}
		joins := r != counted && !s.Constant[r] && slices.ContainsFunc(l.Atom.Args, isCounted)
		if (f.Negated || joins) && !slices.Contains(list, f) {
			list = append(list, f)
		}
	}
	return list
}

// Exclusions returns the guards that each keep one tuple out of a count with filters.
func (h *History) Exclusions(count Variable) (list []*Guard) {
	if count.Filters == nil {
		return nil
	}
	// Each candidate is bound first, because an atom fails only if no fact at all matches it.
	rule := count.start.Rule
	first := slices.IndexFunc(rule.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Relation == count.Source.Relation
	})
	if first < 0 {
		return nil
	}
	for _, f := range h.candidates(count.start, first) {
		start := count.start
		start.Vars = slices.Clone(start.Vars)
		Bind(rule.Body[first].Atom.Args, h.Run.Args(f), start.Vars)
		for _, b := range h.Attempts(start, 1) {
			if b.Failed == nil {
				continue
			}
			if g := h.Guard(b, b.Failed[0]); g != nil && g.Kind != datalog.Comparison {
				list = append(list, g)
			}
		}
	}
	return list
}

// onlyExcludes reports whether a failed attempt would contribute to an aggregate that has a value anyway.
// Its failed premises then do not explain why another value is missing: they may even bring it closer.
func (h *History) onlyExcludes(b Binding) bool { return b.Rule.Aggregates() && h.Has(b.Group()) }

// Outstanding returns the absent tuples that would each bring the count of a failed guard closer to
// passing, such as the acknowledgement of a backup. Only a count with filters names them.
func (h *History) Outstanding(g *Guard) (list []datalog.Fact) {
	if g.Count.Filters == nil {
		return nil
	}
	if !g.NeedsMore() {
		for _, b := range h.Attempts(g.Count.start, 0) {
			list = append(list, b.Negated()...)
		}
		return list
	}
	for _, exclusion := range h.Exclusions(g.Count) {
		if exclusion.IsMissing() {
			list = append(list, exclusion.Tuple)
		}
	}
	return list
}
