// Package pastry implements the join and leaf set maintenance protocols of Pastry.
//
// A node is added to leaf sets only after it announces itself, so nodes that join at the same time
// get leaf sets from the wrong part of the ring. Maintenance moves them a few positions per period.
package pastry

import (
	"cmp"
	"time"

	"molly/node"
	"molly/node/actor"
	"molly/node/sample/internal/overlay"
)

// Maintenance is the period of the leaf set exchange.
const Maintenance = 20 * time.Second

const (
	leavesPerSide = 4
	startWindow   = 200 * time.Millisecond
)

type (
	// Join is routed to the member that is closest to the joining node.
	Join struct{ Node int }
	// Announce asks the receiver to add the sender to its leaf set.
	Announce struct{}
	// Pull requests the receiver's leaf set.
	Pull struct{}
	// LeafSet carries the sender's leaf set.
	LeafSet struct{ Leaves []int }
)

// Options configure the system.
type Options struct {
	Nodes int // default 40
	// SilentEviction is the bug: outside maintenance, a node does not send its leaf set to the
	// nodes that it evicts or that announce themselves.
	SilentEviction bool
}

type peer struct {
	overlay.Router
	silent bool
}

func (p *peer) Start(c *actor.Context) {
	if p.Self != 0 {
		overlay.Send(c, 0, Join{p.Self})
	}
	c.SetAfter("maintenance", Maintenance)
}

func (p *peer) Timer(c *actor.Context, name string) {
	if len(p.Leaves) == 0 {
		p.Start(c)
		return
	}
	for _, leaf := range p.Leaves {
		overlay.Send(c, leaf, Pull{})
	}
	c.SetAfter(name, Maintenance)
}

func (p *peer) Message(c *actor.Context, from string, message any) {
	sender := overlay.ID(from)
	switch m := message.(type) {
	case Join:
		if next := p.NextHop(m.Node); next != p.Self {
			overlay.Send(c, next, m)
		} else {
			overlay.Send(c, m.Node, LeafSet{p.Leaves})
		}
	case Announce:
		p.inform(c, sender)
		if added, evicted := p.Add(sender); added && evicted != overlay.None {
			p.inform(c, evicted)
		}
	case Pull:
		c.Send(from, LeafSet{p.Leaves})
		p.Add(sender)
	case LeafSet:
		added, evicted := p.Merge(append(m.Leaves, sender))
		for _, leaf := range added {
			overlay.Send(c, leaf, Announce{})
		}
		for _, leaf := range evicted {
			p.inform(c, leaf)
		}
	}
}

// inform sends the leaf set to a node that may have closer neighbors in it.
func (p *peer) inform(c *actor.Context, id int) {
	if !p.silent {
		overlay.Send(c, id, LeafSet{p.Leaves})
	}
}

// System returns a ring whose nodes join at almost the same time.
func System(o Options) *node.System {
	n := cmp.Or(o.Nodes, 40)
	return actor.System(actor.Config{
		Name: "pastry", Nodes: overlay.Names(n), Stagger: overlay.Stagger(n, startWindow),
		Messages: []any{Join{}, Announce{}, Pull{}, LeafSet{}},
		New: func(name string) actor.Actor {
			return &peer{overlay.NewRouter(overlay.ID(name), overlay.Ring(n), leavesPerSide), o.SilentEviction}
		},
		Goal: actor.Goal("every leaf set is correct", (*peer).Converged),
	})
}
