package warn

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// ColumnStrings returns the strings that can reach a column: see [datalog.Program.Strings].
type ColumnStrings func(datalog.RelID, int) map[string]bool

// swappedColumns warns about a premise that cannot join with the others, but could if two of its
// arguments were exchanged. Other empty joins get no warning, because an invariant may assert them.
func swappedColumns(u *unit.Unit, p *datalog.Program, r *datalog.Rule, values ColumnStrings) {
	for _, l := range slices.Backward(r.Body) {
		if l.Kind != datalog.Positive {
			continue
		}
		a := l.Atom
		fits := func(t datalog.Term, column int) bool {
			return t.Kind != datalog.Variable || !slices.ContainsFunc(r.Body, func(other datalog.Literal) bool {
				i := slices.Index(other.Atom.Args, t)
				return other.Kind == datalog.Positive && other.Atom.Relation != a.Relation && i >= 0 && i+column > 0 &&
					unrelated(u, values(other.Atom.Relation, i), values(a.Relation, column))
			})
		}
		for i, t := range a.Args {
			if fits(t, i) {
				continue
			}
			for j, v := range a.Args {
				if v.Kind != datalog.Constant && len(values(a.Relation, j)) > 0 && fits(t, j) && fits(v, i) {
					name := p.Relations[a.Relation].Name
					problem := "this rule cannot fire"
					if r.Branches != nil {
						problem = "a branch of this rule cannot fire"
					}
					u.Warn(ast.Span{Pos: a.Pos, Width: utf8.RuneCountInString(name)}, "swapped",
						fmt.Sprintf("%s: %s never holds a value of %s",
							problem, u.Schemas.Describe(name, i), r.Vars[t.Var]),
						fmt.Sprintf("are arguments %d and %d swapped, here or in another premise?", min(i, j)+1, max(i, j)+1))
					return
				}
			}
		}
	}
}

// unrelated reports whether two known sets of strings are disjoint, and do not both name nodes.
func unrelated(u *unit.Unit, a, b map[string]bool) bool {
	for s := range a {
		if b[s] {
			return false
		}
	}
	hasNode := func(set map[string]bool) bool {
		return slices.ContainsFunc(u.NodeNames(), func(n string) bool { return set[n] })
	}
	return len(a) > 0 && len(b) > 0 && (!hasNode(a) || !hasNode(b))
}

// MisspelledPremises finds the rules of invariants that a spelling mistake keeps from firing.
func MisspelledPremises(u *unit.Unit, p *datalog.Program) {
	checked := p.Cone([]datalog.RelID{p.Never, p.Pre}, func(r *datalog.Rule, l *datalog.Literal) bool {
		return l.Kind == datalog.Positive && (r.Timing == datalog.Deductive || p.GhostRule(r))
	})
	values := p.ColumnStrings(u.NodeNames())
	for i := range p.Rules {
		r := &p.Rules[i]
		if !checked[r.Head.Relation] || u.Canceled() {
			continue
		}
		m, found := p.Unmatchable(r, nil)
		if !found {
			swappedColumns(u, p, r, values)
			continue
		}
		read := u.ByName[p.Relations[m.Relation].Name]
		if read != nil && m.Meant != "" {
			u.Warn(ast.Span{Pos: m.Pos, Width: utf8.RuneCountInString(read.Name)}, report.CodeMisspelled, m.Text, fmt.Sprintf("did you mean %q?", m.Meant))
		}
	}
}
