package explore

import "slices"

// bits is a set of small non-negative integers.
type bits []uint64

func (b bits) has(i int) bool { return i/64 < len(b) && b[i/64]>>(i%64)&1 != 0 }

// with adds i to the set. It may modify b.
func (b bits) with(i int) bits {
	if n := i/64 + 1; n > len(b) {
		b = append(b, make(bits, n-len(b))...)
	}
	b[i/64] |= 1 << (i % 64)
	return b
}

// or returns the union of two sets. It may modify b.
func (b bits) or(c bits) bits {
	if len(c) > len(b) {
		b = append(b, make(bits, len(c)-len(b))...)
	}
	for i, w := range c {
		b[i] |= w
	}
	return b
}

func (b bits) intersects(c bits) bool {
	for i := range min(len(b), len(c)) {
		if b[i]&c[i] != 0 {
			return true
		}
	}
	return false
}

// after returns the members greater than j.
func (b bits) after(j int) bits {
	c := slices.Clone(b)
	for i := range c {
		switch {
		case i < j/64:
			c[i] = 0
		case i == j/64:
			c[i] &^= 1<<(j%64+1) - 1
		}
	}
	return c
}
