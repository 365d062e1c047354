// Package molly finds the faults that break a distributed protocol, or proves that none do.
//
// A protocol is a Dedalus program. [Load] reads it, and [Program.Question] combines it with a node
// list and a failure model ⟨EOT, EFF, Crashes⟩: runs end at time EOT (end of time), messages sent
// before EFF (end of finite failures) may be lost, and at most Crashes nodes crash. A scenario is a
// set of faults; it is admissible if the failure model allows it. The methods of [Question] are:
//
//	Verify   find a minimal counterexample, or show that there is none
//	Run      execute one scenario and check the invariant
//	Explain  explain why a tuple holds, or does not hold, in a run
//	Hazard   derive candidate faults from the failure-free run and try them
//	Count    count the violating scenarios and compute their probability
//	Sweep    verify a range of failure models
//	Draw     draw a run as a space-time diagram
//	Report   write a verdict as an HTML report
//	Certify  create a certificate, which CheckCertificate checks
//	ASP      export the problem to clingo; Souffle exports a run to Soufflé
//
// [Test] checks the "// expect:" comments of programs. docs/library.md has short examples.
//
// A Question evaluates the program on demand and caches the results for all its methods. Long
// operations take a context and return partial results if it ends.
//
// Arguments and results use the types of lower-level packages: [dedalus.Program],
// [failure.Scenario], [verify.Verdict], [eval.Run] for an execution, and [provenance.Graph] for an
// explanation.
package molly

import (
	"molly/failure"
	"molly/provenance"
	"molly/verify"
)

// Aliases for the most commonly used types of other packages.
type (
	Spec        = failure.Spec
	Scenario    = failure.Scenario
	Fault       = failure.Fault
	Verdict     = verify.Verdict
	Execution   = verify.Judged
	Search      = verify.Options
	Explanation = provenance.Graph
	TextOptions = provenance.TextOptions
)
