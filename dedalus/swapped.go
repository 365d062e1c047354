package dedalus

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/datalog"
)

// columnStrings returns the strings that can reach a column: see [datalog.Program.Strings].
type columnStrings func(datalog.RelID, int) map[string]bool

// swappedColumns warns about a premise that cannot join with the others, but could if two of its
// arguments were exchanged. Other empty joins get no warning, because an invariant may assert them.
func (ch *checker) swappedColumns(p *datalog.Program, r *datalog.Rule, values columnStrings) {
	for _, l := range slices.Backward(r.Body) {
		if l.Kind != datalog.Positive {
			continue
		}
		a := l.Atom
		fits := func(t datalog.Term, column int) bool {
			return t.Kind != datalog.Variable || !slices.ContainsFunc(r.Body, func(other datalog.Literal) bool {
				i := slices.Index(other.Atom.Args, t)
				return other.Kind == datalog.Positive && other.Atom.Relation != a.Relation && i >= 0 && i+column > 0 &&
					ch.unrelated(values(other.Atom.Relation, i), values(a.Relation, column))
			})
		}
		for i, t := range a.Args {
			if fits(t, i) {
				continue
			}
			for j, u := range a.Args {
				if u.Kind != datalog.Constant && len(values(a.Relation, j)) > 0 && fits(t, j) && fits(u, i) {
					name := p.Relations[a.Relation].Name
					problem := "this rule cannot fire"
					if r.Branches != nil {
						problem = "a branch of this rule cannot fire"
					}
					ch.warn(span{a.Pos, utf8.RuneCountInString(name)}, "swapped",
						fmt.Sprintf("%s: %s never holds a value of %s",
							problem, ch.schemas.describe(name, i), r.Vars[t.Var]),
						fmt.Sprintf("are arguments %d and %d swapped, here or in another premise?", min(i, j)+1, max(i, j)+1))
					return
				}
			}
		}
	}
}

// unrelated reports whether two known sets of strings are disjoint, and do not both name nodes.
func (ch *checker) unrelated(a, b map[string]bool) bool {
	for s := range a {
		if b[s] {
			return false
		}
	}
	hasNode := func(set map[string]bool) bool {
		return slices.ContainsFunc(ch.nodeNames(), func(n string) bool { return set[n] })
	}
	return len(a) > 0 && len(b) > 0 && (!hasNode(a) || !hasNode(b))
}
