// Package steps exports a recorded execution of asynchronous nodes to ShiViz and to the Informal
// Trace Format.
package steps

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"

	"molly/internal/output/internal/viewer"
	"molly/node"
	"molly/node/trace"
)

// ShiViz writes the events of the nodes with their vector clocks, after the expression that parses
// them. It omits events that no node takes part in, such as drops.
func ShiViz(w io.Writer, t *trace.Trace) error {
	log, clocks := viewer.ShiVizLog{Nodes: t.Nodes}, t.Clocks()
	for i, r := range t.Records {
		if !r.Moves() {
			continue
		}
		event := r.String()
		if r.Violation != nil {
			event += " (violated: " + r.Violation.Summary() + ")"
		}
		log.Event(r.Node, event, func(n int) int { return clocks[i][n] })
	}
	return log.Write(w)
}

// ITF replays a trace and writes the states of all nodes after each event in the Informal Trace
// Format. The variable "event" describes the event. A node that has not started is None. The error
// is that of trace.Replay.
func ITF(w io.Writer, s *node.System, t *trace.Trace) error {
	out := viewer.NewITF(map[string]string{"format": "ITF", "source": t.System, "description": t.About}, itfVars(t.Nodes))
	var invalid error
	world, err := trace.Follow(s, t, func(w *node.World, e *node.Event) {
		state := out.AddState()
		state["event"] = t.Records[e.Index].String()
		for n, name := range out.Vars[1:] {
			value, err := itfState(w.State(n))
			if err != nil && invalid == nil {
				invalid = fmt.Errorf("state of %s after event %d: %w", t.Nodes[n], e.Index, err)
			}
			state[name] = value
		}
	})
	if world != nil {
		world.Close()
	}
	if err := cmp.Or(err, invalid); err != nil {
		return err
	}
	e := json.NewEncoder(w)
	e.SetEscapeHTML(false)
	return e.Encode(out)
}
