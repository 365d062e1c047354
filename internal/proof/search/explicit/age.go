package explicit

import (
	"context"
	"math"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/search/ic3"
)

// ages replaces the clock, which would multiply the states by its length. The age of a state is the
// largest number of true clock latches with which it is reachable: the length of the longest path to
// it among the states in which Started holds. The clock can therefore grow after the search.
type ages struct {
	started int     // the position of Started in a state, or -1 if nothing observes the clock
	edges   []int32 // the successors of the states in which Started holds
	ends    []int32 // by state: the end of its edges

	of      []int32 // by state; nil until computeAges
	through []int32 // by state with a positive age: its predecessor on a longest path
}

// ageless is the age of a state that follows a cycle.
const ageless = math.MaxInt32

func (a *ages) tracked() bool { return a.started >= 0 }

func (a *ages) successors(i int32) []int32 {
	if i == 0 {
		return nil // all latches are false
	}
	return a.edges[a.ends[i-1]:a.ends[i]]
}

func (s *Search) aging(i int) bool { return s.ages.tracked() && s.states.at(i).has(s.ages.started) }

// computeAges removes states in topological order. Those that remain follow a cycle.
func (s *Search) computeAges(ctx context.Context) {
	a, count := &s.ages, int32(s.states.count)
	if a.of != nil {
		return
	}
	a.of, a.through = make([]int32, count), make([]int32, count)
	waiting := make([]int32, count) // the predecessors that have not been removed
	for _, to := range a.edges {
		waiting[to]++
	}
	var order []int32
	for i := range count {
		if waiting[i] == 0 {
			order = append(order, i)
		}
	}
	for i := 0; i < len(order); i++ {
		from := order[i] // ages never decrease along order, so the last predecessor is the oldest
		for _, to := range a.successors(from) {
			waiting[to]--
			if waiting[to] == 0 {
				a.of[to], a.through[to] = a.of[from]+1, from
				order = append(order, to)
			}
		}
	}
	for from := range count {
		for _, to := range a.successors(from) {
			if waiting[from] > 0 && a.of[to] != ageless {
				a.of[to], a.through[to] = ageless, from
			}
		}
	}
	meter.Charge(ctx, meter.Work(len(a.edges)/stepsPerWork))
}

// Reach returns a trace in whose last step a target holds, or nil if there is none. The search must be
// complete and cover the target, and a later clock must never make the target false. The error is
// [ErrTooLarge] or the context's.
func (s *Search) Reach(ctx context.Context, target circuit.Lit) (ic3.Trace, error) {
	if target == s.Stop {
		return nil, nil
	}
	s.computeAges(ctx)
	latches, ticks := slices.Clone(s.latches), len(s.Latches)-s.Clock
	for i := range ticks {
		latches = append(latches, s.Clock+i)
	}
	e, timed := newEvaluator(s.System, latches, []circuit.Lit{target}), newState(len(latches))
	for first := 0; first < s.states.count && ctx.Err() == nil; first += lanes {
		count := min(lanes, s.states.count-first)
		e.load(count, func(lane int) state {
			clear(timed)
			copy(timed, s.states.at(first+lane))
			for i := range min(ticks, int(s.ages.of[first+lane])) {
				timed.flip(len(s.latches) + i)
			}
			return timed
		})
		for lane := range count {
			e.choose(lane)
			if inputs := e.value(e.outputs[0]); e.full() {
				return nil, ErrTooLarge
			} else if inputs != never {
				return append(s.trace(s.longestPath(first+lane, ticks)), e.step(inputs)), nil
			}
		}
		meter.Charge(ctx, e.work()+lanes)
	}
	return nil, context.Cause(ctx)
}

// longestPath returns, backward, a path that gives a state its age. If the state is ageless, the path
// fills the clock and goes twice around a cycle, so that the ignored latches usually repeat too.
func (s *Search) longestPath(to, ticks int) []int {
	path, visits := []int{to}, map[int]int{}
	for s.ages.of[to] > 0 && (len(path) <= ticks || visits[to] < 2) {
		visits[to]++
		to = int(s.ages.through[to])
		path = append(path, to)
	}
	return path
}
