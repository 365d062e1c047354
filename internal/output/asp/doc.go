// Package asp exports a verification problem as an answer-set program: the timed rules, a choice
// over the admissible faults, and the invariant's violation as the goal. A solver such as clingo
// finds a model if and only if there is a counterexample; ReadScenario parses the faults from its
// output.
//
// Each admissible scenario in normal form is one choice, with at most one model, because the
// program is stratified by time and within each round. The models are thus exactly the violating
// scenarios.
//
// Rules, facts and snapshots come from package rewrite, with three changes that reduce grounding: a
// clock atom becomes a time bound and, for a message, the atom delivers; the firing and head rules
// are merged unless they aggregate; and crash and outage have no time column. With delay,
// duplication or outages, the atom arrives gives the arrival time instead of delivers.
//
// docs/internals/exports.md explains the output. clingo silently wraps integers beyond 32 bits, so
// the caller must reject them first (verify.Fit32).
package asp
