package spark

import (
	"slices"

	"molly/node/actor"
)

// TaskSet holds the tasks of a job.
type TaskSet struct {
	Job   int
	Tasks []Task
}

// Task is a part of a job.
type Task struct {
	Block    string // the block that it reads, or ""
	Executor int    // the executor that runs it, or 0 if it is waiting
	Done     bool
}

func (t Task) waits() bool { return t.Executor == 0 }

// Locality is the distance between a task and its data.
type Locality string

// The locality levels, best first.
const (
	ProcessLocal Locality = "process-local" // in the memory of the executor
	NodeLocal    Locality = "node-local"    // on the disk of its machine
	NoPreference Locality = "no-preference" // there is no data
	Anywhere     Locality = "anywhere"      // elsewhere
)

var levels = []Locality{ProcessLocal, NodeLocal, NoPreference, Anywhere}

// locality returns the locality of a block for an executor.
func (d *Driver) locality(block string, e *Slot) Locality {
	executor, cached := d.Cached[block]
	switch {
	case block == "":
		return NoPreference
	case cached && executor == e.ID:
		return ProcessLocal
	case d.Disk[block] == e.Worker:
		return NodeLocal
	}
	return Anywhere
}

// offer assigns tasks to free executors: oldest job first, and within a job best locality first. A
// task runs away from its data only after the driver has waited for a better executor (delay
// scheduling, Zaharia et al. 2010).
func (d *Driver) offer(c *actor.Context) {
	waiting := false
	for _, set := range d.Sets {
		for _, level := range levels {
			for _, e := range d.Executors {
				if d.App != "" && e.App == d.App && !e.Busy {
					d.launch(c, set, level, e)
				}
			}
		}
		waiting = waiting || slices.ContainsFunc(set.Tasks, Task.waits)
	}
	if waiting {
		c.Set("wait")
	} else {
		c.Clear("wait")
	}
}

// launch launches a waiting task of a locality level on an executor, if there is such a task.
func (d *Driver) launch(c *actor.Context, set *TaskSet, level Locality, e *Slot) {
	if level == Anywhere && !d.Waited {
		return
	}
	i := d.find(set, level, e)
	if i < 0 && d.bugs.Inversion {
		level = NoPreference
		i = d.find(set, level, e)
	}
	if i < 0 {
		return
	}
	if level == Anywhere {
		d.Waited = false
	}
	set.Tasks[i].Executor, e.Busy = e.ID, true
	c.Send(e.Worker, LaunchTask{e.ID, set.Job, i, level})
}

// find returns the index of the first waiting task of a locality level, or -1.
func (d *Driver) find(set *TaskSet, level Locality, e *Slot) int {
	return slices.IndexFunc(set.Tasks, func(t Task) bool { return t.waits() && d.locality(t.Block, e) == level })
}
