package decide

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// Largest returns the verdict under the largest certified bounds of a pass without a proof.
func (a *Answer) Largest() *verify.Verdict {
	if !a.graded.passes() { // a caller has built the answer
		return a.Verdict
	}
	return a.graded.largest()
}

// DescribeLimit phrases an error that ended a search.
func DescribeLimit(err error) string { return obstacle.OfLimit(err).Error() }

// Remedy advises how to get past the limit that has ended a search with some effort.
func Remedy(limit error, effort int) string {
	switch {
	case errors.Is(limit, context.DeadlineExceeded):
		return "raise --timeout"
	case TooLarge(limit) && !errors.Is(limit, meter.ErrExhausted): // the work can end a listing too
		return "raise that limit, or check a smaller instance"
	}
	return fmt.Sprint("use molly verify with --effort ", min(5*effort, MaxEffort))
}

// Refutation is the status of a search that minimizes a counterexample. Its violations may be unknown.
func Refutation(p *datalog.Program, spec failure.Spec, violated []verify.Violation) string {
	found := "counterexample in " + numeral.Count(spec.EOT, "round")
	if len(violated) > 0 {
		found += ": " + ViolatedProperty(p, violated) + " is violated"
	}
	return found + "; minimizing; Ctrl-C prints it"
}

// ViolatedProperty names the invariant of some violations. One that no longer run clears goes first, because
// the others may only be due to the end of the run.
func ViolatedProperty(p *datalog.Program, violated []verify.Violation) string {
	v := violated[max(slices.IndexFunc(violated, func(v verify.Violation) bool { return v.Final(p) }), 0)]
	for _, q := range p.Invariants() {
		sameKind := (q.Kind == datalog.NeverProperty) == (v.Relation == p.Never)
		if sameKind && q.Named() && q.Has(v.Args) {
			return strconv.Quote(q.Name)
		}
	}
	if v.Relation == p.Never {
		return "the never invariant"
	}
	return "the invariant"
}
