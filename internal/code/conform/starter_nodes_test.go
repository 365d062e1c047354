package conform_test

import (
	"slices"
	"time"

	"molly/node/actor"
)

// This file implements three starters. Each has the bug of its -bug variant, or a similar one.

// Call is the only message of these programs.
type Call struct {
	Op           string
	Value, Until int64
}

// cacheNode is the database or the cache of starter/cache. With the bug, it stores every reply.
type cacheNode struct {
	Version, Floor int64 `molly:"stable"`
	Entry          *int64
	Acked          []int64
	bug            bool
}

const cacheMapping = `include "cache.ded";
observe version(N, S.Version) :- code.state(N, S), database(N);
observe acked(N, "c", S.Acked[_]) :- code.state(N, S);
observe floor(N, S.Floor) :- code.state(N, S), cache(N);
observe entry(N, S.Entry) :- code.state(N, S);
observe write(N) :- code.timer(N, "work", _), database(N);
observe get(N) :- code.timer(N, "work", _), cache(N);
observe read(N, From) :- code.message(From, N, _, M), M.Op == "read";
observe fill(N, M.Value) :- code.message(_, N, _, M), M.Op == "fill";
observe invalidate(N, From, M.Value) :- code.message(From, N, _, M), M.Op == "invalidate";
observe acked(N, From, M.Value) :- code.message(From, N, _, M), M.Op == "ack";`

func (n *cacheNode) Start(c *actor.Context) { c.Set("work") }

func (n *cacheNode) Timer(c *actor.Context, _ string) {
	if c.Name() == "db" {
		n.Version++
		c.Send("c", Call{Op: "invalidate", Value: n.Version})
	} else if n.Entry == nil {
		c.Send("db", Call{Op: "read"})
	}
	c.Set("work")
}

func (n *cacheNode) Message(c *actor.Context, from string, message any) {
	switch m := message.(Call); m.Op {
	case "read":
		c.Send(from, Call{Op: "fill", Value: n.Version})
	case "ack":
		n.Acked = append(n.Acked, m.Value)
	case "fill":
		if m.Value >= n.Floor || n.bug {
			n.Entry = &m.Value
		}
	case "invalidate":
		n.Floor, n.Entry = max(n.Floor, m.Value), nil
		c.Send(from, Call{Op: "ack", Value: m.Value})
	}
}

// sagaNode is the orchestrator or a service of starter/saga. With the bug, it runs an undone step.
type sagaNode struct {
	Outcome, Step string `molly:"stable"`
	Undone        []string
	bug           bool
}

const sagaMapping = `include "saga.ded";
observe now(N, T) :- code.clock(N, T);
observe outcome(N, S.Outcome) :- code.state(N, S), S.Outcome != "";
observe step(N, S.Step) :- code.state(N, S), service(N);
observe undone(N, S.Undone[_]) :- code.state(N, S);
observe run(N, From) :- code.message(From, N, _, M), M.Op == "run";
observe done(N, From) :- code.message(From, N, _, M), M.Op == "done";
observe undo(N, From) :- code.message(From, N, _, M), M.Op == "undo";
observe undone(N, From) :- code.message(From, N, _, M), M.Op == "undone";`

func (n *sagaNode) Start(c *actor.Context) {
	n.Step = "new"
	if c.Name() == "order" {
		c.Send("stock", Call{Op: "run"})
	}
	n.Restart(c)
}

func (n *sagaNode) Restart(c *actor.Context) {
	if c.Name() == "order" {
		c.SetAfter("deadline", time.Second)
	}
}

func (n *sagaNode) Timer(c *actor.Context, _ string) {
	if n.Outcome == "completed" {
		return
	}
	n.Outcome = "failed"
	for _, service := range []string{"stock", "payment"} {
		if !slices.Contains(n.Undone, service) {
			c.Send(service, Call{Op: "undo"})
			c.SetAfter("deadline", time.Second)
		}
	}
}

func (n *sagaNode) Message(c *actor.Context, from string, message any) {
	switch op := message.(Call).Op; {
	case op == "run" && (n.Step == "new" || n.bug):
		n.Step = "applied"
		c.Send(from, Call{Op: "done"})
	case op == "undo":
		n.Step = "undone"
		c.Send(from, Call{Op: "undone"})
	case op == "undone":
		n.Undone = append(n.Undone, from)
	case op == "done" && n.Outcome == "" && from == "payment":
		n.Outcome = "completed"
	case op == "done" && n.Outcome == "" && c.Now() < time.Second:
		c.Send("payment", Call{Op: "run"})
	}
}

// queueNode is the broker or a worker of starter/job-queue. With the bug, the broker offers a job
// again halfway through its lease.
type queueNode struct {
	Last   int64           `molly:"stable"`
	Jobs   []int64         `molly:"stable"`
	Leases map[int64]int64 `molly:"stable"`
	Task   *Call
	bug    bool
}

const queueMapping = `include "job-queue.ded";
observe now(N, T) :- code.clock(N, T);
observe job(N, S.Jobs[_]) :- code.state(N, S);
observe lease(N, J, S.Leases[J]) :- code.state(N, S);
observe task(N, S.Task.Value, S.Task.Until) :- code.state(N, S);
observe submit(N, S.Last) :- code.state(N, S), S.Last > 0;
observe poll(N, From) :- code.message(From, N, _, M), M.Op == "poll";
observe grant(N, M.Value, M.Until) :- code.message(_, N, _, M), M.Op == "grant";
observe done(N, M.Value) :- code.message(_, N, _, M), M.Op == "done";`

func (n *queueNode) Start(c *actor.Context) { c.SetAfter("work", 300*time.Millisecond) }

func (n *queueNode) Timer(c *actor.Context, _ string) {
	switch {
	case c.Name() == "broker":
		n.Last++
		n.Jobs = append(n.Jobs, n.Last)
	case n.Task != nil && c.Now().Milliseconds() <= n.Task.Until:
		c.Send("broker", Call{Op: "done", Value: n.Task.Value})
	default:
		c.Send("broker", Call{Op: "poll"})
	}
	n.Start(c)
}

func (n *queueNode) Message(c *actor.Context, from string, message any) {
	const term = 1000
	now := c.Now().Milliseconds()
	free := func(job int64) bool {
		until, leased := n.Leases[job]
		return !leased || now > until || (n.bug && now > until-term/2)
	}
	switch m := message.(Call); m.Op {
	case "poll":
		if i := slices.IndexFunc(n.Jobs, free); i >= 0 {
			n.Leases[n.Jobs[i]] = now + term
			c.Send(from, Call{"grant", n.Jobs[i], now + term})
		}
	case "grant":
		n.Task = &m
	case "done":
		n.Jobs = slices.DeleteFunc(n.Jobs, func(job int64) bool { return job == m.Value })
	}
}
