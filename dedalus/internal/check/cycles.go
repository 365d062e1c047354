package check

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
)

// Cycles reports negation and aggregation through a cycle of deductive rules.
func Cycles(u *unit.Unit) {
	type premise struct {
		c                   *ast.Clause
		a                   *ast.Atom
		negated, aggregated bool
	}
	var deps []datalog.Dependency
	var premises []premise
	for i, c := range u.Clauses {
		if c.Fact || c.Timing != datalog.Deductive {
			continue
		}
		// A count<…> that can be 0 is desugared to an aggregate over the rule's other premises
		// too.
		aggregates := c.Aggregates() || c.Timer.Varies() || slices.ContainsFunc(c.Counts, func(k *ast.Count) bool { return !k.Binds })
		for _, l := range c.Body {
			if l.Atom == nil {
				continue
			}
			p := premise{c, l.Atom, l.Kind == datalog.Negative, aggregates || l.Count != nil}
			deps = append(deps, datalog.Dependency{
				Head: u.ByName[c.Name].ID, Body: u.ByName[l.Atom.Name].ID,
				Strict: p.negated || p.aggregated || u.Competes(c), Rule: i, Pos: l.Atom.Pos,
			})
			premises = append(premises, p)
		}
	}
	byDependency := map[datalog.Dependency]premise{}
	for i, d := range deps {
		byDependency[d] = premises[i]
	}
	_, found := datalog.Stratify(len(u.Relations), deps)
	for _, cycle := range found {
		path := []string{byDependency[cycle.Cycle[0]].c.Name}
		var notes []report.Note
		for _, d := range cycle.Cycle {
			p := byDependency[d]
			how, mark := "needs", ""
			switch {
			case p.negated:
				how, mark = "depends negatively on", "notin "
			case d.Strict && !p.aggregated:
				how = "is replaced depending on"
			case d.Strict:
				how, mark = "aggregates over", "all "
			}
			path = append(path, mark+p.a.Name)
			notes = append(notes, u.Note(p.a.Span, fmt.Sprintf("%s %s %s", p.c.Name, how, p.a.Name)))
		}
		first := byDependency[cycle.Cycle[0]]
		what := "aggregation"
		if first.negated {
			what = "negation"
		} else if !first.aggregated {
			what = "update of a keyed relation"
		}
		u.Fail(first.a.Span, "cycle",
			fmt.Sprintf("%s through a cycle of deductive rules: %s", what, strings.Join(path, " ← ")),
			"@next or @async on one of these rules breaks the cycle", notes...)
	}
}
