package lamport

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/scenes"
	"molly/viz"
	"molly/viz/scene"
)

// Random traces with delays, windows and width limits: boxes sit on their lifelines and cover nothing.
func TestStateBoxes(t *testing.T) {
	r := rand.New(rand.NewPCG(26, 2))
	nodes := []string{"a", "b", "c", "d"}
	for i := range 120 {
		trace := viz.Trace{Title: "title" + strings.Repeat("\n• a fault with a long description", i%9), Nodes: nodes, First: 1, Last: 6}
		for range 8 {
			m := sent("vote", nodes[r.IntN(4)], nodes[r.IntN(4)], 1+r.IntN(5))
			m.Late = r.IntN(4)
			if m.Arrives += m.Late; m.Arrives > trace.Last {
				m.Lost, m.Ending = true, viz.AfterEnd
			}
			trace.Messages = append(trace.Messages, m)
			trace.Changes = append(trace.Changes, viz.Change{
				Node: nodes[r.IntN(4)], Time: 1 + r.IntN(6), Text: strings.Repeat("state_", 1+r.IntN(5)), Violating: r.IntN(2) == 0,
			})
		}
		o := []Options{{}, {Times: [2]int{2, 5}}, {Style: scene.Style{Width: 240}}}[i%3]
		s := Draw(trace, o)
		for _, fault := range scenes.Unreadable(s) {
			t.Errorf("trace %d: %s", i, fault)
		}
		lanes, boxes := map[string]float64{}, 0
		for _, it := range s.Items {
			if it.Class == "node" {
				lanes[it.Title] = it.Node.Box.Centre().X
			} else if strings.HasPrefix(it.Class, "change") {
				boxes++
				if x := lanes[it.Data[0].Value]; x < it.Node.Box.X0 || x > it.Node.Box.X1 {
					t.Errorf("trace %d: %q is off its lifeline", i, it.Title)
				}
			}
		}
		if want := len(o.part(trace).Changes); boxes != want {
			t.Errorf("trace %d has %d boxes, want %d", i, boxes, want)
		}
	}
}

// A label is clear of all arrows if there is room, and otherwise redraws those behind it.
func TestLabelsHideNoArrow(t *testing.T) {
	for crowded, trace := range map[bool]viz.Trace{false: cases()["lost"], true: crowd([]string{"a", "b", "c", "d", "e"}, 2)} {
		s, total := Draw(trace, Options{}), 0
		for _, label := range s.Items {
			if label.Class != "label" {
				continue
			}
			text, behind := label.Shapes[len(label.Shapes)-1].(scene.Text).Box(s.Face), 0
			for _, it := range s.Items {
				if strings.HasPrefix(it.Class, "message") {
					behind += scenes.Crossings(it.Edge.Route, text)
				}
			}
			total += behind
			for _, shape := range label.Shapes[1 : len(label.Shapes)-1] {
				behind -= scenes.Crossings(shape.(scene.Path), text)
			}
			if behind != 0 {
				t.Errorf("the label at %v hides %d arrows", text, behind)
			}
		}
		if (total > 0) != crowded {
			t.Errorf("crowded %v: %d arrows pass behind labels", crowded, total)
		}
	}
}

func TestLegendListsUsedSymbols(t *testing.T) {
	for style, want := range map[scene.Style][]string{
		{}: {"message", "lost", "crash"}, {NoLegend: true}: nil, {Neutral: true}: nil,
	} {
		var got []string
		for _, it := range Draw(cases()["crash"], Options{Style: style}).Items {
			if it.Class == "key" {
				got = append(got, it.Title)
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%+v: legend %q, want %q", style, got, want)
		}
	}
}
