// Package explicit decides reachability in a sequential circuit by a breadth-first search of its
// states. It complements IC3, which is slow if the invariant has no short form as clauses.
//
// The search does not enumerate inputs. It computes the next state as a function of them
// (evaluator.go), and then visits each value of that function once.
package explicit

import (
	"errors"
	"slices"

	"molly/circuit"
	"molly/internal/base/meter"
	"molly/verify/prove/internal/ic3"
)

const (
	maxBytes      = 640 << 20 // of states and edges; growing slices and garbage take up to twice as much again
	maxSuccessors = 1 << 13   // of one state
	stepsPerWork  = 5         // converts the steps of an evaluator to meter.Work
)

// ErrTooLarge means that a search has exceeded its limits.
var ErrTooLarge = errors.New("there are too many states to enumerate")

// Problem selects the part of a system to search.
type Problem struct {
	*ic3.System
	// Stop ends the search as soon as it can hold.
	Stop circuit.Lit
	// Observed has conditions that [Search.Reach] will be asked about. The search ignores the latches
	// that influence neither them nor Stop.
	Observed []circuit.Lit
	// The latches from the index Clock on form a shift register that counts the steps since the latch
	// Started became true, which it then stays. They are not stored; see age.go. Stop and the other
	// latches must not depend on them.
	Clock   int
	Started circuit.Lit
}

// Search is a search in progress.
type Search struct {
	Problem
	// Stopped is a shortest trace in whose last step Stop holds, once the search has found one.
	Stopped ic3.Trace

	latches  []int      // those that are stored
	round    *evaluator // of the next value of each, then Enabled and Stop
	states   set
	parents  []int32 // by state: its predecessor on a shortest path
	expanded int     // the successors of the states before this one are known
	ages     ages

	next    state     // scratch for successors
	varying []varying // likewise
}

// varying is a set of latches whose next values are the same function of the inputs, or its complement.
type varying struct {
	when    function
	latches []int
}

// New returns a search that has found only the initial state.
func New(p Problem) *Search {
	s := &Search{Problem: p, parents: []int32{0}}
	var outputs []circuit.Lit
	timed := false
	for _, i := range p.influencing(append(slices.Clip(p.Observed), p.Stop)...) {
		timed = timed || i >= p.Clock
		if i < p.Clock {
			s.latches = append(s.latches, i)
			outputs = append(outputs, p.Latches[i].Next)
		}
	}
	s.ages.started = slices.IndexFunc(s.latches, func(i int) bool { return timed && p.Latches[i].Lit == p.Started })
	s.round = newEvaluator(p.System, s.latches, append(outputs, p.Enabled, p.Stop))
	s.next = newState(len(s.latches))
	s.states.width = len(s.next)
	s.states.add(s.next)
	return s
}

func (p Problem) influencing(roots ...circuit.Lit) (latches []int) {
	marked := p.Influence(roots...)
	for i, l := range p.Latches {
		if marked[l.Lit.Node()] {
			latches = append(latches, i)
		}
	}
	return latches
}

// Covers reports whether the search tracks all latches that influence a condition.
func (s *Search) Covers(target circuit.Lit) bool {
	return !slices.ContainsFunc(s.influencing(target), func(i int) bool {
		_, stored := slices.BinarySearch(s.latches, i)
		return !stored && (i < s.Clock || !s.ages.tracked())
	})
}

// States returns the number of states found, and of those whose successors are known.
func (s *Search) States() (found, expanded int) { return s.states.count, s.expanded }

// Complete reports whether all states have been found, and Stop holds in none.
func (s *Search) Complete() bool { return s.expanded == s.states.count }

// Advance expands a few states and returns the work done. It must not be called again once the
// search is complete, has stopped or has returned [ErrTooLarge].
func (s *Search) Advance() (meter.Work, error) {
	const turn = stepsPerWork * int(meter.Second) / 500
	e, first := s.round, s.expanded
	count := min(lanes, s.states.count-first)
	e.load(count, func(lane int) state { return s.states.at(first + lane) })
	for lane, limit := 0, 2*e.steps+turn; lane < count && e.steps < limit; lane++ {
		e.choose(lane)
		if stop := e.value(e.outputs[len(s.latches)+1]); stop != never && !e.full() {
			last := e.step(stop)
			s.Stopped = append(s.trace([]int{s.expanded}), last)
			break
		}
		if !s.expand() {
			return e.work(), ErrTooLarge
		}
	}
	return e.work(), nil
}

