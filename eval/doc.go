// Package eval evaluates Dedalus programs. One
// engine gives three results:
//
//   - a [Run] is one execution: every tuple and rule firing under one scenario, which a
//     [Walker] can also decide while the run unfolds;
//   - a [Space] is all executions of a failure model at once: every tuple and firing that some
//     admissible scenario can produce, each with a circuit literal for the scenarios that do;
//   - a [Step] is one step of one node, from a given state and inbox.
//
// # Algorithm
//
// Time is the outermost stratum. Each round closes the state and inbox of every node under the
// deductive rules, then derives the next state with the inductive rules and the outbox with the
// asynchronous ones (step.go). Within a round, the strata are evaluated in order, semi-naively if
// they are recursive.
//
// A rule's join (join.go) finds its premises. The literal of a firing is the AND of their literals,
// the complements of the negated facts and, for a message, the delivery condition. Firings whose
// literal folds to false are dropped; the others are recorded with their premises. When a stratum
// is complete, each fact's literal is the OR of its firings (stratum.go). Facts that fold to false
// are removed before anything reads them.
//
// In a Run the faults are constants, so every literal is true and no circuit is built: the same
// code is an ordinary Datalog engine. The symbolic case corresponds to the conditional tables of
// Imieliński and Lipski, or provenance over Boolean functions. Negation is exact because a
// stratum's literals are final before a later stratum negates them.
//
// [Evaluator.RunCompact] records no derivations, and its rounds share the tables that do not change
// (compact.go, reuse.go).
//
// recursion.go rules out facts that only support each other, aggregate.go handles symbolic
// aggregates, and overflow.go detects overflow.
//
// The package neither parses Dedalus nor checks invariants.
//
// A Run is the forward step of the loop of the LDFI paper; see the example
// LineageDrivenFaultInjection of package [molly/provenance].
package eval
