// Package certify checks verdicts independently of the engine that found them.
//
// A [Certificate] states whether some admissible scenario violates the program's invariant or
// overflows 64 bits. [Check] trusts none of it.
//
//   - A counterexample is run by the reference evaluator.
//   - For "certified", the CNF is derived again from the program by a direct encoding. The grounder
//     (ground.go, group.go) finds every fact and rule instance that some admissible run may have.
//     The encoder (encode.go) gives each a variable that is equivalent to its supports, without
//     simplification. The clauses must equal the certificate's byte for byte, and the refutation is
//     checked line by line by unit propagation (rup.go).
//
// The encoding is sound if every admissible run that violates the invariant gives a model of the
// clauses. An extra model can only prevent a refutation, but a missing one could certify a faulty
// program. Each clause must therefore hold in every such run.
//
// These clauses alone would allow unfounded loops, as in a :- b; b :- a. If that matters, the
// certificate lists sets of facts, and the encoder adds a loop formula for each. A loop formula is
// valid for any set, so the sets need not be trusted either.
//
// docs/internals/certificate-format.md specifies all of this, so that others can write a checker.
//
// The package uses no circuits, solvers or optimized evaluator. It does not find proofs or loops
// (package verify does), and does not support RAT steps.
package certify
