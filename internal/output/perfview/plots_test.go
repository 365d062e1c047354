package perfview

import (
	"bytes"
	"slices"
	"testing"

	"molly/explore/perf"
	"molly/internal/base/stats"
	"molly/node"
	"molly/node/sample/randtree"
	"molly/viz/scene"
)

func TestOnePlotPerCause(t *testing.T) {
	timeouts, retries := []float64{0, 0, 1, 1, 0, 0, 1, 1}, []float64{0, 1, 0, 1, 0, 1, 0, 1}
	var seconds, polls, both []float64
	for i := range timeouts {
		seconds = append(seconds, 3*timeouts[i]+2*retries[i])
		polls = append(polls, 100*timeouts[i]+float64(i%3))
		both = append(both, 2*timeouts[i]+float64(i/4)*1.5)
	}
	r := &perf.Result{Slow: &perf.Run{Path: []perf.Wait{{Activity: "a waited for timer expire"}}}}
	add := func(event string, counts []float64) {
		r.Correlations = append(r.Correlations,
			perf.Correlation{Event: event, R: stats.Correlation(counts, seconds), Counts: counts, Seconds: seconds})
	}
	add("message poll", polls)
	add("timer expire", timeouts)
	add("message noisy", both)
	add("timer retry", retries)
	var got []string
	for _, group := range causes(r) {
		got = append(got, group[0].Event)
	}
	if want := []string{"timer expire", "timer retry"}; !slices.Equal(got, want) {
		t.Errorf("causes %q, want %q", got, want)
	}
}

func TestPageLeadsWithTheRace(t *testing.T) {
	r, err := perf.Analyze(t.Context(), randtree.System(randtree.Options{Race: true}), perf.Options{Seed: 1, Train: -1})
	if err != nil || r.Race == nil {
		t.Fatal(r, err)
	}
	page, at := Page("randtree", r, Plots(r, scene.Style{}), func(string) string { return "" }), 0
	for _, part := range []string{"race.svg", "<table>", "cause1.svg", "times.svg"} {
		next := bytes.Index(page, []byte(part))
		if next < at {
			t.Errorf("%s is missing or too early", part)
		}
		at = next
	}
	racers := []int{r.Race.First, r.Race.Second}
	for i, run := range []*perf.Run{r.Slow, {Trace: r.Race.Trace}} {
		first, second := r.Slow.Trace.Records[racers[i]], r.Slow.Trace.Records[racers[1-i]]
		drawn := excerpt(run.Trace, []node.ID{first.ID, second.ID}, nil)
		for _, m := range drawn.Messages {
			if m.To == first.Node && m.Arrives == drawn.Changes[0].Time && m.Label != first.Type {
				t.Errorf("run %d handles %s first, want %s", i, m.Label, first.Type)
			}
		}
	}
}
