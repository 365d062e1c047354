package text

import (
	"fmt"
	"strings"

	"molly/internal/output/wire"
)

// Against is the result of replaying a counterexample on a fixed spec. At most one of Inapplicable,
// Undecided, Violated and Node is set. If none is, the fixed spec passes, but takes every step of the cause too.
type Against wire.Against

// Problem returns why there is no deciding step, or "".
func (a *Against) Problem() string {
	switch {
	case a.Inapplicable != "":
		return fmt.Sprintf("the scenario does not apply to %s: %s", a.Spec, a.Inapplicable)
	case a.Undecided != "":
		return fmt.Sprintf("%s may fail in this scenario too: %s", a.Spec, a.Undecided)
	case a.Violated != "":
		return fmt.Sprintf("%s fails in this scenario too: %s", a.Spec, a.Violated)
	case a.Node == "" && a.EOT > 0:
		return fmt.Sprintf("%s passes this scenario in a longer run (--eot %d), but no step of the cause differs",
			a.Spec, a.EOT)
	case a.Node == "":
		return a.Spec + " passes this scenario, but no step of the cause differs; compare the invariants"
	}
	return ""
}

// String describes the result in a few lines.
func (a *Against) String() string { return a.lines("with the bug", "with the fix") }

// Describe returns the heading and the lines of the result. asWritten means that the fix is the spec as written, and
// the bug the removal of a guard.
func (a *Against) Describe(asWritten bool) (heading, lines string) {
	if asWritten {
		return "Against the spec as written", a.lines("in the attack", "as written   ")
	}
	return "Against the fix", a.String()
}

func (a *Against) lines(bugLabel, fixLabel string) string {
	if problem := a.Problem(); problem != "" {
		return problem + "\n"
	}
	on := ""
	if len(a.On) > 0 {
		on = ", on " + strings.Join(a.On, " and ")
	}
	list := func(steps []string) string {
		if len(steps) == 0 {
			return "no such action"
		}
		return strings.Join(steps, "; ")
	}
	fix := list(a.Fix)
	if len(a.Fix) == 0 && a.DelayedUntil > 0 {
		fix += fmt.Sprint(" until time ", a.DelayedUntil)
	}
	longer := ""
	if a.EOT > 0 {
		longer = fmt.Sprintf("The fix needs a longer run to recover (--eot %d).\n", a.EOT)
	}
	return fmt.Sprintf("%s passes this scenario; %s decides at time %d%s:\n  %s  %s\n  %s  %s\n",
		a.Spec, a.Node, a.Time, on, bugLabel, list(a.Bug), fixLabel, fix) + longer
}
