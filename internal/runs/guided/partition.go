package guided

import (
	"slices"

	"molly/internal/runs/rounds"
)

// partition selects the links whose messages have faults.
type partition struct {
	shape shape
	seed  uint64
}

type shape int

const (
	whole shape = iota
	oneIsolated
	twoIsolated // together
	twoSides
	anyLinks    // each direction by itself
	bareQuorums // most broadcasts miss one receiver, so that quorums overlap as little as possible
)

func (a *adversary) drawPartition(shapes ...shape) partition {
	if a.chance(a.bareShare) {
		return partition{bareQuorums, a.random.Uint64()}
	}
	return partition{oneOf(a.random, shapes...), a.random.Uint64()}
}

// split cuts the links of a partition, and heals the others.
func (a *adversary) split(p partition) {
	a.partition = p
	if p.shape == bareQuorums {
		clear(a.broadcasts)
		return
	}
	bits := func(n int) int { return int(rounds.Mix(rounds.Mix(p.seed, uint64(n)), 0) >> 33) }
	isolated := func(n int) int { return a.links[bits(n)%len(a.links)][0] }
	inside := func(node int) bool {
		if p.shape == twoSides {
			return bits(node)%2 == 0
		}
		return p.shape == whole || node == isolated(0) || (p.shape == twoIsolated && node == isolated(1))
	}
	for i, link := range a.links {
		from, to := link[0], link[1]
		cut := inside(from) != inside(to)
		if p.shape == anyLinks {
			cut = bits(i)%2 == 0
		}
		a.cut[from*len(a.engine.Nodes)+to] = cut
	}
}

// separates reports whether the partition stops a message. If that is nil, it stands for the latest
// one on the link.
func (a *adversary) separates(s *rounds.State, from, to int, m *rounds.Message) bool {
	if a.partition.shape != bareQuorums {
		return a.cut[from*len(a.engine.Nodes)+to]
	}
	for _, t := range slices.Backward(s.Flight) {
		if m == nil && t.From == from && t.To == to {
			m = t.Message
		}
	}
	return m != nil && a.missed(s, m)&(1<<to) != 0
}

// missed returns the nodes that do not get the broadcast to which a message belongs, as a bit set.
// They do not get its retransmissions either.
func (a *adversary) missed(s *rounds.State, m *rounds.Message) (nodes uint64) {
	broadcastOf := func(m *rounds.Message) uint64 {
		return rounds.Mix(rounds.Mix(a.partition.seed, uint64(m.From)), uint64(m.Bag.Entries[0].Relation))
	}
	broadcast := broadcastOf(m)
	if nodes, decided := a.broadcasts[broadcast]; decided {
		return nodes
	}
	var receivers, highest uint64
	for _, t := range s.Flight {
		if t.From != m.From || broadcastOf(t.Message) != broadcast || !a.engine.Lossy(t.From, t.To) {
			continue
		}
		receivers |= 1 << t.To
		if lot := rounds.Mix(broadcast, uint64(t.To)); lot > highest {
			highest, nodes = lot, 1<<t.To
		}
	}
	if receivers == nodes { // it is no broadcast
		return 0
	}
	switch broadcast % 8 {
	case 0: // it reaches all
		nodes = 0
	case 1: // it reaches only one
		nodes = receivers &^ nodes
	}
	a.broadcasts[broadcast] = nodes
	return nodes
}
