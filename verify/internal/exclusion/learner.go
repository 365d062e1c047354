// Package exclusion learns invariants of two literals, such as "a node that has voted for b has not
// voted for c", during a symbolic evaluation.
//
// A SAT solver that refutes a violation in round t derives such facts about earlier rounds again
// and again, each time under other assumptions. A Learner conjectures them from simulated runs and
// proves each one once per round. The proofs are short, because those of the previous round are
// clauses by then. Unlike Houdini, this does not need the conjectures to be inductive.
//
// Only the solver's answers are trusted. The simulation saves queries, and can at worst lose a lemma.
package exclusion

import (
	"context"
	"errors"
	"math/bits"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/meter"
)

// A Query returns an admissible scenario in which both literals hold, or false if there is none. The
// error is solver.ErrBudget or the context's.
type Query func(ctx context.Context, a, b circuit.Lit) (failure.Scenario, bool, error)

// Learner finds the mutually exclusive literals of each round's state.
type Learner struct {
	fuzzer
	both      Query
	abandoned pairSet // pairs that have held together in some round, or were too hard to prove

	state       []circuit.Lit
	conjectures []pair // the other pairs of the state's non-constant literals
}

// NewLearner returns a Learner for a growing circuit over the faults that spec allows.
func NewLearner(c *circuit.Circuit, spec failure.Spec, nodes []string, both Query) *Learner {
	return &Learner{fuzzer: newFuzzer(c, spec, nodes), both: both}
}

func (x *Learner) lit(l int) circuit.Lit { return x.state[l/2] ^ circuit.Lit(l%2) }

// Round queries the conjectures about the state at the given time; the solver is expected to keep
// what it proves. state has the conditions of up to MaxFacts tuples, each with the same index in
// every round. The error is the context's.
func (x *Learner) Round(ctx context.Context, time int, state []circuit.Lit) error {
	x.conjecture(state)
	x.advance(time, state)
	x.fuzz(ctx)
	proved := new(pairSet)
	// A conjecture needs its own proof once those that implied it are abandoned.
	for before := -1; before != len(x.conjectures); {
		before = len(x.conjectures)
		for _, p := range irredundant(x.conjectures) {
			if proved.has(p) || x.abandoned.has(p) {
				continue
			}
			model, found, err := x.both(ctx, x.lit(p.a), x.lit(p.b))
			switch {
			case errors.Is(err, solver.ErrBudget):
				x.abandoned.add(p)
			case err != nil:
				return err
			case found:
				x.fuzzFrom(ctx, model)
			default:
				proved.add(p)
			}
		}
		x.conjectures = slices.DeleteFunc(x.conjectures, x.abandoned.has)
	}
	return context.Cause(ctx)
}

func (x *Learner) conjecture(state []circuit.Lit) {
	x.state, x.conjectures = state, x.conjectures[:0]
	for a := range 2 * len(state) {
		for b := range a &^ 1 {
			if p := (pair{a, b}); x.lit(a).Node() > 0 && x.lit(b).Node() > 0 && !x.abandoned.has(p) {
				x.conjectures = append(x.conjectures, p)
			}
		}
	}
}

// fuzz simulates mutants of the latest useful scenarios, until several batches refute nothing.
func (x *Learner) fuzz(ctx context.Context) {
	const patience, parents = 3, 512
	for idle := 0; idle < patience && ctx.Err() == nil; {
		idle++
		if x.refute(ctx, x.mutants(x.corpus[max(0, len(x.corpus)-parents):])) > 0 {
			idle = 0
		}
	}
}

// fuzzFrom simulates a model of the solver, and then its descendants while they are productive.
func (x *Learner) fuzzFrom(ctx context.Context, model failure.Scenario) {
	first := len(x.corpus)
	batch := x.mutants([]failure.Scenario{model})
	batch[0] = model
	for x.refute(ctx, batch) > 1 && ctx.Err() == nil {
		batch = x.mutants(x.corpus[first:])
	}
}

// refute abandons the conjectures that an admissible scenario of the batch violates. It adds enough
// scenarios to the corpus to show that, and returns their number.
func (x *Learner) refute(ctx context.Context, batch []failure.Scenario) int {
	lanes := circuit.NewLanes(batch)
	x.prefix.Simulate(lanes)
	meter.Charge(ctx, meter.Work(x.prefix.Len()/4))
	var useful, inadmissible uint64
	x.conjectures = slices.DeleteFunc(x.conjectures, func(p pair) bool {
		both := lanes.Holds(x.lit(p.a)) & lanes.Holds(x.lit(p.b))
		for both&useful == 0 {
			both &^= inadmissible
			if both == 0 {
				return false
			}
			if lane := bits.TrailingZeros64(both); x.admit(batch[lane]) {
				useful |= 1 << lane
			} else {
				inadmissible |= 1 << lane
			}
		}
		x.abandoned.add(p)
		return true
	})
	return bits.OnesCount64(useful)
}
