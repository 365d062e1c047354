package wording

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
)

// sameLack reports whether two Lacks of a node share a line.
func (w Labeler) sameLack(a, b *story.Step) bool {
	return a.Tuple.Relation == b.Tuple.Relation && a.To == b.To && w.unguarded(a) == w.unguarded(b)
}

// lack writes the tuples that a node lacks or does not send because of faults, and the guard that then passes.
func (w Labeler) lack(group []*story.Step) string {
	s := group[0]
	var tuples []string
	for _, other := range group {
		if other.To != "" {
			tuples = append(tuples, w.unprojected().Payload(other.Tuple))
		} else {
			tuples = append(tuples, w.Tuple(other.Tuple, other.Node))
		}
	}
	no := w.Word("no ", "¬")
	text := no + strings.Join(asSets(tuples, 2), ", "+no)
	if s.To != "" {
		return text + " → " + w.Name(s.To)
	}
	column, before, now := w.Index.Siblings(group)
	_, templated := w.template(s.Tuple.Relation)
	if column == 0 || templated {
		return text + w.unguarded(s)
	}
	key := s.Tuple
	key.Args = slices.Clone(key.Args)
	key.Args[column] = datalog.Value{}
	var missing []datalog.Value
	for _, other := range group {
		missing = append(missing, other.Tuple.Args[column])
	}
	text = w.set(now) + w.Word(" lacks ", ", ¬") + w.Values(missing)
	if slices.Contains(w.valueColumns(s.Tuple.Relation), column) {
		text = w.Values(now) + w.Word(", not ", ", ¬") + w.Values(missing)
	} else if !slices.ContainsFunc(missing, func(v datalog.Value) bool { return !slices.Contains(before, v) }) {
		text = w.set(before) + " → " + w.set(now)
	}
	return w.Tuple(key, s.Node) + ": " + text + w.unguarded(s)
}

func (w Labeler) set(values []datalog.Value) string { return "{" + w.Values(values) + "}" }

// unguarded writes the negated view that a Lack keeps from holding, after a comma, or returns "".
func (w Labeler) unguarded(s *story.Step) string {
	if s.Lack().Negated == nil {
		return ""
	}
	return w.Word(", so no\u00a0", " → ¬") + w.Tuple(*s.Lack().Negated, s.Node)
}
