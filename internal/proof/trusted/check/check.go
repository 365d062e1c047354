// Package check confirms that an invariant proves an abstract system safe, and that it recovers.
//
// It trusts the packages sentset and limit, and the SAT solver gini. It uses neither the solver of the search, nor
// its samples, patterns or symmetries.
package check

import (
	"context"
	"fmt"
	"slices"

	"molly/eval/circuit"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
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
// further conditions. The error is an *InvalidError or the context's. It adds gates to the system's
// circuit, which no other goroutine may use meanwhile.
func Check(ctx context.Context, system *sentset.System, inv Invariant, excluded ...circuit.Lit) error {
	return inv.excludes(ctx, system, safety(system, excluded))
}

// excludes checks that the invariant is inductive, and that no state of it satisfies one of some queries.
func (inv Invariant) excludes(ctx context.Context, system *sentset.System, queries []query) error {
	if err := inv.checkInitiation(len(system.Latches)); err != nil {
		return err
	}
	// Only this function adds gates to the circuit. The steps run in parallel, and only read it.
	before := inv.current(system)
	steps := []step{func(ctx context.Context) error {
		return newChecker(system, inv, before).refute(ctx, queries)
	}}
	for _, move := range system.Moves() {
		after := inv.gates(system, func(tuple uint16) circuit.Lit { return move.Next[tuple] })
		steps = append(steps, func(ctx context.Context) error { // a solver for each move stays small
			return newChecker(system, inv, before).refute(ctx, inv.consecution(&move, before, after))
		})
	}
	return runAll(ctx, steps)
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

// gates returns the gate of each set, given that of each tuple.
func (inv Invariant) gates(system *sentset.System, gateOf func(tuple uint16) circuit.Lit) (list []circuit.Lit) {
	for _, set := range inv.Sets {
		var gates []circuit.Lit
		for _, tuple := range set {
			gates = append(gates, gateOf(tuple))
		}
		list = append(list, system.Circuit.Or(gates...))
	}
	return list
}

// current returns the gate of each set in the state.
func (inv Invariant) current(system *sentset.System) []circuit.Lit {
	return inv.gates(system, func(tuple uint16) circuit.Lit { return system.Latches[tuple].Lit })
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

// safety returns the queries that a state has no violation, and none of some further conditions.
func safety(system *sentset.System, excluded []circuit.Lit) (queries []query) {
	for _, bad := range slices.Concat(system.Violations, excluded) {
		queries = append(queries, query{[]circuit.Lit{bad}, invalid("the lemmas do not imply the property")})
	}
	return queries
}

// consecution returns the queries that a move stays in the universe, and preserves each clause. It
// takes the gates of the sets before and after the move.
func (inv Invariant) consecution(move *sentset.Move, before, after []circuit.Lit) []query {
	escapes := invalid("a step can store or send a tuple that the certificate does not list")
	queries := []query{{[]circuit.Lit{move.Escapes}, escapes}}
	for i, clause := range inv.Clauses {
		if gates := broken(clause, after); !slices.Equal(gates, broken(clause, before)) {
			queries = append(queries, query{append(gates, move.Guard), invalid("lemma %d is not preserved by every step", i+1)})
		}
	}
	return queries
}

// checker is a solver that assumes the invariant in the current state.
type checker struct {
	circuit *circuit.Circuit // shared with other checkers, so it must not change
	sat     solver.Solver
	encoded map[int]solver.Literal // by circuit node
}

func newChecker(system *sentset.System, inv Invariant, before []circuit.Lit) *checker {
	c := &checker{circuit: system.Circuit, sat: solver.New(solver.Gini), encoded: map[int]solver.Literal{}}
	for _, clause := range inv.Clauses {
		c.deny(broken(clause, before))
	}
	return c
}

func (c *checker) refute(ctx context.Context, queries []query) error {
	for _, q := range queries { // gini scans all clauses in a query that follows a new variable
		c.encode(q.gates)
	}
	for _, q := range queries {
		if satisfiable, err := c.solve(ctx, q.gates); err != nil {
			return err
		} else if satisfiable {
			return q.err
		}
		c.deny(q.gates) // it is implied now, and shortens the later queries
	}
	return nil
}

func (c *checker) solve(ctx context.Context, gates []circuit.Lit) (satisfiable bool, err error) {
	meter.Charge(ctx, meter.Work(len(c.encoded))/2) // gini does not report the work of a short query
	return c.sat.Solve(ctx, c.encode(gates)...)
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
			children := c.encode(c.circuit.Children(l))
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
