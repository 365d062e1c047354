package verify

import (
	"context"
	"math/big"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/bdd"
)

// Tally counts the scenarios that violate the invariant.
type Tally struct {
	Spec  failure.Spec
	Nodes []string
	// Violating and Scenarios count the violating and all admissible scenarios in normal form,
	// indexed by number of faults.
	Violating, Scenarios []*big.Int
	// Function is the BDD of the violation condition, for computing probabilities.
	Function *bdd.Compiled

	Owed     Owed // when the invariant is non-vacuous; exact, as for a certified program
	Warnings []Warning
}

// Total sums counts that are indexed by number of faults.
func Total(byFaults []*big.Int) *big.Int {
	sum := new(big.Int)
	for _, n := range byFaults {
		sum.Add(sum, n)
	}
	return sum
}

// Count counts the admissible scenarios that violate the invariant. It uses only o.Progress. maxNodes
// limits the BDD; 0 means bdd.DefaultMaxNodes.
//
// It fails with a *ProgramError, an *InternalError, an *eval.LimitError, a *bdd.TooLargeError or
// the context's error.
func (w *World) Count(ctx context.Context, o Options, maxNodes int) (*Tally, error) {
	s := w.begin(ctx, o)
	free, err := s.begin()
	if err != nil {
		return nil, err
	}
	if err := s.ground(free); err != nil {
		return nil, err
	}
	s.warn()
	if err := s.checkVacuity(); err != nil {
		return nil, err
	}
	scenarios, err := s.options.Spec.ScenariosByFaults(ctx, s.options.Nodes)
	if err != nil {
		return nil, err
	}
	t := &Tally{
		Spec: s.options.Spec, Nodes: s.verdict.Nodes, Scenarios: scenarios,
		Owed: s.verdict.Owed, Warnings: s.verdict.Warnings,
	}
	if t.Function, err = s.compile(s.query.any, maxNodes); err != nil {
		return nil, err
	}
	if t.Violating, err = t.Function.ByFaults(ctx); err != nil {
		return nil, err
	}
	return t, nil
}

// compile converts a circuit literal to a BDD for model counting.
func (s *search) compile(l circuit.Lit, maxNodes int) (*bdd.Compiled, error) {
	return bdd.Compile(s.ctx, s.space.Circuit, l, s.options.Spec, s.options.Nodes, bdd.Options{
		MaxNodes: maxNodes,
		Progress: func(nodes int) { s.emit(Event{Kind: Compiling, DiagramNodes: nodes}) },
	})
}
