// Package randtree is RandTree as Go actors: peers join an overlay tree of bounded degree, rooted
// at the fittest peer. A switch enables the race of Killian et al. ("Finding latent performance
// bugs in systems implementations", 2010, figure 1): a root that is joining a fitter peer mistakes
// a third peer's join for the completion of its own. It then rejects the reply that it was waiting
// for, leaving two trees until it retries.
//
// Peers earlier in the alphabet are fitter. The timer "join" retries a join, and "recover" runs at
// a root that knows a fitter one.
package randtree

import (
	"slices"
	"time"

	"molly/node"
	"molly/node/actor"
)

// degree is the maximum number of children of a peer.
const degree = 2

// Durations in a timed simulation.
const (
	joinTimeout   = 50 * time.Millisecond
	recoveryDelay = 10 * time.Second
	startWindow   = 150 * time.Millisecond
)

// The states of a peer.
const (
	joining = "joining"
	Joined  = "joined"
)

// Join requests a position in the tree. Down is set once the request has reached the root and is
// descending.
type Join struct{ Down bool }

// Accepted makes the joining peer a child of the sender.
type Accepted struct{}

// Redirect sends the joining peer to another peer.
type Redirect struct {
	To   string
	Down bool
}

// Lead makes the joining peer the root, because it is fitter than the old root.
type Lead struct{}

// Remove asks the receiver to delete the sender from its children.
type Remove struct{}

// Peer is a member of the overlay.
type Peer struct {
	State    string
	Parent   string // "" for the root and for a joining peer
	Children []string
	Target   string // the receiver of the pending Join
	Down     bool   // the Down field of that Join
	Fitter   string // the fittest known peer, if it is another one

	race bool
}

// Start joins through the peer in the start content. The peer without one is the first root.
func (p *Peer) Start(c *actor.Context) {
	c.Content(&p.Target)
	if p.Target == "" {
		p.State = Joined
		return
	}
	p.join(c, p.Target, false)
}

// join sends a Join and sets the retry timer.
func (p *Peer) join(c *actor.Context, target string, down bool) {
	p.State, p.Parent, p.Target, p.Down = joining, "", target, down
	c.Send(target, Join{down})
	c.Reset("join", joinTimeout, 0)
}

// joined completes a join.
func (p *Peer) joined(c *actor.Context, parent string) {
	p.State, p.Parent, p.Target = Joined, parent, ""
	c.Clear("join")
}

// Timer retries a join, or makes a root join a fitter peer.
func (p *Peer) Timer(c *actor.Context, name string) {
	switch {
	case name == "join":
		p.join(c, p.Target, p.Down)
	case p.State == Joined && p.Parent == "" && p.Fitter != "":
		p.join(c, p.Fitter, false)
	}
}

// Message implements actor.Actor.
func (p *Peer) Message(c *actor.Context, from string, message any) {
	awaited := p.State == joining && p.Target == from
	switch m := message.(type) {
	case Join:
		p.handleJoin(c, from, m.Down)
	case Accepted:
		switch {
		case awaited:
			p.joined(c, from)
		case p.Parent != from:
			c.Send(from, Remove{})
		}
	case Redirect:
		if awaited {
			p.join(c, m.To, m.Down)
		}
	case Lead:
		if awaited {
			p.joined(c, "")
		}
	case Remove:
		if i := slices.Index(p.Children, from); i >= 0 {
			p.Children = slices.Delete(p.Children, i, i+1)
		}
	}
}

// handleJoin handles a Join from another peer.
func (p *Peer) handleJoin(c *actor.Context, from string, down bool) {
	switch {
	case p.State == joining && p.Target == from:
		if p.Fitter == from {
			c.Send(from, Lead{}) // the first Lead may have been lost
		}
	case p.State == joining && !p.race:
		// Ignore the request; the sender retries.
	case p.State == joining: // the race
		if p.accept(c, from) {
			p.joined(c, "")
			if p.Fitter != "" {
				c.SetAfter("recover", recoveryDelay)
			}
		}
	case p.Parent == "" && from < c.Name():
		p.Fitter = from
		c.Send(from, Lead{})
		p.join(c, from, false)
	case p.Parent != "" && !down:
		c.Send(from, Redirect{To: p.Parent})
	case !p.accept(c, from):
		c.Send(from, Redirect{To: p.Children[int(from[0])%len(p.Children)], Down: true})
	}
}

// accept adds a child if there is room.
func (p *Peer) accept(c *actor.Context, from string) bool {
	if !slices.Contains(p.Children, from) {
		if len(p.Children) == degree {
			return false
		}
		p.Children = append(p.Children, from)
	}
	c.Send(from, Accepted{})
	return true
}

// Options selects a bug.
type Options struct {
	Race bool // a Join that arrives while a peer is joining cancels its own join
}

// System returns five peers, A to E. B is the first root, and the others join through it.
func System(o Options) *node.System {
	s := actor.System(actor.Config{
		Name: "randtree", Nodes: []string{"A", "B", "C", "D", "E"},
		New:      func(string) actor.Actor { return &Peer{race: o.Race} },
		Messages: []any{Join{}, Accepted{}, Redirect{}, Lead{}, Remove{}},
		Content: func(name string) any {
			if name == "B" {
				return ""
			}
			return "B"
		},
		Stagger: []time.Duration{startWindow, 0, startWindow, startWindow, startWindow},
		Goal: &node.Goal{Text: "every peer has joined and A is the only root", Reached: func(w *node.World, i int) bool {
			p := actor.Of[*Peer](w, i)
			return p.State == Joined && (p.Parent == "") == (i == 0)
		}},
		Oracle: func() node.Oracle { return oracle{} },
	})
	s.TimedOrder = node.FIFO
	return s
}

// oracle checks that the peers form a single tree once all have joined.
type oracle struct{ node.StateInvariant }

func (oracle) Check(w *node.World, e *node.Event) *node.Violation {
	if e.Node < 0 {
		return nil
	}
	var roots []int
	names := w.System.Nodes
	for i := range names {
		if w.Status(i) != node.Up {
			return nil
		}
		p := actor.Of[*Peer](w, i)
		if p.State != Joined {
			return nil
		}
		if p.Parent == "" {
			roots = append(roots, i)
		}
	}
	if len(roots) == 2 {
		return &node.Violation{
			Fingerprint: "two trees", Nodes: roots,
			Text: "all nodes have joined, but there are two trees, rooted at " + names[roots[0]] + " and " + names[roots[1]],
		}
	}
	if len(roots) != 1 {
		return &node.Violation{Fingerprint: "no tree", Nodes: roots, Text: "all nodes have joined, but there is no unique root"}
	}
	for i := range names {
		at := i
		for range names {
			if at == roots[0] {
				break
			}
			at = slices.Index(names, actor.Of[*Peer](w, at).Parent)
		}
		if at != roots[0] {
			return &node.Violation{Fingerprint: "a cycle", Nodes: []int{i}, Text: "all nodes have joined, but " + names[i] + " is not a descendant of the root"}
		}
	}
	return nil
}
