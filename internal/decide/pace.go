package decide

import (
	"context"
	"math"

	"molly/internal/base/meter"
)

// If guided runs can use the rest, the ladder plans with two fifths of the effort. Its costs often grow
// faster than predicted, so it is stopped only after three fifths.
const (
	plannedFifths = 2
	allowedFifths = 3
)

// climbWithinShare is climb for the ladder's turns.
func (l *ladder) climbWithinShare(turns context.Context) error {
	ctx, stop := context.WithCancelCause(turns)
	defer stop(nil)
	var spent meter.Work
	ctx = meter.With(ctx, func(work meter.Work) {
		spent += work
		meter.Charge(turns, work)
		if spent > l.work/5*allowedFifths && l.guide.applies() {
			stop(meter.ErrExhausted)
		}
	})
	return l.climb(ctx, l.prover.witnessClaims, func() meter.Work {
		left := l.work - l.exactWork
		if l.hard() && l.guide.applies() {
			return min(left, l.work/5*plannedFifths-spent)
		}
		return left
	})
}

// pace predicts the work of the ladder's next rung from that of the last two.
type pace struct {
	previous, latest rungCost
}

type rungCost struct {
	horizon int
	work    meter.Work
}

func (p *pace) record(horizon int, work meter.Work) {
	p.previous = p.latest
	p.latest = rungCost{horizon, work}
}

// furthest returns the largest horizon up to the wanted one that is likely to take at most some work, or
// the latest horizon if there is none. It assumes that each round multiplies the work by the same factor.
func (p *pace) furthest(wanted int, available meter.Work) int {
	if p.previous.work == 0 || p.latest.horizon <= p.previous.horizon {
		return wanted
	}
	growth := max(float64(p.latest.work)/float64(p.previous.work), 1)
	factor := math.Pow(growth, 1/float64(p.latest.horizon-p.previous.horizon))
	horizon := p.latest.horizon
	for work := float64(p.latest.work) * factor; horizon < wanted && work <= float64(available); work *= factor {
		horizon++
	}
	return horizon
}
