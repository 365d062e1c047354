package lead

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

// recoverRun divides the steps of a path into moves, and finds their inputs.
func (r *replayer) recoverRun(ctx context.Context, path []sample.State) (moves run, err error) {
	state := r.setOf(nil)
	q := &query{system: r.system, literals: make([]cdcl.Literal, r.system.Circuit.Len())}
	for _, tuples := range path {
		if !tuples.Within(len(r.system.Latches)) {
			return nil, ErrNoRun
		}
		next, tick := r.setOf(tuples), move{node: sentset.Ticking}
		if r.system.Tick != nil && !slices.Equal(state, next) && slices.Equal(r.apply(ctx, tick, state), next) {
			moves, state = append(moves, tick), next
			continue
		}
		for _, m := range r.movers {
			if distance(state, next, m.owned) == 0 {
				continue
			}
			goals := []circuit.Lit{m.possible}
			for tuple := range m.owned.All() {
				goal := r.system.Latches[tuple].Next
				if !next.Has(tuple) {
					goal = goal.Not()
				}
				goals = append(goals, goal)
			}
			inputs, err := q.solve(ctx, state, goals...)
			if err != nil {
				return nil, err
			}
			moves = append(moves, move{m.node, inputs})
			for i, owned := range m.owned {
				state[i] = state[i]&^owned | next[i]&owned
			}
		}
	}
	inputs, err := q.solve(ctx, state, r.target)
	return append(moves, move{sentset.Everyone, inputs}), err
}

// query encodes only the gates that one state leaves open, which are few.
type query struct {
	system   *sentset.System
	solver   *cdcl.Solver
	literals []cdcl.Literal // by node of the circuit, or 0
	truth    cdcl.Literal
	work     meter.Work
}

// gateWork is the work of adding a gate to a solver.
const gateWork = 20

// solve returns a minimal set of inputs under which the goals hold in a state.
func (q *query) solve(ctx context.Context, state sample.Bits, goals ...circuit.Lit) (inputs []int, err error) {
	clear(q.literals)
	q.solver, q.work = cdcl.New(), 0
	q.truth = q.solver.NewVar()
	q.solver.Add(q.truth)
	q.literals[0] = q.truth
	var variables []cdcl.Literal
	for _, in := range q.system.Inputs {
		if in.Kind != sentset.Receives || state.Has(in.Message) {
			q.literals[in.Lit.Node()] = q.solver.NewVar()
			variables = append(variables, q.literals[in.Lit.Node()])
		}
	}
	for tuple := range state.All() {
		q.literals[q.system.Latches[tuple].Lit.Node()] = q.truth
	}
	for _, goal := range goals {
		q.solver.Add(q.encode(goal))
	}
	meter.Charge(ctx, q.work/3)
	possible, err := q.solver.Solve(ctx, cdcl.Unlimited)
	if err != nil {
		return nil, err
	}
	if !possible {
		return nil, ErrNoRun
	}
	if err := q.solver.Minimize(ctx, variables); err != nil {
		return nil, err
	}
	for i, in := range q.system.Inputs {
		if q.solver.Holds(q.encode(in.Lit)) {
			inputs = append(inputs, i)
		}
	}
	return inputs, context.Cause(ctx)
}

func (q *query) encode(l circuit.Lit) cdcl.Literal {
	q.work++
	if q.literals[l.Node()] == 0 {
		q.literals[l.Node()] = q.conjoin(q.system.Circuit.Children(l))
	}
	if l.Negated() {
		return -q.literals[l.Node()]
	}
	return q.literals[l.Node()]
}

func (q *query) conjoin(children []circuit.Lit) cdcl.Literal {
	if len(children) == 0 { // a variable that solve has not set
		return -q.truth
	}
	var clause []cdcl.Literal
	for _, child := range children {
		operand := q.encode(child)
		if operand == -q.truth || slices.Contains(clause, operand) {
			return -q.truth
		}
		if operand != q.truth && !slices.Contains(clause, -operand) {
			clause = append(clause, -operand)
		}
	}
	switch len(clause) {
	case 0:
		return q.truth
	case 1:
		return -clause[0]
	}
	q.work += gateWork * meter.Work(len(clause))
	gate := q.solver.NewVar()
	for _, negated := range clause {
		q.solver.Add(-gate, -negated)
	}
	q.solver.Add(append(clause, gate)...)
	return gate
}
