package eval

import (
	"slices"

	"molly/internal/base/room"
)

// small is the size up to which a tuple set uses linear search.
const small = 8

// tupleSet is a set of tuples of one arity, numbered in insertion order.
//
// Invariant: len(cols) == n·arity, and slots is nil or indexes every tuple once n > small. If the set shares its
// memory with a longer one, slots and indexes also have the later tuples of that.
type tupleSet struct {
	arity int
	n     int
	cols  []valueID
	// slots is a hash table with open addressing. The bits of an entry that could select a slot have a tuple's index
	// plus 1, or 0 if it is free. The others are those of the tuple's hash, which saves reading most other tuples.
	slots []uint32
}

func (s *tupleSet) row(i int) []valueID {
	return s.cols[i*s.arity : (i+1)*s.arity]
}

// find returns the number of tuple t, or -1.
func (s *tupleSet) find(t []valueID) int {
	i, _, _ := s.probe(t)
	return i
}

// probe is like find. For a missing tuple of a set that is not small, it also returns its slot and hash.
func (s *tupleSet) probe(t []valueID) (i int, free, hash uint32) {
	if s.n <= small {
		for i := range s.n {
			if slices.Equal(s.row(i), t) {
				return i, 0, 0
			}
		}
		return -1, 0, 0
	}
	if s.slots == nil { // see [machine.retire]
		s.rehash()
	}
	mask, hash := uint32(len(s.slots)-1), hashTuple(t)
	for free = hash & mask; s.slots[free] != 0; free = (free + 1) & mask {
		entry := s.slots[free]
		if i := int(entry&mask) - 1; (entry^hash)&^mask == 0 && i < s.n && slices.Equal(s.row(i), t) {
			return i, 0, 0
		}
	}
	return -1, free, hash
}

// add inserts t unless it is there, and returns its number.
func (s *tupleSet) add(t []valueID) (i int, added bool) {
	i, free, hash := s.probe(t)
	if i >= 0 {
		return i, false
	}
	s.cols = append(room.IfLong(s.cols, len(t)), t...)
	s.n++
	switch {
	case s.n <= small:
	case s.n == small+1 || 2*s.n > len(s.slots):
		s.rehash()
	default:
		s.slots[free] = s.entry(s.n-1, hash)
	}
	return s.n - 1, true
}

func (s *tupleSet) rehash() {
	size := 4 * small
	for size < 3*s.n {
		size *= 2
	}
	if cap(s.slots) >= size {
		s.slots = s.slots[:size]
		clear(s.slots)
	} else {
		s.slots = make([]uint32, size)
	}
	for i := range s.n {
		s.place(i)
	}
}

func (s *tupleSet) place(i int) {
	mask, hash := uint32(len(s.slots)-1), hashTuple(s.row(i))
	h := hash & mask
	for s.slots[h] != 0 {
		h = (h + 1) & mask
	}
	s.slots[h] = s.entry(i, hash)
}

func (s *tupleSet) entry(i int, hash uint32) uint32 {
	return hash&^uint32(len(s.slots)-1) | uint32(i+1)
}

// reset empties the set and keeps its memory.
func (s *tupleSet) reset() {
	s.n = 0
	s.cols = s.cols[:0]
}

func hashTuple(t []valueID) uint32 {
	h := uint64(len(t))
	for _, v := range t {
		h = mix(h, v)
	}
	return uint32(h ^ h>>32)
}

func mix(h uint64, v valueID) uint64 {
	h = (h ^ uint64(uint32(v))) * 0x9E3779B97F4A7C15
	return h ^ h>>29
}
