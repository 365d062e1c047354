package tolerance

import (
	"cmp"
	"context"
	"slices"
	"sync/atomic"

	"molly/internal/base/meter"
)

// slowTableWork is the work of all rows after which their breaks are announced.
const slowTableWork = 4 * meter.Second

// OnBreak returns options that report the breaks of a slow table before its end: those of a large spec, of a preview,
// or else of the exact checks. The calls have a fixed order, and only the given row is finished. Passes are never
// reported, because a later check can withhold them.
func OnBreak(report func(*Row), o Options) Options {
	o.onBreak = report
	return o
}

// exactBreaks holds back the breaks of the exact checks until the table turns out to be slow.
type exactBreaks struct {
	work atomic.Int64
	// The lock of the pool guards the other fields.
	rows      []Row // copies, because the table can start again
	announced int   // of those rows
	isSlow    bool
}

// announce reports a finished row if it has a new break.
func (a *analysis) announce(row *Row) {
	switch {
	case a.onBreak == nil || row.Verdict != Breaks || row.SameAs != "":
	case a.large:
		a.pool.update(func() { a.onBreak(row) })
	case a.preview.sampled == nil: // otherwise the preview announces its own breaks meanwhile
		a.pool.update(func() {
			if !slices.ContainsFunc(a.breaks.rows, func(earlier Row) bool { return row.sharesBreak(&earlier) }) {
				a.breaks.rows = append(a.breaks.rows, *row)
			}
			a.announceIfSlow()
		})
	}
}

func (a *analysis) announceIfSlow() {
	for b := &a.breaks; b.isSlow && b.announced < len(b.rows); b.announced++ {
		a.onBreak(&b.rows[b.announced])
	}
}

// countingTowardSlow returns the context for a row, whose work can make the table slow.
func (a *analysis) countingTowardSlow(ctx context.Context) context.Context {
	slow := cmp.Or(a.slowTableWork, slowTableWork)
	return meter.With(ctx, func(more meter.Work) {
		if work := a.breaks.work.Add(more); work > slow && work-more <= slow {
			a.pool.update(func() {
				a.breaks.isSlow = true
				a.announceIfSlow()
			})
		}
		meter.Charge(ctx, more)
	})
}
