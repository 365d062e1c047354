package mutate

import (
	"context"
	"errors"
	"math/bits"
	"runtime"
	"slices"
	"sync"
	"sync/atomic"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
	"molly/hazard/solver"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// Model is a program under a failure model. Its World is not safe for concurrent use.
type Model struct {
	*verify.World
	verify.Options
	Program *datalog.Program

	sampled sync.Once
	samples []failure.Scenario
}

// NewModel prepares to evaluate all relations of p in every round. It reads Spec, Nodes, Outcomes,
// Solver and MaxFacts, and replaces the inputs of Spec with those of p.
func NewModel(ctx context.Context, p *dedalus.Program, o Options) (*Model, error) {
	return newModel(ctx, p, o, decide.ShownWorld)
}

// NewSearchModel is NewModel for verification: see [verify.NewSearchWorld].
func NewSearchModel(ctx context.Context, p *dedalus.Program, o Options) (*Model, error) {
	return newModel(ctx, p, o, decide.SearchWorld)
}

func newModel(
	ctx context.Context, p *dedalus.Program, o Options,
	world func(context.Context, decide.Problem) (*verify.World, error),
) (*Model, error) {
	problem, err := o.list(ctx, p)
	if err != nil {
		return nil, err
	}
	w, err := world(ctx, problem)
	return &Model{World: w, Options: o.model(problem.Spec.Inputs), Program: problem.Program}, err
}

// NewRunModel is NewModel for the runs of some faults and inputs. It lists no others, and so cannot search.
func NewRunModel(ctx context.Context, p *dedalus.Program, o Options, faults []failure.Fault) (*Model, error) {
	program, err := p.Datalog().WithScenario(o.Nodes, o.Spec, faults)
	if err != nil {
		return nil, err
	}
	m := &Model{Options: o.model(program.Choices()), Program: program}
	m.World, err = verify.NewWorld(ctx, program, m.Options)
	return m, err
}

// Decide returns the verdict of the original program, as [doubt.Verify] does. Its exact search is that of
// the mutants, whose limits follow from its size.
func Decide(ctx context.Context, p *dedalus.Program, o verify.Options) (*verify.Verdict, error) {
	problem := decide.Given(p.Datalog(), Options{Options: o}.model(nil))
	problem.Strategy = verify.Symbolic
	problem.Properties, problem.Earliest = true, true
	return doubt.Verify(ctx, p, problem)
}

// Depth selects how much of a verdict [Check] computes.
type Depth int

// The depths. Each includes the ones before it.
const (
	AnyViolation Depth = iota // the kind of the verdict, and some counterexample
	Properties                // the status of each property of a certified program
	Small                     // a minimal counterexample, which has only its run if it needs no faults
	Minimal                   // the whole verdict
)

// Check verifies p. The errors are those of [verify.Verify].
func Check(ctx context.Context, p *dedalus.Program, o Options, depth Depth) (*verify.Verdict, error) {
	m, err := NewSearchModel(ctx, p, o)
	if err != nil {
		return nil, err
	}
	if depth < Minimal {
		// Many mutants fail without faults, and some of those are expensive to evaluate symbolically.
		if run, err := m.Judge(ctx, nil); err != nil {
			return nil, err
		} else if len(run.Violated) > 0 {
			return &verify.Verdict{Kind: verify.Counterexample, Spec: m.Spec, Findings: []verify.Finding{{Judged: *run}}}, nil
		}
	}
	return m.Verify(ctx, verify.Options{Properties: depth >= Properties, Earliest: true, NoMinimize: depth < Small})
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
const queryBudget = 2_000_000

// Samples returns the failure-free scenario, followed by a fixed sequence of random ones.
func (m *Model) Samples() []failure.Scenario {
	m.sampled.Do(func() {
		m.samples = []failure.Scenario{nil}
		for sampler := failure.NewSampler(m.Spec, m.Nodes, 1); len(m.samples) < circuit.LaneCount; {
			m.samples = append(m.samples, sampler.Draw())
		}
	})
	return m.samples
}

// Solve looks for an admissible scenario in which l holds.
func (m *Model) Solve(ctx context.Context, c *circuit.Circuit, l circuit.Lit) (failure.Scenario, Answer, error) {
	if l == circuit.False {
		return nil, Unsatisfiable, nil
	}
	samples := m.Samples()
	lanes := circuit.NewLanes(samples)
	c.Simulate(lanes)
	if lanes.Holds(l) != 0 {
		return samples[bits.TrailingZeros64(lanes.Holds(l))], Satisfiable, nil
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

// Violation returns the condition that an execution violates an invariant, or any invariant if q is
// nil. It does not cover the default invariant.
func Violation(space *eval.Space, q *datalog.Property) circuit.Lit {
	p, c := space.Program(), space.Circuit
	selected := func(id datalog.RelID, args []datalog.Value) bool {
		return q == nil || (q.Relation == id && q.Has(args))
	}
	var lits []circuit.Lit
	for t := 1; t <= space.EOT() && p.Never != datalog.NoRelation; t++ {
		for _, f := range space.At(p.Never, t) {
			if selected(p.Never, space.Args(f)) {
				lits = append(lits, space.Lit(f))
			}
		}
	}
	terms := obligation.Terms{EOT: space.EOT(), EFF: space.Spec.EFF}
	for _, o := range terms.Of(&space.Lineage, c) {
		if selected(p.Pre, o.Args) {
			lits = append(lits, o.Violated)
		}
	}
	return c.Or(lits...)
}

// Violable decides within a budget which invariants of p can be violated. It omits all of them if
// the program is too large.
func Violable(ctx context.Context, p *dedalus.Program, o Options) (map[string]Answer, error) {
	answers := map[string]Answer{}
	m, err := NewSearchModel(ctx, p, o)
	if err != nil {
		return answers, Fatal(ctx, err)
	}
	space, err := m.CheapSpace(ctx)
	for _, q := range m.Program.Invariants() {
		if space != nil && err == nil {
			_, answers[q.Name], err = m.Solve(ctx, space.Circuit, Violation(space, &q))
		}
	}
	return answers, Fatal(ctx, err)
}

// Longer returns the failure model with more rounds, in which faults may also occur.
func Longer(spec failure.Spec, rounds int) failure.Spec {
	spec.EOT += rounds
	if spec.EFF > 1 {
		spec.EFF += rounds
	}
	return spec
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
				next.Store(int64(n))
				if first == nil && panicked == nil {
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
	workers.Wait()
	if panicked != nil {
		panic(panicked) // the caller's goroutine reports it as an internal error
	}
	return first
}
