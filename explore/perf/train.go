package perf

import (
	"maps"
	"slices"
	"time"

	"molly/internal/base/stats"
)

const (
	trainedQuantiles = 11
	maxMeasurements  = 100_000 // per event type
)

// train measures the handlers. Each run is executed twice and the shorter time of each event
// counts, which removes most pauses for preemption, garbage collection and process start-up.
func (a *analysis) train() {
	if a.model.Handlers["*"] != nil {
		return
	}
	a.phase = "training"
	measured := map[string][]float64{}
	for i := range a.options.Train {
		p := plan{seed: a.seed(i), measure: true}
		first, second := a.recorded(p), a.recorded(p)
		for j, s := range first.steps[:min(len(first.steps), len(second.steps))] {
			for _, key := range []string{s.kind.label, "*"} {
				if s.kind.hasHandler() && len(measured[key]) < maxMeasurements {
					measured[key] = append(measured[key], float64(min(s.measured, second.steps[j].measured)))
				}
			}
		}
		if first.ending != Completed {
			break // such runs are long, and the search reports them
		}
	}
	handlers := map[string]Distribution{"*": untrainedHandler}
	for key, times := range measured {
		handlers[key] = fit(times)
	}
	maps.Copy(handlers, a.model.Handlers)
	a.model.Handlers = handlers
	a.result.Model = a.model
}

// fit returns the empirical distribution between the 1st and the 99th percentile.
func fit(times []float64) Distribution {
	slices.Sort(times)
	d := make(Distribution, trainedQuantiles)
	for i := range d {
		q := stats.Quantile(times, 0.01+0.98*float64(i)/(trainedQuantiles-1))
		d[i] = max(time.Duration(q).Round(time.Microsecond), time.Microsecond)
	}
	return d
}
