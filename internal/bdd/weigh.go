package bdd

import (
	"context"
)

// weights defines the arithmetic of a weighted model count over values of type T. times multiplies
// by the weight of an outcome, and may modify its first argument only if inPlace is set. add may
// always modify its first argument.
type weights[T any] struct {
	times func(weight T, f *outcome, inPlace bool) T
	add   func(sum, weight T) T
	bytes func(T) int // estimates the memory use of a weight
}

// A state of the counting pass is the residual function after the steps so far, with the status
// vector of the nodes and input groups.
type state struct {
	residual edge
	vector   int
	deferred int // the sum of outcome.deferred
}

// bytesPerNode is the memory use of a BDD node, including the hash tables. The weights of a
// counting pass are limited to a quarter of the largest diagram's memory, because the pass holds
// up to three times as much while it advances by a step.
const bytesPerNode = 70

// bytesPerState is the memory use of a state of the counting pass, without its weight's digits.
const bytesPerState = 150

// pass sums the weights of all scenarios in which the function is true, from the top of the diagram
// down, and returns the final states. The steps must cover all variables of the function.
func pass[T any](ctx context.Context, c *Compiled, steps []step, start T, w weights[T]) (*frontier[T], error) {
	s := &frontier[T]{weights: w, number: map[state]int{}, vectors: newStatusTable(c.encoding.spec, len(c.encoding.names), c.encoding.entities)}
	if c.root != no {
		s.reach(state{residual: c.root}, start)
	}
	limit := max(1<<20, c.options.MaxNodes/4*bytesPerNode)
	for _, step := range steps {
		if err := context.Cause(ctx); err != nil {
			return nil, err
		}
		states, weight := s.states, s.weight
		s.states, s.weight = nil, nil
		clear(s.number)
		size := 0
		for i, st := range states {
			size += w.bytes(weight[i])
			if size > limit {
				return nil, &TooLargeError{"bytes of weights to count with", limit, step.first, c.encoding.levels, "choices"}
			}
			if i%1024 == 1023 && context.Cause(ctx) != nil {
				return nil, context.Cause(ctx)
			}
			outcomes := step.outcomes[s.vectors.of(st.vector, step.entity)]
			for k, f := range outcomes {
				left := step.follow(c.diagram, st.residual, f)
				after := s.vectors.with(st.vector, step.entity, f.after)
				if left != no && after != impossible {
					s.reach(state{left, after, st.deferred + f.deferred}, w.times(weight[i], f, k == len(outcomes)-1))
				}
			}
		}
	}
	return s, nil
}

// frontier holds the states that the steps so far lead to, in the order of discovery.
type frontier[T any] struct {
	weights[T]
	vectors *statusTable
	states  []state
	weight  []T
	number  map[state]int
}

// reach adds weight to a state, and inserts the state if it is new.
func (s *frontier[T]) reach(st state, weight T) {
	if i, known := s.number[st]; known {
		s.weight[i] = s.add(s.weight[i], weight)
		return
	}
	s.number[st] = len(s.states)
	s.states = append(s.states, st)
	s.weight = append(s.weight, weight)
}
