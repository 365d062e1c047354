package wording

import (
	"slices"
	"strings"

	"molly/internal/base/numeral"
)

// periods returns a clause for each timer with `every` that fires in the cause, unless a repetition or the loop
// states its period. A period can be the flaw, and a single firing does not show it.
func (p Prose) periods() (clauses []Phrase) {
	type timer struct {
		name   string
		period int
	}
	var timers []timer
	nodes, stated := map[timer][]string{}, map[timer]bool{}
	for _, l := range p.Lines {
		for _, s := range l.Steps {
			for _, fired := range p.Index.Periodic(s) {
				t := timer{p.name(fired.Timeout), fired.Every}
				if nodes[t] == nil {
					timers = append(timers, t)
				}
				if !slices.Contains(nodes[t], l.Node) {
					nodes[t] = append(nodes[t], l.Node)
				}
				inLoop := p.Loop != nil && l.Time >= p.Loop.Start && p.Loop.Period == t.period
				stated[t] = stated[t] || inLoop || strings.Contains(p.Repetition(l), Every(t.period))
			}
		}
	}
	for _, t := range timers {
		if !stated[t] {
			clauses = append(clauses, Phrase{Text: t.name + " at " + numeral.And(nodes[t]) + " " + Every(t.period)})
		}
	}
	return clauses
}
