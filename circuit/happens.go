package circuit

import "molly/failure"

// happens maps each fault to a bit set of the scenarios that contain it.
type happens map[failure.Fault]uint64

// add records a scenario in normal form. A delay or duplication by d rounds also sets the variables
// for fewer rounds; see [Network].
func (h happens) add(s failure.Scenario, scenario uint64) {
	for _, f := range s {
		h[f] |= scenario
		if f.Kind == failure.Late || f.Kind == failure.Twice {
			for f.D--; f.D > 0; f.D-- {
				h[f] |= scenario
			}
		}
	}
}

// of returns the scenarios in which a variable is true. A loss counts as an infinite delay.
func (h happens) of(variable failure.Fault) uint64 {
	in := h[variable]
	if variable.Kind == failure.Late {
		in |= h[failure.Omit(variable.Node, variable.To, variable.Time)]
	}
	return in
}
