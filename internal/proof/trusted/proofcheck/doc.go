// Package proofcheck checks a proof for every EOT and EFF. The proof trusts this package and its imports, none of
// which is a search. The manual lists them in docs/internals/proofs.md, and package architecture tests that list.
//
// [Proof.Check] first checks that the claim is about the program (claim.go). It then builds the system again, in one
// of three ways:
//
//   - On the circuit (circuit.go), package translate builds a transition system. Its invariant is either a list of
//     clauses (clauses.go) or a set of states (states.go), and a SAT solver checks it.
//   - For interleaved steps (steps.go), package serial reduces rounds to steps of single nodes. Package serialcheck
//     visits all their states with the reference evaluator.
//   - For lemmas (lemmas.go, abstraction.go), package sentset builds an abstract system that contains every run.
//     Package check confirms the lemmas, and for progress the argument of package limit.
//
// The check knows only today's meaning of a program. Package legacy has those of earlier releases.
//
// The searches contribute only [Hints]. After a successful check, package prove also tests the proof on concrete
// runs. That test can only reject a proof, so it is not part of this package.
package proofcheck
