package sample

import "math/bits"

// The limits of the archive. The last quarter is reserved for novel states.
const (
	maxSamples = 250_000
	maxBytes   = 160 << 20
)

// fullness returns the used percentage of the archive.
func (s *Sampler) fullness() int { return max(100*len(s.Archive)/maxSamples, s.bytes/(maxBytes/100)) }

func (s *Sampler) keep(sample *Sample) {
	const overhead = 96
	s.Archive = append(s.Archive, sample)
	s.bytes += overhead + 2*(len(sample.State)+len(sample.flips))
}

// KeepNovel archives a sample that is new with respect to some tuple.
func (s *Sampler) KeepNovel(sample *Sample, tuple uint16) {
	for len(s.novelty.samples) <= int(tuple) {
		s.novelty.samples = append(s.novelty.samples, nil)
	}
	s.novelty.samples[tuple] = append(s.novelty.samples[tuple], sample)
	s.keep(sample)
}

// Rare returns a sample from which to continue. It prefers the tuples with few novel states, and
// small states, which have more of their future left.
func (s *Sampler) Rare() *Sample {
	r, lists := &s.Random, s.novelty.samples
	if len(lists) == 0 || r.Below(16) == 0 {
		return s.Archive[0]
	}
	for range 50 {
		list, other := Pick(r, lists), Pick(r, lists)
		if len(other) > 0 && len(other) < len(list) {
			list = other
		}
		if len(list) == 0 {
			continue
		}
		best := Pick(r, list)
		for range r.Below(3) {
			if rival := Pick(r, list); len(rival.State) < len(best.State) {
				best = rival
			}
		}
		if best.State.Within(len(s.System.Latches)) {
			return best
		}
	}
	return s.Archive[0]
}

// novelty records the pairs of literals that some state has had, up to symmetry.
type novelty struct {
	// By tuple: the tuples that were present or absent when it appeared, and present when it disappeared.
	with, without, after []Bits
	samples              [][]*Sample // by the tuple whose change made them novel
}

func (n *novelty) grow(tuples int) {
	for _, rows := range []*[]Bits{&n.with, &n.without, &n.after} {
		grown := make([]Bits, tuples)
		for i := range grown {
			grown[i] = NewBits(tuples)
			if i < len(*rows) {
				copy(grown[i], (*rows)[i])
			}
		}
		*rows = grown
	}
}

// record reports whether a tuple that has just changed forms a new pair in a state.
func (n *novelty) record(y *Symmetry, tuple int, state Bits) bool {
	if !state.Has(tuple) {
		return recordPairs(y, n.after, tuple, state, 0)
	}
	present := recordPairs(y, n.with, tuple, state, 0)
	return recordPairs(y, n.without, tuple, state, ^uint64(0)) || present
}

func recordPairs(y *Symmetry, rows []Bits, tuple int, state Bits, flip uint64) (novel bool) {
	row := rows[tuple][:len(state)]
	for i, word := range state {
		for fresh := (word ^ flip) &^ row[i]; fresh != 0; fresh &= fresh - 1 {
			other := 64*i + bits.TrailingZeros64(fresh)
			row.Add(other)
			if other >= len(rows) {
				continue
			}
			novel = true
			for _, image := range y.Images[1:] {
				rows[image[tuple]].Add(int(image[other]))
			}
		}
	}
	return novel
}
