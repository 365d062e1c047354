package spark

import (
	"fmt"
	"slices"

	"molly/node"
	"molly/node/actor"
)

// oracle checks that no task is launched on an executor while a task of the same job with better
// locality is waiting. The other bugs cause panics.
type oracle struct{}

// Causal holds because the check reads only the node that took the step.
func (oracle) Causal([]node.Action) bool { return true }

func (oracle) Check(w *node.World, e *node.Event) *node.Violation {
	if e.Node < 0 || w.Status(e.Node) != node.Up {
		return nil
	}
	for _, it := range e.Sent {
		launched, ok := actor.Read[LaunchTask](it)
		if !ok {
			continue
		}
		if text := inversion(actor.Of[*Driver](w, e.Node), launched); text != "" {
			return &node.Violation{
				Fingerprint: "locality inversion", Nodes: []int{e.Node},
				Text: w.System.Nodes[e.Node] + " " + text,
			}
		}
	}
	return nil
}

// inversion describes the task that should have been launched instead, or returns "".
func inversion(d *Driver, launched LaunchTask) string {
	set := first(d.Sets, func(s *TaskSet) bool { return s.Job == launched.Job })
	e := d.slot(launched.Executor)
	for i, t := range set.Tasks {
		if l := d.locality(t.Block, e); t.waits() && slices.Index(levels, l) < slices.Index(levels, launched.Locality) {
			return fmt.Sprintf("launches task %d of job %d on %s, %s, while task %d waits, %s",
				launched.Task, set.Job, e.Worker, launched.Locality, i, l)
		}
	}
	return ""
}
