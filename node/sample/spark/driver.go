package spark

import (
	"slices"

	"molly/node/actor"
)

// Driver runs the jobs of an application. It is idle until a worker launches it.
type Driver struct {
	Host string `molly:"stable"` // the worker that runs its process and notices its exit
	Run  int    `molly:"stable"` // the number of times it was launched

	Running   bool
	App       string            // "": not registered
	Executors []*Slot           // the executors that have registered
	Disk      map[string]string // by block: the worker that has it on disk
	Cached    map[string]int    // by block: the executor that has it in memory
	Sets      []*TaskSet        // the unfinished jobs, oldest first
	Jobs      int               // the number of jobs submitted
	Waited    bool              // the delay for better locality has expired

	bugs Bugs
}

// Slot is a driver's record of an executor.
type Slot struct {
	ID     int
	App    string
	Worker string
	Busy   bool
}

// Start does nothing: a driver waits for RunDriver.
func (d *Driver) Start(*actor.Context) {}

// Restart notifies the worker that the driver's process has exited.
func (d *Driver) Restart(c *actor.Context) {
	if d.Host != "" {
		c.Send(d.Host, DriverExited{})
	}
}

// run starts a new application.
func (d *Driver) run(c *actor.Context, host string) {
	*d = Driver{Host: host, Run: d.Run + 1, Running: true, Cached: map[string]int{}, bugs: d.bugs}
	c.Content(&d.Disk)
	c.Clear("wait")
	c.Set("register")
	c.Send(master, RegisterApplication{d.Run})
}

// Timer repeats the registration, or ends the wait for better locality.
func (d *Driver) Timer(c *actor.Context, name string) {
	switch name {
	case "register":
		c.Send(master, RegisterApplication{d.Run})
		c.Set("register")
	case "wait":
		d.Waited = true
		d.offer(c)
	}
}

// Command handles RunJob.
func (d *Driver) Command(c *actor.Context, command any) {
	if !d.Running {
		c.Note("not running")
		return
	}
	d.Jobs++
	set := &TaskSet{Job: d.Jobs}
	for _, block := range command.(RunJob).Blocks {
		set.Tasks = append(set.Tasks, Task{Block: block})
	}
	d.Sets = append(d.Sets, set)
	d.offer(c)
}

// Message implements actor.Actor.
func (d *Driver) Message(c *actor.Context, from string, message any) {
	if _, ok := message.(RunDriver); ok {
		d.run(c, from)
	}
	if !d.Running {
		return
	}
	switch m := message.(type) {
	case RegisteredApplication:
		if m.Run != d.Run {
			return
		}
		d.App = m.App
		c.Clear("register")
	case RegisterExecutor:
		if d.slot(m.ID) == nil {
			d.Executors = append(d.Executors, &Slot{ID: m.ID, App: m.App, Worker: from})
		}
	case ExecutorLost:
		d.lost(m.ID)
	case TaskFinished:
		d.finished(m)
	}
	d.offer(c)
}

// lost removes an executor, requeues its task and forgets its cached blocks.
func (d *Driver) lost(id int) {
	d.Executors = slices.DeleteFunc(d.Executors, func(e *Slot) bool { return e.ID == id })
	for block, executor := range d.Cached {
		if executor == id {
			delete(d.Cached, block)
		}
	}
	for _, set := range d.Sets {
		for i := range set.Tasks {
			if t := &set.Tasks[i]; t.Executor == id && !t.Done {
				t.Executor = 0
			}
		}
	}
}

// finished records a completed task. Its block stays cached in the executor.
func (d *Driver) finished(m TaskFinished) {
	e := d.slot(m.Executor)
	if e == nil || e.App != d.App {
		return // the executor belongs to an earlier run
	}
	i := slices.IndexFunc(d.Sets, func(set *TaskSet) bool { return set.Job == m.Job })
	if i < 0 || d.Sets[i].Tasks[m.Task].Executor != m.Executor {
		return
	}
	t := &d.Sets[i].Tasks[m.Task]
	t.Done, e.Busy = true, false
	if t.Block != "" {
		d.Cached[t.Block] = m.Executor
	}
	if !slices.ContainsFunc(d.Sets[i].Tasks, func(t Task) bool { return !t.Done }) {
		d.Sets = slices.Delete(d.Sets, i, i+1)
	}
}

// slot returns the executor with an ID, or nil.
func (d *Driver) slot(id int) *Slot {
	return first(d.Executors, func(e *Slot) bool { return e.ID == id })
}
