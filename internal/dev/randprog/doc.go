// Package randprog generates small, safe and stratified Dedalus programs for tests.
//
// Two thirds resemble a protocol: payloads spread over a network, gadgets derive other relations
// from them, and the invariant relates two of those, so redundancy decides whether it holds. The
// rest are random rules (pure.go). Any rule can get extra random premises (literal.go).
//
// Programs are valid by construction. A deductive rule reads only relations up to its head's level,
// and negates or aggregates only lower ones. Columns and variables have kinds. Numbers stay small,
// because recursive arithmetic is modular or guarded.
//
// Other generators serve the laws of proofs: [Messaging], [Recovering], [Counting], [Relay],
// [Capped], [Timed], [Clocked], [Slow], and [Late], which plants a failure. A [BoundaryProgram]
// fails just beyond a limit that its pass must state.
//
// [NewTask] pairs a [Program] with a failure model, and [Shrink] minimizes a failing program. The
// nodes are the locations of the facts; see [datalog.Program.Places].
package randprog
