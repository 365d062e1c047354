// Package machine runs one node of a spec as a nondeterministic state machine, for the search that
// compares it with code.
//
// That search takes millions of steps from states that differ in a few tuples. Sets of tuples and
// states are therefore interned, and the result of a rule is cached by the sets that it reads.
// Unlike package eval, a machine records no lineage, and programs built on node/host can link it.
// Tests compare the two.
//
// Three analyses help to show that a behavior is impossible: bounds on all reachable states
// (bounds.go), columns that never decrease (monotone.go), and the part of the state on which a
// tuple depends (slice.go).
package machine
