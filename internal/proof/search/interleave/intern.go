package interleave

import (
	"slices"
	"unsafe"
)

// vectors numbers vectors of one width in the order of their insertion. It compares whole vectors, so a
// collision of hashes loses none.
type vectors struct {
	width, count int
	pages        [][]int32
	// slots is a hash table with linear probing. A slot has the hash above the number plus 1, so that
	// neither a probe nor growth reads other vectors.
	slots []uint64
}

const pageSize = 1 << 10 // vectors

func (t *vectors) at(i int32) []int32 {
	return t.pages[i/pageSize][int(i%pageSize)*t.width:][:t.width]
}

func hash(v []int32) uint32 {
	const multiplier = 0x9E3779B97F4A7C15 // 2⁶⁴ divided by the golden ratio
	var h uint64
	for _, n := range v {
		h = (h ^ uint64(uint32(n))) * multiplier
		h ^= h >> 29
	}
	return uint32(h * multiplier >> 32)
}

// add returns the number of a vector, and whether it is new.
func (t *vectors) add(v []int32) (id int32, added bool) {
	if 4*t.count >= 3*len(t.slots) {
		t.grow()
	}
	h, mask := hash(v), uint32(len(t.slots)-1)
	i := h & mask
	for ; t.slots[i] != 0; i = (i + 1) & mask {
		if id := int32(t.slots[i]) - 1; uint32(t.slots[i]>>32) == h && slices.Equal(t.at(id), v) {
			return id, false
		}
	}
	if t.count%pageSize == 0 {
		t.pages = append(t.pages, make([]int32, t.width*pageSize))
	}
	id = int32(t.count)
	t.count++
	t.slots[i] = uint64(h)<<32 | uint64(t.count)
	copy(t.at(id), v)
	return id, true
}

func (t *vectors) grow() {
	old := t.slots
	t.slots = make([]uint64, max(64, 2*len(old)))
	mask := uint32(len(t.slots) - 1)
	for _, slot := range old {
		if slot == 0 {
			continue
		}
		i := uint32(slot>>32) & mask
		for t.slots[i] != 0 {
			i = (i + 1) & mask
		}
		t.slots[i] = slot
	}
}

func (t *vectors) bytes() int { return 4*t.width*t.count + 8*len(t.slots) }

// lists numbers slices by their contents. T must have no padding. The empty slice has the number 0.
type lists[T any] struct {
	ids   map[string]int32
	items [][]T
	bytes int
}

func newLists[T any]() lists[T] { return lists[T]{ids: map[string]int32{"": 0}, items: [][]T{nil}} }

// id returns the number of a slice, which it does not retain.
func (l *lists[T]) id(items []T) int32 {
	id, known := l.ids[raw(items)]
	if !known {
		id, items = int32(len(l.items)), slices.Clone(items)
		l.items, l.ids[raw(items)] = append(l.items, items), id
		l.bytes += len(raw(items)) + 80
	}
	return id
}

// raw views a slice as a string, without copying it.
func raw[T any](items []T) string {
	if len(items) == 0 {
		return ""
	}
	return unsafe.String((*byte)(unsafe.Pointer(&items[0])), len(items)*int(unsafe.Sizeof(items[0])))
}

// pair is the key of a map, which is fastest with a single word.
func pair(a, b int32) uint64 { return uint64(uint32(a))<<32 | uint64(uint32(b)) }
