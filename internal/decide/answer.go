package decide

import (
	"cmp"
	"context"
	"errors"
	"time"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/obligation"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// DefaultEffort is the default of Options.Effort, and MaxEffort its limit.
const (
	DefaultEffort = 20
	MaxEffort     = 1_000_000
)

// Problem is a verification problem whose bounds may be open.
type Problem struct {
	Program *datalog.Program // before datalog.Program.WithChoices
	// Options has Spec, Nodes, Outcomes, MaxFacts, and Progress for each bounded search. An open
	// bound of Spec is ignored. The other options apply only if both bounds are given.
	verify.Options
	OpenEOT, OpenEFF bool

	// Source, if set, has Program. It lets a proof lower the constants; see [Theorem.Smaller].
	Source *dedalus.Program

	// Effort and Observer are the options of [Search] and [List] with those names.
	Effort   int
	Observer Observer

	caps      prove.Caps // the user's; see [ProofProblem]
	listing   *listing   // see [Given]
	listOnly  bool       // see [List]
	fallsBack bool       // see [Verify]
	// onlyViolations skips vacuity and claims.
	onlyViolations bool
	discardsProofs bool // a proof only ends the search; see [Seek]
	beyondGiven    bool // the user has given the bounds of Spec; see [Further]
	leastRounds    int  // for which a run is followed before it counts as stuck; see [scheduler.misjudged]
}

// IsOpen reports whether a bound is left to Molly.
func (p Problem) IsOpen() bool { return p.OpenEOT || p.OpenEFF }

// Open returns the problem that some settings define for a program, or nil if both bounds are set. It
// fails like [dedalus.Program.Setting].
func Open(p *dedalus.Program, given dedalus.Settings) (*Problem, error) {
	own := p.Settings()
	eot, eff := cmp.Or(given.EOT, own.EOT), cmp.Or(given.EFF, own.EFF)
	if eot != nil && eff != nil {
		return nil, nil
	}
	given.EFF = cmp.Or(eff, new(0))
	given.EOT = cmp.Or(eot, new(max(*given.EFF, 1)))
	s, err := p.UnlistedSetting(given)
	if err != nil {
		return nil, err
	}
	o := verify.Options{Spec: s.Spec, Nodes: s.Nodes}
	return &Problem{Program: p.Datalog(), Source: p, Options: o, OpenEOT: eot == nil, OpenEFF: eff == nil}, nil
}

// Options configure [Decide].
type Options struct {
	// Effort limits the search, in units of work that take about one CPU second. Minimization has the
	// same limit again.
	Effort int
	// Work, if set, replaces Effort as the limit of the search, and omits the searches that cannot change the verdict.
	// That suits a caller that divides its effort among many problems.
	Work meter.Work
	// Modest selects, for a pass, small bounds that exercise every property instead of the largest
	// ones. That suits a caller which searches under them repeatedly.
	Modest bool
	// Fix, if set, is a corrected program. A counterexample then leaves it enough time to recover.
	Fix *datalog.Program
	// Least, if set, has bounds that a pass without a proof must cover, whatever the effort. The search then goes
	// only as far beyond them as the timers need. That suits a caller with many problems.
	Least *failure.Spec
	// Recovery limits the search for the recovery time, once the rest of a proof is known.
	Recovery RecoverySearch
	// Seed selects other guided runs.
	Seed uint64
	// NoProof, if set, is why a proof is not worth trying.
	NoProof string
	// Progress, if set, receives a description of the current step.
	Progress func(string)

	// Observer, if set, receives each state of the search. Nested searches do not report to it.
	Observer Observer
	// Prompt implies Modest, for a caller that can do without certified bounds if there is a proof. The search for
	// them then gets a small part of the effort.
	Prompt bool
	// AnyWitnesses suits a caller that does not show the witnesses of a proof, which then need not be minimized.
	AnyWitnesses bool
	// NoDeepening leaves only the proofs and the sampled runs.
	NoDeepening bool
	// EffortIfLarge, if set, replaces these options by [OnlyRuns] with that effort if the spec is large.
	EffortIfLarge int
	// Smaller, if set, is a proof of the same spec in which one role has fewer nodes, or a constant or bound differs.
	Smaller *prove.Result
	// Stored, if set, replaces the searches for the properties that it covers.
	Stored *Stored

	// Proof, if set, selects the plan of molly prove, with these options for its attempt. The problem must be from
	// [ProofProblem]. OnlyAsWritten then omits the smaller instances, and Modest the dead rules.
	Proof         *prove.Options
	OnlyAsWritten bool

	plan plan // replaces the default; see [Options.searches]
}

// Answer is the result for a problem.
type Answer struct {
	// Verdict has the chosen bounds. If it comes from a proof, its properties are those for all bounds.
	Verdict *verify.Verdict
	// Bound is the program with the inputs of Verdict.Spec. It can be [datalog.Program.Unlisted].
	Bound *datalog.Program
	// Theorems has what is proved for runs of any length, with at most one theorem for each goal.
	Theorems []*Theorem
	// NoProof is why a pass has no theorem about the whole spec.
	NoProof string
	// RecoveryUnfinished means that the proof lacks its recovery time only because the effort has ended that search.
	RecoveryUnfinished bool
	Growing            []string // see [prove.Result]
	// OutOfReach lists the rules that cannot fire under the largest certified bounds, although neither a constant
	// nor the failure model disables them. Those that a random run has fired come first. After a proof, package doubt
	// sets it to the rules that never fire.
	OutOfReach []*datalog.Rule
	// SuggestedEffort is a larger effort, or 0 if none could improve the answer.
	SuggestedEffort int
	// Vacuity explains the vacuous never invariants of a proof.
	Vacuity []Vacuity
	// Beyond is a counterexample that a given bound excludes, or nil.
	Beyond *prove.Witness
	// Unresolved is a violation that a limit has kept from being followed beyond the time Lasts, or nil.
	// A longer run might clear it, so the verdict is unknown.
	Unresolved *prove.Witness
	// Settled means that crashes were assumed to stop in time for the protocol to react.
	Settled bool
	// Lasts is, for a violation that is checked at EOT, a much later time at which the scenario still
	// has one. Loops means instead that inputs or choices can prolong the violation forever.
	Lasts int
	Loops bool
	// Repeats means that the run has repeated a state by the time Lasts, so its violation is permanent.
	Repeats bool
	// Limit is what kept the search from going further, or nil: [meter.ErrExhausted], a size limit or
	// the context's error.
	Limit error
	// Simulated describes the random runs. The Verdict has it too, unless an exact search has decided it.
	Simulated verify.Simulated
	// Asked is the problem that [Decide] was given.
	Asked Problem
	// Effort and Elapsed are the allowed effort and the wall-clock time.
	Effort  int
	Elapsed time.Duration

	// With [Options.Proof], Attempt replaces the verdict and the theorems. If it has failed, Instances can have the
	// theorems about smaller instances.
	Attempt   *prove.Result
	Instances *Answer
	// Warnings is nil until package doubt has settled the answer. It then has all that no comment ignores.
	Warnings dedalus.Diagnostics

	network prove.Network // see [Answer.SetNetwork]

	seeksDeadRules bool       // see DeadRulesWork
	proofWork      meter.Work // likewise

	spent       meter.Work // by Decide
	graded      evidence
	coverage    Coverage
	onlySampled bool               // see SkippedDeepening
	obstacles   obstacle.Set       // to a proof; NoProof words one of them
	stop        *obstacle.Obstacle // the one that the reason of an unknown verdict words, or nil
	runs        failure.Spec       // see RunBounds
}

// Vacuity is the reason why a never invariant is vacuous.
type Vacuity struct {
	Text string
	Pos  datalog.Position // of the rule or premise that it blames
}

// RunBounds returns the bounds of the verdict or, if it has none, bounds that admit its witnesses.
func (a *Answer) RunBounds() failure.Spec { return cmp.Or(a.runs, a.Verdict.Spec) }

// NoBounds returns an error if the bounds of the verdict are arbitrary, so that a search under them could
// mislead. It returns nil for a nil Answer.
func (a *Answer) NoBounds() error {
	if a == nil || a.Verdict.Kind != verify.Unknown {
		return nil
	}
	return errors.New("no bounds could be chosen: " + a.Verdict.Reason)
}

// Uncertified is like [Answer.NoBounds], but also rejects the bounds of a proof without a recovery time,
// unless they are certified. They suit single runs, but a search under them could end before recovery.
func (a *Answer) Uncertified() error {
	if a != nil && !a.Verdict.HasBounds() {
		return errors.New("no bounds could be chosen: the spec is proved, but its recovery time is unknown; set EOT and EFF")
	}
	return a.NoBounds()
}

// Error is an error that occurs under certain bounds, such as a *verify.ProgramError.
type Error struct {
	Spec failure.Spec
	Err  error
}

func (e *Error) Error() string { return e.Err.Error() }
func (e *Error) Unwrap() error { return e.Err }

// fatal reports whether an error invalidates the answer, unlike an exceeded limit.
func fatal(err error) bool {
	return errors.As(err, new(*verify.ProgramError)) || errors.As(err, new(*verify.InternalError))
}

// TooLarge reports whether a size limit has ended the listing, an evaluation, or the longer run of a violation.
func TooLarge(err error) bool {
	listing, failed := errors.AsType[*datalog.ListingError](err)
	stopped := failed && (errors.Is(listing, context.Canceled) || errors.Is(listing, context.DeadlineExceeded))
	tooManyInputs := failed && !stopped
	tooSlow := errors.Is(err, errSlow) || errors.As(err, new(*obligation.SlowError))
	return tooManyInputs || tooSlow || errors.As(err, new(*eval.LimitError))
}
