package random

import (
	"context"
	"iter"

	"molly/datalog"
	"molly/eval"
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

// Suspect is a run that violates an invariant at its EOT.
type Suspect struct {
	Spec   failure.Spec
	Faults []failure.Fault
	Final  bool // it has a tuple of never
}

// Audit yields the runs that contradict a pass, among the failure-free run and a few random ones. Each has
// faults and inputs as in [New]. It then continues without them until every timer has expired twice, and is
// judged in each round from EOT on. The audit ends early if the context does, or at a size limit.
func Audit(ctx context.Context, source *datalog.Program, o verify.Options, quiet int) iter.Seq[Suspect] {
	return func(yield func(Suspect) bool) {
		reach := clock.Reach(source)
		goesOn := func(run Run, rounds int) bool {
			suspect, err := Outlast(ctx, source, o, run.Faults, reach+rounds)
			if err != nil && run.Fails { // the limit must not hide what the short run has shown
				suspect = &Suspect{o.Spec, run.Faults, run.Final}
			}
			wanted := suspect == nil || yield(*suspect)
			return wanted && err == nil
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
	}
}

// Outlast runs some faults for at least the given rounds beyond EOT. It returns the run up to its first tuple
// of never or, failing that, its first other violation from EOT on. Otherwise it returns nil.
func Outlast(ctx context.Context, source *datalog.Program, o verify.Options, faults []failure.Fault, rounds int) (*Suspect, error) {
	p, err := source.WithScenario(o.Nodes, o.Spec, faults)
	if err != nil {
		return nil, err
	}
	spec := o.Spec
	spec.Inputs = p.Choices()
	sc, err := spec.Inputs.FindAll(faults)
	if err != nil {
		return nil, err
	}
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return nil, err
	}
	for extra := min(rounds, 2*freeRounds); ; extra *= 2 { // a limit on the work can end the longer runs
		run, err := obligation.Continue(ctx, ev, spec, sc, o.Outcomes == verify.FailureFree, spec.EOT+extra)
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

// firstViolation ignores the rounds from an overflow on, which have no result.
func firstViolation(run obligation.Continuation, from int) (time int, final bool) {
	last := run.EOT()
	if errors := run.Overflows(); len(errors) > 0 {
		last = errors[0].Time - 1
	}
	if time = firstNever(run.Lineage, last); time > 0 {
		return time, true
	}
	if time = run.FirstFrom(from); time <= last {
		return time, false
	}
	return 0, false
}
