package machine

// operation identifies a computation on interned sets.
type operation struct {
	kind    uint32 // the ID of a rule, or one of the constants below
	ceiling int32  // of a bound; negative for an upper bound
	sets    [8]uint32
}

// The operations besides applying a rule.
const (
	unionOperation = 1<<31 + iota
	differenceOperation
	aggregateOperation
	lowerOperation
	upperOperation
)

// cached is the result of an operation.
type cached struct {
	operation
	result *Set
}

// cache keeps recent results. A new one replaces whichever has its slot, which is about twice as fast
// as a growing map, and rarely loses a result that is needed again.
type cache [1 << 14]cached

// multiplier spreads the bits of a hash. It is 2⁶⁴ divided by the golden ratio.
const multiplier = 0x9E3779B97F4A7C15

func (c *cache) slot(key *operation) *cached {
	h := uint64(key.kind)<<32 | uint64(uint32(key.ceiling))
	for i := 0; i < len(key.sets); i += 2 {
		h = (h*multiplier>>7 ^ uint64(key.sets[i])<<32 ^ uint64(key.sets[i+1])) * multiplier
	}
	return &c[h>>50]
}

func (s *Set) key() uint32 {
	if s == nil {
		return 0
	}
	return s.id
}
