package ic3

import (
	"math/bits"
	"slices"
)

// maxTracked limits the latches whose pairs are recorded, because the cost is quadratic.
const maxTracked = 2500

// pairs records which literals have held together in a state. It tracks the first maxTracked latches
// that become true.
type pairs struct {
	everTrue state
	tracked  int
	// with[l][0] has the latches that were true while literal l held, and with[l][1] those that were
	// false. They are nil unless l's latch is tracked, and exact for the tracked latches.
	with [][2]state
}

// newPairs returns the pairs of the initial state.
func newPairs(latches int) pairs {
	return pairs{everTrue: newState(latches), with: make([][2]state, 2*64*len(newState(latches)))}
}

func (p *pairs) tracks(latch int) bool { return p.with[2*latch][0] != nil }

// has reports whether two literals of tracked latches have held together.
func (p *pairs) has(a, b Literal) bool { return p.with[a][b&1][b>>7]>>(b>>1&63)&1 == 1 }

// record adds the pairs of a state, and reports whether one is new. Those of before must have been
// recorded, so a new pair has a latch that differs.
func (p *pairs) record(before, now state) (novel bool) {
	for word, values := range now {
		for first := values &^ p.everTrue[word]; first != 0; first &= first - 1 {
			p.track(64*word + bits.TrailingZeros64(first))
			novel = true
		}
	}
	for word, values := range now {
		p.everTrue[word] |= values
		for changed := before[word] ^ values; changed != 0; changed &= changed - 1 {
			l := now.literal(64*word + bits.TrailingZeros64(changed))
			if p.tracks(l.Latch()) && p.recordWith(l, now) {
				novel = true
			}
		}
	}
	return novel
}

// track begins to track a latch that was false in all recorded states.
func (p *pairs) track(latch int) {
	if p.tracked == maxTracked {
		return
	}
	p.tracked++
	words := len(p.everTrue)
	p.with[2*latch] = [2]state{make(state, words), make(state, words)}
	p.with[2*latch+1] = [2]state{slices.Clone(p.everTrue), slices.Repeat(state{^uint64(0)}, words)}
}

// recordWith adds the pairs of one literal of a state, and reports whether one is new.
func (p *pairs) recordWith(l Literal, now state) (novel bool) {
	whenTrue, whenFalse := p.with[l][0][:len(now)], p.with[l][1][:len(now)]
	for word, values := range now {
		fresh := values&^whenTrue[word] | ^values&^whenFalse[word]
		if fresh == 0 {
			continue
		}
		novel = true
		whenTrue[word] |= values
		whenFalse[word] |= ^values
		for ; fresh != 0; fresh &= fresh - 1 {
			if other := now.literal(64*word + bits.TrailingZeros64(fresh)); p.tracks(other.Latch()) {
				p.with[other][l&1][l>>7] |= 1 << (l >> 1 & 63)
			}
		}
	}
	return novel
}
