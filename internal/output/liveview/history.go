package liveview

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/history"
	"molly/internal/code/live"
	"molly/viz/plot"
	"molly/viz/scene"
)

// History lists the invocations, completions and faults in full, as tab-separated time, client,
// node, type, operation and result.
func History(t *live.Trace) string {
	var b strings.Builder
	inputs := live.ByID(t.Inputs)
	for _, e := range t.Events {
		in, client := inputs[e.Input], "final"
		if in != nil {
			client = fmt.Sprint("c", in.Client)
		}
		var fields []string
		switch e.Kind {
		case live.Invoke:
			fields = []string{client, e.Node, e.Kind, e.Text}
		case live.Complete:
			fields = []string{client, e.Node, e.Text, t.Events[e.Ref].Text, string(e.Body)}
		case live.Begin, live.End:
			fields = []string{"nemesis", "-", e.Kind, describe(t, e, in)}
		default:
			continue
		}
		fmt.Fprintf(&b, "%.6f\t%s\n", e.At.Seconds(), strings.TrimSpace(strings.Join(fields, "\t")))
	}
	return b.String()
}

// Latencies plots the latency of each operation against the time of its invocation.
func Latencies(t *live.Trace) plot.Scatter {
	const maxPoints, resolution = 1000, 0.01 // for each series; in ms
	points := map[string][]scene.Point{}
	for _, e := range t.Events {
		if e.Kind != live.Complete || e.Input == 0 {
			continue
		}
		call, name := t.Events[e.Ref], e.Text
		if name == string(history.OK) {
			name, _, _ = strings.Cut(call.Text, " ")
		}
		ms := max(resolution, (e.At-call.At).Seconds()*1000)
		points[name] = append(points[name], scene.Point{X: call.At.Seconds(), Y: ms})
	}
	p := plot.Scatter{
		Title: t.Config.Workload + " latency",
		X:     plot.Axis{Label: "time (s)"}, Y: plot.Axis{Label: "latency (ms)", Log: true},
	}
	for _, name := range slices.Sorted(maps.Keys(points)) {
		series, all := plot.Series{Name: name}, points[name]
		// Thinning keeps the slowest operation of each stretch, so that no outlier disappears.
		for stretch := range slices.Chunk(all, 1+len(all)/maxPoints) {
			series.Points = append(series.Points, slices.MaxFunc(stretch, func(a, b scene.Point) int {
				return cmp.Compare(a.Y, b.Y)
			}))
		}
		p.Series = append(p.Series, series)
	}
	return p
}

// Beginning returns the part of a trace that fits in a diagram: all of it, or its first events.
func Beginning(t *live.Trace) *live.Trace {
	const maxEvents = 400
	if len(t.Events) <= maxEvents {
		return t
	}
	return &live.Trace{Config: t.Config, Inputs: t.Inputs, Events: t.Events[:maxEvents]}
}
