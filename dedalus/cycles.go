package dedalus

import (
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
)

// cycles reports negation and aggregation through a cycle of deductive rules.
func (ch *checker) cycles() {
	type premise struct {
		c                   *clause
		a                   *atom
		negated, aggregated bool
	}
	var deps []datalog.Dependency
	var premises []premise
	for i, c := range ch.clauses {
		if c.fact || c.timing != datalog.Deductive {
			continue
		}
		// A count<…> that can be 0 is desugared to an aggregate over the rule's other premises
		// too.
		aggregates := c.aggregates() || slices.ContainsFunc(c.counts, func(k *count) bool { return !k.binds })
		for _, l := range c.body {
			if l.atom == nil {
				continue
			}
			p := premise{c, l.atom, l.kind == datalog.Negative, aggregates || l.count != nil}
			deps = append(deps, datalog.Dependency{
				Head: ch.byName[c.name].id, Body: ch.byName[l.atom.name].id,
				Strict: p.negated || p.aggregated || ch.competes(c), Rule: i, Pos: l.atom.pos,
			})
			premises = append(premises, p)
		}
	}
	byDependency := map[datalog.Dependency]premise{}
	for i, d := range deps {
		byDependency[d] = premises[i]
	}
	_, found := datalog.Stratify(len(ch.relations), deps)
	for _, cycle := range found {
		path := []string{byDependency[cycle.Cycle[0]].c.name}
		var notes []Note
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
			path = append(path, mark+p.a.name)
			notes = append(notes, ch.note(p.a.span, fmt.Sprintf("%s %s %s", p.c.name, how, p.a.name)))
		}
		first := byDependency[cycle.Cycle[0]]
		what := "aggregation"
		if first.negated {
			what = "negation"
		} else if !first.aggregated {
			what = "update of a keyed relation"
		}
		ch.fail(first.a.span, "cycle",
			fmt.Sprintf("%s through a cycle of deductive rules: %s", what, strings.Join(path, " ← ")),
			"@next or @async on one of these rules breaks the cycle", notes...)
	}
}
