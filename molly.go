// Package molly finds the faults that break a distributed protocol, or proves that none do.
//
// A protocol is a Dedalus program. [Load] reads it, and [Program.Question] combines it with a node
// list and a failure model ⟨EOT, EFF, Crashes⟩: runs end at time EOT (end of time), messages sent
// before EFF (end of finite failures) may be lost, and at most Crashes nodes crash. A scenario is a
// set of faults; it is admissible if the failure model allows it.
//
// The methods of [Program] are:
//
//	Question                  combine the program with a failure model and nodes
//	QuestionContext           the same, with cancellation
//	Choose, ChooseForRun      the same, and choose missing bounds for a search or for one run
//	Prove                     decide the invariant for runs of any length
//	Tolerance                 find the kinds of faults that the program tolerates
//	CertificateAnswers        check that a certificate covers a failure model
//	Findings, Lint            list static diagnostics, or also those that need evaluation
//	Select                    keep only the named invariants and claims
//	AsWritten                 restore a guard that the definitions have removed
//	Name, Rewritten           return its name, and its translation to Datalog
//
// The methods of [Question] are:
//
//	Verify                    find a counterexample, or show that there is none
//	Against, ExplainAgainst   replay a counterexample on a fixed program
//	Summarized, Explained     give the cause of a counterexample, briefly or with its derivation
//	Certify                   create a certificate, which CheckCertificate checks
//	Tolerance                 add one kind of fault at a time to the failure model
//	Warnings                  list the warnings about the problem that need no evaluation
//	ScenarioWarnings          list the warnings about a counterexample
//	Coverage                  delete each rule and premise, and verify the mutants
//	Repair                    suggest verified edits that remove the counterexamples
//	Hazard                    derive candidate faults from the failure-free run and try them
//	Count                     count the violating scenarios and compute their probability
//	Sweep, SweepAll           verify a range of failure models
//	OpenJournal               store the results of a sweep, or resume it
//	Scenario, Replay          build a scenario from faults, or from their text
//	Under, Allowing           change the failure model, or widen it to admit given faults
//	UnderForRun               change the failure model without listing the inputs of other runs
//	Run, RunAtEOT             execute one scenario
//	RunCompact                execute it without recording derivations
//	Goal, View                parse a tuple pattern, or select relations by name
//	Explain, ExplainKnown     explain why a tuple holds, or does not hold, in a run
//	Draw                      draw a run as a space-time diagram
//	DrawLineage, DrawPair     draw a tuple's derivations, alone or beside the run
//	Conclude                  state the verdict for the figure of a goal
//	ProvedBeyond              return what a given certificate proves beyond the bounds
//	DrawSteps, StoredLabels   draw a tuple's steps as a chart; read the labels of the spec
//	Report                    write a verdict as an HTML report
//	ASP, Answer               export the problem to clingo, and read its answer
//	Souffle                   export a run to Soufflé
//	System, Trace             convert to asynchronous nodes, and a scenario to their trace
//	Source                    return the program without the rewriting for its faults
//	Datalog, Subject          return the rules, and the description that package text prints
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
	"molly/internal/explain/cause"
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
	Explanation = cause.Explanation
	TextOptions = provenance.TextOptions
)
