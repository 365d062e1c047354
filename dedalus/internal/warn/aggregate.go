package warn

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// In other languages, best(C, R, min<L>) selects the row with the least L. Here R is a group, so every row stays.

// IdleAggregates warns about a min or max that selects nothing, although it has a group besides the location.
func IdleAggregates(u *unit.Unit, p *datalog.Program) {
	for i := range p.Rules {
		r := &p.Rules[i]
		isExtreme := func(t datalog.HeadTerm) bool { return t.Aggregate == datalog.Min || t.Aggregate == datalog.Max }
		column := slices.IndexFunc(r.Head.Args, isExtreme)
		head := p.Relations[r.Head.Relation]
		followsLeader := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool { // it is the last part of min<L, R>
			return l.Kind == datalog.Positive && p.Relations[l.Atom.Relation].Purpose == datalog.LeadingHelper
		})
		if column < 0 || followsLeader || r.Generated() || head.For != "" || head.Key != nil {
			continue
		}
		var groups []string
		for _, t := range r.Head.Args[1:] {
			if t.Aggregate == datalog.NoAggregate && t.Term.Kind == datalog.Variable && t.Term != r.Head.Args[0].Term {
				groups = append(groups, r.Vars[t.Term.Var])
			}
		}
		function, value := r.Head.Args[column].Aggregate, r.Head.Args[column].Term.Format(r.Vars)
		var reason string
		switch {
		case groups == nil:
			continue
		case r.Timing != datalog.Asynchronous && hasOneValue(p, r, r.Head.Args[column].Term):
			reason = "each group has one value of " + value
		case isDiscarded(p, r.Head.Relation, column):
			reason = "no rule reads its value"
		default:
			continue
		}
		u.Warn(headSpan(u, r.Pos), report.CodeNoEffect, fmt.Sprintf("%v<%s> selects nothing: %s", function, value, reason),
			fmt.Sprintf("the other columns are groups; to select one row, write `%v<%s, %s>`", function, value, strings.Join(groups, ", ")))
	}
}

// hasOneValue reports whether the groups of a rule determine the aggregated variable.
func hasOneValue(p *datalog.Program, r *datalog.Rule, variable datalog.Term) bool {
	isGroup := func(t datalog.Term) bool {
		return t.Kind == datalog.Constant || slices.Contains(r.Head.Args, datalog.HeadTerm{Term: t})
	}
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		column := slices.Index(l.Atom.Args, variable)
		if l.Kind != datalog.Positive || column < 0 {
			return false
		}
		var fixed []int
		for i, t := range l.Atom.Args {
			if isGroup(t) {
				fixed = append(fixed, i)
			}
		}
		return p.HasUniqueKey(l.Atom.Relation, fixed) || factsDetermine(p, l.Atom.Relation, fixed, column)
	})
}

// factsDetermine reports whether a relation is a table of several facts in which some columns determine another.
func factsDetermine(p *datalog.Program, id datalog.RelID, columns []int, determined int) bool {
	derives := func(r datalog.Rule) bool { return r.Head.Relation == id && !r.Keeps() }
	offers := func(in datalog.Input) bool { return in.Relation == id }
	if slices.ContainsFunc(p.Rules, derives) || slices.ContainsFunc(p.Inputs, offers) {
		return false
	}
	values, distinct := map[string]datalog.Value{}, map[datalog.Value]bool{}
	for f := range p.AllFacts() {
		if f.Relation != id {
			continue
		}
		var group []datalog.Value
		for _, column := range columns {
			group = append(group, f.Args[column])
		}
		key, value := datalog.FormatTuple("", group), f.Args[determined]
		if other, seen := values[key]; seen && other != value {
			return false
		}
		values[key], distinct[value] = value, true
	}
	return len(distinct) > 1
}

// isDiscarded reports whether a relation is read, but never in some column.
func isDiscarded(p *datalog.Program, id datalog.RelID, column int) (isRead bool) {
	for i := range p.Rules {
		r := &p.Rules[i]
		for _, l := range r.Body {
			if l.Kind == datalog.Comparison || l.Atom.Relation != id || (r.Head.Relation == id && r.Keeps()) {
				continue
			}
			t := l.Atom.Args[column]
			if t.Kind != datalog.Wildcard && (t.Kind != datalog.Variable || r.Occurrences(t.Var) > 1) {
				return false
			}
			isRead = true
		}
	}
	return isRead
}
