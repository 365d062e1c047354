// Package sequential defines the sequential circuits that package translate builds, and that the searches explore.
package sequential

import "molly/eval/circuit"

// System is a sequential circuit. All latches are initially false.
type System struct {
	Circuit *circuit.Circuit
	Inputs  []Input
	Latches []Latch
	// Enabled is the condition under which a step has a successor.
	Enabled circuit.Lit
	// Canonical restricts the inputs that IC3 tries. Any other inputs must have the same effect as some
	// that satisfy it. The check of an invariant does not rely on that.
	Canonical circuit.Lit
}

// Input is a variable that takes any value in each step.
type Input struct {
	Name string
	Lit  circuit.Lit
}

// Latch is a state variable with its next-state function.
type Latch struct {
	Name      string
	Lit, Next circuit.Lit
}
