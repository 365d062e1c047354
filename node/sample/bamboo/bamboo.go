// Package bamboo implements the join and leaf set protocols of Bamboo. A node pushes its leaf set
// to each new neighbor, which replies with any nodes that are missing from it. A periodic exchange
// with one random neighbor repairs the remaining errors.
package bamboo

import (
	"cmp"
	"slices"
	"time"

	"molly/node"
	"molly/node/actor"
	"molly/node/sample/internal/overlay"
)

const (
	exchangePeriod = 4 * time.Second
	leavesPerSide  = 3
	startWindow    = 500 * time.Millisecond
)

type (
	// Join is routed to the member that is closest to the joining node.
	Join struct{ Node int }
	// JoinReply carries that member's leaf set.
	JoinReply struct{ Leaves []int }
	// Push carries the sender's leaf set.
	Push struct {
		Leaves   []int
		Periodic bool
	}
	// Correction lists nodes that belong in the receiver's leaf set.
	Correction struct{ Nodes []int }
)

// Options configure the system.
type Options struct {
	Nodes int // default 20
	// Boundary is a bug: a correction is checked against the leaf set's range after the range was
	// updated, so a new outermost neighbor is not contacted.
	Boundary bool
	// StaleNeighbor is a bug: a leaf set that became stale during a join is not corrected.
	StaleNeighbor bool
}

type peer struct {
	overlay.Router
	options Options
}

func (p *peer) Start(c *actor.Context) {
	if p.Self != 0 {
		overlay.Send(c, 0, Join{p.Self})
	}
	c.SetAfter("exchange", exchangePeriod)
}

func (p *peer) Timer(c *actor.Context, name string) {
	if len(p.Leaves) == 0 {
		p.Start(c)
		return
	}
	overlay.Send(c, p.Leaves[c.Rand().IntN(len(p.Leaves))], Push{p.Leaves, true})
	c.SetAfter(name, exchangePeriod)
}

func (p *peer) Message(c *actor.Context, from string, message any) {
	sender := overlay.ID(from)
	switch m := message.(type) {
	case Join:
		if next := p.NextHop(m.Node); next != p.Self {
			overlay.Send(c, next, m)
		} else {
			overlay.Send(c, m.Node, JoinReply{p.Leaves})
		}
	case JoinReply:
		added, _ := p.Merge(append(m.Leaves, sender))
		p.push(c, added)
	case Push:
		theirs := p.options.router(sender)
		theirs.Leaves = m.Leaves
		missing, _ := theirs.Merge(p.Leaves)
		if len(missing) > 0 && (m.Periodic || !p.options.StaleNeighbor) {
			c.Send(from, Correction{missing})
		}
		p.Add(sender)
	case Correction:
		added, _ := p.Merge(m.Nodes)
		if p.options.Boundary {
			added = slices.DeleteFunc(added, func(id int) bool { return !p.Inside(id) })
		}
		p.push(c, added)
	}
}

func (p *peer) push(c *actor.Context, neighbors []int) {
	for _, id := range neighbors {
		overlay.Send(c, id, Push{Leaves: p.Leaves})
	}
}

func (o Options) router(id int) overlay.Router {
	return overlay.NewRouter(id, overlay.Ring(o.Nodes), leavesPerSide)
}

// System returns a ring whose nodes join within half a second.
func System(o Options) *node.System {
	o.Nodes = cmp.Or(o.Nodes, 20)
	return actor.System(actor.Config{
		Name: "bamboo", Nodes: overlay.Names(o.Nodes), Stagger: overlay.Stagger(o.Nodes, startWindow),
		Messages: []any{Join{}, JoinReply{}, Push{}, Correction{}},
		New:      func(name string) actor.Actor { return &peer{o.router(overlay.ID(name)), o} },
		Goal:     actor.Goal("every leaf set is correct", (*peer).Converged),
	})
}
