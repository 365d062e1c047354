package explicit

import "slices"

// state is a set of true latches, by their positions in Search.latches.
type state []uint64

func newState(latches int) state { return make(state, latches/64+1) }

func (s state) has(i int) bool { return s[i>>6]>>(i&63)&1 == 1 }

func (s state) flip(i int) { s[i>>6] ^= 1 << (i & 63) }

func (s state) hash() uint32 {
	var h uint64
	for _, word := range s {
		h = (h ^ word) * 0x9E3779B97F4A7C15
		h ^= h >> 32
	}
	return uint32(h * 0x9E3779B97F4A7C15 >> 32)
}

// set numbers states in the order of their insertion. It compares whole states, so it is exact.
type set struct {
	width int // words per state
	count int
	words []uint64
	slots []slot // open addressing; the length is a power of two, and at most half are used
}

type slot struct {
	hash   uint32
	number int32 // from 1; 0 marks a free slot
}

func (t *set) at(i int) state { return t.words[i*t.width:][:t.width] }

// add returns the index of a state, and whether it is new.
func (t *set) add(s state) (index int, added bool) {
	if 2*t.count >= len(t.slots) {
		t.grow()
	}
	hash, mask := s.hash(), uint32(len(t.slots)-1)
	i := hash & mask
	for ; t.slots[i].number != 0; i = (i + 1) & mask {
		if index := int(t.slots[i].number - 1); t.slots[i].hash == hash && slices.Equal(t.at(index), s) {
			return index, false
		}
	}
	t.words = append(t.words, s...)
	t.count++
	t.slots[i] = slot{hash, int32(t.count)}
	return t.count - 1, true
}

func (t *set) grow() {
	old := t.slots
	t.slots = make([]slot, max(64, 2*len(old)))
	mask := uint32(len(t.slots) - 1)
	for _, s := range old {
		if s.number == 0 {
			continue
		}
		i := s.hash & mask
		for t.slots[i].number != 0 {
			i = (i + 1) & mask
		}
		t.slots[i] = s
	}
}
