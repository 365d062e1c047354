package mutate

import (
	"context"
	"errors"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"molly/circuit"
	"molly/datalog"
	"molly/dedalus"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/verify"
)

// Model is a program under a failure model. Its World evaluates all relations in every round.
// It is not safe for concurrent use.
type Model struct {
	*verify.World
	verify.Options
	Program *datalog.Program
}

// NewModel prepares to evaluate p. It reads Spec, Nodes, Outcomes, Solver and MaxFacts, and replaces
// the inputs of Spec with those of p.
func NewModel(p *dedalus.Program, o verify.Options) (*Model, error) {
	o.Spec.Inputs = nil
	p, err := p.WithChoices(dedalus.Setting{Spec: o.Spec, Nodes: o.Nodes})
	if err != nil {
		return nil, err
	}
	m := &Model{Program: p.Datalog(), Options: verify.Options{
		Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, Solver: o.Solver, MaxFacts: o.MaxFacts,
	}}
	m.Spec.Inputs = m.Program.Choices()
	m.World, err = verify.NewWorld(m.Program, m.Options)
	return m, err
}

// Check verifies the model. Unless minimize is set, it stops at the first counterexample.
func (m *Model) Check(ctx context.Context, minimize bool) (*verify.Verdict, error) {
	o := m.Options
	o.Properties, o.Earliest, o.NoMinimize = true, true, !minimize
	return verify.Verify(ctx, m.Program, o)
}

// Translate renumbers an input of another version of the program. It reports false if this version
// lacks the input.
func (m *Model) Translate(f failure.Fault) (failure.Fault, bool) {
	if f.Kind != failure.Input {
		return f, true
	}
	f.D = 1 + slices.IndexFunc(m.Spec.Inputs.List(), func(c failure.Choice) bool {
		return c.Tuple == f.Node && slices.Contains(c.Times, f.Time)
	})
	return f, f.D > 0
}

// Answer is the result of a SAT query with a budget.
type Answer int

// The answers.
const (
	Unknown Answer = iota
	Satisfiable
	Unsatisfiable
)

// queryBudget limits the solver's work on an auxiliary query. Unlike a time limit, it keeps results
// deterministic.
const queryBudget = 5_000_000

// Solve looks for an admissible scenario in which l holds.
func (m *Model) Solve(ctx context.Context, c *circuit.Circuit, l circuit.Lit) (failure.Scenario, Answer, error) {
	if l == circuit.False {
		return nil, Unsatisfiable, nil
	}
	if c.Evaluate(nil).Holds(l) {
		return nil, Satisfiable, nil
	}
	q := hazard.NewSearch(c, m.Spec, m.Nodes, solver.CDCL).Within(ctx)
	q.Require(l)
	q.Limit(queryBudget)
	switch sc, found, err := q.Any(ctx); {
	case errors.Is(err, solver.ErrBudget):
		return nil, Unknown, nil
	case err != nil:
		return nil, Unknown, err
	case found:
		return sc, Satisfiable, nil
	}
	return nil, Unsatisfiable, nil
}

// Longer returns the failure model with more rounds, in which faults may also occur.
func Longer(spec failure.Spec, rounds int) failure.Spec {
	spec.EOT += rounds
	if spec.EFF > 1 {
		spec.EFF += rounds
	}
	return spec
}

// FactLimit returns MaxFacts for the mutants of a program with the given verdict. An edit can remove
// the premise that bounds a recursion, and such a mutant must fail quickly.
func FactLimit(v *verify.Verdict, limit int) int {
	own := max(20_000, 10*v.Size.Facts, 10*v.Size.Firings)
	if limit > 0 {
		return min(limit, own)
	}
	return own
}

// Fatal returns the error if it must end the whole analysis. Other errors, such as an overflow or a
// size limit, concern only one mutant.
func Fatal(ctx context.Context, err error) error {
	if internal := (*verify.InternalError)(nil); errors.As(err, &internal) {
		return err
	}
	return context.Cause(ctx)
}

// Each calls do for 0 to n-1 on all cores, and stops after an error. It calls done, from one
// goroutine at a time, with the number of completed calls.
func Each(n int, done func(int), do func(int) error) error {
	var (
		workers  sync.WaitGroup
		next     atomic.Int64
		mu       sync.Mutex
		first    error
		panicked any
		finished int
	)
	call := func(i int) (err error) {
		defer func() {
			mu.Lock()
			defer mu.Unlock()
			if p := recover(); p != nil || err != nil {
				if next.Store(int64(n)); first == nil && panicked == nil {
					first, panicked = err, p
				}
			}
			finished++
			done(finished)
		}()
		return do(i)
	}
	for range min(n, runtime.GOMAXPROCS(0)) {
		workers.Go(func() {
			for i := int(next.Add(1)) - 1; i < n && call(i) == nil; i = int(next.Add(1)) - 1 {
			}
		})
	}
	if workers.Wait(); panicked != nil {
		panic(panicked) // the caller's goroutine reports it as an internal error
	}
	return first
}
