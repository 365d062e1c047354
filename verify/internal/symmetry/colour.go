package symmetry

import "slices"

// colouring gives each node a colour: a hash of its occurrences in the program. Colours do not
// depend on node names or indices, so symmetries preserve them.
type colouring []uint64

// refine runs colour refinement until the number of colours stops growing.
func (s *search) refine(c colouring) colouring {
	count := c.distinct()
	for count < len(c) {
		next := s.recolour(c)
		if n := next.distinct(); n > count {
			c, count = next, n
			continue
		}
		break
	}
	return c
}

func (c colouring) distinct() int {
	sorted := slices.Clone(c)
	slices.Sort(sorted)
	return len(slices.Compact(sorted))
}

// recolour is one refinement round: it hashes each node's colour with those of the clauses that
// mention it. The hashes are summed, so their order does not matter.
func (s *search) recolour(c colouring) colouring {
	s.work -= s.size
	sums := make(colouring, len(c))
	for _, cl := range s.clauses {
		whole := uint64(0)
		for i, l := range cl.literals {
			s.hashes[i] = l.hash(c)
			if i == 0 {
				whole = mix(7, s.hashes[0])
			} else {
				whole += mix(8, s.hashes[i])
			}
		}
		for i, l := range cl.literals {
			for position, n := range l.nodes {
				h := mix(whole, s.hashes[i])
				if i == 0 {
					h = mix(h, 9)
				}
				sums[n] += mix(h, uint64(position))
			}
		}
	}
	for n := range sums {
		sums[n] = mix(c[n], sums[n])
	}
	return sums
}

func (l literal) hash(c colouring) uint64 {
	h := l.shape
	for _, n := range l.nodes {
		h = mix(h, c[n])
	}
	return h
}

// mark individualizes a node: it gets a unique colour that depends only on its old colour and the
// number of earlier marks.
func (c colouring) mark(node, marks int) colouring {
	marked := slices.Clone(c)
	marked[node] = mix(mix(c[node], 11), uint64(marks))
	return marked
}

// sameColours reports whether two colourings are equal as multisets.
func sameColours(c, d colouring) bool {
	c, d = slices.Clone(c), slices.Clone(d)
	slices.Sort(c)
	slices.Sort(d)
	return slices.Equal(c, d)
}
