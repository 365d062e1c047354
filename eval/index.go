package eval

import "slices"

// index is a hash index on some columns of a tupleSet. Lookups extend it lazily, so it stays valid
// as the set grows.
//
// Invariant: it covers the first len(next) tuples. Tuples with equal keys are chained in increasing
// order through next. At most half of the slots have a chain.
type index struct {
	columns []int
	slots   []chain // a hash table with open addressing
	chains  int
	scans   int     // the lookups that have done without it; see [table.shouldScan]
	next    []int32 // by tuple: the next one with the same key, or -1
}

// chain has the tuples with one key. It keeps the key's hash, because reading a tuple is a cache miss.
type chain struct {
	hash  uint32
	first int32 // the index of the first tuple plus 1, or 0 if the slot is free
	last  int32
}

// lookup returns the first tuple of s whose key columns have the given values, or
// -1. The others follow through next.
func (x *index) lookup(s *tupleSet, key []valueID) int {
	if len(x.next) < s.n {
		x.extend(s)
	}
	return int(x.slot(s, key, hashTuple(key)).first) - 1
}

// slot returns the chain of a key, or else a free slot.
func (x *index) slot(s *tupleSet, key []valueID, hash uint32) *chain {
	mask := uint32(len(x.slots) - 1)
	for h := hash & mask; ; h = (h + 1) & mask {
		c := &x.slots[h]
		if c.first == 0 || (c.hash == hash && int(c.first) <= s.n && x.matches(s.row(int(c.first)-1), key)) {
			return c
		}
	}
}

func (x *index) matches(row, key []valueID) bool {
	for k, c := range x.columns {
		if row[c] != key[k] {
			return false
		}
	}
	return true
}

func (x *index) extend(s *tupleSet) {
	x.next = slices.Grow(x.next, s.n-len(x.next))
	key := make([]valueID, 0, 8)
	for i := len(x.next); i < s.n; i++ {
		if 2*x.chains >= len(x.slots) {
			x.grow()
		}
		row := s.row(i)
		key = key[:0]
		for _, c := range x.columns {
			key = append(key, row[c])
		}
		hash := hashTuple(key)
		c := x.slot(s, key, hash)
		if c.first == 0 {
			c.hash, c.first = hash, int32(i+1)
			x.chains++
		} else {
			x.next[c.last] = int32(i)
		}
		c.last, x.next = int32(i), append(x.next, -1)
	}
}

func (x *index) grow() {
	old := x.slots
	x.slots = make([]chain, max(4*small, 2*len(old)))
	mask := uint32(len(x.slots) - 1)
	for _, c := range old {
		if c.first == 0 {
			continue
		}
		h := c.hash & mask
		for x.slots[h].first != 0 {
			h = (h + 1) & mask
		}
		x.slots[h] = c
	}
}

// reset empties the index and keeps its memory.
func (x *index) reset() {
	x.chains, x.next = 0, x.next[:0]
	clear(x.slots)
}
