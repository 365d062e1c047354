package mutate

import (
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// lowerQuorum returns the edit after which one tuple less satisfies a premise, if that has a count on its greater side.
// It adds one to the count, because the other side need not be a number of tuples, as in 2 * count<…> > N.
func (s *Source) lowerQuorum(r *Rule, premise Span) (Edit, bool) {
	c := s.literal(premise).Compare
	if c == nil {
		return Edit{}, false
	}
	var greater *syntax.Expr
	switch c.Op.Value {
	case ">", ">=":
		greater = c.Left
	case "<", "<=":
		greater = c.Right
	}
	count := s.countIn(r, greater)
	if count == nil {
		return Edit{}, false
	}
	last := count.Token
	if count.Count != nil {
		last = count.Count.Close
	}
	shift := premise.Start - len(premiseHead)
	at := Span{premise.File, shift + count.Token.Pos.Offset, shift + last.Pos.Offset + len(last.Value)}
	return Edit{at, "(" + s.Text(at) + " + 1)"}, true
}

// countIn returns the first count with which an expression grows, or nil. The expression may be nil too.
func (s *Source) countIn(r *Rule, e *syntax.Expr) *syntax.Expr {
	switch {
	case e == nil:
		return nil
	case e.Count != nil, e.Left == nil && s.isCounted(r, e.Token.Value):
		return e
	}
	if count := s.countIn(r, e.Left); count != nil || (e.Token.Value != "+" && e.Token.Value != "*") {
		return count
	}
	return s.countIn(r, e.Right)
}

// isCounted reports whether a rule reads a variable from a column that the head of another rule counts.
func (s *Source) isCounted(r *Rule, variable string) bool {
	for _, a := range r.Atoms {
		column := slices.IndexFunc(a.Args, func(arg Span) bool { return s.Text(arg) == variable })
		counts := func(other *Rule) bool {
			head := other.Head
			return head.Name == a.Name && column < len(head.Args) && strings.HasPrefix(s.Text(head.Args[column]), "count<")
		}
		if column >= 0 && !a.Negated && slices.ContainsFunc(s.Rules, counts) {
			return true
		}
	}
	return false
}
