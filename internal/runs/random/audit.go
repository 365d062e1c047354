package random

import (
	"context"
	"iter"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/spec/clock"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// AuditWork returns the work that the audit of a search may take.
func AuditWork(search meter.Work) meter.Work { return max(meter.Second/20, search/10) }

const (
	auditRuns = 4
	// An audited run continues for these rounds after the program's timers and constant times.
	freeRounds   = 96
	randomRounds = 32
)

// Horizons returns the times until which audited runs should have faults. The first is past a given time and those
// that the program names. If timers can outlast it, a second one is past those too.
func Horizons(p *datalog.Program, least int) []int {
	const reactionRounds, latest = 6, dedalus.LargestEOT / 8 // several multiples of it must be valid times
	horizons := []int{max(min(clock.LastNamed(p), latest), least) + reactionRounds}
	if reach := min(clock.ReachWithMilestones(p), latest); reach > horizons[0] {
		horizons = append(horizons, reach+reactionRounds)
	}
	return horizons
}

// Suspect is a run that violates an invariant at its EOT, or has an error such as an overflow.
type Suspect struct {
	Spec   failure.Spec
	Faults []failure.Fault
	Final  bool // it has a tuple of never, or an error
}

// Audit yields the runs that contradict a pass, among the failure-free run and a few random ones. Each has
// faults and inputs as in [New]. It then continues without them until every timer has expired twice, and is
// judged in each round from EOT on. The audit ends early if the context does, or at a size limit.
func Audit(ctx context.Context, source *datalog.Program, o verify.Options, quiet int) iter.Seq[Suspect] {
	return func(yield func(Suspect) bool) {
		for suspect := range AuditRuns(ctx, source, o, quiet) {
			if suspect != nil && !yield(*suspect) {
				return
			}
		}
	}
}

// AuditRuns yields the outcome of every run of [Audit], which is nil if it contradicts no pass. An error is the last
// element, and can come with a suspect.
func AuditRuns(ctx context.Context, source *datalog.Program, o verify.Options, quiet int) iter.Seq2[*Suspect, error] {
	return func(yield func(*Suspect, error) bool) {
		reach := clock.Reach(source)
		goesOn := func(run Run, rounds int) bool {
			suspect, err := Outlast(ctx, source, o, run.Faults, reach+rounds)
			if err != nil && run.Fails { // the limit must not hide what the short run has shown
				suspect = &Suspect{o.Spec, run.Faults, run.Final}
			}
			return yield(suspect, err) && err == nil
		}
		if !goesOn(Run{}, freeRounds) {
			return
		}
		s, err := New(ctx, source, o, quiet)
		for i := 0; err == nil && i < auditRuns; i++ {
			var run Run
			if run, err = s.Next(ctx); err == nil && !goesOn(run, randomRounds) {
				return
			}
		}
		if err != nil {
			yield(nil, err)
		}
	}
}

// Outlast runs some faults for at least the given rounds beyond EOT. It returns the run up to its first tuple
// of never or its first error or, failing that, its first other violation from EOT on. Otherwise it returns nil.
func Outlast(ctx context.Context, source *datalog.Program, o verify.Options, faults []failure.Fault, rounds int) (*Suspect, error) {
	subject, err := SubjectOf(source, o, faults)
	if err != nil {
		return nil, err
	}
	spec := o.Spec
	for extra := min(rounds, 2*freeRounds); ; extra *= 2 { // a limit on the work can end the longer runs
		run, err := subject.ContinueCompact(ctx, spec.EOT+extra)
		if err != nil {
			return nil, err
		}
		if time, final := firstViolation(run, spec.EOT); time > 0 {
			longer := o.Spec
			longer.EOT = max(time, spec.EOT)
			return &Suspect{longer, faults, final}, nil
		}
		if extra >= rounds && extra >= 3*obligation.LongestWait(run.Run) { // only a run shows the durations that are variables
			return nil, nil
		}
	}
}

// firstViolation returns the first EOT under which a run has a final violation or, failing that, any other.
func firstViolation(run obligation.Continuation, from int) (time int, final bool) {
	errors, last := run.Overflows(), run.EOT()
	if len(errors) > 0 { // the later rounds have no result
		last = errors[0].Time - 1
	}
	if time = firstNever(run.Lineage, last); time > 0 {
		return time, true
	}
	if len(errors) > 0 { // a rule for the next round overflows only if there is one
		return min(errors[0].Time+1, run.EOT()), true
	}
	return run.FirstFrom(from), false
}
