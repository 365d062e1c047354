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
	var queries []query
	for _, bad := range slices.Concat(system.Violations, excluded) {
		queries = append(queries, query{[]circuit.Lit{bad}, invalid("the lemmas do not imply the property")})
	}
	if err := newChecker(system, inv).refute(ctx, queries); err != nil {
		return err
	}
	for _, move := range system.Moves() {
		c := newChecker(system, inv) // a solver for each move stays small
		if err := c.refute(ctx, c.consecution(&move)); err != nil {
			return err
		}
	}
	return nil
}

// A query is a conjunction of gates that must be false, with the error if it is not.
type query struct {
	gates []circuit.Lit
	err   error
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
	c.before = c.sets(func(tuple uint16) circuit.Lit { return system.Latches[tuple].Lit })
	for _, clause := range inv.Clauses {
		c.deny(broken(clause, c.before))
	}
	return c
}

// sets returns the gate of each set, given that of each tuple.
func (c *checker) sets(gateOf func(tuple uint16) circuit.Lit) (list []circuit.Lit) {
	for _, set := range c.invariant.Sets {
		var gates []circuit.Lit
		for _, tuple := range set {
			gates = append(gates, gateOf(tuple))
		}
		list = append(list, c.system.Circuit.Or(gates...))
	}
	return list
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

// consecution returns the queries that a move stays in the universe, and preserves each clause.
func (c *checker) consecution(move *sentset.Move) []query {
	escapes := invalid("a step can store or send a tuple that the certificate does not list")
	queries := []query{{[]circuit.Lit{move.Escapes}, escapes}}
	after := c.sets(func(tuple uint16) circuit.Lit { return move.Next[tuple] })
	for i, clause := range c.invariant.Clauses {
		if gates := broken(clause, after); !slices.Equal(gates, broken(clause, c.before)) {
			queries = append(queries, query{append(gates, move.Guard), invalid("lemma %d is not preserved by every step", i+1)})
		}
	}
	return queries
}

func (c *checker) refute(ctx context.Context, queries []query) error {
	for _, q := range queries { // gini scans all clauses in a query that follows a new variable
		c.encode(q.gates)
	}
	for _, q := range queries {
		meter.Charge(ctx, meter.Work(len(c.encoded))/2) // gini does not report the work of a short query
		if satisfiable, err := c.sat.Solve(ctx, c.encode(q.gates)...); err != nil {
			return err
		} else if satisfiable {
			return q.err
		}
		c.deny(q.gates) // it is implied now, and shortens the later queries
	}
	return nil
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
