// Package story selects the steps of a run that explain its violation. The cause text, the step
// chart, the lineage and the state table all present this one selection: [Prose] in sentences, and
// [Wording] in labels.
//
// A [Step] is in the terms of the source program: a message, a change of stored state, an input, a
// fault, or a remark about a step that did not happen. Views and helper relations are looked
// through (reads.go). Changes come from comparing consecutive rounds (changes.go).
//
// [Tell] needs only concrete runs. It works backward from the conflict (conflict.go):
//
//   - A tuple that holds is explained by one derivation (reads.go).
//   - An absent tuple is explained by the step that removed it, the tuple in its place, or the
//     guard that refused a message (absence.go, refusal.go).
//   - A fault, or an input that no derivation reads, is connected to its effect by comparing the
//     run with the run that lacks it (difference.go, faults.go).
//
// A stuck run is followed from the rules that would end its wait (wait.go, loop.go), and a value
// through the variables of the rules (flow.go). [Reach] selects the steps of a goal that holds
// (goal.go, redundancy.go).
//
// Each step then gets a level (levels.go), so that a figure can leave out the remote ones.
// If a shown step removes a shown tuple, a figure adds that change (endings.go).
// [Story.Against] uses the same comparison on a fixed program to find the deciding step, and
// [Story.Align] makes the selections of both runs comparable.
//
// # Invariants
//
// The selection is a heuristic, but its statements are not: internal/dev/causes checks them on the run.
//
//   - Each message and change has one Step, so pointers identify them. Creating a step does not select
//     it; only [teller.include] and [teller.includeAlone] do.
//   - Every fault and input of the scenario has a selected step.
//   - A limit, such as maxDepth, may leave a step out, but must not make a statement false.
//   - Facts and bindings are sorted before one is picked, so the selection is deterministic.
package story
