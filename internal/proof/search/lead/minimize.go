package lead

import (
	"context"
	"math"
	"math/rand/v2"
	"slices"

	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
)

// minimizer edits an abstract run so that a concrete run can follow it more easily.
type minimizer struct {
	*appraiser
	random  *rand.Rand
	best    run // nil if the first run has missed the target
	cost    int
	repairs []repair
	rounds  []int          // by move
	inputs  map[string]int // by key
}

func newMinimizer(ctx context.Context, a *appraiser, moves run, random *rand.Rand) *minimizer {
	m := &minimizer{appraiser: a, random: random, inputs: map[string]int{}}
	for i, in := range a.system.Inputs {
		m.inputs[in.Key()] = i
	}
	m.try(ctx, moves, math.MaxInt)
	return m
}

// try adopts a run if it reaches the target within a cost.
func (m *minimizer) try(ctx context.Context, moves run, limit int) bool {
	// Most edits miss the target, and need no appraisal.
	moves = m.replay(ctx, moves, func(move, sample.Bits, sample.Bits) {})
	if moves == nil {
		return false
	}
	a := m.appraise(ctx, moves)
	if a.cost > limit || ctx.Err() != nil {
		return false
	}
	m.best, m.cost = moves, a.cost
	m.repairs, m.rounds = a.repairs, a.rounds[1:]
	return true
}

// prune removes moves and inputs for as long as that is possible. It goes backward, because a move
// can only go after those that depend on it.
func (m *minimizer) prune(ctx context.Context) {
	for before := math.MaxInt; m.cost < before; {
		before = m.cost
		for end, size := len(m.best)-1, 1; end > 0 && ctx.Err() == nil; {
			start := max(end-size, 0)
			switch {
			case m.try(ctx, slices.Concat(m.best[:start], m.best[end:]), math.MaxInt):
				end, size = min(start, len(m.best)-1), 2*size
			case size > 1:
				size = 1
			default:
				end--
			}
		}
		for at := len(m.best) - 1; at >= 0 && ctx.Err() == nil; at-- {
			at = min(at, len(m.best)-1)
			for _, input := range m.best[at].inputs {
				if at >= len(m.best) {
					break
				}
				moves := slices.Clone(m.best)
				dropped := func(i int) bool { return i == input }
				moves[at].inputs = slices.DeleteFunc(slices.Clone(moves[at].inputs), dropped)
				m.try(ctx, moves, m.cost)
			}
		}
	}
}

// anneal applies random edits for some work. At first it accepts some that raise the cost, so each
// call gives another run.
func (m *minimizer) anneal(ctx context.Context, limit meter.Work) {
	var work meter.Work
	ctx = meter.Counting(ctx, &work)
	heat := oneOf(m.random, 2.0, 4, 8)
	for work < limit && ctx.Err() == nil && len(m.best) > 1 {
		temperature := heat * float64(limit-work) / float64(limit)
		last := len(m.best) - 1
		moves, edits := slices.Clone(m.best[:last]), 1+m.random.IntN(2)
		if m.repairs != nil && m.random.IntN(4) == 0 {
			r := oneOf(m.random, m.repairs...)
			moves = slices.Insert(moves, r.at, r.move)
			edits--
		}
		for ; edits > 0 && len(moves) > 0; edits-- {
			moves = m.edit(moves)
		}
		m.try(ctx, append(moves, m.best[last]), m.cost+int(temperature*m.random.ExpFloat64()))
	}
}
