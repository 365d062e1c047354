package mutex

import (
	"math/bits"

	"molly/internal/base/bitmatrix"
)

// A bitset has one bit per tracked literal, at twice its node's slot, plus one if it is negated.
type bitset []uint64

func (s bitset) has(i int32) bool { return s[i>>6]>>(i&63)&1 == 1 }
func (s bitset) set(i int32)      { s[i>>6] |= 1 << (i & 63) }

// setSlot adds both literals of the node in a slot.
func (s bitset) setSlot(slot int) { s[slot>>5] |= 3 << (2 * slot & 63) }

func (s bitset) union(t bitset) {
	for i, w := range t[:len(s)] {
		s[i] |= w
	}
}

func (s bitset) intersect(t bitset) {
	for i, w := range t[:len(s)] {
		s[i] &= w
	}
}

func (s bitset) each(yield func(int32) bool) {
	for i, w := range s {
		for ; w != 0; w &= w - 1 {
			if !yield(int32(64*i + bits.TrailingZeros64(w))) {
				return
			}
		}
	}
}

// opposite returns the first literal of s whose negation is in t.
func (s bitset) opposite(t bitset) (int32, bool) {
	const even = 0x5555555555555555
	for i, w := range t[:len(s)] {
		w = s[i] & (w&even<<1 | w>>1&even)
		if w != 0 {
			return int32(64*i + bits.TrailingZeros64(w)), true
		}
	}
	return 0, false
}

// matrix is a square bit matrix of 64 × words rows.
type matrix struct {
	bits          []uint64
	words, stride int
}

func (m *matrix) row(i int32) bitset { return m.bits[int(i)*m.stride:][:m.words] }

// grow adds 64 empty rows and columns.
func (m *matrix) grow() {
	if m.words == m.stride {
		old := *m
		m.stride = (m.stride*3/2 + 8) | 1 // an odd stride spreads a column over the cache
		m.bits = make([]uint64, 64*m.stride*m.stride)
		for i := range int32(64 * m.words) {
			copy(m.row(i), old.row(i))
		}
	}
	clear(m.bits[64*m.words*m.stride:][:64*m.stride])
	m.words++
}

// restrict keeps the given rows and columns.
func (m *matrix) restrict(keep bitset) {
	packers, size := make([]packer, 0, len(keep)), 0
	for word, mask := range keep {
		if mask != 0 {
			packers = append(packers, newPacker(mask, word, size))
			size += bits.OnesCount64(mask)
		}
	}
	packed, rows := make(bitset, m.words+1), int32(0)
	for i := range keep.each {
		clear(packed)
		row := m.row(i)
		for k := range packers {
			if p := &packers[k]; row[p.word]&p.mask != 0 {
				word, shift := p.pack(row[p.word]), uint(p.to&63)
				packed[p.to>>6] |= word << shift
				packed[p.to>>6+1] |= word >> (64 - shift)
			}
		}
		copy(m.row(rows), packed)
		rows++
	}
	m.words = (size + 63) / 64
	clear(m.bits[size*m.stride : 64*m.words*m.stride])
}

// A packer closes the gaps between the kept bits of one word of a row. Each bit moves right by the
// number of dropped bits below it, in steps of 2, 4, 8, 16 and 32; bits are dropped in pairs.
type packer struct {
	mask     uint64
	moves    [5]uint64 // the bits that take each step
	word, to int       // the word's index, and the new position of its first kept bit
}

func newPacker(mask uint64, word, to int) packer {
	p := packer{mask: mask, word: word, to: to}
	for kept := 0; mask != 0; kept, mask = kept+1, mask&(mask-1) {
		at := bits.TrailingZeros64(mask)
		for step := range p.moves {
			if (at-kept)&(2<<step) != 0 {
				p.moves[step] |= 1 << at
				at -= 2 << step
			}
		}
	}
	return p
}

func (p *packer) pack(w uint64) uint64 {
	w &= p.mask
	w = w&^p.moves[0] | w&p.moves[0]>>2
	w = w&^p.moves[1] | w&p.moves[1]>>4
	w = w&^p.moves[2] | w&p.moves[2]>>8
	w = w&^p.moves[3] | w&p.moves[3]>>16
	return w&^p.moves[4] | w&p.moves[4]>>32
}

// transpose sets bit first+k of columns[j] to bit j of rows[k], and clears the other bits.
func transpose(columns []uint64, rows []bitset, first int) {
	const sparse = 128 // up to this many set bits per block are cheaper to move one by one
	clear(columns)
	for b := range len(columns) / 64 {
		block, count := (*[64]uint64)(columns[64*b:]), 0
		for _, row := range rows {
			count += bits.OnesCount64(row[b])
		}
		switch {
		case count > sparse:
			for k, row := range rows {
				block[first+k] = row[b]
			}
			bitmatrix.Transpose(block)
		case count > 0:
			for k, row := range rows {
				for word := row[b]; word != 0; word &= word - 1 {
					block[bits.TrailingZeros64(word)&63] |= 1 << uint(first+k)
				}
			}
		}
	}
}
