package sample

// Random is the generator SplitMix64. Unlike those of package rand, its calls are inlined, and a
// simulated step takes thousands of them.
type Random uint64

func (r *Random) next() uint64 {
	*r += 0x9e3779b97f4a7c15
	z := uint64(*r)
	z = (z ^ z>>30) * 0xbf58476d1ce4e5b9
	z = (z ^ z>>27) * 0x94d049bb133111eb
	return z ^ z>>31
}

// Below returns a number from 0 to n-1.
func (r *Random) Below(n int) int { return int(r.next() >> 32 * uint64(n) >> 32) }

// Pick returns an element of a list that is not empty.
func Pick[T any](r *Random, list []T) T { return list[r.Below(len(list))] }

// bits returns a word in which each bit is set with the probability 1/odds. odds is a power of two.
func (r *Random) bits(odds int) uint64 {
	word := r.next()
	for ; odds > 2; odds /= 2 {
		word &= r.next()
	}
	return word
}

// OneIn returns each lane with the probability 1/odds, which is a power of two.
func (r *Random) OneIn(odds int) Lanes {
	lanes := AllLanes
	for ; odds > 1; odds /= 2 {
		lanes = lanes.And(Lanes{r.next(), r.next(), r.next(), r.next()})
	}
	return lanes
}
