package tolerance

import (
	"cmp"
	"context"
	"runtime"
	"sync"

	"molly/internal/base/meter"
)

// This file keeps a slow own row from hiding the easy breaks of a spec that is not large. The exact
// check of a row needs the result of the own row, but sampled runs do not.

// slowOwnWork is the work of the own row after which the preview starts. The preview takes about as
// much for each class of invariants, so a quick table never pays for it.
const slowOwnWork = 4 * meter.Second

// previewEffort gives a row a quarter of the runs that it gets in a large spec.
const previewEffort = 1

// AfterBreak returns options for a spec whose own model is known to break.
func AfterBreak(o Options) Options {
	o.ownBreaks = true
	return o
}

// preview samples the other rows beside their exact checks, and announces their breaks.
type preview struct {
	sampled *analysis // nil unless it has started; only its task may use it until that has ended
	task    sync.WaitGroup
}

// previewIfSlow returns the context for the own row, whose work starts the preview. The preview is
// not bound by the time of that row, so it runs under the context of the whole table.
func (a *analysis) previewIfSlow(table, row context.Context) context.Context {
	if a.large {
		return row
	}
	var work meter.Work
	return meter.With(row, func(more meter.Work) {
		work += more
		if work > cmp.Or(a.slowOwnWork, slowOwnWork) && a.preview.sampled == nil {
			unmetered := meter.With(table, nil) // the preview must not use up a limit of the exact checks
			sampled := a.forPreview()
			sampled.newRows(unmetered)
			a.preview.sampled = sampled
			a.preview.task.Go(func() { sampled.sampleRows(unmetered) })
		}
		meter.Charge(row, more)
	})
}

// forPreview returns an analysis that samples the rows. It assumes that the own model holds, unless
// a break is known by now.
func (a *analysis) forPreview() *analysis {
	result := *a.Result
	result.large = true
	result.Rows = make([]Row, len(a.Rows))
	p := &analysis{Result: &result, source: a.source, search: a.search, list: a.list, classified: true}
	p.RowTime = a.RowTime
	p.samplingUnit = previewEffort
	p.pool = newPool(max(runtime.GOMAXPROCS(0)-1, 1), len(p.Rows), nil)
	if a.onBreak != nil {
		p.onBreak = func(row *Row) { a.pool.update(func() { a.onBreak(row) }) }
	}
	own := a.Own()
	*p.Own() = Row{Name: OwnRow, Spec: own.Spec, Nodes: own.Nodes, Verdict: Undecided}
	p.chooseBase(a.ownBreaks || weakest(own.Outcomes()) == Breaks)
	return p
}

// adoptPreview waits for the preview, and adds its results to the rows whose checks know less.
func (a *analysis) adoptPreview(ctx context.Context) {
	a.preview.task.Wait()
	p := a.preview.sampled
	if p == nil {
		return
	}
	a.pool.runUnlisted(p.pool.failure)
	for i := range a.list {
		row, sampled := &a.Rows[i+1], &p.Rows[i+1]
		if row.Spec != sampled.Spec { // the preview was wrong about the own row
			continue
		}
		a.adoptSample(ctx, row, a.Safety, row.Safety, sampled.Safety)
		a.adoptSample(ctx, row, a.Result.Progress, row.Progress, sampled.Progress)
		if outcomes := row.Outcomes(); len(outcomes) > 0 && weakest(outcomes) != row.Verdict {
			row.Verdict, row.Hint, row.Idle = weakest(outcomes), sampled.Hint, ""
		}
	}
}

// adoptSample adds the sampled outcome of some invariants to the row's own. Either can be nil.
func (a *analysis) adoptSample(ctx context.Context, row *Row, names []string, o, sampled *Outcome) {
	switch {
	case o == nil || sampled == nil || o.Verdict == Breaks || o.Verdict == Proved:
	case sampled.Verdict == Breaks:
		*o = *sampled
	case sampled.unresolved != nil:
		if c, err := a.newCheck(row, names, nil); err == nil { // otherwise the row is undecided
			o.update(row.retest(ctx, c, sampled))
		}
	case o.stopped && sampled.Runs > 0 && !sampled.IfRestarted:
		o.Reason += "; " + sampled.Reason
	}
}
