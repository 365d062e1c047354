// Package chord implements the join, finger table and stabilization protocols of Chord.
// A node that gets a new predecessor informs the old one, so a join does not normally wait for
// periodic stabilization.
package chord

import (
	"cmp"
	"math/bits"
	"slices"
	"time"

	"molly/node"
	"molly/node/actor"
	"molly/node/sample/internal/overlay"
)

const (
	stabilizePeriod = 10 * time.Second
	startWindow     = 800 * time.Millisecond
)

type (
	// Find looks up the successor of a key for a finger of the origin.
	Find struct{ Key, Origin, Finger int }
	// Found answers Find.
	Found struct{ Node, Finger int }
	// Notify proposes the sender as the receiver's predecessor.
	Notify struct{}
	// Stabilize requests the receiver's predecessor.
	Stabilize struct{}
	// Predecessor carries the sender's predecessor.
	Predecessor struct{ Node int }
)

// Options configure the system.
type Options struct {
	Nodes int // default 40
	// SilentNotify is the bug: if two nodes join the same interval and the closer one notifies the
	// successor first, the other gets no reply.
	SilentNotify bool
}

type peer struct {
	Self, Predecessor int
	Fingers           []int // the first is the successor

	ring   overlay.Ring
	silent bool
}

func (p *peer) Start(c *actor.Context) {
	if p.Self == 0 {
		p.Predecessor, p.Fingers[0] = 0, 0
	} else {
		p.find(c, 0, 0)
	}
	c.SetAfter("stabilize", stabilizePeriod)
}

func (p *peer) find(c *actor.Context, via, finger int) {
	overlay.Send(c, via, Find{(p.Self + 1<<finger) % int(p.ring), p.Self, finger})
}

func (p *peer) Timer(c *actor.Context, name string) {
	if p.Fingers[0] == overlay.None {
		p.Start(c)
		return
	}
	overlay.Send(c, p.Fingers[0], Stabilize{})
	overlay.Send(c, p.Fingers[0], Notify{})
	p.find(c, p.Fingers[0], c.Rand().IntN(len(p.Fingers)))
	c.SetAfter(name, stabilizePeriod)
}

func (p *peer) Message(c *actor.Context, from string, message any) {
	switch m := message.(type) {
	case Find:
		p.route(c, m)
	case Found:
		if m.Finger == 0 {
			p.considerSuccessor(c, m.Node)
		} else {
			p.Fingers[m.Finger] = m.Node
		}
		if next := m.Finger + 1; next < len(p.Fingers) && p.Fingers[next] == overlay.None {
			p.find(c, overlay.ID(from), next)
		}
	case Notify:
		switch sender, old := overlay.ID(from), p.Predecessor; {
		case old == overlay.None:
			p.Predecessor = sender
		case p.ring.Between(old, sender, p.Self):
			p.Predecessor = sender
			overlay.Send(c, old, Predecessor{sender})
		case old != sender && !p.silent:
			c.Send(from, Predecessor{old})
		}
	case Stabilize:
		if p.Predecessor != overlay.None {
			c.Send(from, Predecessor{p.Predecessor})
		}
	case Predecessor:
		p.considerSuccessor(c, m.Node)
	}
}

// route forwards a lookup to the closest finger that precedes the key.
func (p *peer) route(c *actor.Context, m Find) {
	for _, finger := range slices.Backward(p.Fingers) {
		if finger != overlay.None && p.ring.Between(p.Self, finger, m.Key) {
			overlay.Send(c, finger, m)
			return
		}
	}
	if p.Fingers[0] != overlay.None {
		overlay.Send(c, m.Origin, Found{p.Fingers[0], m.Finger})
	}
}

func (p *peer) considerSuccessor(c *actor.Context, id int) {
	if p.Fingers[0] == overlay.None || p.ring.Between(p.Self, id, p.Fingers[0]) {
		p.Fingers[0] = id
		overlay.Send(c, id, Notify{})
	}
}

// System returns a ring whose nodes join within a second.
func System(o Options) *node.System {
	n := cmp.Or(o.Nodes, 40)
	return actor.System(actor.Config{
		Name: "chord", Nodes: overlay.Names(n), Stagger: overlay.Stagger(n, startWindow),
		Messages: []any{Find{}, Found{}, Notify{}, Stabilize{}, Predecessor{}},
		New: func(name string) actor.Actor {
			return &peer{
				Self: overlay.ID(name), Predecessor: overlay.None,
				Fingers: slices.Repeat([]int{overlay.None}, max(1, bits.Len(uint(n-1)))),
				ring:    overlay.Ring(n), silent: o.SilentNotify,
			}
		},
		Goal: actor.Goal("every successor and predecessor is correct", func(p *peer) bool {
			return p.Fingers[0] == (p.Self+1)%n && p.Predecessor == (p.Self+n-1)%n
		}),
	})
}
