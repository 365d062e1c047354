package perfview

import (
	"slices"

	"molly/explore/perf"
	"molly/node"
	"molly/node/trace"
	"molly/viz"
	"molly/viz/lamport"
	"molly/viz/scene"
)

// The race diagram shows this many generations of causes and effects, and at most maxEffects effects.
const generations, maxEffects = 2, 5

// raceDiagram draws the race in the slow run beside the same events in the other order.
func raceDiagram(r *perf.Result, style scene.Style) *scene.Scene {
	racers := []node.ID{r.Slow.Trace.Records[r.Race.First].ID, r.Slow.Trace.Records[r.Race.Second].ID}
	title := "Slow run: " + Duration(r.Slow.Time)
	if r.Slow.Ending != perf.Completed {
		title = "Stuck run"
	}
	slow := excerpt(r.Slow.Trace, racers, r.Slow.Path)
	fast := excerpt(r.Race.Trace, racers, nil)
	slow.Title, fast.Title = title, "Swapped: "+Duration(r.Race.Swapped)
	slow.Nodes = slices.DeleteFunc(slices.Clone(r.Nodes), func(name string) bool {
		return !slices.Contains(slow.Nodes, name) && !slices.Contains(fast.Nodes, name)
	})
	fast.Nodes, style.NoLegend = slow.Nodes, true
	draw := func(t viz.Trace) func(scene.Style) *scene.Scene {
		return func(style scene.Style) *scene.Scene { return lamport.Draw(t, lamport.Options{Style: style}) }
	}
	s := scene.Pair(style, draw(slow), draw(fast))
	s.Title = "The race"
	return s
}

// excerpt draws the racing events with their nearest causes and effects, and the event that ends
// the longest wait of a critical path. Each event has its own row.
func excerpt(t *trace.Trace, racers []node.ID, path []perf.Wait) (out viz.Trace) {
	shown, notes := map[int]bool{}, map[int]string{}
	showCauses := func(i, depth int) {
		for shown[i] = true; depth > 0 && t.Records[i].Cause != nil; depth-- {
			i = *t.Records[i].Cause
			shown[i] = true
		}
	}
	left, effects := map[int]int{}, 0 // left counts the generations of effects still to show
	for i, e := range t.Records {
		if slices.Contains(racers, e.ID) {
			showCauses(i, generations)
			notes[i], left[i] = []string{"handled first", "handled second"}[min(len(notes), 1)], generations
		} else if e.Cause != nil && left[*e.Cause] > 0 && effects < maxEffects {
			shown[i], left[i], effects = true, left[*e.Cause]-1, effects+1
		}
	}
	if len(path) > 0 {
		showCauses(path[0].Event, 1)
		notes[path[0].Event] = Duration(path[0].Time) + ": " + path[0].Activity
	}
	row := map[int]int{}
	out.First, out.TimeLabels = 1, map[int]string{}
	for i, e := range t.Records {
		if !shown[i] {
			continue
		}
		out.Last++
		row[i], out.TimeLabels[out.Last] = out.Last, Duration(e.At)
		out.Nodes = append(out.Nodes, e.Node, e.To)
		switch {
		case e.Do == node.Deliver && e.Cause != nil && shown[*e.Cause]:
			out.Messages = append(out.Messages,
				viz.Message{Label: e.Type, From: e.From, To: e.Node, Sent: row[*e.Cause], Arrives: row[i]})
		case e.Do == node.Drop && e.Cause != nil:
			out.Messages = append(out.Messages,
				viz.Message{Label: e.Type, From: e.From, To: e.To, Sent: row[*e.Cause], Arrives: row[i], Lost: true})
		case e.Do == node.Deliver:
			out.Inputs = append(out.Inputs, viz.Input{Node: e.Node, Time: row[i], Text: e.Type + " from " + e.From})
		case e.Do == node.Fire:
			out.Inputs = append(out.Inputs, viz.Input{Node: e.Node, Time: row[i], Text: "timer " + e.Type})
		default:
			out.Inputs = append(out.Inputs, viz.Input{Node: e.Node, Time: row[i], Text: e.Do.String() + " " + e.Type})
		}
		if notes[i] != "" {
			out.Changes = append(out.Changes, viz.Change{Node: e.Node, Time: row[i], Kind: viz.Note, Text: notes[i]})
		}
	}
	return out
}
