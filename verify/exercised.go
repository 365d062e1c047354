package verify

import (
	"molly/circuit"
	"molly/datalog"
)

// Pattern selects tuples. A zero value or a missing column matches anything.
type Pattern []datalog.Value

// Matches reports whether a tuple has the pattern's values.
func (p Pattern) Matches(args []datalog.Value) bool {
	for i, v := range p {
		if v.Type() != datalog.Unknown && v != args[i] {
			return false
		}
	}
	return true
}

// Exercised returns the condition under which an execution makes a never rule non-vacuous. The
// function ever returns the condition that a relation has a matching tuple at some time.
func Exercised(p *datalog.Program, r *datalog.Rule, c *circuit.Circuit, ever func(datalog.RelID, Pattern) circuit.Lit) circuit.Lit {
	n := &nearness{program: p, circuit: c, precise: true, ever: ever}
	return n.solve().exercised(r)
}

func (n *nearness) exercised(r *datalog.Rule) circuit.Lit {
	var all []circuit.Lit
	for _, l := range r.Body {
		if l.Kind == datalog.Positive && n.program.Relations[l.Atom.Relation].For == "" {
			all = append(all, n.premise(r, l.Atom))
		}
	}
	return n.circuit.And(all...)
}
