package prove

import (
	"context"
	"errors"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/search/explicit"
	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/proofcheck"
	"molly/verify"
)

// The work of IC3 up to which the enumeration waits. Clauses are the better proof, because they can be read.
const (
	headStart         = meter.Second / 10
	readableHeadStart = 10 * meter.Second
)

// If IC3 succeeds at all, it rarely needs more than patience for each latch. Until then the enumeration
// gets only minShare of IC3's work, which suffices for small systems and costs the others little.
// Afterward it gets up to equal work, and up to maxShare if it seems to be nearly complete.
const (
	patience = meter.Second / 150
	minShare = 0.08
	maxShare = 16
)

// race answers reachability queries about a system with IC3 and with an enumeration of the states.
// The enumeration advances whenever IC3 charges work, so the winner is the same in every run.
type race struct {
	system *system
	root   circuit.Lit // the condition for which IC3 is seeded
	prover *ic3.Prover // nil until it is seeded, and after it has lost

	problem  explicit.Problem
	states   *explicit.Search // nil before its first turn
	tooLarge bool             // the enumeration has given up

	concluded bool // a target is excluded, so later queries only add to the proof

	proving, enumerating meter.Work // spent so far
	progress             Progress
}

// newRace returns a race that is prepared for queries about root and observed. The enumeration ends
// early if stop can hold.
func (s *system) newRace(stop, root, observed circuit.Lit) *race {
	problem := explicit.Problem{System: s.machine, Stop: stop, Clock: s.Base, Started: s.Calm[1]}
	problem.Observed, problem.Untimed = []circuit.Lit{observed}, s.Violation == circuit.False
	return &race{system: s, root: root, problem: problem, tooLarge: s.engines == portfolio.OnlyIC3 || s.off.Enumeration}
}

// enumerated reports whether the enumeration has won.
func (r *race) enumerated() bool {
	return r.states != nil && (r.states.Complete() || r.states.Stopped != nil)
}

// prospect is hopeless if the race has no sign of its own. IC3 shows none until it ends.
func (r *race) prospect() portfolio.Prospect {
	switch {
	case r.concluded || r.enumerated():
		return portfolio.Finishing
	case r.states != nil && r.enumerating >= fewStates && !multiplies(r.states.States()):
		return portfolio.Plausible
	}
	return portfolio.Hopeless
}

// due reports whether it is the enumeration's turn.
func (r *race) due() bool {
	switch {
	case r.tooLarge || r.enumerated():
		return false
	case r.system.engines == portfolio.OnlyEnumeration, r.system.off.IC3:
		return true
	case r.proving < headStart, r.system.PreferClauses && r.proving < readableHeadStart:
		return false
	case r.states == nil:
		return true
	case r.system.Ranked != nil: // IC3 finds no short invariant about renumbered values
		return r.enumerating < maxShare*r.proving
	case r.enumerating < trial && !multiplies(r.states.States()):
		return r.enumerating < r.proving
	}
	// share is the work that the enumeration may do for each unit of IC3's. Once IC3 has used up its
	// patience, it is the larger of two terms. The first grows with the square of the overrun, and
	// reaches equal work at about 3.5 times the patience. The second favors an enumeration that is
	// nearly complete: it passes equal work if done is 0.4, and nears maxShare at the end.
	share := minShare
	if overdue := float64(r.proving) / float64(patience*meter.Work(r.system.Base)); overdue > 1 {
		// The fraction of expanded states stays small while the states multiply, and nears 1 at the end.
		found, expanded := r.states.States()
		done := float64(expanded) / float64(found)
		share = max(min(1, minShare*overdue*overdue), maxShare*done*done*done)
	}
	return float64(r.enumerating) < share*float64(r.proving)
}

