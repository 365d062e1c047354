package verify

import (
	"fmt"
	"math/big"
	"time"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard"
	"molly/internal/base/meter"
)

// Kind is the overall result of a search.
type Kind string

// The verdict kinds, which docs/language.md defines.
const (
	Certified      Kind = "certified"
	Counterexample Kind = "counterexample"
	Unknown        Kind = "unknown"
	// Inconclusive replaces Certified in the report of a result that is no pass; see [Verdict.Stated].
	Inconclusive Kind = "inconclusive"
)

// Verdict is the result of a search.
type Verdict struct {
	Kind           Kind
	Spec           failure.Spec
	Nodes          []string
	Strategy       Strategy // for Auto, the strategy that finished first
	IgnoreNegation bool     // as in Options

	// Executions counts the search's concrete runs, including the failure-free one.
	// MinimizationExecutions counts the runs that only minimized a counterexample.
	Executions             int
	MinimizationExecutions int
	// Scenarios counts the admissible scenarios in normal form, and Combinations is the LDFI paper's
	// count. Either is nil if the context ended before a huge number was computed. Scenarios is also
	// nil if the inputs were too many to list.
	Scenarios    *big.Int
	Combinations *big.Int
	Size         Size

	// Findings holds the first counterexample by failure.Scenario.Compare or, with Options.All, all
	// minimal ones in that order.
	Findings []Finding
	// Complete means that no limit ended the search: the counterexample is proved minimal, the list
	// has all minimal ones, or the certification covers all scenarios.
	Complete bool
	// Reason describes what ended the search if Complete is false.
	Reason string
	// Partial describes the progress of a search that a limit ended. It is nil if the search did
	// not evaluate the program symbolically.
	Partial *Partial
	// Simulated describes the random runs of a search that did not end with an exact result, or is nil.
	Simulated *Simulated
	// MinimalUntil is the earliest time at which a `never` rule is violated, if Options.Earliest
	// ended the search there, else 0. No scenario with fewer faults violates one by that time.
	MinimalUntil int
	// Salvaged means that a limit ended the search before its only finding was proved minimal.
	Salvaged bool
	// With Options.All, Findings has all minimal counterexamples with fewer than AllBelow faults,
	// even if Complete is false.
	AllBelow int

	// Vacuous means that the program is certified, but its invariants are vacuous (see [Owed]) or
	// all trivial.
	Vacuous bool
	// Trivial lists the invariants of a certified program that no state can violate.
	Trivial []datalog.TrivialInvariant
	// Properties has the verdict on each invariant and `sometimes` claim, with Options.Properties.
	Properties []PropertyVerdict
	// OnlyClaims means that the program has `sometimes` claims but no invariant to check.
	OnlyClaims bool
	// Doubts keep a certified verdict from being a pass. The search does not see the source, so its caller sets
	// them, as molly.Question.Verify does.
	Doubts Doubts
	// SampledDoubts has the codes of the doubts that no run has shown, but that no complete search has excluded.
	SampledDoubts []string
	// Work is that of all searches for the verdict, if package decide has run them. It limits the search for doubts.
	Work meter.Work
	// Insufficient, if the caller sets it, is another reason why a certified verdict is no pass, such as chosen
	// bounds that are too short.
	Insufficient string
	// Unproved means that Molly chose a bound, and no proof covers its other values.
	Unproved bool
	// Owed describes the executions in which the invariant is non-vacuous.
	Owed Owed
	// Unseen describes transient violations that a check at EOT may miss.
	Unseen Unseen
	// Warnings are the warnings from evaluation, in a stable order.
	Warnings []Warning
}

// Simulated describes random runs that stood in for an exact search. They are no evidence for a pass.
type Simulated struct {
	Runs   int // those without a violation
	Rounds int // of the longest one
	// Growing names the relation with the most tuples, among the possible ones if those are known.
	Growing    string
	GrowingPos datalog.Position
	// Elapsed is, under given bounds, the wall-clock time of the exact search and the runs.
	Elapsed time.Duration
}

// Size is the size of a symbolic search. It is zero for strategies that use only concrete runs.
type Size struct {
	// Facts and Firings measure the symbolic evaluation, and Nodes its circuit.
	Facts, Firings, Nodes int
	// Question is the total size of Symbolic's SAT queries, or the final size of LDFI's.
	Question hazard.Stats
}

// Finding is a counterexample without its run. [World.Run] recreates the run.
type Finding struct {
	Judged
	// Alike is the number of minimal counterexamples that this one represents: 1, or with
	// Options.Group the size of its symmetry class.
	Alike int
}

// Violation is a required tuple that is missing at EOT, or a `never` tuple that holds.
type Violation struct {
	datalog.Fact // in post, `never` or a persistent relation
	// Instead lists a few tuples of the run that differ from the missing one in exactly one column,
	// other than the first.
	Instead [][]datalog.Value
	// Tuples has the violating tuples as the program writes them, if Fact has only the name of their
	// property. That is the case for a transient relation, and if never rules have different columns.
	Tuples []datalog.Fact
	// Since is, for a transient relation, the first of the consecutive rounds that count against Tuples[0].
	Since int
}

// Warning is a likely mistake in the program, found by evaluation.
type Warning struct {
	Code string // a stable identifier
	Text string
	Pos  datalog.Position // the rule, if any
	Node string           // the node, if any
	Hint string           // how to fix it, if known
	// Harmless is as in [molly/dedalus.Diagnostic].
	Harmless bool
	// These are as there too. A Width of 0 means 1.
	Width int
	Notes []dedalus.Note
	Fixes []dedalus.Fix
}

// ProgramError is a runtime error in the program, such as an integer overflow.
type ProgramError struct {
	Text     string
	Pos      datalog.Position
	Scenario failure.Scenario // the scenario that triggers it
	// Fix suggests a correction. It is empty for an overflow.
	Fix string
	// Resent means that the violation is a header that is sent again with other parts.
	Resent bool

	abort *datalog.Abort
}

// Inconclusive reports whether the program is valid, but exceeds a limit that it can raise.
func (e *ProgramError) Inconclusive() bool { return e.abort != nil && e.abort.Limit }

// Code returns the error's diagnostic code.
func (e *ProgramError) Code() string {
	if e.abort != nil {
		return e.abort.Code
	}
	if e.Fix == datalog.DivisionFix {
		return "division"
	}
	if e.Fix != "" {
		return "part"
	}
	return "overflow"
}

func (e *ProgramError) Error() string {
	if len(e.Scenario) == 0 {
		return fmt.Sprintf("%s: %s, in the failure-free run", e.Pos, e.Text)
	}
	return fmt.Sprintf("%s: %s, when %v", e.Pos, e.Text, e.Scenario)
}

// InternalError reports a bug in Molly: two computations disagree. It invalidates the verdict.
type InternalError struct{ Text string }

func (e *InternalError) Error() string { return "internal error: " + e.Text }
