package fuzz

import (
	"math/rand/v2"

	"molly/node"
)

// lossyRuns is the odds of heavy loss: one in this many runs has it, not counting the runs with a
// bare quorum.
const lossyRuns = 4

// heavyLoss drops most messages of one class, such as those to one node, and all messages on cut
// links. With independent drops, the chance to lose every retry of a message is exponentially small.
type heavyLoss struct {
	period int // the mean number of steps between changes of the class; 0 keeps it for the whole run
	lost   func(*node.Item) bool
}

func drawHeavyLoss(r *rand.Rand, nodes int) *heavyLoss {
	return &heavyLoss{period: pick(r, 0, 16, 64), lost: drawLostClass(r, nodes)}
}

// drawLostClass returns a function that decides whether a message is lost.
func drawLostClass(r *rand.Rand, nodes int) func(*node.Item) bool {
	victim, salt := r.IntN(nodes), r.Uint64()
	half := func(feature uint64) bool { return node.Combine(salt, feature)%2 == 0 }
	return pick(r,
		func(*node.Item) bool { return r.IntN(4) > 0 },
		func(it *node.Item) bool { return it.To == victim },
		func(it *node.Item) bool { return it.From == victim },
		func(it *node.Item) bool { return half(uint64(it.From)) != half(uint64(it.To)) }, // a partition
		func(it *node.Item) bool { return half(node.HashString(it.Type)) },
	)
}

// advance sometimes ends the loss or moves it to another class, so that a run also tests recovery.
func (l *heavyLoss) advance(r *rand.Rand, nodes int) {
	switch {
	case l.period == 0 || r.IntN(l.period) > 0:
	case r.IntN(2) == 0:
		l.lost = func(*node.Item) bool { return false }
	default:
		l.lost = drawLostClass(r, nodes)
	}
}

// dropOnCutLink drops a message that a cut link holds, and reports whether there was one.
func (k *Walker) dropOnCutLink() bool {
	for _, it := range k.world.Pending() {
		if !it.Timer && k.world.IsCut(it.From, it.To) {
			k.do(node.Action{Kind: node.Drop, Item: it.ID})
			return true
		}
	}
	return false
}

// lossStreak returns the most messages that one link has dropped without a delivery in between.
func lossStreak(w *node.World) (longest int) {
	nodes := len(w.System.Nodes)
	streaks := make([]int, nodes*nodes) // by sender and receiver
	for _, e := range w.Events() {
		switch e.Kind {
		case node.Deliver:
			streaks[e.Item.From*nodes+e.Item.To] = 0
		case node.Drop:
			link := e.Item.From*nodes + e.Item.To
			streaks[link]++
			longest = max(longest, streaks[link])
		}
	}
	return longest
}
