// Package validate tests a proof on the spec that it is about.
//
// A proof trusts a translation of the spec, and a rule that nobody has foreseen can make that translation wrong.
// So the ordinary evaluator runs the spec, and each run is compared with the proof:
//
//   - A very short exact search finds the violations that need a coincidence.
//   - A few long runs outlast the timers. They are the same as in the audit of certified bounds.
//   - Many short runs must also have an image in the system that was proved (image.go). That can show a wrong
//     translation long before any run violates a property.
//
// Only the claim decides which runs a proof covers (coverage.go). An analysis of the translation could share its
// mistake. Nothing here is trusted, because it can only withdraw a proof.
package validate

import (
	"context"
	"errors"
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/runs/random"
	"molly/internal/spec/clock"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// Statement is what a proof asserts. It always includes that no rule overflows or aborts, and that never is empty.
type Statement struct {
	Program *datalog.Program
	// Options returns the verification problem under some bounds.
	Options func(eot, eff int) verify.Options
	// Recovery is the recovery time, Eventually or OnlySafety.
	Recovery int
	// EarliestEnd exempts the runs with an earlier EOT from the progress properties.
	EarliestEnd int

	// Caps has the largest integer of each named relation in a covered run.
	Caps map[string]int64
	// CapsMessages means that a cap also limits the messages in flight.
	CapsMessages bool
	// CapsUntilEFF means that the caps apply only until the faults stop.
	CapsUntilEFF bool
	// Settle means that crashes stop with the other faults.
	Settle bool

	// System returns the system that was proved. It is nil if there is no such circuit.
	System func() *System
}

// The values of [Statement.Recovery] that are no time.
const (
	Eventually = failure.Unlimited // every run recovers
	OnlySafety = -1                // the claim omits the progress properties
)

func (c *Statement) hasRecoveryTime() bool {
	return c.Recovery != Eventually && c.Recovery != OnlySafety
}

// Counts has the amount of testing that a proof has passed.
type Counts struct {
	Searches  int // the exact searches that have finished, each under larger bounds
	LongRuns  int
	ShortRuns int
	Images    int // the short runs whose image was found
}

// Result has the findings of a validation. The proof stands if Mismatch and Err are nil.
type Result struct {
	Counts
	// Err is the reason why the proof could not be tested. It is a *NoRunError, or else a bug.
	Err error
	// Mismatch describes a run that the claim covers, and that contradicts the claim or has no image.
	Mismatch error
	// Violation is a run that violates a property for good, even if a cap excludes it. It can be nil.
	Violation *Violation
	// Waiting is a run that violates a progress property for as long as it was followed. It can be nil.
	Waiting *Violation
}

// NoRunError means that size limits have prevented every search and every run.
type NoRunError struct{ Limit error }

func (e *NoRunError) Error() string { return e.Limit.Error() }

// Violation is a run that has a violation or an error at its EOT.
type Violation struct {
	Spec   failure.Spec
	Faults []failure.Fault
	// LoopFrom and LoopTo are two times with the same state, or 0 if no longer run could clear the violation anyway.
	LoopFrom, LoopTo int
}

const (
	// reactionRounds gives a protocol the time to react to an event.
	reactionRounds = 6
	// longestWait limits the rounds that the short runs and the exact search spend on a timer or on recovery.
	longestWait = 200
	// lastEFF ends the exact search of a small spec before its work is spent, and shortRuns ends its short runs.
	lastEFF   = 500
	shortRuns = 256
	// cappedHorizon is the least length of the faults in a long run under caps, which it should exceed.
	cappedHorizon = 18
)

// validation is the state of one call of [Check].
type validation struct {
	Statement
	Result
	simulators map[shape]*random.Simulator
	replayer   random.Replayer
	repeats    *repeats // of the current phase
	limit      error    // the latest one that has ended a phase
}

// Check validates a proof that has taken some work. It is deterministic, because it has its own budget and ignores
// the end of the context.
func Check(ctx context.Context, c Statement, proving meter.Work) Result {
	ctx, end := worktrace.Begin(context.WithoutCancel(ctx), "validation")
	defer end()
	defer meter.KeepTurn(ctx)() // other searches would only repeat the answer
	v, budget := &validation{Statement: c, simulators: map[shape]*random.Simulator{}}, budgetFor(proving)
	for _, phase := range []struct {
		run  func(context.Context)
		work meter.Work
	}{{v.searchExactly, budget.exact}, {v.audit, budget.long}, {v.sample, budget.short}} {
		if v.ended() {
			break
		}
		v.repeats = newRepeats(meter.NewBudget(phase.work))
		limited, cancel := v.repeats.budget.Limit(ctx)
		phase.run(limited)
		cancel()
	}
	if !v.ended() && v.Counts == (Counts{}) {
		v.Err = &NoRunError{v.limit}
	}
	return v.Result
}

func (v *validation) ended() bool { return v.Mismatch != nil || v.Violation != nil || v.Err != nil }

// stop records the error that ends a phase. The work and the size limits may end it, but any other error is a failure.
func (v *validation) stop(ctx context.Context, err error) {
	tooLarge := errors.As(err, new(*eval.LimitError)) || errors.As(err, new(*datalog.ListingError))
	outOfWork := ctx.Err() != nil && !errors.As(err, new(*verify.InternalError))
	if tooLarge || outOfWork || errors.As(err, new(*obligation.SlowError)) {
		v.limit = err
	} else {
		v.Err = err
	}
}

// searchExactly checks the claim under ever larger bounds.
func (v *validation) searchExactly(ctx context.Context) {
	p, wait := v.Program, v.Recovery
	if !v.hasRecoveryTime() || wait > longestWait {
		if p.Never == datalog.NoRelation {
			return
		}
		safety := *p.WithoutTransients()
		safety.Pre, safety.Post = datalog.NoRelation, datalog.NoRelation
		p, wait = &safety, 0
	}
	for eff := 1; eff <= lastEFF; eff += (eff + 1) / 2 {
		o := v.Options(max(eff+wait, v.EarliestEnd), eff)
		o.NoMinimize = true
		verdict, err := verify.Verify(ctx, p, o)
		if wrong, is := errors.AsType[*verify.ProgramError](err); is {
			v.examine(ctx, o, wrong.Scenario)
			return
		} else if err != nil {
			v.stop(ctx, err)
			return
		} else if len(verdict.Findings) > 0 {
			v.examine(ctx, o, verdict.Findings[0].Scenario)
			return
		} else if verdict.Kind != verify.Certified { // at a limit
			return
		}
		v.Searches++
	}
}

// audit examines the long runs that have a violation.
func (v *validation) audit(ctx context.Context) {
	least := v.Options(1, 0).Spec.CrashUntil
	if len(v.Caps) > 0 || v.CapsMessages {
		least = max(least, cappedHorizon)
	}
	for _, horizon := range random.Horizons(v.Program, least) {
		o := v.Options(max(horizon+v.wait(), v.EarliestEnd), horizon)
		for suspect, err := range random.AuditRuns(ctx, v.Program, o, horizon) {
			if err != nil {
				v.stop(ctx, err)
			} else {
				v.LongRuns++
			}
			if suspect != nil {
				o.Spec = suspect.Spec
				v.examine(ctx, o, suspect.Faults)
			}
			if v.ended() {
				return
			}
		}
	}
}

// wait returns the rounds after EFF from which a run is judged.
func (v *validation) wait() int {
	if v.hasRecoveryTime() {
		return v.Recovery
	}
	return reactionRounds
}

// shape has the bounds of some short runs, and the time after which they have no inputs.
type shape struct{ eot, eff, quiet int }

// shapeOf varies the shape with the number of a run.
func (v *validation) shapeOf(number int) shape {
	const earlyInputs, pastTimersEvery = 4, 16
	horizons := []int{6, 12, 2, 24, 3}
	eff := horizons[number%len(horizons)]
	if number%pastTimersEvery == 1 {
		eff += min(clock.Reach(v.Program), longestWait)
	}
	eot := eff + min(v.wait(), longestWait) + reactionRounds
	// An input that occurs once is spread over the rounds until quiet, so some runs must have few of those.
	return shape{eot, eff, []int{eot, earlyInputs, eff}[number%3]}
}

// sample judges short runs, and looks for their images. The second has no faults and inputs.
func (v *validation) sample(ctx context.Context) {
	var system *System
	if v.System != nil {
		system = v.System()
	}
	for number := 0; number < shortRuns && !v.ended(); number++ {
		if err := v.shortRun(ctx, number, system); err != nil {
			v.stop(ctx, err)
			return
		}
	}
}

// shortRun tests the short run with some number. The first is evaluated whatever the budget, so that even the largest
// spec has one. The system may be nil.
func (v *validation) shortRun(ctx context.Context, number int, system *System) (err error) {
	evaluating := ctx
	if number == 0 {
		evaluating = context.WithoutCancel(ctx)
	}
	s := v.shapeOf(number)
	var faults []failure.Fault
	if number != 1 {
		if faults, err = v.draw(evaluating, s); err != nil {
			return err
		}
	}
	passed := v.repeats.passes(fmt.Sprint("run ", s.eot, s.eff, " ", failure.Names(faults)), func() bool {
		var r *run
		if r, err = v.evaluate(evaluating, v.Options(s.eot, s.eff), faults); err != nil {
			return false
		}
		v.judge(ctx, r)
		if system != nil && !v.ended() {
			v.Mismatch = system.findImage(ctx, r, v.EarliestEnd, v.repeats)
		}
		return !v.ended() && ctx.Err() == nil
	})
	if err == nil {
		v.ShortRuns++
	}
	if passed && system != nil {
		v.Images++
	}
	return err
}

// draw returns the faults and inputs of a random run.
func (v *validation) draw(ctx context.Context, s shape) ([]failure.Fault, error) {
	if v.simulators[s] == nil {
		simulator, err := random.New(ctx, v.Program, v.Options(s.eot, s.eff), s.quiet)
		if err != nil {
			return nil, err
		}
		v.simulators[s] = simulator
	}
	walk, err := v.simulators[s].Next(ctx)
	return walk.Faults, err
}
