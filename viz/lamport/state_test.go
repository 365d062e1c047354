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
			m.Arrives += m.Late
			if m.Arrives > trace.Last {
				m.Lost, m.Ending = true, viz.AfterEnd
			}
			trace.Messages = append(trace.Messages, m)
			trace.Changes = append(trace.Changes, viz.Change{
				Node: nodes[r.IntN(4)], Time: 1 + r.IntN(6), Text: strings.Repeat("state_", 1+r.IntN(5)), Violating: r.IntN(2) == 0,
			})
		}
		o := []Options{{}, {Times: [2]int{2, 5}}, {Width: 240}}[i%3]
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

// Every arrow has a label, beside it or at its sender, and no label covers an arrow.
func TestLabelsCoverNoArrow(t *testing.T) {
	for name, trace := range traces() {
		for _, c := range []candidate{{setting: natural()}, {Width: 238, Size: 7, setting: packed()}} {
			d := planned(trace, c.Options, c.setting, busy(trace))
			d.settle(d.heights())
			labelled := map[*arrow]bool{}
			for _, tags := range d.tags {
				for _, tag := range tags {
					covered := slices.DeleteFunc(slices.Clone(d.arrows), func(a *arrow) bool { return !a.meets(tag.box(tag.at)) })
					if len(covered) > 0 {
						t.Errorf("%s at %v: %q covers %q", name, c.Width, tag.lines, covered[0].label)
					}
					for _, a := range tag.arrows {
						labelled[a] = tag.placed
					}
				}
			}
			for _, a := range d.arrows {
				atSender := slices.ContainsFunc(d.states[a.sent], func(s state) bool {
					return s.role == sendBox && s.lane == a.from && strings.HasPrefix(s.label, a.label)
				})
				if !labelled[a] && !atSender {
					t.Errorf("%s at %v: %q, sent at %d, has no label", name, c.Width, a.label, a.sent)
				}
			}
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
