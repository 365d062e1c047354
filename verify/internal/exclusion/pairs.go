package exclusion

import "molly/internal/base/bitmatrix"

// MaxFacts is the largest state that a [Learner] accepts. Its work is quadratic in the state.
const MaxFacts = 384

// A pair is two literals of the state. Literal 2i means that fact i holds, and 2i+1 that it does not.
type pair struct{ a, b int }

// pairSet is a symmetric bit matrix.
type pairSet [2 * MaxFacts][2 * MaxFacts / 64]uint64

func (s *pairSet) has(p pair) bool { return s[p.a][p.b/64]>>(p.b%64)&1 == 1 }

func (s *pairSet) add(p pair) {
	s[p.a][p.b/64] |= 1 << (p.b % 64)
	s[p.b][p.a/64] |= 1 << (p.a % 64)
}

func (s *pairSet) remove(p pair) {
	s[p.a][p.b/64] &^= 1 << (p.b % 64)
	s[p.b][p.a/64] &^= 1 << (p.a % 64)
}

// implies reports whether p is the resolvent of two exclusions of the set: p.a excludes some literal,
// and p.b its negation.
func (s *pairSet) implies(p pair) bool {
	return bitmatrix.Complementary(s[p.a][:], s[p.b][:])
}

// irredundant returns a subset of the exclusions that implies all of them.
func irredundant(exclusions []pair) (kept []pair) {
	set := new(pairSet)
	for _, p := range exclusions {
		set.add(p)
	}
	for _, p := range exclusions {
		if set.implies(p) {
			set.remove(p)
		} else {
			kept = append(kept, p)
		}
	}
	return kept
}
