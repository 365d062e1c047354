package cnf

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
)

// Question is the CNF of an incremental query for admissible scenarios that satisfy the required
// circuits. It must not be used concurrently, or while another goroutine extends its circuit.
type Question struct {
	circuit *circuit.Circuit
	spec    failure.Spec
	nodes   []string

	solver   solver.Solver
	stats    Stats
	unsat    bool            // known to be unsatisfiable without assumptions
	within   context.Context // cancels encoding; may be nil
	canceled bool            // encoding was canceled, so clauses are missing

	symmetric  [][]string      // symmetric node sets whose constraints are pending
	cannotFail map[string]bool // nodes whose crashes symmetry breaking rules out

	fold   fold
	encode encoding
	faults faults
	hints  []hint

	count     counter    // counts faulty messages and failed nodes
	uncounted []Variable // faults not yet added to count
	measured  [measures]measured
	sums      sums // sums of the crash and outage start times
}

// Stats is the size of a SAT query.
type Stats struct {
	Variables int // solver variables
	Clauses   int
	Calls     int // solver calls
}

// New returns an unconstrained query, whose solutions are all admissible scenarios. The failure
// model must be valid and the solver empty. The circuit must be built for exactly spec's maximum
// delay.
func New(c *circuit.Circuit, spec failure.Spec, nodes []string, s solver.Solver) *Question {
	q := &Question{circuit: c, spec: spec, solver: s, nodes: nodes}
	q.faults.init()
	return q
}

// Within lets ctx cancel encoding, which can cost as much time and memory as solving. After
// cancellation, every query returns ctx's error.
func (q *Question) Within(ctx context.Context) { q.within = ctx }

// Stats returns the current size of the query.
func (q *Question) Stats() Stats { return q.stats }

// Require adds the constraint that l holds. l may have been created after the query.
func (q *Question) Require(l circuit.Lit) {
	l = q.Fold(l)
	switch l {
	case circuit.True:
	case circuit.False:
		q.unsat = true
	default: // a unit clause also propagates to other gates that share nodes with l
		q.Add(q.need(l))
	}
	q.define()
}

// Exclude blocks m and every scenario that contains it (failure.Scenario.AtMost). A solution must
// lack a fault or input of m, or have a shorter delay, a later crash or outage, or an earlier
// restart.
func (q *Question) Exclude(m failure.Scenario) {
	clause := make([]solver.Literal, 0, len(m))
	for _, f := range m {
		less, ok := q.lessThan(f)
		if !ok {
			return // no admissible scenario contains m
		}
		clause = append(clause, less...)
	}
	for _, span := range m.RepeatedFailures() { // one long failure does not contain two short ones
		for _, l := range q.covering(span) {
			if !slices.Contains(clause, l) {
				clause = append(clause, l)
			}
		}
	}
	q.Add(clause...)
}

// lessThan returns literals whose disjunction can be true exactly if the scenario does not contain
// f. ok is false if no admissible scenario contains f.
func (q *Question) lessThan(f failure.Fault) (some []solver.Literal, ok bool) {
	switch {
	case f.Kind == failure.Late || f.Kind == failure.Twice:
		for _, g := range q.chainOf(f) {
			if (g.Kind == failure.Omission || g.D >= f.D) && q.admits(g) {
				return []solver.Literal{-q.variable(g)}, true
			}
		}
		return nil, false
	case f.Kind == failure.Pause:
		uncovered := q.NewVar()
		for from := 1; from <= f.Time; from++ {
			for until := f.Until; until <= q.spec.EFF; until++ {
				longer := f
				longer.Time, longer.Until = from, until
				if q.admits(longer) {
					q.Add(-uncovered, -q.variable(longer))
				}
			}
		}
		return []solver.Literal{uncovered}, true
	case !f.Kind.OfNode():
		if !q.admits(f) {
			return nil, false
		}
		return []solver.Literal{-q.variable(f)}, true
	}
	f.Time = min(f.Time, q.spec.LastCrash())
	if !q.admits(failure.CrashAt(f.Node, f.Time)) {
		return nil, false
	}
	if !q.spec.RepeatsFailures() {
		return q.laterOrShorter(q.ladderOf(f.Node, f.Time), f), true
	}
	uncovered := q.NewVar()
	for start := 1; start <= f.Time; start++ {
		q.Add(append(q.laterOrShorter(q.ladderOf(f.Node, start), f), -uncovered)...)
	}
	return []solver.Literal{uncovered}, true
}

// laterOrShorter returns literals whose disjunction can be true exactly if the ladder's failure
// does not contain f.
func (q *Question) laterOrShorter(l *ladder, f failure.Fault) []solver.Literal {
	some := []solver.Literal{-l.rung[f.Time-1]}
	switch {
	case l.restart == nil:
	case f.Kind == failure.Crash:
		some = append(some, l.restart.top())
	default:
		some = append(some, l.restart[min(f.Until-1, q.spec.EFF)-1])
	}
	return some
}

// covering returns the variables of the admissible failures that contain a crash or outage.
func (q *Question) covering(f failure.Fault) (some []solver.Literal) {
	for from := 1; from <= f.Time; from++ {
		longer := []failure.Fault{failure.CrashAt(f.Node, from)}
		for until := f.Until; f.Kind == failure.Outage && until <= q.spec.EFF; until++ {
			longer = append(longer, failure.OutageOf(f.Node, from, until))
		}
		for _, g := range longer {
			if q.admits(g) {
				some = append(some, q.variable(g))
			}
		}
	}
	return some
}

// Solve reports whether the query is satisfiable under the assumptions. It fails only with the
// context's error.
func (q *Question) Solve(ctx context.Context, assumptions ...solver.Literal) (bool, error) {
	if q.canceled {
		return false, context.Cause(q.within)
	}
	if q.unsat {
		return false, context.Cause(ctx)
	}
	q.breakSymmetry()
	q.limit()
	q.stats.Calls++
	sat, err := q.solver.Solve(ctx, assumptions...)
	if err == nil && !sat && len(assumptions) == 0 {
		q.unsat = true
	}
	return sat, err
}

// NewVar returns a fresh variable.
func (q *Question) NewVar() solver.Literal {
	q.stats.Variables++
	return q.solver.NewVar()
}

// Add adds a clause permanently.
func (q *Question) Add(clause ...solver.Literal) {
	if len(clause) == 0 {
		q.unsat = true
		return
	}
	q.stats.Clauses++
	if q.stats.Clauses%4096 == 0 && q.within != nil && q.within.Err() != nil {
		q.canceled = true
	}
	if q.canceled {
		return
	}
	q.solver.Add(clause...)
}
