package verification

import (
	"context"
	"slices"
	"strconv"

	"molly/dedalus"
	"molly/verify"
)

// This file has the further conditions that --strict puts on a pass.

// Unfinished returns why --strict rejects a pass with some warnings, or "".
func Unfinished(warnings dedalus.Diagnostics) string {
	if i := slices.IndexFunc(warnings, func(d dedalus.Diagnostic) bool { return d.Class() == dedalus.Unfinished }); i >= 0 {
		return unfinished + warnings[i].Message
	}
	return ""
}

const unfinished = "--strict rejects an unfinished check: "

// MakeStrict makes a pass inconclusive if a check for a doubt is unfinished, or if r.Further has a violation or an
// error. The context is that of this further search.
func (r *Result) MakeStrict(ctx context.Context) {
	if !r.Grade().Passes() {
		return
	}
	undecided := r.PropertiesWith(verify.StatusUndecided)
	switch {
	case r.Further.Fails():
		r.Insufficient = "--strict rejects the failure " + r.Further.Place()
	case ctx.Err() != nil:
		r.Insufficient = unfinished + "the further search was cut short"
	case len(undecided) > 0:
		r.Insufficient = unfinished + "the invariant " + strconv.Quote(undecided[0].Name) + " may be vacuous"
	default:
		r.Insufficient = Unfinished(r.Warnings)
	}
}
