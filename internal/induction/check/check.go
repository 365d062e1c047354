// Package check confirms that an invariant proves an abstract system safe.
//
// It trusts package sentset and the SAT solver gini. It uses neither the solver of the search, nor
// its samples, patterns or symmetries.
package check

import (
	"context"
	"fmt"
	"slices"

	"molly/circuit"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/induction/sentset"
)

// Invariant is a conjunction of clauses. In a clause, the number n means that the state has a tuple
// of the nth set, and -n that it has none.
type Invariant struct {
	Sets    [][]uint16 // of indexes in the universe
	Clauses [][]int
}

// InvalidError reports why an invariant is no proof.
type InvalidError struct{ Reason string }

func (e *InvalidError) Error() string { return e.Reason }

func invalid(format string, args ...any) error { return &InvalidError{fmt.Sprintf(format, args...)} }

// Check returns nil if no reachable state of a system has a violation, an escape or one of some
// further conditions. The error is an *InvalidError or the context's.
func Check(ctx context.Context, system *sentset.System, inv Invariant, excluded ...circuit.Lit) error {
	if err := inv.checkInitiation(len(system.Latches)); err != nil {
		return err
	}
	moves, err := system.Moves(ctx)
	if err != nil {
		return err
	}
	c := newChecker(system, inv)
	for _, bad := range slices.Concat(system.Violations, excluded) {
		if err := c.refute(ctx, []circuit.Lit{bad}, "the lemmas do not imply the property"); err != nil {
			return err
		}
	}
	for _, group := range groups(system, moves) {
		if err := newChecker(system, inv).checkMoves(ctx, group); err != nil {
			return err
		}
	}
	return nil
}

// checkInitiation checks that the clauses are well formed, and hold in the empty state.
func (inv Invariant) checkInitiation(tuples int) error {
	for i, set := range inv.Sets {
		if slices.ContainsFunc(set, func(tuple uint16) bool { return int(tuple) >= tuples }) {
			return invalid("set %d refers to a tuple that is not listed", i+1)
		}
	}
	for i, clause := range inv.Clauses {
		if slices.ContainsFunc(clause, func(n int) bool { return n == 0 || n < -len(inv.Sets) || n > len(inv.Sets) }) {
			return invalid("lemma %d refers to a set that is not listed", i+1)
		}
		if !slices.ContainsFunc(clause, func(n int) bool { return n < 0 }) {
			return invalid("lemma %d does not hold in the initial state", i+1)
		}
	}
	return nil
}

// groups divides the moves by node. Each group gets its own solver, which then stays small.
func groups(_ *sentset.System, moves []sentset.Move) (list [][]sentset.Move) {
	for i, move := range moves {
		if i == 0 || move.Node != moves[i-1].Node {
			list = append(list, nil)
		}
		list[len(list)-1] = append(list[len(list)-1], move)
	}
	return list
}

// checker is a solver that assumes the invariant in the current state.
type checker struct {
	system    *sentset.System
	invariant Invariant
	before    []circuit.Lit // by set
	sat       solver.Solver
	encoded   map[int]solver.Literal // by circuit node
}

func newChecker(system *sentset.System, inv Invariant) *checker {
	c := &checker{system: system, invariant: inv, sat: solver.New(solver.Gini), encoded: map[int]solver.Literal{}}
	for _, set := range inv.Sets {
		var latches []circuit.Lit
		for _, tuple := range set {
			latches = append(latches, system.Latches[tuple].Lit)
		}
		c.before = append(c.before, system.Circuit.Or(latches...))
	}
	for _, clause := range inv.Clauses {
		c.deny(broken(clause, c.before))
	}
	return c
}

// broken returns gates that all hold if a clause is false, given the gate of each set.
func broken(clause []int, sets []circuit.Lit) []circuit.Lit {
	gates := make([]circuit.Lit, len(clause))
	for i, n := range clause {
		if n < 0 {
			gates[i] = sets[-n-1]
		} else {
			gates[i] = sets[n-1].Not()
		}
	}
	return gates
}

// checkMoves checks that some moves stay in the universe, and preserve each clause.
func (c *checker) checkMoves(ctx context.Context, moves []sentset.Move) error {
	after := make([][]circuit.Lit, len(moves))
	for i := range moves {
		move := &moves[i]
		const reason = "a step can store or send a tuple that the certificate does not list"
		if err := c.refute(ctx, []circuit.Lit{move.Guard, move.Escapes}, reason); err != nil {
			return err
		}
		for k, set := range c.invariant.Sets {
			after[i] = append(after[i], c.system.AnyAfter(move, set, c.before[k]))
		}
		meter.Charge(ctx, 2*meter.Work(len(c.before)+len(c.invariant.Clauses)))
	}
	for i, clause := range c.invariant.Clauses {
		unchanged := broken(clause, c.before)
		cases := c.system.Cases(moves, func(move int) []circuit.Lit { return broken(clause, after[move]) })
		for _, k := range cases {
			if slices.Equal(k.Goal[:len(clause)], unchanged) {
				continue
			}
			if err := c.refute(ctx, k.Goal, fmt.Sprintf("lemma %d is not preserved by every step", i+1)); err != nil {
				return err
			}
		}
	}
	return nil
}

// queryWork is the work of a short query, which gini does not report.
const queryWork = 1000

// refute fails with a reason if some gates can all be true.
func (c *checker) refute(ctx context.Context, gates []circuit.Lit, reason string) error {
	meter.Charge(ctx, queryWork)
	satisfiable, err := c.sat.Solve(ctx, c.encode(gates)...)
	if err == nil && satisfiable {
		return &InvalidError{reason}
	}
	return err
}

// deny adds the clause that some gates are not all true.
func (c *checker) deny(gates []circuit.Lit) {
	clause := c.encode(gates)
	for i, l := range clause {
		clause[i] = -l
	}
	c.sat.Add(clause...)
}

// encode is the Tseitin encoding. It only defines new variables, so it excludes no state or input.
func (c *checker) encode(gates []circuit.Lit) (list []solver.Literal) {
	for _, l := range gates {
		if c.encoded[l.Node()] == 0 {
			children := c.encode(c.system.Circuit.Children(l))
			gate := c.sat.NewVar()
			for i, child := range children {
				c.sat.Add(-gate, child)
				children[i] = -child
			}
			// Node 0 is true, the empty AND. Other nodes without children are free variables.
			if len(children) > 0 || l.Node() == 0 {
				c.sat.Add(append(children, gate)...)
			}
			c.encoded[l.Node()] = gate
		}
		list = append(list, c.encoded[l.Node()]*(1-2*solver.Literal(l&1)))
	}
	return list
}
