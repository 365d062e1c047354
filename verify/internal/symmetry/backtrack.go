package symmetry

import "slices"

import "molly/internal/base/unionfind"

// stabilizers extends the generators to a strong generating set (Schreier-Sims). For each node,
// last first, it adds symmetries that fix all earlier nodes and map it to each possible image.
//
// If the work limit is exceeded, it discards the additions: the transpositions within classes still
// generate a group.
func (s *search) stabilizers(g *Group, colours colouring) {
	if s.settled(g, colours) {
		g.complete = true
		return
	}
	transpositions := len(g.generators)
	chain := []colouring{colours} // chain[i] is the colouring with the first i nodes individualized
	for i := range s.nodes {
		chain = append(chain, s.refine(chain[i].mark(i, i)))
	}
	for i := range slices.Backward(s.nodes) {
		orbit := unionfind.Sets[int]{}
		for _, image := range g.generators {
			if fixes(image, i) {
				mergeOrbits(orbit, image)
			}
		}
		for j := i + 1; j < len(s.nodes) && s.work > 0; j++ {
			if chain[i][j] != chain[i][i] || orbit.Find(j) == orbit.Find(i) {
				continue
			}
			if image := s.extend(chain[i+1], s.refine(chain[i].mark(j, i)), i+1); image != nil {
				g.generators = append(g.generators, image)
				mergeOrbits(orbit, image)
			}
		}
	}
	g.complete = s.work > 0
	if !g.complete {
		g.generators = g.generators[:transpositions]
	}
}

// settled reports whether the nodes of each colour are already known to be interchangeable.
func (s *search) settled(g *Group, colours colouring) bool {
	first := map[uint64]int{}
	for n, c := range colours {
		if _, seen := first[c]; !seen {
			first[c] = n
		}
		if g.class[n] != first[c] {
			return false
		}
	}
	return true
}

// extend searches for a symmetry that maps the colouring from onto the colouring to. marks is the
// number of nodes individualized in both.
func (s *search) extend(from, to colouring, marks int) []int {
	if s.work <= 0 || !sameColours(from, to) {
		return nil
	}
	n := firstShared(from)
	if n < 0 {
		image := make([]int, len(from))
		at := make(map[uint64]int, len(to))
		for m, c := range to {
			at[c] = m
		}
		for m, c := range from {
			image[m] = at[c]
		}
		s.work -= s.size
		if s.verify.same(image) {
			return image
		}
		return nil
	}
	marked := s.refine(from.mark(n, marks))
	for m, c := range to {
		if c != from[n] {
			continue
		}
		if image := s.extend(marked, s.refine(to.mark(m, marks)), marks+1); image != nil {
			return image
		}
	}
	return nil
}

// firstShared returns the first node that shares its colour, or -1.
func firstShared(c colouring) int {
	count := make(map[uint64]int, len(c))
	for _, colour := range c {
		count[colour]++
	}
	for n, colour := range c {
		if count[colour] > 1 {
			return n
		}
	}
	return -1
}
