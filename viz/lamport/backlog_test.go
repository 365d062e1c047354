package lamport

import (
	"strconv"
	"testing"

	"molly/viz"
)

func backlog(n int) viz.Trace {
	trace := viz.Trace{Nodes: []string{"a", "b"}, First: 1, Last: n}
	for time := 1; time <= n; time++ {
		trace.Messages = append(trace.Messages, viz.Message{
			Label: "m", From: "a", To: "b", Sent: time, Arrives: n + 1, Lost: true, Ending: viz.AfterEnd,
		})
	}
	return trace
}

// The time is quadratic, because each arrow is routed around the boxes of all later rounds.
func BenchmarkBacklog(b *testing.B) {
	for _, n := range []int{1_000, 10_000} {
		b.Run(strconv.Itoa(n), func(b *testing.B) {
			trace := backlog(n)
			b.ReportAllocs()
			for b.Loop() {
				Draw(trace, Options{})
			}
		})
	}
}

// A backlog of undelivered messages is drawn in full, with bounded work per row.
func TestBacklog(t *testing.T) {
	const n = 1000
	trace := backlog(n)
	for time, arrows := range planned(trace, Options{}, natural(), busy(trace)).inFlight {
		if len(arrows) > 100 {
			t.Fatalf("row %d considers %d arrows", time, len(arrows))
		}
	}
	count := map[string]int{}
	for _, item := range Draw(trace, Options{}).Items {
		count[item.Class]++
	}
	if count["message after"] != n || count["label sender"] < n/2 {
		t.Errorf("want %d labelled messages, got %v", n, count)
	}
}
