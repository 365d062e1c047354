package explicit

import "slices"

// state is a set of true latches, by their positions in Search.latches.
type state []uint64

func newState(latches int) state { return make(state, latches/64+1) }

func (s state) has(i int) bool { return s[i>>6]>>(i&63)&1 == 1 }

func (s state) flip(i int) { s[i>>6] ^= 1 << (i & 63) }

func (s state) flipAll(mask state) {
	for i := range s {
		s[i] ^= mask[i]
	}
}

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
	width  int // words per state
	count  int
	blocks [][]uint64 // of blockSize states each, so that growing copies none
	slots  []slot     // open addressing; the length is a power of two, and at most half are used

	hashes  []uint32 // scratch space for addAll
	indexes []int32
	touched uint64 // keeps the compiler from removing the early loads of addAll
}

const blockSize = 1 << 10

type slot struct {
	hash   uint32
	number int32 // from 1; 0 marks a free slot
}

func (t *set) at(i int) state {
	return t.blocks[uint(i)/blockSize][int(uint(i)%blockSize)*t.width:][:t.width]
}

func (t *set) bytes() int { return 8 * (t.count*t.width + len(t.slots)) }

// addAll adds concatenated states, and returns their indexes in a buffer that it reuses.
func (t *set) addAll(states []uint64) []int32 {
	t.hashes, t.indexes = t.hashes[:0], t.indexes[:0]
	for i := 0; i < len(states); i += t.width {
		t.hashes = append(t.hashes, state(states[i:][:t.width]).hash())
	}
	for 2*(t.count+len(t.hashes)) > len(t.slots) {
		t.grow()
	}
	// A lookup waits for memory twice. These loops have no unpredictable branch, so their loads overlap.
	for _, hash := range t.hashes {
		t.indexes = append(t.indexes, t.slots[hash&uint32(len(t.slots)-1)].number)
	}
	for i := 0; i < len(t.indexes) && t.count > 0; i++ {
		t.touched += t.at(int(max(t.indexes[i], 1) - 1))[0]
	}
	for i, hash := range t.hashes {
		t.indexes[i] = t.add(states[i*t.width:][:t.width], hash)
	}
	return t.indexes
}

func (t *set) add(s state, hash uint32) (index int32) {
	mask := uint32(len(t.slots) - 1)
	i := hash & mask
	for ; t.slots[i].number != 0; i = (i + 1) & mask {
		if index := t.slots[i].number - 1; t.slots[i].hash == hash && slices.Equal(t.at(int(index)), s) {
			return index
		}
	}
	if t.count%blockSize == 0 {
		t.blocks = append(t.blocks, make([]uint64, blockSize*t.width))
	}
	copy(t.at(t.count), s)
	t.count++
	t.slots[i] = slot{hash, int32(t.count)}
	return int32(t.count - 1)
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
