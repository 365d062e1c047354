package lead

import (
	"context"
	"math"
	"math/bits"
	"math/rand/v2"
	"slices"

	"molly/internal/induction/sample"
	"molly/internal/induction/sentset"
)

// minimizer edits an abstract run so that a concrete run can follow it more easily.
type minimizer struct {
	*replayer
	random *rand.Rand
	best   run // nil if the first run has missed the target
	cost   int
	sentAt []int // by message: the latest move that has sent it
}

// The costs in a run. A receipt also costs the logarithm of the message's age.
const (
	moveCost  = 2
	inputCost = 2
	faultCost = 12
	// overtakenCost applies if the receiver has moved since the message was sent.
	overtakenCost = 4
)

func newMinimizer(ctx context.Context, r *replayer, moves run, random *rand.Rand) *minimizer {
	m := &minimizer{replayer: r, random: random, sentAt: make([]int, len(r.system.Latches))}
	m.try(ctx, moves, math.MaxInt)
	return m
}

// try adopts a run if it reaches the target within a cost.
func (m *minimizer) try(ctx context.Context, moves run, limit int) bool {
	cost, time, movedAt := 0, 0, make([]int, len(m.system.Allowed))
	moves = m.replay(ctx, moves, func(step move, _, result sample.Bits) {
		time++
		cost += moveCost + inputCost*len(step.inputs)*len(step.inputs)
		for _, i := range step.inputs {
			switch in := &m.system.Inputs[i]; in.Kind {
			case sentset.IsDown, sentset.Pauses:
				cost += faultCost
			case sentset.Receives:
				cost += bits.Len(uint(time - m.sentAt[in.Message]))
				if movedAt[in.Node] > m.sentAt[in.Message] {
					cost += overtakenCost
				}
			}
		}
		movedAt[max(step.node, 0)] = time
		for tuple := range result.All() {
			m.sentAt[tuple] = time
		}
	})
	if moves == nil || cost > limit || ctx.Err() != nil {
		return false
	}
	m.best, m.cost = moves, cost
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
				end, size = start, 2*size
			case size > 1:
				size = 1
			default:
				end--
			}
		}
		for at := len(m.best) - 1; at >= 0 && ctx.Err() == nil; at-- {
			for _, input := range m.best[at].inputs {
				moves := slices.Clone(m.best)
				moves[at].inputs = slices.DeleteFunc(slices.Clone(moves[at].inputs), func(i int) bool { return i == input })
				m.try(ctx, moves, m.cost)
			}
		}
	}
}

// anneal applies random edits until the context ends. It accepts some that raise the cost, so each
// call gives another run.
func (m *minimizer) anneal(ctx context.Context) {
	for ctx.Err() == nil && len(m.best) > 1 {
		last := len(m.best) - 1
		moves := slices.Clone(m.best[:last])
		for edits := 1 + m.random.IntN(2); edits > 0 && len(moves) > 0; edits-- {
			moves = m.edit(moves)
		}
		m.try(ctx, append(moves, m.best[last]), m.cost+int(m.random.ExpFloat64()))
	}
}

func (m *minimizer) edit(moves run) run {
	at := m.random.IntN(len(moves))
	end := min(at+1+m.random.IntN(1+m.random.IntN(4)), len(moves))
	switch m.random.IntN(6) {
	case 0:
		return slices.Delete(moves, at, end)
	case 1: // split a move, or drop an input
		if inputs := moves[at].inputs; len(inputs) > 0 {
			i := m.random.IntN(len(inputs))
			moves[at].inputs = slices.Concat(inputs[:i], inputs[i+1:])
			if offset := m.random.IntN(3); offset < 2 {
				return slices.Insert(moves, at+offset, move{moves[at].node, inputs[i : i+1]})
			}
		}
		return moves
	case 2:
		moves[at].inputs = m.anyInput(moves[at].node)
		return moves
	}
	block := slices.Clone(moves[at:end])
	moves = slices.Delete(moves, at, end)
	reach := 2 << m.random.IntN(4)
	return slices.Insert(moves, min(max(at-reach+m.random.IntN(2*reach+1), 0), len(moves)), block...)
}

// anyInput draws an input of a node. It skips the messages that no run has sent.
func (m *minimizer) anyInput(node int) []int {
	for range m.system.Inputs {
		i := m.random.IntN(len(m.system.Inputs))
		in := &m.system.Inputs[i]
		possible := in.Kind != sentset.Receives || m.sentAt[in.Message] > 0
		if possible && (node == sentset.Everyone || in.Node == node) {
			return []int{i}
		}
	}
	return nil
}
