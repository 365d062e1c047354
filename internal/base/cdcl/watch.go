package cdcl

import "molly/internal/base/room"

// watches lists, for each literal, the clauses to visit when it becomes false.
//
// Propagation mostly waits for memory, so each literal has one block of the pool, which usually
// fits a cache line. The other literals of its binary clauses grow downward from the block's
// header; those clauses are stored nowhere else. The watches of longer clauses grow upward.
type watches struct {
	blocks []uint32 // by literal: the offset of its header
	pool   []uint32
}

// The header of a block, in words. A watch has two words: a literal that satisfies the clause if
// it is true (the blocker), and the clause.
const (
	binarySize = iota
	binaryRoom
	watchSize
	watchRoom
	blockHeader
)

// emptyBlock is shared by the literals that have no clause yet. The words around it are for prefetch.
const emptyBlock = 2

func emptyPool(buffer []uint32) []uint32 {
	return append(buffer[:0], make([]uint32, emptyBlock+blockHeader+2)...)
}

func (w *watches) binaries(l lit) []lit {
	at := w.blocks[l]
	return w.pool[at-w.pool[at+binarySize] : at]
}

// addBinary records that other must be true if l is false.
func (w *watches) addBinary(l, other lit) {
	at := w.blocks[l]
	if size := w.pool[at+binarySize]; size == w.pool[at+binaryRoom] {
		at = w.move(l, max(3, 2*size), max(2, w.pool[at+watchRoom]))
	}
	w.pool[at+binarySize]++
	w.pool[at-w.pool[at+binarySize]] = other
}

func (w *watches) watch(l, blocker lit, c clause) {
	at := w.blocks[l]
	size := w.pool[at+watchSize]
	if size == w.pool[at+watchRoom] {
		at = w.move(l, max(1, w.pool[at+binaryRoom]), max(4, 2*size))
	}
	w.pool[at+blockHeader+size], w.pool[at+blockHeader+size+1] = blocker, uint32(c)
	w.pool[at+watchSize] = size + 2
}

// allocate returns the header of a new, empty block.
func (w *watches) allocate(binaries, watches uint32) uint32 {
	start, size := len(w.pool), int(binaries+blockHeader+watches)
	if uint64(start)+uint64(size) >= 1<<31 {
		panic("cdcl: more than 8 GiB of watches")
	}
	w.pool = room.For(w.pool, size)[:start+size]
	at := uint32(start) + binaries
	*(*[blockHeader]uint32)(w.pool[at:]) = [...]uint32{binaryRoom: binaries, watchRoom: watches}
	return at
}

// move copies the block of a literal to a larger one.
func (w *watches) move(l lit, binaries, watches uint32) uint32 {
	from, to := w.blocks[l], w.allocate(binaries, watches)
	below, above := w.pool[from+binarySize], w.pool[from+watchSize]
	copy(w.pool[to-below:], w.pool[from-below:from+blockHeader+above])
	w.pool[to+binaryRoom], w.pool[to+watchRoom], w.blocks[l] = binaries, watches, to
	return to
}
