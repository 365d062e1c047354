// Package machine evaluates rules on concrete tuples, for searches that take millions of steps from
// states that differ in a few tuples.
//
// Sets of tuples are therefore interned, and the result of a rule is cached by the sets that it reads.
// Unlike package eval, a machine records no lineage, and programs built on node/host can link it.
// Tests compare the two.
//
// [CompileBlocks] prepares any rules, for the search of interleaved steps in package prove, and
// [CompilePhases] those of whole rounds, for guided runs. [Compile]
// prepares one node of a spec as a nondeterministic state machine, for the search that compares it with
// code. Three analyses help that search to show that a behavior is impossible: bounds on all reachable
// states (bounds.go), columns that never decrease (monotone.go), and the part of the state on which a
// tuple depends (slice.go).
package machine
