// Package expect parses and checks the expected verdicts in a program's comments. An expectation is a comment line:
//
//	// expect: eot=6 eff=3 crashes=1 → certified
//	// expect: eot=4 eff=2 crashes=0 → counterexample omit=a:b:1 crash=c@2
//	// expect: eot=3 eff=0 → vacuous
//	// expect: SkipSync=1 → counterexample
//
// The failure model precedes the arrow (→ or ->) and defaults to the file's directive ("// molly:
// …"). Constants can be overridden there too. The verdict follows the arrow:
//
//   - certified: no admissible scenario violates the invariant, and its precondition holds in at
//     least one;
//   - vacuous: there is no violation, but the precondition never holds;
//   - counterexample: some scenario violates the invariant. If faults are listed, they must be a
//     minimal counterexample, though not necessarily the one reported first.
//
// Expectations in included files are ignored.
package expect
