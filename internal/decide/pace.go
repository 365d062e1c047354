package decide

import (
	"context"
	"math"

	"molly/internal/base/meter"
)

// climbWithinShare is climb for the ladder's turns. It leaves a part of the effort if guided runs apply.
// If the proofs could use up that part, it calls lend before its expensive rungs.
func (l *ladder) climbWithinShare(turns context.Context, guided func() bool, lend func()) error {
	ctx, stop := context.WithCancelCause(turns)
	defer stop(nil)
	var spent meter.Work
	ctx = meter.With(ctx, func(work meter.Work) {
		spent += work
		meter.Charge(turns, work)
		if spent > l.budget.fifths(allowedFifths) && guided() {
			stop(meter.ErrExhausted)
		}
	})
	lent := false
	plan := &allowance{contested: guided}
	plan.available = func() meter.Work {
		left := l.budget.work - l.budget.exactWork
		if !l.budget.hard() || !guided() {
			return left
		}
		planned := l.budget.fifths(plannedFifths)
		if !lent {
			planned = min(planned, l.budget.projected(spent)/2)
		}
		return min(left, planned-spent)
	}
	plan.renew = func() {
		if !lent {
			lent = true
			lend()
		}
	}
	return l.climb(ctx, l.known.witnessClaims, plan)
}

// allowance is the work that a ladder plans with.
type allowance struct {
	available func() meter.Work
	contested func() bool // another search can use what the ladder leaves
	renew     func()      // lets that search go first, after which more can be available; may be nil
}

// next returns the horizon of the next rung, up to the wanted one. It is that of the latest rung if no other fits.
func (a *allowance) next(costs *pace, wanted int) int {
	fits := costs.furthest(wanted, a.available()) > costs.latest.horizon
	if !fits && a.renew != nil && a.contested() {
		a.renew()
	}
	return costs.furthest(wanted, a.available())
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
