// Package naive is the reference evaluator: it runs a program under one scenario exactly as
// docs/language.md specifies. It has no indexes, deltas or circuits; it tries every tuple for every
// premise, in body order, until nothing is new. It is slow but short, and every faster evaluator is
// tested against it.
//
// A run has the times 1 … EOT. Each round starts from the facts for that time, the results of the
// previous round's inductive rules, and the arriving messages. The deductive rules run stratum by
// stratum; then, except at EOT, the inductive and asynchronous rules run.
//
// A rule instance is a choice of one tuple for each positive atom. That determines every variable,
// so rule, time and premises identify it; see [Firing]. instance.go defines
// overflowing expressions.
//
// The package neither searches scenarios nor explains absent tuples.
package naive
