package hazard

import (
	"context"
	"fmt"

	"molly/eval/circuit"
)

// Possible reports for each function whether it is true in some admissible scenario. It needs a new
// Search and leaves constraints in it. It fails only with the context's error.
//
// It repeatedly solves for a scenario that satisfies a function that no earlier scenario did.
func (s *Search) Possible(ctx context.Context, functions []circuit.Lit) ([]bool, error) {
	possible := make([]bool, len(functions))
	var open []int // functions not yet known to be satisfiable
	for i, l := range functions {
		if l != circuit.False {
			open = append(open, i)
		}
	}
	v := s.circuit.Evaluate(nil) // the failure-free run usually satisfies most of them
	for {
		rest := open[:0]
		for _, i := range open {
			possible[i] = v.Holds(functions[i])
			if !possible[i] {
				rest = append(rest, i)
			}
		}
		open = rest
		if len(open) == 0 {
			return possible, nil
		}
		some := make([]circuit.Lit, len(open))
		for k, i := range open {
			some[k] = functions[i]
		}
		any := s.circuit.Or(some...)
		s.Require(any) // implies the previous constraint
		answer, found, err := s.Any(ctx)
		if !found || err != nil {
			return possible, err
		}
		if v = s.circuit.Evaluate(answer); !v.Holds(any) {
			panic(fmt.Sprintf("hazard: %v is no answer, the solver says that it is", answer))
		}
	}
}
