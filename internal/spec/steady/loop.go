package steady

import (
	"context"

	"molly/dedalus/datalog"
)

// Loop is like [Runs.Cycle] but, if no state repeats, ignores the columns that grow. It then returns
// the shortest period of the second half of the runs.
func (r Runs) Loop(ctx context.Context) Cycle {
	if cycle := r.Cycle(ctx); cycle.Period > 0 {
		return cycle
	}
	finite, last := without(r.growing(ctx)), r.List[0].EOT()
	hashes := r.hashes(ctx, finite, last)
	for period := 1; 4*period <= last && ctx.Err() == nil; period++ {
		from := last - period + 1
		for from > r.Calm && hashes[from-1] == hashes[from-1+period] {
			from--
		}
		if from <= last/2 && r.stateAt(from, finite).equals(ctx, r.stateAt(from+period, finite)) {
			return Cycle{From: from, Period: period}
		}
	}
	return Cycle{}
}

// without returns the abstraction that ignores some columns.
func without(ignored map[column]bool) abstraction {
	return func(c column, v datalog.Value) datalog.Value {
		if ignored[c] {
			return datalog.Value{}
		}
		return v
	}
}
