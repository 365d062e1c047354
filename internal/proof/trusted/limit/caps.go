package limit

import (
	"molly/eval/circuit"
	"molly/internal/proof/trusted/sentset"
)

// withinCaps returns the condition that the move of a node stays within the caps, if no outage follows.
func withinCaps(system *sentset.System, node int) circuit.Lit {
	return system.Circuit.And(system.Allowed[node], system.Erases[node].Not())
}

// Overrun returns the condition that a round without a fault or an optional input exceeds a cap.
func Overrun(system *sentset.System) circuit.Lit {
	c := system.Circuit
	unforced := roundWithout(system, func(in sentset.Input) bool {
		return in.Kind == sentset.Takes || system.Model.EndsAtEFF(in)
	})
	var allowed, empty []circuit.Lit
	for node := range system.Allowed {
		allowed = append(allowed, unforced.of(withinCaps(system, node)))
	}
	for _, latch := range system.Latches {
		empty = append(empty, latch.Lit.Not())
	}
	// A node boots only in the first round, whose state is empty, or after an outage, which is a fault.
	withoutRestart := c.Or(system.Started, c.And(empty...))
	return c.And(withoutRestart, c.And(allowed...).Not())
}