func (r *race) enumerate(parent context.Context) {
	if !r.due() {
		return
	}
	ctx, end := worktrace.Begin(parent, "state enumeration")
	defer end()
	for r.due() && ctx.Err() == nil {
		if r.states == nil {
			r.states = explicit.New(r.problem, r.system.symmetries()...)
		}
		work, err := r.states.Advance()
		r.enumerating += work
		meter.Charge(ctx, work)
		r.progress.States, _ = r.states.States()
		if err != nil {
			r.states, r.tooLarge, r.progress.States = nil, true, 0
		}
		r.progress.prospect = r.prospect()
		r.system.report(r.progress)
	}
	if r.tooLarge {
		worktrace.Report(ctx, worktrace.GaveUp)
	} else if !r.enumerated() && ctx.Err() == nil {
		worktrace.Report(ctx, worktrace.Overtaken) // unless it has another turn
	}
}

// run calls a function that uses IC3, and interrupts it if the enumeration wins.
func (r *race) run(ctx context.Context, phase string, prove func(context.Context) error) (err error) {
	r.progress.Phase, r.progress.Latches = phase, r.system.Base
	r.system.report(r.progress)
	proving, interrupt := context.WithCancel(ctx)
	defer interrupt()
	traced, end := worktrace.Begin(proving, "IC3")
	defer end()
	count := func(work meter.Work) {
		meter.Charge(traced, work)
		r.proving += work
		r.enumerate(ctx)
		if r.enumerated() {
			interrupt()
		}
	}
	count(0)
	if !r.enumerated() {
		err = prove(meter.With(proving, count))
	}
	if r.enumerated() {
		r.prover = nil
		return context.Cause(ctx)
	}
	return err
}

// seed creates the prover, unless it exists or the enumeration wins first.
func (r *race) seed(ctx context.Context) error {
	if r.prover != nil || r.enumerated() {
		return nil
	}
	return r.run(ctx, "deriving invariants from random runs", func(ctx context.Context) error {
		r.prover = ic3.NewProver(r.system.machine, r.system.samples(ctx))
		r.prover.Progress = func(depth, lemmas int) {
			r.progress.Depth, r.progress.Lemmas = depth, lemmas
			r.system.report(r.progress)
		}
		if r.system.skipSimulation {
			return nil
		}
		return r.prover.Seed(ctx, r.root)
	})
}

// reach returns a trace in whose last step a target holds, or nil if there is none. The target must
// follow from the race's stop condition, unless that is known to be unreachable.
func (r *race) reach(ctx context.Context, target circuit.Lit, phase string) (trace ic3.Trace, err error) {
	if r.states == nil || (r.states.Stopped == nil && !r.states.Covers(target)) {
		r.states, r.enumerating = nil, 0
		r.problem.Observed = append(r.problem.Observed[:1], target)
	}
	if err = r.seed(ctx); err == nil {
		err = r.run(ctx, phase, func(ctx context.Context) (err error) {
			trace, err = r.prover.Reach(ctx, target)
			return err
		})
	}
	if err != nil || !r.enumerated() {
		return trace, err
	}
	if r.states.Stopped != nil {
		return r.states.Stopped, nil
	}
	trace, err = r.states.Reach(ctx, target)
	if errors.Is(err, explicit.ErrTooLarge) {
		r.states, r.tooLarge = nil, true
		return r.reach(ctx, target, phase)
	}
	return trace, err
}

// recheck checks the invariant with which IC3 has excluded a target. Enumerated states are checked
// only in a certificate, because that takes many times as long as finding them.
func (r *race) recheck(ctx context.Context, target circuit.Lit) error {
	r.concluded, r.progress.prospect = true, portfolio.Finishing
	if r.enumerated() {
		return nil
	}
	r.system.report(Progress{Phase: "checking the inductive invariant", Latches: r.system.Base, prospect: r.prospect()})
	err := proofcheck.CheckClauses(ctx, r.system.machine.System, r.prover.Invariant(), target)
	if invalid, ok := errors.AsType[*proofcheck.InvariantError](err); ok {
		return &verify.InternalError{Text: "IC3 returned a wrong invariant: " + invalid.Reason}
	}
	return err
}

// invariant returns the proof that the latest target is unreachable.
func (r *race) invariant() *Invariant {
	if !r.enumerated() {
		return r.system.export(r.prover.Invariant())
	}
	inv := r.system.export(nil)
	inv.States, _ = r.states.States()
	inv.Symmetric = r.states.Symmetric()
	return inv
}
