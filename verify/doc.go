// Package verify searches a failure model for an execution that violates the invariant, or proves
// that there is none.
//
// A strategy chooses the next scenario to run, or proves that none is left. Running, invariant
// checking, minimization and progress reporting are shared.
//
//   - Symbolic evaluates the program once over Boolean functions of the faults, which gives the
//     space of all executions ([eval.Space]). One SAT query asks for an admissible scenario with a
//     pre tuple whose post tuple is missing. A concrete run confirms the answer.
//   - LDFI is an exact version of the LDFI paper's loop (§3, Figure 1): run, justify why the
//     invariant held, and solve for a scenario outside all justifications so far.
//   - Exhaustive runs every admissible scenario. It is the reference for the other two.
//   - Random runs random scenarios and never certifies.
//   - Classes is Exhaustive with one scenario of each symmetry class.
//   - IC3 certifies with a proof for every bound (induction.go), and otherwise has no verdict.
//   - Auto races Symbolic against Classes and IC3, and returns the same result whichever wins
//     (race.go).
//
// LDFI can also use formulas that ignore negation (inexact.go), but then never certifies.
//
// Otherwise all but Random are exact and report the same counterexample: the first by
// failure.Scenario.Compare. They can also list all minimal counterexamples, optionally grouped by
// symmetry.
//
// [World.Count] counts the violating scenarios. [World.Hypotheses] derives candidate faults from the
// failure-free run and classifies rules and messages (support.go, role.go).
package verify
