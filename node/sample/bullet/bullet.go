// Package bullet implements file distribution in the style of Bullet'. RanSub gives every node a
// random subset of the others in each epoch. A node subscribes to a few of them, learns from their
// diffs which blocks they have, and requests the blocks that it lacks.
package bullet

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
	source        = 0
	blocks        = 8
	wholeFile     = uint64(1)<<blocks - 1
	blockSize     = 16 << 10
	diffSize      = 32
	window        = 1 // outstanding requests per sender
	queueLimit    = window * blockSize
	wantedSenders = 4
	maxReceivers  = 6
	refreshPeriod = 10 * time.Second
)

type (
	// Subscribe asks the receiver to become a sender.
	Subscribe struct{}
	// Accept confirms a subscription.
	Accept struct{ Have uint64 }
	// Reject declines a subscription and suggests other nodes.
	Reject struct{ Peers []int }
	// Diff advertises a bitmap of new blocks, or of all blocks on a periodic refresh.
	Diff struct{ Have uint64 }
	// Request asks for a block.
	Request struct{ Index int }
	// Block carries a block.
	Block struct{ Index int }
)

// Options configure the system.
type Options struct {
	Nodes int // default 100
	// DroppedDiff is a bug: diffs share the bounded data queue, which drops them when it is full.
	DroppedDiff bool
	// BareReject is a bug: a rejection suggests no peers, so a node that all its candidates reject
	// waits for the next epoch.
	BareReject bool
}

type sender struct {
	Node            int
	Have, Requested uint64
}

type peer struct {
	Self      int
	Have      uint64
	Senders   []sender
	Receivers []int
	Asked     []int // candidates of this epoch
	Waiting   []int // subscribers to answer once this node has a path from the source

	Epoch     int
	Collected []Subset // by child

	options Options
}

func (p *peer) Start(c *actor.Context) {
	p.Collected = make([]Subset, max(0, min(fanout, p.options.Nodes-p.firstChild())))
	if p.Self == source {
		p.Have = wholeFile
		c.SetAfter("ransub", epochPeriod)
	}
	c.SetAfter("refresh", refreshPeriod)
	p.collect(c)
}

func (p *peer) Timer(c *actor.Context, name string) {
	if name == "ransub" {
		p.distribute(c, Subset{})
		c.SetAfter(name, epochPeriod)
	} else {
		p.advertise(c, p.Have)
		c.SetAfter(name, refreshPeriod)
	}
}

func (p *peer) Message(c *actor.Context, from string, message any) {
	id := overlay.ID(from)
	switch m := message.(type) {
	case Collect:
		p.Collected[id-p.firstChild()] = Subset(m)
		p.collect(c)
	case Distribute:
		p.distribute(c, Subset(m))
		p.Asked = nil
		if id == source {
			m.Nodes = slices.Insert(m.Nodes, 0, source)
		}
		p.subscribe(c, m.Nodes, wantedSenders-len(p.Senders))
	case Subscribe:
		p.Waiting = append(p.Waiting, id)
		p.admit(c)
	case Reject:
		c.Rand().Shuffle(len(m.Peers), func(i, j int) { m.Peers[i], m.Peers[j] = m.Peers[j], m.Peers[i] })
		p.subscribe(c, m.Peers, 1)
	case Accept:
		p.request(c, id, m.Have)
		p.admit(c)
	case Diff:
		p.request(c, id, m.Have)
	case Request:
		c.SendSized(from, Block(m), blockSize, 0) // the window keeps blocks within queueLimit
	case Block:
		p.Have |= 1 << m.Index
		p.advertise(c, 1<<m.Index)
		p.request(c, id, 0)
	}
}

func (p *peer) senderIndex(id int) int {
	return slices.IndexFunc(p.Senders, func(s sender) bool { return s.Node == id })
}

// subscribe asks up to n new candidates.
func (p *peer) subscribe(c *actor.Context, candidates []int, n int) {
	for _, id := range candidates {
		known := id == p.Self || slices.Contains(p.Asked, id) || p.senderIndex(id) >= 0
		if n > 0 && !known && p.Have != wholeFile {
			overlay.Send(c, id, Subscribe{})
			p.Asked = append(p.Asked, id)
			n--
		}
	}
}

// admit answers the waiting subscribers. A node without a sender defers that, so that no part of
// the mesh is cut off from the source.
func (p *peer) admit(c *actor.Context) {
	if p.Self != source && len(p.Senders) == 0 {
		return
	}
	for _, id := range p.Waiting {
		switch {
		case slices.Contains(p.Receivers, id):
		case len(p.Receivers) < maxReceivers:
			p.Receivers = append(p.Receivers, id)
			overlay.Send(c, id, Accept{p.Have})
		case p.options.BareReject:
			overlay.Send(c, id, Reject{})
		default:
			overlay.Send(c, id, Reject{p.Receivers})
		}
	}
	p.Waiting = nil
}

func (p *peer) advertise(c *actor.Context, have uint64) {
	limit := 0
	if p.options.DroppedDiff {
		limit = queueLimit
	}
	for _, id := range p.Receivers {
		c.SendSized(c.Nodes()[id], Diff{have}, diffSize, limit)
	}
}

// request records a sender's blocks and fills its window with random missing ones.
func (p *peer) request(c *actor.Context, id int, have uint64) {
	if p.senderIndex(id) < 0 {
		p.Senders = append(p.Senders, sender{Node: id})
	}
	s := &p.Senders[p.senderIndex(id)]
	s.Have |= have
	wanted := s.Have &^ p.Have
	for _, other := range p.Senders {
		wanted &^= other.Requested
	}
	for wanted != 0 && bits.OnesCount64(s.Requested&^p.Have) < window {
		if i := c.Rand().IntN(blocks); wanted&(1<<i) != 0 {
			wanted, s.Requested = wanted&^(1<<i), s.Requested|1<<i
			overlay.Send(c, id, Request{i})
		}
	}
}

// System returns a mesh in which n0 has the file.
func System(o Options) *node.System {
	o.Nodes = cmp.Or(o.Nodes, 100)
	return actor.System(actor.Config{
		Name: "bullet", Nodes: overlay.Names(o.Nodes),
		Messages: []any{
			Collect{}, Distribute{}, Subscribe{}, Accept{}, Reject{}, Diff{}, Request{}, Block{},
		},
		New:  func(name string) actor.Actor { return &peer{Self: overlay.ID(name), options: o} },
		Goal: actor.Goal("every node has the file", func(p *peer) bool { return p.Have == wholeFile }),
	})
}
