// Package hazard uses a SAT solver to find admissible faults that make a circuit true. The hazard of an invariant is the circuit "it is
// violated" (§4.3 of the LDFI paper, with the exact lineage of all executions instead of one). The paper's own CLOCKS formula is
// built in package provenance.
//
// A [Search] is an incremental query. A solution is an admissible scenario that satisfies every
// literal given to [Search.Require] and contains no scenario given to [Search.Exclude]. Package
// hazard/cnf encodes the query, and package hazard/solver provides the solvers.
//
// [Search.Best] finds the first solution in the order of failure.Scenario.Compare. One unbounded
// query settles the unsatisfiable case. Best then tries at most k faults for k = 0, 1, 2, …,
// maximizes the sum of the crash times by bisection, and fixes the sorted fault list position by
// position, also by bisection (best.go, latest.go, first.go). Excluding each solution in turn
// enumerates all minimal ones; [Search.Ties] does so for all that tie on the first two criteria.
//
// With symmetric nodes ([Search.Exchangeable], [Search.FirstOfExchangeable]), [Search.Smallest]
// finds the minimum size with one query, and [Search.First] the first solution of that size with
// another.
//
// [Justify] is the other half of the paper's loop: it generalizes why a literal holds in one
// scenario to a sufficient condition. [JustifyFaults] also generalizes over the optional inputs.
//
// The package knows nothing about facts, rules or invariants.
//
// A Search supplies the next faults in the loop of the LDFI paper; see the example
// LineageDrivenFaultInjection of package [molly/provenance].
package hazard
