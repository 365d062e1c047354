package sweep

import (
	"context"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

// NeededEOT returns an EOT beyond that of the options at which a path can begin, because the runs without faults
// then satisfy the invariant non-vacuously. It returns 0 if the given EOT suffices, or if it finds none.
func NeededEOT(ctx context.Context, source *datalog.Program, o verify.Options) int {
	ctx, cancel := meter.WithLimit(ctx, 2*longerWork)
	defer cancel()
	given := o.Spec.EOT
	o.Spec = cellSpec(o.Spec, given, 1, 0)
	o.Spec.Inputs = nil
	v, err := decide.Verify(ctx, decide.Given(source, o))
	if err == nil && v.Kind == verify.Certified && v.Vacuous { // the precondition may come later
		whole, _ := decide.ForRun(ctx, decide.Problem{Program: source, Options: o, OpenEOT: true}, nil, given)
		if whole.EOT <= given {
			return 0
		}
		o.Spec.EOT = whole.EOT
		v, err = decide.Verify(ctx, decide.Given(source, o))
	}
	switch {
	case err != nil: // the sweep reports it
	case v.Kind == verify.Counterexample:
		longer := decide.Lengthen(ctx, decide.Problem{Program: source, Options: o}, o.Spec.EOT, longerWork)
		if longer != nil && longer.Lasting == nil {
			return longer.Spec.EOT
		}
	case v.Kind == verify.Certified && !v.Vacuous && o.Spec.EOT > given:
		return o.Spec.EOT
	}
	return 0
}
