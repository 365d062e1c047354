package search

import (
	"reflect"
	"testing"

	"molly/internal/code/live"
	"molly/internal/output/liveview"
	"molly/viz"
)

// staleRead has a write at n0 that never reaches n1. Its tests are here to save a test binary.
var staleRead = &live.Trace{
	Config: live.Config{Workload: "lin-kv", Nodes: 2},
	Inputs: []live.Input{{ID: 1}, {ID: 2}},
	Events: []live.Event{
		{Kind: live.Ready},
		{Kind: live.Invoke, Node: "n0", Input: 1, Text: "write 1"},
		{Kind: live.Send, Node: "n0", To: "n1", Text: "copy", Body: []byte("{}")},
		{Kind: live.Drop, Node: "n1", Ref: 2},
		{Kind: live.Complete, Node: "n0", Input: 1, Ref: 1, Text: "ok"},
		{Kind: live.Invoke, Node: "n1", Input: 2, Text: "read"},
		{Kind: live.Final},
		{Kind: live.Invoke, Node: "n1", Text: "read"},
		{Kind: live.Complete, Node: "n1", Ref: 7, Text: "ok", Body: []byte("0")},
	},
	Violation: &live.Violation{Kind: "stale", Text: "lost write", Witnesses: []int{7, 1}},
}

func TestViewText(t *testing.T) {
	const want = `  0.000s  ready
  0.000s  n0: write 1
  0.000s  drop n0 → n1 {}
  0.000s  n0: write 1 → ok
  0.000s  n1: read
  0.000s  final reads
  0.000s  n1: read → 0
stale: lost write
  0.000s to 0.000s  n0: write 1 → ok
  0.000s to 0.000s  n1: final read → 0
`
	if got := liveview.Text(staleRead); got != want {
		t.Errorf("got:\n%swant:\n%s", got, want)
	}
}

func TestViewDiagram(t *testing.T) {
	want := viz.Trace{
		Title: "lin-kv", Nodes: []string{"n0", "n1"}, First: 1, Last: 3,
		Messages: []viz.Message{{Label: "copy", From: "n0", To: "n1", Sent: 1, Arrives: 2, Lost: true}},
		Inputs: []viz.Input{
			{Node: "n0", Time: 1, Text: "write 1"},
			{Node: "n0", Time: 2, Text: "returns ok"},
			{Node: "n1", Time: 3, Text: "read"}, // only real-time order puts it after the write
		},
		Outcomes: []viz.Outcome{
			{Name: "final read", Cells: []viz.Cell{{Node: "n1", Text: "0", Missing: true}}},
			{Name: "stale", Cells: []viz.Cell{{Text: "lost write", Missing: true}}},
		},
	}
	if got := liveview.Diagram(staleRead, false); !reflect.DeepEqual(got, want) {
		t.Errorf("got  %+v\nwant %+v", got, want)
	}
}
