// Package translate turns a program and a failure model into a finite transition system. A proof on the circuit
// trusts this package, the evaluator and a checker. It trusts no search, and this package imports none.
//
// One step of the system is one round (system.go). Its inputs request faults, which gates grant only within the
// failure model (environment.go, declared.go, reliable.go, transit.go). Its bad states are the violations of a run
// that ends in that round (properties.go). The claim of the package is this:
//
//	Every admissible run that obeys the caps has a path that reaches a bad state if the run has a violation.
//
// The converse holds only without ranks, so a concrete run must confirm each path.
//
// # Domains
//
// A search chooses the bounds of the timers, the values of the counters and the capacity of the channels. A round
// that needs more escapes, and an escape is a bad state too. So a wrong choice can only prevent a proof. The same
// holds for the rankings and the dead tuples in [Options].
//
// # Reductions
//
// Each of these makes the state finite or smaller. The file has the whole argument.
//
//   - Timers (timer.go) saturate at a bound. Rules may only copy such values, increase them, and compare them with
//     smaller constants, so all values from the bound on have the same effect. Comparing two saturated values escapes.
//   - Phases (phase.go) replace the time in a remainder such as T % 3. The remainder depends only on the time modulo
//     the divisor.
//   - Past crashes (past_crashes.go) replace the comparison of a crash's time with now by whether the crash has
//     happened, if the rule has no other use for that time.
//   - Shifts (shifts.go) is the analysis on which the next two rest. If rules only copy some integers, add constants to
//     them and compare them, then only their order and their small differences matter.
//   - Deadlines (deadline.go) store times relative to the clock. A round removes a value only from a gap that no later
//     addition can bridge, and escapes if there is no such gap.
//   - Ranks (ranks.go) shorten the long gaps between the values of a counter. Each round first gives such a gap every
//     length that can matter, which includes its real one.
//   - Dead tuples (dead.go) are dropped: all tuples on which no property or error depends, and those of a set that are
//     below the mark of their node. A rule that could look one up escapes.
//   - Stamps (stamps.go) are replaced by their ranks within a channel, because rules compare only their order.
//   - Versions (versions.go) keep one of the values that a key had since its last sync. An outage brings back only
//     one, and an input guesses which.
//   - Choices (choice.go) have an input for each value of a column instead of each option. Only one option is
//     taken, and the inputs can name any.
//   - Prophecies (prophecy.go) guess the crashes that rules can see before they happen. A run can end only while the
//     guess is right, and the right guess is always possible.
//   - Caps (cap_columns.go) end a run once a named relation exceeds its cap. They limit only the columns that carry the
//     values of that relation, so they exclude no run that obeys them.
//   - Caps that end with the faults (cap_end.go) apply to no later round. The measurement of a wait can begin at any time
//     from then on, so every wait of such a run is checked.
package translate
