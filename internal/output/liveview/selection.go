package liveview

import "molly/internal/code/live"

// shortRun is the largest number of inputs that are shown in full.
const shortRun = 20

// selection returns the part of a trace that the report, the figure and the debugger present: all of
// a short run, or the last witnesses and the operations nearest to them.
func selection(t *live.Trace) live.Slice {
	const limit = 10
	s := t.Slice()
	if len(t.Inputs) <= shortRun {
		return s.Whole()
	}
	s = s.Nearest(limit)
	var kept []int
	listed := 0
	for _, witness := range s.Operations[:s.Witnesses] {
		if t.Events[witness].Input != 0 {
			listed++
		}
		if listed <= limit {
			kept = append(kept, witness)
		}
	}
	s.Operations, s.Witnesses = append(kept, s.Operations[s.Witnesses:]...), len(kept)
	return s
}

func isArrival(e live.Event) bool { return e.Kind == live.Deliver || e.Kind == live.Drop }

// arrived returns the Send events of the deliveries and drops among events.
func arrived(events []live.Event) (sends []int) {
	for _, e := range events {
		if isArrival(e) {
			sends = append(sends, e.Ref)
		}
	}
	return sends
}
