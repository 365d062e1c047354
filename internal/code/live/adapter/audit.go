package adapter

import (
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
	"molly/node"
)

// Conclude ends a run as molly live does: with final reads, before and after the settle time, and
// with one more update of each kind.
func (c *checker) Conclude(w *node.World, do func(node.Action)) *node.Violation {
	if c.ambiguous() {
		return nil
	}
	s := &subject{checker: c, world: w, do: do, now: w.Now()}
	for _, name := range s.Running() {
		s.now = max(s.now, s.program(name).now)
	}
	c.auditing = true
	v := workload.Audit{
		Workload: c.workload, Subject: s, Models: c.config.Models(), Settle: c.config.Settle, Linger: true,
	}.Run()
	c.auditing = false
	switch {
	case s.Stopped():
	case v.Anomaly != nil:
		return &node.Violation{Fingerprint: v.Anomaly.Kind, Text: v.Anomaly.Text}
	case v.Undecided != nil:
		w.Fail(v.Undecided)
	case v.Silent != "":
		c.stall = v.Silent + " does not answer a final " + c.workload.Final.F + s.lastError(v.Silent)
	case v.Stalled.F != "":
		c.stall = fmt.Sprintf("no %s operation%s succeeds at any node%s",
			v.Stalled.F, v.Stalled.OnKey(), s.lastError(s.Running()...))
	}
	// Programs may assume that the services are reliable, and wait forever for a lost reply.
	if c.stall != "" && !slices.ContainsFunc(w.Events(), c.disturbsServices) {
		return &node.Violation{Fingerprint: "no-progress", Text: c.stall}
	}
	return nil
}

func (c *checker) disturbsServices(e *node.Event) bool {
	services := c.config.Nodes
	if e.Kind == node.Drop {
		return e.Item.From == services || e.Item.To == services
	}
	return (e.Kind == node.Cut || e.Kind == node.Crash) && (e.Action.Node == services || e.To == services)
}

// subject implements workload.Subject. It runs the nodes on one clock, without faults.
type subject struct {
	*checker
	world *node.World
	do    func(node.Action)
	now   time.Duration
}

func (s *subject) index(name string) int { return slices.Index(s.world.System.Nodes, name) }
func (s *subject) program(name string) *programNode {
	return s.world.Node(s.index(name)).(*programNode)
}
func (s *subject) Operations() []history.Operation { return s.operations(s.world) }
func (s *subject) Now() time.Duration              { return s.now }
func (s *subject) Stopped() bool                   { return s.world.Err() != nil || s.world.Violation() != nil }
func (s *subject) BeginRound()                     { s.beStale(s.workload.Converges) }

func (s *subject) Compute(f workload.Checker, h workload.History) (*check.Anomaly, error) {
	return f(h)
}

// lastError returns a line with an error reply of one of the nodes, or "".
func (s *subject) lastError(names ...string) string {
	for _, name := range names {
		if reply := s.program(name).lastError; reply != nil {
			return fmt.Sprintf("\n%s last answered %.1000s", name, reply)
		}
	}
	return ""
}

func (s *subject) beStale(stale bool) {
	if n, ok := s.world.Node(s.config.Nodes).(*serviceNode); ok && n.stores != nil {
		n.stores.BeStale(stale)
	}
}

func (s *subject) Running() []string {
	return slices.DeleteFunc(s.config.Names(), func(name string) bool {
		return s.world.Status(s.index(name)) != node.Up
	})
}

func (s *subject) SleepUntil(t time.Duration) {
	s.beStale(false)
	s.advance(t, func() bool { return false })
}

func (s *subject) Invoke(requests []workload.Request) []workload.Response {
	invoked := map[int]int{} // by request: the index of its operation
	for i, q := range requests {
		body, _ := json.Marshal(q.Op) // its raw parts are valid
		next := len(s.world.Operations())
		s.do(node.Action{Kind: node.Command, Node: s.index(q.Node), Type: q.Op.F, Body: body, At: s.now})
		if len(s.world.Operations()) > next {
			invoked[i] = next
		}
	}
	responses := make([]workload.Response, len(requests))
	s.advance(s.now+s.config.RequestTimeout, func() bool {
		done := true
		for i, index := range invoked {
			op := s.world.Operations()[index]
			responses[i], done = workload.Response{Operation: op, Answered: op.Return > 0}, done && op.Return > 0
		}
		return done
	})
	return responses
}

// advance delivers messages and wakes the programs until done holds or the deadline has come.
func (s *subject) advance(deadline time.Duration, done func() bool) {
	const latency = time.Millisecond
	for !done() && s.now < deadline && !s.Stopped() {
		pending, next := slices.Clone(s.world.Pending()), deadline
		due := func(it *node.Item) time.Duration {
			if !it.Timer {
				return 0
			} else if it.Type == wakeTimer {
				return s.program(s.config.Name(it.To)).wake
			}
			return wasm.Never
		}
		for _, it := range pending {
			next = min(next, due(it))
		}
		s.now = max(s.now+latency, next)
		for _, it := range pending {
			if kind := node.Deliver; due(it) <= s.now {
				if it.Timer {
					kind = node.Fire
				}
				s.do(node.Action{Kind: kind, Item: it.ID, At: s.now})
			}
		}
	}
}
