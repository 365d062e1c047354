package machine

import "hash/maphash"

// table is a hash table with linear probing. Unlike a map, it stores the hashes, so an insertion
// hashes its key only once, and growing reads no keys. The zero table is empty.
type table[T any] struct {
	entries []entry[T] // a power of two of them, at most half in use
	count   int
}

type entry[T any] struct {
	hash uint64
	item *T // nil if the entry is free
}

// find returns the item with a hash that equal accepts, or nil.
func (t *table[T]) find(hash uint64, equal func(*T) bool) *T {
	if t.count == 0 {
		return nil
	}
	mask := uint64(len(t.entries) - 1)
	for i := hash & mask; ; i = (i + 1) & mask {
		if e := t.entries[i]; e.item == nil || (e.hash == hash && equal(e.item)) {
			return e.item
		}
	}
}

// add inserts an item that the table lacks.
func (t *table[T]) add(hash uint64, item *T) {
	t.count++
	if old := t.entries; 2*t.count > len(old) {
		t.entries = make([]entry[T], max(256, 2*len(old)))
		for _, e := range old {
			if e.item != nil {
				t.place(e)
			}
		}
	}
	t.place(entry[T]{hash, item})
}

func (t *table[T]) place(e entry[T]) {
	mask := uint64(len(t.entries) - 1)
	i := e.hash & mask
	for t.entries[i].item != nil {
		i = (i + 1) & mask
	}
	t.entries[i] = e
}

// hashSeed affects no result, because nothing iterates over a table.
var hashSeed = maphash.MakeSeed()

// hashOf hashes a list and a number.
func hashOf[T value | *Set](list []T, number int) uint64 {
	return maphash.String(hashSeed, bytesOf(list)) + uint64(number)*multiplier
}
