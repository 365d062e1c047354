package hazard

import (
	"context"
	"errors"
	"fmt"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/dev/randcircuit"
)

var errSolver = errors.New("the solver failed")

// failingSolver fails in one call and works in all others.
type failingSolver struct {
	solver.Solver
	calls, failAt int
}

func (s *failingSolver) Solve(ctx context.Context, assumptions ...solver.Literal) (bool, error) {
	s.calls++
	if s.calls == s.failAt {
		return false, errSolver
	}
	return s.Solver.Solve(ctx, assumptions...)
}

// If any one solver call fails, the operation stops there and returns the error without a result.
// Otherwise the failure would pass for "unsatisfiable", and a counterexample for minimal.
func TestSolverErrorsAreReturned(t *testing.T) {
	ctx := t.Context()
	// Each operation reports whether it claims to have found something.
	operations := map[string]func(s *Search, goal circuit.Lit) (bool, error){
		"Best": func(s *Search, _ circuit.Lit) (bool, error) {
			best, found, err := s.Best(ctx)
			if found && err == nil {
				s.Exclude(best)
				_, found, err = s.Best(ctx)
			}
			return found, err
		},
		"First": func(s *Search, goal circuit.Lit) (bool, error) {
			answer, _, err := s.Any(ctx)
			if err == nil {
				answer, err = s.Smallest(ctx, answer)
			}
			if err == nil {
				_, err = s.First(ctx, answer, []circuit.Lit{goal})
			}
			return false, err
		},
		"Ties": func(s *Search, _ circuit.Lit) (bool, error) {
			return false, s.Ties(ctx, func(failure.Scenario) error { return nil })
		},
		"CountFewest": func(s *Search, _ circuit.Lit) (bool, error) {
			_, more, err := s.CountFewest(ctx, 3)
			return more, err
		},
		"Possible": func(s *Search, goal circuit.Lit) (bool, error) {
			_, err := s.Possible(ctx, []circuit.Lit{goal, goal.Not()})
			return false, err
		},
		"SomeInTurn": func(s *Search, goal circuit.Lit) (bool, error) {
			_, found, err := s.SomeInTurn(ctx, []circuit.Lit{goal})
			return found, err
		},
	}
	for _, spec := range []failure.Spec{
		{EOT: 4, EFF: 2, Crashes: 1},
		{EOT: 3, EFF: 3, Crashes: 1, Restarts: 1, Delay: 1},
	} {
		for name, operation := range operations {
			t.Run(fmt.Sprint(name, spec), func(t *testing.T) {
				for failAt := 1; ; failAt++ {
					w := randcircuit.New(3, spec)
					failing, goal := &failingSolver{Solver: solver.New(solver.Gini), failAt: failAt}, w.Flood(false)
					s := newSearch(w.Circuit, w.Ground, w.Nodes, failing)
					s.Require(goal)
					found, err := operation(s, goal)
					if failing.calls < failAt && failAt > 1 && err == nil {
						return
					}
					if found || !errors.Is(err, errSolver) || failing.calls != failAt {
						t.Fatalf("call %d of %d fails: found %v, error %v", failAt, failing.calls, found, err)
					}
				}
			})
		}
	}
}
