package proofcheck

import (
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/trusted/sequential"
)

func TestCheckStates(t *testing.T) {
	// An input sets a for one step unless a or b holds, and b follows a. They never hold together.
	c := circuit.New()
	variable := func(name string) circuit.Lit { return c.Var(failure.Choose(name, 0, 0)) }
	in, a, b := variable("in"), variable("a"), variable("b")
	latches := []sequential.Latch{{Lit: a, Next: c.And(in, a.Not(), b.Not())}, {Lit: b, Next: a}}
	s := &sequential.System{Circuit: c, Latches: latches}
	neither, onlyA, onlyB := sequential.Cube{1, 3}, sequential.Cube{0, 3}, sequential.Cube{1, 2}
	for _, test := range []struct {
		name  string
		cubes []sequential.Cube
		count int
		bad   circuit.Lit
	}{
		{"valid", []sequential.Cube{neither, onlyA, onlyB}, 3, c.And(a, b)},
		{"a bad state", []sequential.Cube{neither, onlyA, onlyB}, 3, c.And(in, b)},
		{"a missing successor", []sequential.Cube{neither, onlyB, onlyA}, 2, c.And(a, b)},
		{"no initial state", []sequential.Cube{onlyA, onlyB, neither}, 3, c.And(a, b)},
	} {
		states := sequential.States{
			Count:      test.count,
			Cube:       func(i int) sequential.Cube { return test.cubes[i] },
			Successors: func(int) []int { return []int{0, 1, 2} },
		}
		if err := checkStates(t.Context(), s, states, test.bad); (err == nil) != (test.name == "valid") {
			t.Errorf("%s: the error is %v", test.name, err)
		}
	}
}
