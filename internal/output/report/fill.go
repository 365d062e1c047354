package report

import (
	"context"

	"molly/failure"
	"molly/internal/output/sample"
	"molly/viz/view"
)

// Fill writes the page for a search: it adds the executions and calls [Writer.Close]. On failure it
// calls [Writer.Abandon]. runs come from a [sample.Log] and begin with the failure-free run.
func (w *Writer) Fill(ctx context.Context, s Search, runs []sample.Run, o sample.Options) (sample.Result, error) {
	f := &filler{Search: s}
	f.Source = s.Locked(&f.lock)
	names := shortNames(sample.Choose(runs, o.Limit))
	prepare := func(ctx context.Context, run sample.Run) (Drawing, error) {
		x, err := f.execution(ctx, run)
		if err != nil {
			return Drawing{}, err
		}
		x.Short = names[run.Scenario.String()]
		return w.Draw(x), nil
	}
	written, err := sample.Write(ctx, runs, o, w.Bytes, prepare, w.Add)
	if err == nil {
		err = w.Close(f.head(written))
	}
	if err != nil {
		w.Abandon()
	}
	return written, err
}

// shortNames maps the notation of each run's scenario to its name in the list.
func shortNames(runs []sample.Run) map[string]string {
	scenarios := make([]failure.Scenario, len(runs))
	for i, run := range runs {
		scenarios[i] = run.Scenario
	}
	names := map[string]string{}
	for i, name := range view.ShortNames(scenarios) {
		names[scenarios[i].String()] = name
	}
	return names
}
