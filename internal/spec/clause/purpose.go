package clause

import "molly/dedalus/datalog"

// purpose is a bit set of the ways in which a relation affects the verdict.
type purpose uint8

const (
	outcome  purpose = 1 << iota // more tuples can only help the invariant
	fault                        // more tuples can only violate it
	protocol                     // messages or pre depend on it
)

// negated returns the purpose under negation.
func (u purpose) negated() purpose {
	out := u & protocol
	if u&outcome > 0 {
		out |= fault
	}
	if u&fault > 0 {
		out |= outcome
	}
	return out
}

// ErrorDetectors marks the relations that exist to detect protocol errors: neither messages nor pre depend
// on them, and their tuples can only violate the invariant.
func ErrorDetectors(p *datalog.Program) []bool {
	of := purposes(p)
	bad := make([]bool, len(of))
	for r, u := range of {
		bad[r] = u == fault
	}
	return bad
}

// purposes propagates purposes backwards from pre, post, never and messages.
func purposes(p *datalog.Program) []purpose {
	of := make([]purpose, len(p.Relations))
	start := func(r datalog.RelID, u purpose) {
		if r != datalog.NoRelation {
			of[r] |= u
		}
	}
	start(p.Never, fault)
	start(p.Post, outcome)
	start(p.Pre, protocol)
	if p.JudgesPersistence() {
		for _, r := range p.Persistent {
			start(r, outcome)
		}
	}
	for changed := true; changed; {
		changed = false
		for i := range p.Rules {
			r := &p.Rules[i]
			u := of[r.Head.Relation]
			switch {
			case r.Timing == datalog.Asynchronous:
				u |= protocol
			case r.Aggregates():
				u |= u.negated()
			}
			for _, l := range r.Body {
				reads := u
				switch l.Kind {
				case datalog.Comparison:
					continue
				case datalog.Negative:
					reads = u.negated()
				}
				if of[l.Atom.Relation]|reads != of[l.Atom.Relation] {
					of[l.Atom.Relation] |= reads
					changed = true
				}
			}
		}
	}
	return of
}
