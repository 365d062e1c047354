package rewrite

import (
	"slices"

	"molly/dedalus/datalog"
)

// Observes reports whether r is an observer rule: no @next or @async rule depends on its head. Such
// a rule is not part of the protocol, so it also fires while its node is down.
func (p *Program) Observes(r Rule) bool {
	return (r.Source.Timing == datalog.Deductive && !p.protocol[r.Source.Head.Relation]) || p.Source.GhostRule(r.Source)
}

// protocolRelations marks the relations that an @next or @async rule reads, directly or through deductive
// rules.
func protocolRelations(p *datalog.Program) []bool {
	of := make([]bool, len(p.Relations))
	for again := true; again; {
		again = false
		for i := range p.Rules {
			r := &p.Rules[i]
			if (r.Timing == datalog.Deductive && !of[r.Head.Relation]) || p.GhostRule(r) {
				continue
			}
			for _, l := range r.Body {
				if l.Kind != datalog.Comparison && !of[l.Atom.Relation] {
					of[l.Atom.Relation], again = true, true
				}
			}
		}
	}
	return of
}

// Place returns the rule's location as a term of its two rewritten rules: the first column of a
// premise, or else of the head. The result is false if that is a computed number, which cannot be a
// node.
func (r Rule) Place() (datalog.Term, bool) {
	location := r.Source.Head.Args[0].Term
	if r.Source.Location != nil {
		location = *r.Source.Location
	}
	if location.Kind == datalog.Wildcard {
		column := slices.Index(r.Columns, Column{Kind: Wildcard, Premise: home(r.Source)})
		return variable(datalog.VarID(column)), true
	}
	return location, location.Kind != datalog.Expression
}

// home returns the index of the premise whose first column is the rule's location, or -1.
func home(r *datalog.Rule) int {
	first := -1
	for i, l := range r.Body {
		if l.Kind == datalog.Positive && l.Atom.At == 0 {
			return i
		}
		if l.Kind == datalog.Positive && first < 0 {
			first = i
		}
	}
	return first
}
