// Package explicit decides reachability in a sequential circuit by a breadth-first search of its
// states. It complements IC3, which is slow if the invariant has no short form as clauses.
//
// The search does not enumerate inputs. It computes the next state as a function of them
// (evaluator.go), and then visits each value of that function once.
package explicit

import (
	"errors"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/search/ic3"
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
	// Untimed means that no target observes the clock, and that a target which can hold after Started has
	// become true can also hold in the step that sets it.
	Untimed bool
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

	symmetries []symmetry
	skipsStart bool // Started is not stored

	// Scratch space for one state. Under its condition on the inputs, each mask is flipped in next.
	next, image  state
	conditions   []function
	masks, found []uint64
}

// New returns a search that has found only the initial state.
func New(p Problem, symmetries ...Permutation) *Search {
	s := &Search{Problem: p, parents: []int32{0}}
	s.latches = p.influencing(append(slices.Clip(p.Observed), p.Stop)...)
	stored, _ := slices.BinarySearch(s.latches, p.Clock)
	timed := stored < len(s.latches)
	s.latches = s.latches[:stored]
	if others := slices.DeleteFunc(slices.Clone(s.latches), p.isStart); p.Untimed && !p.readStart(others) {
		s.latches, s.skipsStart = others, true // it would double the states
	}
	s.ages.started = slices.IndexFunc(s.latches, func(i int) bool { return timed && p.isStart(i) })
	for _, permutation := range symmetries {
		if y, usable := permutation.restrict(s.latches); usable {
			s.symmetries = append(s.symmetries, y)
		}
	}
	s.next, s.image = newState(len(s.latches)), newState(len(s.latches))
	s.round = newEvaluator(p.System, s.latches, append(p.nextValues(s.latches), p.Enabled, p.Stop))
	s.round.certain, s.round.undecided = make([]uint64, lanes*len(s.next)), make([]uint64, lanes*len(s.next))
	s.states.width = len(s.next)
	s.states.addAll(s.next)
	return s
}

func (p Problem) isStart(latch int) bool { return p.Latches[latch].Lit == p.Started }

func (p Problem) readStart(latches []int) bool {
	return slices.ContainsFunc(p.influencing(p.nextValues(latches)...), p.isStart)
}

func (p Problem) nextValues(latches []int) (next []circuit.Lit) {
	for _, i := range latches {
		next = append(next, p.Latches[i].Next)
	}
	return next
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
		implicit := (i >= s.Clock && s.ages.tracked()) || (s.skipsStart && s.isStart(i))
		return !stored && !implicit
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
	found := s.successors()
	if s.tooMany() || s.round.full() {
		return false
	}
	for i := 0; i < len(found) && s.Symmetric(); i += len(s.next) {
		s.reduce(found[i:][:len(s.next)])
	}
	indexes := s.states.addAll(found)
	for len(s.parents) < s.states.count {
		s.parents = append(s.parents, int32(s.expanded))
	}
	if s.aging(s.expanded) {
		s.ages.edges = append(s.ages.edges, indexes...)
	}
	s.round.steps += lookupCost*len(indexes) + len(found)/2
	if s.states.bytes()+4*len(s.ages.edges)+8*s.states.count > maxBytes {
		return false
	}
	s.ages.ends = append(s.ages.ends, int32(len(s.ages.edges)))
	s.expanded++
	return true
}
