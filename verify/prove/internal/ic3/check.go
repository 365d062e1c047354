package ic3

import (
	"context"
	"fmt"

	"molly/circuit"
)

// InvalidError reports why an invariant does not prove a property.
type InvalidError struct{ Reason string }

func (e *InvalidError) Error() string { return e.Reason }

// Check verifies with a new solver that an invariant holds initially, is preserved by every step
// and excludes bad. The error is an *InvalidError or the context's.
func (s *System) Check(ctx context.Context, invariant []Cube, bad circuit.Lit) error {
	for i, c := range invariant {
		if c.initial() {
			return &InvalidError{fmt.Sprintf("clause %d does not hold in the initial state", i+1)}
		}
	}
	sat := newSolver(s)
	sat.exclude(invariant...)
	if found, err := sat.solve(ctx, sat.lit(bad)); err != nil {
		return err
	} else if found {
		return &InvalidError{"the clauses do not imply the property"}
	}
	for i, c := range invariant {
		if found, err := sat.solve(ctx, sat.enters(c)...); err != nil {
			return err
		} else if found {
			return &InvalidError{fmt.Sprintf("clause %d is not preserved by every round", i+1)}
		}
	}
	return nil
}