// work returns the work since the last call.
func (e *evaluator) work() meter.Work {
	steps := e.steps
	e.steps = 0
	return meter.Work(1 + steps/stepsPerWork)
}

// expand adds the successors of the selected state, and reports whether they fit the limits.
func (s *Search) expand() bool {
	const lookupCost = 8
	aging, count := s.aging(s.expanded), 0
	s.successors(func(next state) bool {
		index, added := s.states.add(next)
		if added {
			s.parents = append(s.parents, int32(s.expanded))
		}
		if aging {
			s.ages.edges = append(s.ages.edges, int32(index))
		}
		count++
		return count <= maxSuccessors
	})
	s.round.steps += count * (lookupCost + len(s.next)/2)
	bytes := 8*(len(s.states.words)+len(s.states.slots)) + 4*len(s.ages.edges) + 8*s.states.count
	if count > maxSuccessors || bytes > maxBytes || s.round.full() {
		return false
	}
	s.ages.ends = append(s.ages.ends, int32(len(s.ages.edges)))
	s.expanded++
	return true
}

// successors yields each successor of the selected state once, in a buffer that it reuses.
func (s *Search) successors(yield func(state) bool) {
	e := s.round
	clear(s.next)
	s.varying = s.varying[:0]
	for i, output := range e.outputs[:len(s.latches)] {
		if e.forced[output^1]&e.lane != 0 {
			continue // by far the most common case
		}
		// next starts as the successor in which no latch's varying.when holds.
		f := e.value(output)
		if f&1 == 0 {
			s.next.flip(i)
		}
		if f > never {
			s.vary(i, f|1)
		}
	}
	e.steps += len(s.latches) / 4
	s.split(e.value(e.outputs[len(s.latches)]), s.varying, yield)
}

func (s *Search) vary(latch int, when function) {
	i := slices.IndexFunc(s.varying, func(v varying) bool { return v.when == when })
	if i < 0 {
		i = len(s.varying)
		s.varying = slices.Grow(s.varying, 1)[:i+1]
		s.varying[i] = varying{when, s.varying[i].latches[:0]}
	}
	s.varying[i].latches = append(s.varying[i].latches, latch)
}

// split yields the values that the remaining latches take under some inputs, until yield returns false.
func (s *Search) split(inputs function, rest []varying, yield func(state) bool) bool {
	for i := 0; i < len(rest) && inputs != never; i++ {
		v := &rest[i]
		flipping := s.round.and(inputs, v.when)
		if flipping == never {
			continue
		}
		v.flip(s.next)
		if !s.split(flipping, rest[i+1:], yield) {
			return false
		}
		v.flip(s.next)
		if flipping == inputs {
			return true
		}
		inputs = s.round.and(inputs, v.when^1)
	}
	return inputs == never || yield(s.next)
}

func (v *varying) flip(s state) {
	for _, latch := range v.latches {
		s.flip(latch)
	}
}

// trace returns the inputs that lead from the initial state through a path, which is given backward.
func (s *Search) trace(path []int) (trace ic3.Trace) {
	for last := path[len(path)-1]; last != 0; {
		last = int(s.parents[last])
		path = append(path, last)
	}
	e := s.round
	for i := len(path) - 1; i > 0; i-- {
		e.load(1, func(int) state { return s.states.at(path[i]) })
		e.choose(0)
		inputs := e.value(e.outputs[len(s.latches)])
		for latch, output := range e.outputs[:len(s.latches)] {
			if !s.states.at(path[i-1]).has(latch) {
				output = output.Not()
			}
			inputs = e.and(inputs, e.value(output))
		}
		trace = append(trace, e.step(inputs))
	}
	return trace
}
