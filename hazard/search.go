package hazard

import (
	"context"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/cnf"
	"molly/hazard/solver"
)

// Search is an incremental SAT query for admissible scenarios. Constraints can only be added. It
// must not be used concurrently, or while another goroutine extends its circuit.
type Search struct {
	circuit *circuit.Circuit
	spec    failure.Spec
	clauses *cnf.Question
	solver  solver.Solver

	reduction *circuit.Reduction // the simplified circuit that is encoded instead, or nil
	hinted    int                // how many of reduction.Exclusions have been passed to clauses
	observe   func(failure.Scenario)

	// Invariants: no solution has fewer than fewest faults, and none precedes last, the previous
	// result of Best. Both stay valid because constraints are only added.
	fewest int
	last   failure.Scenario
}

// Stats is the size of a SAT query.
type Stats = cnf.Stats

// NewSearch returns an unconstrained search, whose solutions are all admissible scenarios. The
// failure model must be valid.
func NewSearch(c *circuit.Circuit, spec failure.Spec, nodes []string, b solver.Backend) *Search {
	return newSearch(c, spec, nodes, solver.New(b))
}

func newSearch(c *circuit.Circuit, spec failure.Spec, nodes []string, s solver.Solver) *Search {
	search := &Search{circuit: c, spec: spec, solver: s, reduction: c.Reduction()}
	if search.reduction != nil {
		c = search.reduction.Reduced
	}
	search.clauses = cnf.New(c, spec, nodes, s)
	return search
}

// encoded maps a literal of s.circuit to its equivalent in the simplified circuit that is encoded.
func (s *Search) encoded(l circuit.Lit) circuit.Lit {
	if s.reduction != nil {
		l = s.reduction.Image(s.circuit, l)
	}
	return s.clauses.Fold(l)
}

// Observe passes each scenario that the solver finds to f, including those that minimization
// later improves on. It returns s.
func (s *Search) Observe(f func(failure.Scenario)) *Search {
	s.observe = f
	return s
}

// Limit gives the following queries a shared budget, after which they return [solver.ErrBudget].
// It has no effect unless the solver is [solver.Limited].
func (s *Search) Limit(work int64) {
	if limited, ok := s.solver.(solver.Limited); ok {
		limited.Limit(work)
	}
}

// Within lets ctx cancel CNF encoding, which can cost as much time and memory as solving. After
// cancellation, every query returns ctx's error. It returns s.
func (s *Search) Within(ctx context.Context) *Search {
	s.clauses.Within(ctx)
	return s
}

// Stats returns the current size of the query.
func (s *Search) Stats() Stats { return s.clauses.Stats() }

// Require adds the constraint that l holds. l may have been created after the search.
func (s *Search) Require(l circuit.Lit) { s.clauses.Require(s.encoded(l)) }

// Exclude blocks m and every scenario that contains it (failure.Scenario.AtMost).
func (s *Search) Exclude(m failure.Scenario) { s.clauses.Exclude(m) }

// Exchangeable adds symmetry breaking for sets of interchangeable nodes
// ([cnf.Question.Exchangeable]). It preserves some solution with the same inputs and failure.Measure
// as the result of Best. The symmetries must map each input to itself. Call it before Require, and
// add no constraints after the first query.
func (s *Search) Exchangeable(sets [][]string) { s.clauses.Exchangeable(sets) }

// FirstOfExchangeable is like Exchangeable but preserves the first solution by
// failure.Scenario.Compare.
func (s *Search) FirstOfExchangeable(sets [][]string) { s.clauses.FirstOfExchangeable(sets) }

// Any returns any solution, in normal form, or false if there is none. It fails only with the
// context's error.
func (s *Search) Any(ctx context.Context) (failure.Scenario, bool, error) { return s.assuming(ctx) }

// assuming returns any solution in which the assumption literals hold.
func (s *Search) assuming(ctx context.Context, assumptions ...solver.Literal) (failure.Scenario, bool, error) {
	if r := s.reduction; r != nil {
		s.clauses.Hint(r.Exclusions[s.hinted:])
		s.hinted = len(r.Exclusions)
	}
	found, err := s.clauses.Solve(ctx, assumptions...)
	if !found || err != nil {
		return nil, false, err
	}
	answer := s.clauses.Scenario()
	if s.observe != nil {
		s.observe(answer)
	}
	return answer, true, nil
}

// Chose reports whether a variable of the circuit is true in the solution that [Search.Observe] is given.
func (s *Search) Chose(variable circuit.Lit) bool { return s.clauses.Chose(variable) }

// Fewest returns the proved lower bound on the number of faults in a solution.
func (s *Search) Fewest() int { return s.fewest }

// AssumeFewest states a lower bound on the number of faults that the caller has proved.
func (s *Search) AssumeFewest(faults int) { s.fewest = max(s.fewest, faults) }
