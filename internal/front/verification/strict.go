package verification

import (
	"context"
	"strconv"

	"molly/verify"
)

// This file has the further conditions that --strict puts on a pass.

const unfinished = "--strict rejects an unfinished check: "

// MakeStrict makes a pass inconclusive if a check for vacuity is unfinished, or if r.Further has a violation or an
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
	}
}
