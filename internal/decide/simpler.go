package decide

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/guided"
	"molly/verify"
)

// The run with the fewest faults is not always the one to draw. Unrelated inputs can clog a queue in place of a loss,
// and a crash can replace several losses although its node then seems to act after its death.

const (
	simplerWork = meter.Second / 4
	// longFigure is the least number of rounds at which fewer rounds are worth a fault.
	longFigure = 9
)

// Simplification is why a run is easier to read than a minimal counterexample.
type Simplification int

// The simplifications.
const (
	FewerInputs   Simplification = iota + 1 // in no more rounds, with at most one more fault
	FewerRounds                             // by a third, with at most one more fault
	NoCrashedNode                           // no node acts after its crash
)

// Simpler returns a violation of the same never invariant as a counterexample that is easier to read, or nil. The problem
// has the bounds of the counterexample, which may change if they are open. afterCrash means that a node acts in it after its crash.
func Simpler(ctx context.Context, p Problem, found verify.Judged, afterCrash bool) (*verify.Judged, Simplification) {
	invariant, rounds := firstUnsafe(p.Program, found.Violated)
	sc := found.Scenario
	if rounds == 0 || (rounds < longFigure && len(sc.Inputs()) < 2 && !afterCrash) {
		return nil, 0
	}
	p.Spec.Inputs = nil
	o := guided.Options{Options: p.Options, OpenEOT: p.OpenEOT, OpenEFF: p.OpenEFF, OnlyNever: true}
	if p.OpenEFF {
		o.Spec.EFF = o.Spec.EOT
	}
	runs, err := guided.New(p.Program, o)
	if err != nil {
		return nil, 0
	}
	limited, cancel := meter.WithLimit(ctx, simplerWork)
	defer cancel()
	known := guided.Finding{Faults: sc, EOT: p.Spec.EOT, EFF: p.Spec.EFF}
	var short *guided.Finding
	if afterCrash {
		short = runs.WithLossesForCrashes(limited, known)
	} else {
		short = new(runs.Shrink(limited, known, nil)) // without pre and post, no run waits
	}
	if short == nil {
		return nil, 0
	}
	p.Spec.EOT, p.Spec.EFF = short.EOT, cmp.Or(short.EFF, p.Spec.EFF)
	p.Spec.CrashUntil = min(p.Spec.CrashUntil, p.Spec.EOT)
	other, err := Replay(ctx, p.Program, p.Options, short.Faults)
	if err != nil || other.Scenario.Admissible(other.Run.Spec, p.Nodes) != nil {
		return nil, 0
	}
	switch same, otherRounds := firstUnsafe(p.Program, other.Violated); {
	case otherRounds == 0 || same != invariant:
	case afterCrash:
		return other, NoCrashedNode
	case other.Scenario.Size() > sc.Size()+1, len(other.Scenario.Crashes()) > len(sc.Crashes()):
	case optionalInputs(other.Scenario) < optionalInputs(sc) && otherRounds <= rounds:
		return other, FewerInputs
	case rounds >= longFigure && 3*otherRounds <= 2*rounds:
		return other, FewerRounds
	}
	return nil, 0
}

// firstUnsafe returns the name of the never invariant that a run violates first, and that time. The time is 0 if there is none.
func firstUnsafe(p *datalog.Program, violated []verify.Violation) (name string, time int) {
	for _, q := range p.Invariants() {
		for _, v := range violated {
			if v.Relation == p.Never && q.Kind == datalog.NeverProperty && q.Has(v.Args) && (time == 0 || v.Time < time) {
				name, time = q.Name, v.Time
			}
		}
	}
	return name, time
}

// optionalInputs counts the inputs other than the order of a queue.
func optionalInputs(sc failure.Scenario) int {
	return len(slices.DeleteFunc(sc.Inputs(), func(f failure.Fault) bool { return f.ChoiceVerb() == "handles" }))
}
