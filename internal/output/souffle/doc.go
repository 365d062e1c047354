// Package souffle exports one run of a program, with or without faults, to the Datalog engine
// Soufflé.
//
// Rules and facts come from package rewrite. Soufflé stratifies by relation, whereas Dedalus allows
// negation and aggregation across rounds, so time is unrolled: each relation and rule is copied per
// round, and a relation with the original name and a time column collects the copies. Snapshots are
// then unnecessary, and the firing and head rules are merged unless they aggregate.
//
// The faults are known, so the output states the arrival times, the facts and built-ins, and the
// nodes that are down.
//
// docs/internals/exports.md explains the output. Not every Soufflé build has integers beyond 32 bits,
// so the caller must reject them first (verify.Fit32Run).
package souffle
