// Package story finds the steps that explain a run, for the cause text and the figures. It builds on
// package facts, and package wording writes its steps.
//
// A [Step] is a message, a change of stored state, an input, a fault, or a remark about a step that did
// not happen. Views and helper relations are looked through (reads.go). Changes come from comparing
// consecutive rounds (changes.go). An [Index] creates the steps, and a [Look] says how a figure
// presents each. Each kind of step has its own detail (kinds.go).
//
// # The run
//
// A [Moment] has all that a node does in one round (moments.go), including the guards that refuse its
// messages (refusal.go). [Story.Slice] lacks the remarks that explain nothing (remarks.go) and, in a long
// run, the handlers outside a closure (slice.go). It also lacks the steps of unrelated keys (keys.go). A [Line] is a moment of the slice without what only
// repeats an earlier one (fold.go). A stuck run ends with its [Loop] and with what it waits
// for (wait.go) or retries in vain (retries.go), and keeps the last changes of its state (last_changes.go).
// The cause prints the lines, and charts draw their steps (charted.go), or only those of the
// [Story.Closure] (closure.go).
//
// # The derivation
//
// A lineage draws only [Story.Steps], which lead backward from the conflict (conflict.go):
//
//   - A tuple that holds is explained by one derivation (reads.go), and its values are followed through
//     the variables of the rules (flow.go).
//   - An absent tuple is explained by the step that removed it, the tuple in its place, or its refusals. Without a
//     refusal, it is followed back to the guard that withholds it, if a rerun confirms that (absence.go).
//   - A fault, or an input that no derivation reads, is connected to its effect by comparing the
//     run with the run that lacks it (difference.go, faults.go). What it prevents on the way is a Lack (lack.go).
//
// Each of these steps gets a level (levels.go), so that a lineage can leave out the remote ones. If a shown
// step removes a shown tuple, the lineage adds that change (endings.go). [Reach] finds the derivation of a
// goal that holds (goal.go, goal_renewal.go), [Story.Assess] its other routes (routes.go, route_search.go), how many of
// each message it needs (redundancy.go, trials.go) and the messages that it needs without reading
// them (indirect.go), and [Story.Against] the step that a fixed program takes differently.
//
// # Panels
//
// [Story.Split] gives a goal one [Panel] for each run that its lineage draws (panel.go): the story's own, those of the
// routes, the recoveries that concrete runs find (recovery.go, recovery_faults.go), and a counterexample
// (panel_counterexample.go). A panel has its derivation (panel_steps.go) and its faults where they strike
// (panel_faults.go), and the steps without which the runs would seem to differ (panel_context.go). It omits
// its repetitions and the prefix that it shares with the first (panel_fold.go).
//
// # Invariants
//
// Package internal/dev/causes checks these on the run.
//
//   - The moments have every message, change, offered input and fault up to the violation.
//   - The slice has every fault and input, the send of each receipt, and the history of what it reads.
//   - The content of a moment depends only on its own step.
//   - Each message and change has one Step, so pointers identify them.
package story
