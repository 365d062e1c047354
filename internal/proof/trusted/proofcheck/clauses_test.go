package proofcheck

import (
	"errors"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/trusted/sequential"
)

// CheckClauses accepts a set of states exactly if it has the initial state, is closed under steps and has no
// bad state. The test tries every set and every bad state of a small system.
func TestCheckAcceptsExactlyTheInductiveInvariants(t *testing.T) {
	// An input sets a for one step unless a or b holds, and b follows a. Once both hold, they stay.
	c := circuit.New()
	variable := func(name string) circuit.Lit { return c.Var(failure.Choose(name, 0, 0)) }
	in, a, b := variable("in"), variable("a"), variable("b")
	nextA := c.Or(c.And(in, a.Not(), b.Not()), c.And(a, b))
	latches := []sequential.Latch{{Lit: a, Next: nextA}, {Lit: b, Next: a}}
	s := &sequential.System{Circuit: c, Latches: latches}
	states := []struct {
		cube       sequential.Cube
		holds      circuit.Lit
		successors []int
	}{
		{sequential.Cube{1, 3}, c.And(a.Not(), b.Not()), []int{0, 1}},
		{sequential.Cube{0, 3}, c.And(a, b.Not()), []int{2}},
		{sequential.Cube{1, 2}, c.And(a.Not(), b), []int{0}},
		{sequential.Cube{0, 2}, c.And(a, b), []int{3}},
	}
	for set := range 1 << len(states) {
		excluded := func(state int) bool { return set>>state&1 == 0 }
		var invariant []sequential.Cube
		inductive := !excluded(0)
		for i, state := range states {
			if excluded(i) {
				invariant = append(invariant, state.cube)
			} else if slices.ContainsFunc(state.successors, excluded) {
				inductive = false
			}
		}
		for bad, state := range states {
			err := CheckClauses(t.Context(), s, invariant, state.holds)
			rejected := errors.As(err, new(*InvariantError))
			if valid := inductive && excluded(bad); rejected == valid {
				t.Errorf("the states %04b with the bad state %d: got %v", set, bad, err)
			}
		}
	}
}
