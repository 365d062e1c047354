package counter

import (
	"slices"

	"molly/dedalus/datalog"
)

// RaisedByInput reports whether some counter increases only in rounds with an optional input, a declared
// fault or a boot.
func RaisedByInput(p *datalog.Program) bool {
	inputs := inputEvents(p)
	return slices.ContainsFunc(Find(p), func(c Counter) bool { return reads(c.Rule, inputs) })
}

// inputEvents marks the relations that hold only in such a round.
func inputEvents(p *datalog.Program) []bool {
	marked := make([]bool, len(p.Relations))
	for id, r := range p.Relations {
		marked[id] = datalog.RelID(id) == p.Boot || (r.Choice != nil && r.Choice.Optional)
	}
	for _, in := range p.Inputs {
		marked[in.Relation] = marked[in.Relation] || p.Relations[in.Relation].Choice == nil
	}
	for changed := true; changed; {
		// A relation is marked once all its rules are deductive, and read a marked one.
		follows, unprompted := make([]bool, len(marked)), make([]bool, len(marked))
		for i, r := range p.Rules {
			if r.Timing == datalog.Deductive && reads(&p.Rules[i], marked) {
				follows[r.Head.Relation] = true
			} else {
				unprompted[r.Head.Relation] = true
			}
		}
		changed = false
		for id := range marked {
			if follows[id] && !unprompted[id] && !marked[id] {
				marked[id], changed = true, true
			}
		}
	}
	return marked
}

func reads(r *datalog.Rule, relations []bool) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && relations[l.Atom.Relation]
	})
}
