// Package pingpong is a minimal actor system: a sends pings, b answers them, and a retransmits on a
// timeout.
package pingpong

import (
	"fmt"
	"time"

	"molly/node"
	"molly/node/actor"
)

// Ping is sent by a.
type Ping struct{ N int }

// Pong is b's reply.
type Pong struct{ N int }

// Player is the state of either node.
type Player struct {
	Sent     int // a: the last ping sent
	Answered int // a: the last pong received; b: the last ping received
}

// Start sends the first ping.
func (p *Player) Start(c *actor.Context) {
	if c.Name() == "a" {
		p.ping(c)
	}
}

func (p *Player) ping(c *actor.Context) {
	p.Sent = p.Answered + 1
	c.Send("b", Ping{p.Sent})
	c.Reset("again", time.Second, 0)
}

// Message answers a ping, and sends the next one after a pong.
func (p *Player) Message(c *actor.Context, from string, message any) {
	switch m := message.(type) {
	case Ping:
		p.Answered = max(p.Answered, m.N)
		c.Send(from, Pong(m))
	case Pong:
		if m.N == p.Sent {
			p.Answered = m.N
			p.ping(c)
		}
	}
}

// Timer retransmits the last ping.
func (p *Player) Timer(c *actor.Context, _ string) { p.ping(c) }

// System returns the two players.
func System() *node.System {
	return actor.System(actor.Config{
		Name: "pingpong", Nodes: []string{"a", "b"},
		New:      func(string) actor.Actor { return &Player{} },
		Messages: []any{Ping{}, Pong{}},
		Goal:     actor.Goal("ten pings are answered", func(p *Player) bool { return p.Answered >= 10 }),
		Oracle:   func() node.Oracle { return oracle{} },
	})
}

// oracle checks that a never receives a pong for a ping that b has not seen.
type oracle struct{ node.StateInvariant }

func (oracle) Check(w *node.World, _ *node.Event) *node.Violation {
	a, b := actor.Of[*Player](w, 0), actor.Of[*Player](w, 1)
	if a.Answered <= b.Answered {
		return nil
	}
	return &node.Violation{Fingerprint: "an answer that nobody gave", Text: fmt.Sprintf("a has answer %d, b has seen ping %d", a.Answered, b.Answered), Nodes: []int{0, 1}}
}
