// Package satsweep finds circuit nodes that are constant in all admissible scenarios although they
// do not fold to constants. This is SAT sweeping (Kuehlmann, "Dynamic transition relation
// simplification for bounded property checking", 2004; Mishchenko, Chatterjee, Jiang, Brayton,
// "FRAIGs", 2005; with decision diagrams, Kuehlmann and Krohm, 1997), restricted to constants:
//
//  1. Bit-parallel simulation runs a few hundred admissible scenarios. A node with the same value
//     in all of them is a candidate.
//  2. One SAT query asks whether any candidate can have the other value. If not, all are constant.
//  3. Otherwise the model refutes at least one. It is simulated along with similar scenarios, and
//     the query is repeated for the remaining candidates.
//
// The candidates come from a fixed seed and the answers are exact, so the result does not depend on
// which models the solver returns.
package satsweep

import (
	"context"
	"errors"

	"molly/eval/circuit"
	"molly/failure"
)

// Options selects the solver and when to sweep.
type Options struct {
	// Ask opens an incremental query over a circuit that keeps growing. Nil disables sweeping.
	Ask func(*circuit.Circuit, failure.Spec, []string) Question
	// Always sweeps whenever there is a candidate, for tests. By default sweeping starts only when
	// it is likely to pay off.
	Always bool
}

// Question returns an admissible scenario in which at least one of the literals is true, or false
// if there is none. The error is the context's or ErrUndecided.
type Question func(ctx context.Context, some []circuit.Lit) (failure.Scenario, bool, error)

// ErrUndecided is the error of a Question that gives up. Its literals count as not constant.
var ErrUndecided = errors.New("satsweep: undecided")

// Sweeper finds constants in a circuit that grows.
type Sweeper struct {
	ask Question
	patterns
}

// New returns a Sweeper for a circuit over the faults that spec allows.
func New(c *circuit.Circuit, spec failure.Spec, nodes []string, ask Question) *Sweeper {
	return &Sweeper{ask: ask, circuit: c, sampler: newSampler(spec, nodes)}
}

// Complete reports, after Simulate, whether all admissible scenarios are simulated. If so, every
// result of Candidate is constant and no solver is needed.
func (s *Sweeper) Complete() bool { return s.complete }

// Candidate returns l or its complement, whichever is false in all sampled scenarios. It reports
// false if neither is.
func (s *Sweeper) Candidate(l circuit.Lit) (zero circuit.Lit, ok bool) {
	switch {
	case alwaysFalse(s.drawn, l):
		return l, true
	case alwaysFalse(s.drawn, l.Not()):
		return l.Not(), true
	}
	return circuit.False, false
}

// Refuted reports for each literal from Candidate whether it is true in some admissible scenario.
// The others are constant false. The error is the context's.
func (s *Sweeper) Refuted(ctx context.Context, candidates []circuit.Lit) ([]bool, error) {
	refuted := make([]bool, len(candidates))
	if s.complete {
		return refuted, nil
	}
	left := make([]circuit.Lit, 0, len(candidates))
	// refute marks the candidates that can be true and collects the others in left.
	refute := func(holds func(circuit.Lit) bool) {
		left = left[:0]
		for i, l := range candidates {
			if !refuted[i] {
				refuted[i] = holds(l)
				if !refuted[i] {
					left = append(left, l)
				}
			}
		}
	}
	refute(func(l circuit.Lit) bool { return !alwaysFalse(s.learned, l) })
	for len(left) > 0 {
		sc, found, err := s.ask(ctx, left)
		if errors.Is(err, ErrUndecided) {
			refute(func(circuit.Lit) bool { return true })
			break
		}
		if err != nil {
			return nil, err
		}
		if !found {
			break
		}
		lanes, before := s.learn(ctx, sc), len(left)
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		refute(func(l circuit.Lit) bool { return lanes.Holds(l) != 0 })
		if len(left) == before {
			panic("satsweep: a scenario that is said to refute a candidate refutes none")
		}
	}
	return refuted, nil
}
