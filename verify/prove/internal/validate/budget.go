package validate

import (
	"context"

	"molly/internal/base/meter"
)

// budget has the work of each phase.
type budget struct{ exact, long, short meter.Work }

// budgetFor lets the validation grow with the proof, because one command can make many tiny proofs. Its limits keep
// it short after an interrupt or a timeout.
func budgetFor(proving meter.Work) budget {
	const milli = meter.Second / 1000
	within := func(least, work, most meter.Work) meter.Work { return min(max(least, work), most) }
	return budget{
		// More would add little, because a large spec allows only a few rounds.
		exact: within(2*milli, proving/4, 10*milli),
		long:  within(50*milli, proving/40, 250*milli),
		short: max(within(4*milli, proving/4, 50*milli), min(proving/40, 150*milli)),
	}
}

// withFollowingWork limits the work for continuing one run.
func withFollowingWork(ctx context.Context) (context.Context, context.CancelFunc) {
	return meter.WithLimit(ctx, meter.Second/10)
}
