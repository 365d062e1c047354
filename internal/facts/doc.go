// Package facts answers questions about a concrete run in the terms of its source program.
//
// A [Schema] classifies relations and rules: stored state, messages, inputs, configuration, views
// and helpers. A [History] finds the tuples of a run, and for each a [Derivation]. For a tuple that
// does not hold, it finds the closest attempts (attempts.go) and the [Guard] at which each fails.
// A [Comparison] traces a difference between two runs to its origin.
//
// A pattern is a fact in which the zero value matches any other. Facts and bindings are sorted
// before one is picked, so each answer is deterministic. A limit, such as maxDepth, may leave out
// a guard, but must not make an answer false.
package facts
