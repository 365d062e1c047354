package tolerance

import (
	"context"
	"fmt"
	"strings"

	"molly/internal/decide"
)

// violatingRun returns the run of a break, or the run that has left an outcome undecided, or nil.
func (o *Outcome) violatingRun() *decide.Run {
	switch {
	case o == nil:
		return nil
	case o.Verdict == Breaks:
		return &decide.Run{Spec: o.Spec, Faults: o.Scenario}
	}
	return o.unresolved
}

// retest tests the violating run of another search as a counterexample of a check of the row. It
// returns nil only if the row excludes that run, or if the run has no lasting violation there.
func (r *Row) retest(ctx context.Context, c *check, seen *Outcome) *Outcome {
	run, spec := *seen.violatingRun(), r.Spec
	spec.EOT, spec.CrashUntil = run.Spec.EOT, run.Spec.CrashUntil
	if c.OpenEFF {
		spec.EFF = run.Spec.EFF
	}
	run.Spec = spec
	// Many rows have the same break, and the rows share their results several times.
	var key strings.Builder
	key.WriteString(fmt.Sprint(spec.EOT, spec.EFF, spec.CrashUntil, seen.loops, run.Faults))
	for _, q := range c.Program.Invariants() {
		key.WriteString("\n" + q.Name)
	}
	o, known := r.retests[key.String()]
	if !known {
		o = c.retest(ctx, run, seen.loops)
		if r.retests == nil {
			r.retests = map[string]*Outcome{}
		}
		r.retests[key.String()] = o
	}
	if o == nil {
		return nil
	}
	return new(*o)
}

func (c *check) retest(ctx context.Context, run decide.Run, loops bool) *Outcome {
	found, err := decide.Retest(ctx, c.Problem, run, loops)
	if err != nil {
		return endedEarly(ctx, c.Spec, err)
	}
	if found == nil {
		return nil
	}
	return &Outcome{
		Verdict: Breaks, Spec: run.Spec, Scenario: run.Faults, Violated: found.Violated,
		Lasts: found.Lasts, Permanent: found.Repeats || found.Loops, loops: found.Loops,
	}
}
