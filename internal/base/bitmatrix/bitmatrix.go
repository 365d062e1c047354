// Package bitmatrix has the operations on bit matrices that Molly's pairwise analyses share.
package bitmatrix

// Complementary reports whether two sets of literals have a variable with opposite signs. Bits 2i and
// 2i+1 are the literals of variable i, and b must be at least as long as a.
func Complementary(a, b []uint64) bool {
	const even = 0x5555555555555555
	for i, word := range a {
		if (word&even<<1|word>>1&even)&b[i] != 0 {
			return true
		}
	}
	return false
}

// Transpose transposes a 64 × 64 bit matrix.
func Transpose(block *[64]uint64) {
	for i := range 8 {
		a, b, c, d := block[i], block[i+8], block[i+16], block[i+24]
		e, f, g, h := block[i+32], block[i+40], block[i+48], block[i+56]
		const m32, m16, m8 = 0x00000000ffffffff, 0x0000ffff0000ffff, 0x00ff00ff00ff00ff
		a, e = swap(a, e, 32, m32)
		b, f = swap(b, f, 32, m32)
		c, g = swap(c, g, 32, m32)
		d, h = swap(d, h, 32, m32)
		a, c = swap(a, c, 16, m16)
		b, d = swap(b, d, 16, m16)
		e, g = swap(e, g, 16, m16)
		f, h = swap(f, h, 16, m16)
		block[i], block[i+8] = swap(a, b, 8, m8)
		block[i+16], block[i+24] = swap(c, d, 8, m8)
		block[i+32], block[i+40] = swap(e, f, 8, m8)
		block[i+48], block[i+56] = swap(g, h, 8, m8)
	}
	for i := range 8 {
		r := (*[8]uint64)(block[8*i:])
		const m4, m2, m1 = 0x0f0f0f0f0f0f0f0f, 0x3333333333333333, 0x5555555555555555
		a, e := swap(r[0], r[4], 4, m4)
		b, f := swap(r[1], r[5], 4, m4)
		c, g := swap(r[2], r[6], 4, m4)
		d, h := swap(r[3], r[7], 4, m4)
		a, c = swap(a, c, 2, m2)
		b, d = swap(b, d, 2, m2)
		e, g = swap(e, g, 2, m2)
		f, h = swap(f, h, 2, m2)
		r[0], r[1] = swap(a, b, 1, m1)
		r[2], r[3] = swap(c, d, 1, m1)
		r[4], r[5] = swap(e, f, 1, m1)
		r[6], r[7] = swap(g, h, 1, m1)
	}
}

// swap exchanges the bits of y under the mask with those of x that are shift places higher.
func swap(x, y uint64, shift uint, mask uint64) (uint64, uint64) {
	t := (x>>shift ^ y) & mask
	return x ^ t<<shift, y ^ t
}
