package check

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// MissingBaseCases warns about relations that are always empty because all their rules are
// recursive, such as one that has only a persistence rule.
//
// A relation can be non-empty if it has a fact, or a rule whose positive premises all can.
// Undefined relations have their own warning and are assumed non-empty. Only components that depend
// on no other empty relation are reported, because the rest follows. Files without pre, post and
// never are skipped: they may be fragments.
func MissingBaseCases(u *unit.Unit) {
	if !u.Defined(ast.PreName) && !u.Defined(ast.PostName) && !u.HasNever() {
		return
	}
	derivable := make([]bool, len(u.Relations))
	for _, r := range u.Relations {
		derivable[r.ID] = len(r.Defs) == 0
	}
	for again := true; again; {
		again = false
		for _, c := range u.Clauses {
			if u.Canceled() {
				return
			}
			if head := u.ByName[c.Name].ID; !derivable[head] && !c.Deletes && len(missing(u, c, derivable)) == 0 {
				derivable[head], again = true, true
			}
		}
	}
	needs := make([][]datalog.RelID, len(u.Relations))
	for _, c := range u.Clauses {
		if head := u.ByName[c.Name].ID; !derivable[head] && !c.Deletes {
			needs[head] = append(needs[head], missing(u, c, derivable)...)
		}
	}
	component := make([]int, len(u.Relations))
	number := 0
	datalog.Components(len(u.Relations), func(v int, yield func(int)) {
		for _, w := range needs[v] {
			yield(int(w))
		}
	}, func(members []int) {
		number++
		first := true // no member depends on an empty relation in another component
		for _, m := range members {
			component[m] = number
		}
		for _, m := range members {
			for _, w := range needs[m] {
				first = first && component[w] == number
			}
		}
		if first && !derivable[members[0]] && !u.Canceled() {
			reportNoBaseCase(u, members, derivable)
		}
	})
}

// missing lists the relations that a clause needs and that are not known to be derivable. The
// premises of a count that can be 0 are not needed.
func missing(u *unit.Unit, c *ast.Clause, derivable []bool) []datalog.RelID {
	var list []datalog.RelID
	for _, l := range c.Body {
		if l.Kind != datalog.Positive || (l.Count != nil && !l.Count.Binds) {
			continue
		}
		if id := u.ByName[l.Atom.Name].ID; !derivable[id] {
			list = append(list, id)
		}
	}
	return list
}

// reportNoBaseCase warns about a component of always-empty relations.
func reportNoBaseCase(u *unit.Unit, members []int, derivable []bool) {
	var names, others []string
	for _, m := range members {
		names = append(names, u.Relations[m].Name)
	}
	for _, r := range u.Relations {
		if derivable[r.ID] {
			others = append(others, r.Name)
		}
	}
	first := u.Relations[members[0]]
	hint := "add a fact or a non-recursive rule"
	message := fmt.Sprintf("%s is always empty: every rule that derives it also depends on it", first.Name)
	if len(names) > 1 {
		hint = "add a fact or a non-recursive rule for one of them"
		message = fmt.Sprintf("%s are always empty: every rule that derives one of them also depends on one of them", strings.Join(names, ", "))
	}
	if near := nearest.Similar(first.Name, others); near != "" {
		hint += "; " + ast.DidYouMean(near)
	}
	u.Warn(first.Defs[0].Span, "never-defined", message, hint)
}
