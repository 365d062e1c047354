package solver

import (
	"context"
	"reflect"

	"github.com/go-air/gini"
	"github.com/go-air/gini/z"

	"molly/internal/base/meter"
)

// giniSolver is an incremental gini instance. Assumptions last for one query.
type giniSolver struct {
	g *gini.Gini
	// dead means that the clauses are unsatisfiable without assumptions. gini does not remember
	// that, and would exit the process on an invalid model.
	dead bool
	some z.Lit // any variable, or 0 if there is none
}

func newGini() *giniSolver { return &giniSolver{g: gini.New()} }

func (s *giniSolver) NewVar() Literal {
	s.some = s.g.Lit()
	return Literal(s.some.Dimacs())
}

func (s *giniSolver) Add(clause ...Literal) {
	for _, l := range clause {
		s.g.Add(z.Dimacs2Lit(int(l)))
	}
	s.g.Add(z.LitNull)
}

func (s *giniSolver) Solve(ctx context.Context, assumptions ...Literal) (bool, error) {
	if err := context.Cause(ctx); err != nil {
		return false, err
	}
	if s.dead {
		return false, nil
	}
	if s.some != z.LitNull {
		s.backtrack()
	}
	for _, l := range assumptions {
		s.g.Assume(z.Dimacs2Lit(int(l)))
	}
	answer := s.run(ctx)
	if answer == 0 {
		return false, context.Cause(ctx)
	}
	s.dead = answer == -1 && len(s.g.Why(nil)) == 0 // the unsat core has no assumption
	return answer == 1, nil
}

// backtrack resets gini to its state without assumptions by adding a tautology. Otherwise gini
// would first learn from the last refutation, which fails if that leads to a top-level conflict.
func (s *giniSolver) backtrack() {
	for _, l := range []z.Lit{s.some, s.some.Not(), z.LitNull} {
		s.g.Add(l)
	}
}

const (
	// giniPoll is the number of propagations after which gini polls for control messages.
	giniPoll = 20_000
	// giniPollWork is the work of gini between two polls.
	giniPollWork = 4 * giniPoll
)

// run returns gini's result: 1 if satisfiable, -1 if not, 0 if ctx ended.
//
// Pausing at a poll to check ctx, unlike a time limit, does not affect the search. gini skips a
// pause if this goroutine is not waiting yet, so the work is counted in propagations, not in pauses.
func (s *giniSolver) run(ctx context.Context) int {
	if ctx.Done() == nil {
		return s.g.Solve()
	}
	charged := s.propagations()
	running := s.g.GoSolve()
	for {
		answer, paused := running.Pause()
		ended := false
		for ; !ended && s.propagations()-charged > giniPoll; charged += giniPoll {
			meter.Charge(ctx, giniPollWork)
			ended = ctx.Err() != nil
		}
		if paused {
			running.Unpause()
		}
		switch {
		case paused && ctx.Err() != nil:
			running.Stop()
			return 0
		case ended:
			return 0
		case !paused:
			return answer
		}
	}
}

// propagations reads a counter that gini does not export. The solver must not be running.
func (s *giniSolver) propagations() int64 {
	trail := reflect.ValueOf(s.g).Elem().FieldByName("xo").Elem().FieldByName("Trail")
	return trail.Elem().FieldByName("Props").Int()
}

func (s *giniSolver) Holds(l Literal) bool { return s.g.Value(z.Dimacs2Lit(int(l))) }
