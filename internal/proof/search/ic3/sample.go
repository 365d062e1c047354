package ic3

import (
	"math/bits"
	"math/rand/v2"
	"slices"

	"molly/internal/base/bitmatrix"
)

// Samples is a set of reachable states. A state is novel if it is the first in which some pair of
// literals holds, as in width-based planning (Lipovetzky and Geffner, 2012). Runs that continue
// from novel states get far into a protocol with many phases.
type Samples struct {
	columns [][]uint64 // by latch, a bit per state; unused bits are zero, which is the initial state
	count   int
	seen    map[uint64]bool // the hashes of the states

	pairs pairs
	novel []origin

	// By lane of the simulator.
	last, next [64]state // its latest state, whose pairs are recorded; scratch
	origins    [64]int   // the novel state at which its run began
}

// origin is a novel state, with the number of runs that began in it and the novel states that they
// found.
type origin struct {
	state
	runs, finds int
}

// yield estimates the novel states per run. Its prior favors an origin that has not been tried.
func (o *origin) yield() float64 { return float64(1+2*o.finds) / float64(4+o.runs) }

// NewSamples returns the set that contains only the initial state.
func NewSamples(s *System) *Samples {
	n := len(s.Latches)
	set := &Samples{columns: make([][]uint64, n), seen: map[uint64]bool{}, pairs: newPairs(n)}
	for lane := range set.last {
		set.last[lane], set.next[lane] = newState(n), newState(n)
	}
	set.novel = []origin{{state: newState(n)}}
	set.store(newState(n))
	return set
}

// Len returns the number of states.
func (s *Samples) Len() int { return s.count }

// Novel returns the number of novel states.
func (s *Samples) Novel() int { return len(s.novel) }

// Add adds the novel states of a simulator, and those of the lanes in keep.
func (s *Samples) Add(states []uint64, keep uint64) {
	for word := range s.next[0] {
		var block [64]uint64
		copy(block[:], states[64*word:])
		bitmatrix.Transpose(&block)
		for lane, latches := range block {
			s.next[lane][word] = latches
		}
	}
	for lane, now := range s.next {
		novel := s.pairs.record(s.last[lane], now)
		if novel {
			s.novel[s.origins[lane]].finds++
			s.novel = append(s.novel, origin{state: slices.Clone(now)})
		}
		if novel || keep>>lane&1 == 1 {
			s.store(now)
		}
	}
	s.last, s.next = s.next, s.last
}

func (s *Samples) store(x state) {
	var hash uint64
	for _, word := range x {
		high, low := bits.Mul64(hash^word^0x2545F4914F6CDD1D, 0x9E3779B97F4A7C15)
		hash = high ^ low
	}
	if s.seen[hash] {
		return
	}
	s.seen[hash] = true
	if s.count%64 == 0 {
		for i := range s.columns {
			s.columns[i] = append(s.columns[i], 0)
		}
	}
	for i, word := range x {
		for ; word != 0; word &= word - 1 {
			s.columns[64*i+bits.TrailingZeros64(word)][s.count/64] |= 1 << (s.count % 64)
		}
	}
	s.count++
}

// find returns a state in the cube, or -1.
func (s *Samples) find(c Cube) int {
	for at := range (s.count + 63) / 64 {
		match := ^uint64(0)
		for _, l := range c {
			match &= s.columns[l>>1][at] ^ -uint64(l&1)
			if match == 0 {
				break
			}
		}
		if match != 0 {
			return 64*at + bits.TrailingZeros64(match)
		}
	}
	return -1
}

func (s *Samples) holds(state int, l Literal) bool {
	return s.columns[l>>1][state/64]>>(state%64)&1 != uint64(l&1)
}

// Scatter puts a novel state into each lane of a simulator: the most productive of a few random ones.
func (s *Samples) Scatter(states []uint64, random *rand.Rand) {
	const tournament = 8
	for lane := range s.last {
		best := random.IntN(len(s.novel))
		for range tournament - 1 {
			if i := random.IntN(len(s.novel)); s.novel[i].yield() > s.novel[best].yield() {
				best = i
			}
		}
		if lane%8 == 0 { // the first states are few, but have the most different futures
			best >>= random.IntN(1 + bits.Len(uint(best)))
		}
		s.origins[lane] = best
		s.novel[best].runs++
		copy(s.last[lane], s.novel[best].state)
	}
	for word := range s.last[0] {
		var block [64]uint64
		for lane := range block {
			block[lane] = s.last[lane][word]
		}
		bitmatrix.Transpose(&block)
		copy(states[64*word:], block[:])
	}
}
