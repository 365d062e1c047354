package circuit

import "molly/failure"

// faultMasks maps each fault to a bit mask of the scenarios that contain it.
type faultMasks map[failure.Fault]uint64

// add records a scenario in normal form under the given mask. A delay or duplication by d rounds
// also sets the variables for fewer rounds, which mean "at least"; see [Network].
func (h faultMasks) add(s failure.Scenario, scenario uint64) {
	for _, f := range s {
		h[f] |= scenario
		if f.Kind == failure.Late || f.Kind == failure.Twice {
			for f.D--; f.D > 0; f.D-- {
				h[f] |= scenario
			}
		}
	}
}

// of returns the mask of the scenarios in which a variable is true. A loss counts as an infinite
// delay.
func (h faultMasks) of(variable failure.Fault) uint64 {
	in := h[variable]
	if variable.Kind == failure.Late {
		in |= h[failure.Omit(variable.Node, variable.To, variable.Time)]
	}
	return in
}
