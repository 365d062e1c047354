package clock

import (
	"slices"

	"molly/datalog"
)

// LastNamed returns the latest constant time in a program.
func LastNamed(p *datalog.Program) (last int) {
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		last = max(last, f.Time)
	}
	for _, in := range p.Inputs {
		last = max(last, in.Times[len(in.Times)-1])
	}
	for _, r := range p.Rules {
		last = max(last, LastRound(p, &r))
		for _, l := range r.Body {
			last = max(last, l.Atom.At)
		}
	}
	return last
}
