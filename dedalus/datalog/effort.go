package datalog

import (
	"context"
	"math"

	"molly/internal/base/meter"
)

// effort counts the work of listing inputs. Each analysis has a limit of its own, which decides the
// list that certificates refer to. The context can only end the listing as a whole.
type effort struct {
	ctx     context.Context
	work    int // toward the limit of the analysis
	other   int // only for the meter
	charged int
	polls   int  // the calls of interrupted
	ended   bool // the context has ended
}

const (
	// stepWork converts a step of an analysis to the unit of package meter.
	stepWork = 2
	// nameCost is the number of steps that it takes to name a tuple, and to look up that name.
	nameCost = 20
	// pollInterval is the number of steps between two checks of the context.
	pollInterval = 4096
)

// exceeds reports whether the analysis must stop. Every long loop must call it.
func (e *effort) exceeds(limit int) bool {
	if total := e.work + e.other; total-e.charged >= pollInterval {
		meter.Charge(e.ctx, stepWork*meter.Work(total-e.charged))
		e.charged, e.ended = total, e.ctx.Err() != nil
	}
	return e.ended || e.work > limit
}

// interrupted reports whether the context has ended. It is for loops over tuples that are already
// paid for, in which exceeds would never look at the context.
func (e *effort) interrupted() bool {
	e.polls++
	if e.polls%pollInterval == 0 {
		e.ended = e.ctx.Err() != nil
	}
	return e.ended
}

// giveUp makes the analysis exceed its limit, without charging for that.
func (e *effort) giveUp(limit int) {
	e.work += limit + 1
	e.charged += limit + 1
}

func (e *effort) spend(steps int) (ended bool) {
	e.other += steps
	return e.exceeds(math.MaxInt)
}
