// Package lock is a lock server and its clients, the example in docs/nodes.md.
package lock

import (
	"slices"

	"molly/node"
	"molly/node/actor"
)

// Lock requests the lock.
type Lock struct{}

// Granted grants the lock. Number increases with each grant.
type Granted struct{ Number int }

// Unlock releases the lock.
type Unlock struct{ Number int }

// Server grants the lock to one client at a time.
type Server struct {
	Holder  string   `molly:"stable"` // "" if the lock is free
	Number  int      `molly:"stable"`
	Waiting []string `molly:"stable"`

	anyUnlock bool
}

// Start does nothing: a server waits for messages.
func (s *Server) Start(*actor.Context) {}

// Message handles Lock and Unlock.
func (s *Server) Message(c *actor.Context, from string, message any) {
	switch m := message.(type) {
	case Lock:
		if from == s.Holder {
			c.Send(from, Granted{s.Number}) // the first grant may have been lost
		} else if !slices.Contains(s.Waiting, from) {
			s.Waiting = append(s.Waiting, from)
		}
	case Unlock:
		if from == s.Holder && (m.Number == s.Number || s.anyUnlock) {
			s.Holder = ""
		}
	}
	if s.Holder == "" && len(s.Waiting) > 0 {
		s.Holder, s.Waiting = s.Waiting[0], s.Waiting[1:]
		s.Number++
		c.Send(s.Holder, Granted{s.Number})
	}
}

// Timer is never called: a server sets no timer.
func (s *Server) Timer(*actor.Context, string) {}

// Client repeatedly acquires and releases the lock.
type Client struct {
	Holds int // the number of its grant, or 0 if it does not hold the lock
	Seen  int `molly:"stable"` // the highest grant number so far
}

// Start schedules the first request.
func (x *Client) Start(c *actor.Context) { c.Set("want") }

// Timer sends or repeats a request, or releases the lock.
func (x *Client) Timer(c *actor.Context, name string) {
	switch name {
	case "want":
		c.Send("server", Lock{})
		c.Set("want")
	case "done":
		c.Send("server", Unlock{x.Holds})
		x.Holds = 0
		c.Set("want")
	}
}

// Message handles Granted. It releases a stale grant at once.
func (x *Client) Message(c *actor.Context, from string, message any) {
	m := message.(Granted)
	switch {
	case m.Number > x.Seen:
		x.Holds, x.Seen = m.Number, m.Number
		c.Clear("want")
		c.Set("done")
	case m.Number != x.Holds:
		c.Send(from, Unlock(m))
	}
}

// Options selects a bug.
type Options struct {
	AnyUnlock bool // the server ignores the number in an Unlock
}

// System returns a server and two clients.
func System(o Options) *node.System {
	return actor.System(actor.Config{
		Name: "lock", Nodes: []string{"server", "c1", "c2"},
		New: func(name string) actor.Actor {
			if name == "server" {
				return &Server{anyUnlock: o.AnyUnlock}
			}
			return &Client{}
		},
		Messages: []any{Lock{}, Granted{}, Unlock{}},
		Oracle:   func() node.Oracle { return oracle{} },
	})
}

// oracle checks mutual exclusion.
type oracle struct{ node.StateInvariant }

func (oracle) Check(w *node.World, _ *node.Event) *node.Violation {
	for i := 1; i <= 2; i++ {
		if w.Status(i) != node.Up || actor.Of[*Client](w, i).Holds == 0 {
			return nil
		}
	}
	return &node.Violation{Fingerprint: "two hold the lock", Text: "c1 and c2 hold the lock", Nodes: []int{1, 2}}
}
