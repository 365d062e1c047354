package proofcheck

import (
	"context"
	"fmt"

	"molly/eval/circuit"
	hazard "molly/hazard/solver"
	"molly/internal/proof/trusted/sequential"
)

// InvariantError reports why an invariant does not prove a property.
type InvariantError struct{ Reason string }

func (e *InvariantError) Error() string { return e.Reason }

// CheckClauses verifies with a new solver that an invariant holds initially, is preserved by every step
// and excludes bad. The error is an *InvariantError or the context's.
func CheckClauses(ctx context.Context, s *sequential.System, invariant []sequential.Cube, bad circuit.Lit) error {
	// Initiation: the invariant is the negation of its cubes, so none may contain the initial state.
	for i, c := range invariant {
		if c.Initial() {
			return &InvariantError{fmt.Sprintf("clause %d does not hold in the initial state", i+1)}
		}
	}
	// The search uses another solver, so an error in one of them cannot produce a false proof.
	sat := hazard.New(hazard.Gini)
	encoded := make([]hazard.Literal, s.Circuit.Len()) // by node: its variable, or 0
	// encode is the Tseitin encoding. It only defines new variables, so it excludes no state or input.
	var encode func(gates ...circuit.Lit) []hazard.Literal
	encode = func(gates ...circuit.Lit) (list []hazard.Literal) {
		for _, l := range gates {
			if encoded[l.Node()] == 0 {
				children := encode(s.Circuit.Children(l)...)
				gate := sat.NewVar()
				for i, child := range children {
					sat.Add(-gate, child)
					children[i] = -child
				}
				encoded[l.Node()] = gate
				// Node 0 is true, the empty AND. Other nodes without children are free variables.
				if len(children) > 0 || l.Node() == 0 {
					sat.Add(append(children, gate)...)
				}
			}
			sign := 1 - 2*hazard.Literal(l&1)
			list = append(list, sign*encoded[l.Node()])
		}
		return list
	}
	// All queries assume the invariant in the current state.
	for _, c := range invariant {
		sat.Add(encode(s.Outside(c)...)...)
	}
	// Safety: no such state is bad, under any input.
	if found, err := sat.Solve(ctx, encode(bad)...); err != nil {
		return err
	} else if found {
		return &InvariantError{"the clauses do not imply the property"}
	}
	// Consecution: no enabled step enters a cube. By induction, the invariant then holds in every
	// reachable state.
	for i, c := range invariant {
		if found, err := sat.Solve(ctx, encode(s.Enters(c)...)...); err != nil {
			return err
		} else if found {
			return &InvariantError{fmt.Sprintf("clause %d is not preserved by every round", i+1)}
		}
	}
	return nil
}
