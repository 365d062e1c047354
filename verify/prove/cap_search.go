package prove

import (
	"context"
	"errors"

	"molly/dedalus/datalog"
	"molly/internal/spec/obstacle"
)

// errNeedsRecovery ends a search under caps on whole runs, once a property is known to need a recovery time.
var errNeedsRecovery = errors.New("the properties need time to recover")

// searchUnderCaps decides a problem in which a property needs a recovery time.
func (r *Result) searchUnderCaps(ctx context.Context, p *datalog.Program) error {
	cause := obstacle.CapNeverEnds.Named(InFlight)
	if _, capped := r.Options.Caps[InFlight]; !capped && !r.Options.off.EndingCaps {
		o := r.Options
		o.capsUntilEFF = true
		err := r.searchModels(ctx, p, o)
		growth, isGrowth := errors.AsType[*UnsupportedError](err)
		if !isGrowth || growth.Growing == nil {
			return err
		}
		cause = obstacle.GrowsAfterFaults.In(growth.Growing...)
	}
	reason := obstacle.PostNeedsTime.Because(cause)
	if p.Transients != nil {
		reason.Kind = obstacle.ProgressNeedsTime
	}
	if p.Never != datalog.NoRelation {
		o := r.Options
		o.onlySafety = true
		if err := r.searchModels(ctx, p, o); !errors.Is(err, errNeedsRecovery) {
			return err
		}
		reason = obstacle.OnlySafeUnderCap.Because(reason)
	}
	// The error names no growing values, because the search for lemmas can still succeed under the same caps.
	return unsupported(reason)
}
