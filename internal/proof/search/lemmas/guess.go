package lemmas

import (
	"math"
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
)

// guesser finds a small cube that holds in a counterexample to induction, but in no sample.
type guesser struct {
	*evidence
	row sample.Bits // the patterns of the counterexample

	best  cube
	score float64
}

// guess takes a cube of the counterexample that no sample satisfies, with its rarest literals first.
func (e *evidence) guess(row sample.Bits, cause cube) cube {
	const covers, maxAnchors, short = 3, 12, 2
	g := &guesser{evidence: e, row: row}
	g.offer(g.shrink(cause))
	for i := 0; i < min(covers, len(cause)) && len(g.best) > short; i++ {
		g.offer(g.cover(cause, cause[i]))
	}
	if len(g.best) > short {
		// The real reason may involve a tuple that the step does not read.
		anchors := slices.Clone(g.best)
		for _, l := range cause {
			if len(anchors) < maxAnchors && !slices.Contains(anchors, l) {
				anchors = append(anchors, l)
			}
		}
		for _, anchor := range anchors {
			if other, found := g.complete(cube{anchor}, slices.Clone(e.vocabulary.local), nil); found {
				g.offer(cube{anchor, other})
			}
		}
	}
	return g.weaken(g.shrink(g.best))
}

// offer keeps the cube whose absence from the samples is least likely to be chance. The evidence
// for it is the fewest samples that would satisfy it if one literal were independent of the others.
// Each literal, and each node beyond the first, divides that by e.
func (g *guesser) offer(c cube) {
	score, nodes := math.Inf(1), uint64(0)
	for i, l := range c {
		score = min(score, float64(g.weight(l))/float64(len(g.rows))*float64(2*g.count(c.without(i))+1))
		nodes |= g.vocabulary.patterns[l.pattern()].nodes
	}
	for range len(c) + max(bits.OnesCount64(nodes)-1, 0) {
		score /= math.E
	}
	// In a large group, each symmetric name multiplies the cubes of the lemma, and is seldom its real reason.
	for i := 0; g.symmetry.Swaps != nil && i < g.symmetricNames(c); i++ {
		score /= 4
	}
	if g.best == nil || score > g.score {
		g.best, g.score = c, score
	}
}

// symmetricNames counts the distinct values of a cube that some renaming moves.
func (g *guesser) symmetricNames(c cube) int {
	var names []datalog.Value
	for _, l := range c {
		for _, v := range g.vocabulary.patterns[l.pattern()].Args {
			if g.symmetry.Moves(v) && !slices.Contains(names, v) {
				names = append(names, v)
			}
		}
	}
	return len(names)
}

// shrink drops the literals that are not needed, beginning with the rarest.
func (g *guesser) shrink(c cube) cube {
	c = g.rarestFirst(c)
	for i := 0; i < len(c); {
		if rest := c.without(i); g.witness(rest) == unseen {
			c = rest
		} else {
			i++
		}
	}
	return c
}

// cover begins with one literal, and greedily adds those that exclude the most samples.
func (g *guesser) cover(cause cube, first literal) cube {
	const voters = 200
	c := cube{first}
	for g.witness(c) != unseen {
		if len(c) > len(cause) { // a witness of an earlier cube was a new image of a sample, and satisfies the cause
			return cause
		}
		left := slices.Collect(g.matches(&g.hot, c, 0, voters))
		best, fewest := first, len(left)
		for _, l := range cause {
			n, column := 0, g.hot.columns[l.pattern()]
			for _, i := range left {
				n += int(column[i>>6]>>(i&63)^uint64(l)) & 1
			}
			if n <= fewest {
				best, fewest = l, n
			}
		}
		g.work += meter.Work(len(cause)*len(left)) / 32
		c = c.with(best)
	}
	return g.shrink(c)
}

// weaken replaces each literal by the most frequent one that it seems to imply, so that the lemma
// excludes more states. That is one of the same relation or, for the state of a node, a message or a
// ghost, which outlast the state.
func (g *guesser) weaken(c cube) cube {
	const voters = 30
	for i, old := range c {
		candidates, from := slices.Clone(g.vocabulary.local), &g.vocabulary.patterns[old.pattern()]
		for s := range g.matches(&g.hot, cube{old}, 0, voters) {
			g.keepAgreeing(candidates, s, true)
		}
		least := g.weight(old)
		if !g.vocabulary.local.Has(old.pattern()) {
			least -= weightUnit
		}
		for p := range candidates.All() {
			to := &g.vocabulary.patterns[p]
			related := (from.nodes != 0 && to.nodes == 0) || to.family == from.family
			if !related || g.weight(g.literal(p)) <= least {
				candidates[p/64] &^= 1 << (p % 64)
			}
		}
		if weaker, found := g.complete(c.without(i), candidates, cube{old}); found {
			c[i] = weaker
		}
	}
	return c
}

// literal returns the literal of a pattern that holds in the counterexample.
func (g *guesser) literal(p int) literal {
	if g.row.Has(p) {
		return literal(2 * p)
	}
	return literal(2*p + 1)
}

// keepAgreeing keeps the patterns on which a hot sample agrees with the counterexample, or disagrees.
func (g *guesser) keepAgreeing(patterns sample.Bits, hot int, agree bool) (some bool) {
	var flip, union uint64
	if agree {
		flip = math.MaxUint64
	}
	own := g.row[:len(patterns)]
	for i, word := range g.rows[hot][:len(patterns)] {
		patterns[i] &= word ^ own[i] ^ flip
		union |= patterns[i]
	}
	g.work += meter.Work(1 + len(patterns)/32)
	return union != 0
}

// complete returns the most frequent literal of some candidates with which no sample satisfies a
// cube. If there is a premise, each hot sample that satisfies it must satisfy that literal.
func (g *guesser) complete(c cube, candidates sample.Bits, premise cube) (_ literal, found bool) {
	const voters = 60
	for s := range g.matches(&g.hot, c, 0, voters) {
		if !g.keepAgreeing(candidates, s, false) {
			return 0, false
		}
	}
	for {
		best, heaviest := literal(0), int64(-1)
		for p := range candidates.All() {
			if weight := g.weight(g.literal(p)); weight > heaviest {
				best, heaviest = g.literal(p), weight
			}
		}
		if heaviest < 0 {
			return 0, false
		}
		// A sample that rules out the best candidate usually rules out many others.
		var exceptions []int
		if premise != nil {
			exceptions = slices.Collect(g.matches(&g.hot, premise.with(best^1), 0, 1))
		}
		if exceptions != nil {
			g.keepAgreeing(candidates, exceptions[0], true)
		} else if s := g.witness(c.with(best)); s != unseen {
			g.keepAgreeing(candidates, s, false)
		} else {
			return best, true
		}
	}
}
