package validate

import (
	"context"

	"molly/internal/base/meter"
)

// budget has the work of each phase.
type budget struct{ exact, long, short meter.Work }

// budgetFor lets the validation grow with the proof. A quick proof can be as wrong as a slow one, so each phase has a
// floor. The limits keep the validation short after an interrupt or a timeout.
func budgetFor(proving meter.Work) budget {
	const milli = meter.Second / 1000
	upTo := func(most meter.Work) meter.Work { return min(max(50*milli, proving/40), most) }
	return budget{
		exact: 10 * milli, // more would add little, because a large spec allows only a few rounds
		long:  upTo(250 * milli),
		short: upTo(150 * milli),
	}
}

// withFollowingWork limits the work for continuing one run.
func withFollowingWork(ctx context.Context) (context.Context, context.CancelFunc) {
	return meter.WithLimit(ctx, meter.Second/10)
}
