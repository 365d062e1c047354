// Package laws checks properties that must hold whichever language forms and fault kinds a program
// combines. Each [Law] is a property test on small, seeded random programs:
//
//   - [Monotonic]: enabling a fault kind, or raising its bound, removes no counterexample.
//   - [Covered]: some admissible scenario reaches each limit that a verdict prints.
//   - [Stuttering]: pausing all nodes for the same rounds only shifts a run that reads no clock.
//   - [Branches]: a disjunction of equal premises changes no run.
//   - [Past]: p(…)@k reads the tuples that p has in round k, also at a paused node.
//   - [Replay]: saved counterexamples and printed commands give the same violation.
//   - [Diagnostics] and [Needed]: warnings, verdicts and coverage notes agree with enumeration.
//   - [Hints]: applying a hint gives a valid program without the diagnostic.
//   - [Causes]: each message, change and absence in a cause or figure is in the run, and a cause has all,
//     or a closed slice.
//   - [Attacks]: the figure of --without is true of both runs.
//   - [Guards]: coverage agrees with verify --without on each guard, with given and with open bounds.
//   - [Comparisons]: the deciding step of --against differs between the runs, and the fix alone changes it.
//   - [Waits]: a stuck run stays stuck, and recovers if a confirmed wait is lifted in any turn of its loop.
//   - [Labels]: each quorum and each number of attempts in a lineage holds in reruns of the whole spec.
//   - [Supports]: a goal needs exactly the messages of a support, each cut removes it, and its
//     lineage draws or marks each message that it needs.
//   - [Routes]: the routes of a lineage suffice, each is needed, and its conclusion is the verdict of verify.
//   - [Renewals]: both also hold for a view over renewed state, and the drawn renewals suffice for it.
//   - [Strategies]: the strategies that verify races print the same result.
//   - [Tolerance]: each row of a tolerance table equals a direct prove or verify.
//   - [OneAnswer]: so do the cells of a sweep, the list of invariants and requests to a certificate.
//   - [FrontEnds]: test, report, the language server, MCP, the playground and the Go API agree with verify.
//   - [ChosenBounds]: the answer without bounds agrees with verify on a grid of bounds.
//   - [Interleaving]: on a reliable asynchronous network, prove misses no state of a random run.
//   - [Inputs]: each choice and each fault of a message that a run offers is an input.
//   - [LazyRuns]: given and random runs without the list of all inputs equal those with it.
//   - [OneSemantics]: the engine of guided runs takes the admissible scenarios, and agrees with package eval.
//   - [Abstraction]: each run maps to rounds and moves of the abstract system for proofs by lemmas.
//     [AbstractionOfTimes] has programs that compute with times.
//   - [Slices]: a relation has the same tuples in a run of only the rules that can affect it.
//   - [Transients]: verdicts and least bounds of transient relations follow from their definition.
//   - [Output]: no internal name or error reaches the output of a command.
//
// TestLawNoRunContradictsAPass checks passes without bounds against long runs, on programs of its own.
// TestLawSlowIsNotStuck checks programs that finish after up to 100,000 rounds, and their stuck twins.
// TestLawLimitsOnlyWeaken and TestLawResultsHold, in internal/decide, end a search at many points, and
// TestLawScopesHold checks the scopes that it chooses. TestLawCaps, in verify/prove, checks that a proof
// under a cap covers every run that obeys the cap, and TestLawRecoveryIsReal that no run stays stuck after a
// proof of progress by lemmas. The tests named …UnderEveryPairOfSettings compare each
// specialized search with the bounded one.
//
// TestLawVerdictIsTheTheorem, whose code is in internal/dev/theorem, checks that no run contradicts the JSON
// of verify, prove, test or check-certificate, on the programs of all generators.
//
// TestLawNoPassWithADoubt, in internal/dev/slips, checks that no flawed spec with one slip passes despite a warning.
//
// TestLawVerdictIsTheTheorem, Replay, Output and FrontEnds run the command line in process, so their tests are
// in cmd/molly.
//
// To extend the generator, add a row to [forms], [faultKinds] or [mistakes]. Every law then covers
// the new feature, and fails unless it occurs together with every other feature.
package laws
