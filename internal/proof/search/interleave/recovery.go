package interleave

import (
	"context"
	"errors"
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
)

// This file finds the longest paths of rounds before recovery, which package serial defines.

// errEndless reports a cycle of rounds. If no fair cycle is stuck, it starves a message.
var errEndless = errors.New("an unfair order of a queue can postpone recovery forever")

// maxSlowest limits the paths that a caller gets to confirm.
const maxSlowest = 64

// Recovery is an upper bound on the recovery time of one property.
type Recovery struct {
	Relation datalog.RelID // transient, or NoRelation for pre and post
	Rounds   int
	// Slowest yields traces that violate the property in the last of that many calm rounds. No run need follow them.
	Slowest func(yield func(*Trace) bool)
}

// recovery is the state of that search.
type recovery struct {
	*rounds
	// The calm rounds from state i are arcs[starts[i]:starts[i+1]].
	starts []int32
	arcs   []roundArc
	// remaining has, by measure and state, the most calm rounds until the last in which the measure holds.
	remaining [][]int32
	longest   []longestPaths // by measure
}

type roundArc struct {
	to      int32
	pending Mask
}

// longestPaths has the first states from which a measure lasts for the most rounds so far.
type longestPaths struct {
	rounds int32
	kind   roundKind // of their first round
	from   []int32
}

// Recoveries bounds the recovery time of each property that a round can violate. It must follow a complete
// [Search.Run] on a system that counts rounds. unmet is the watch for [serial.System.UnmetPost], or 0.
func (s *Search) Recoveries(ctx context.Context, unmet Mask) ([]Recovery, error) {
	s.ctx = ctx
	r := &recovery{rounds: s.newRounds(unmet)}
	r.listCalmRounds()
	for m := 0; m < len(r.measures) && s.err == nil; m++ {
		r.measure(m)
	}
	if s.Spec.PausesHoldMessages() && s.err == nil {
		r.addFirstRounds()
	}
	s.charge()
	if s.err != nil {
		return nil, s.err
	}
	return r.byProperty(), nil
}

func (r *recovery) listCalmRounds() {
	r.starts = make([]int32, 1, r.states.count+1)
	for from := int32(0); int(from) < r.states.count && r.spend(stateCost); from++ {
		r.each(from, calmRound, func(taken round) bool {
			r.arcs = append(r.arcs, roundArc{taken.to, taken.pending})
			r.edgeCount++
			return true
		})
		r.starts = append(r.starts, int32(len(r.arcs)))
	}
}

// continues reports whether a path for a measure can have a round. A transient tuple must hold throughout, whereas
// pre and post count only at the end.
func continues(m int, pending Mask) bool { return m == postMeasure || pending.Has(m) }

// lasts returns the most rounds until the last in which a measure holds, on the paths that begin with a round.
func (r *recovery) lasts(m int, to int32, pending Mask) int32 {
	var later int32
	if m < len(r.remaining) { // otherwise it holds in no calm round
		later = r.remaining[m][to]
	}
	if pending.Has(m) || (continues(m, pending) && later > 0) {
		return later + 1
	}
	return 0
}

// measure adds r.remaining[m].
func (r *recovery) measure(m int) {
	remaining := make([]int32, r.states.count)
	r.remaining = append(r.remaining, remaining)
	r.edgeCount += len(remaining) / 6 // the size of an edge is that of six numbers
	successors := func(from int, yield func(int)) {
		for _, a := range r.arcs[r.starts[from]:r.starts[from+1]] {
			if continues(m, a.pending) && r.err == nil {
				yield(int(a.to))
			}
		}
	}
	// Each component follows those that it leads to.
	datalog.Components(len(remaining), successors, func(states []int) {
		var most int32
		isCycle := len(states) > 1
		for _, from := range states {
			arcs := r.arcs[r.starts[from]:r.starts[from+1]]
			for _, a := range arcs {
				most = max(most, r.lasts(m, a.to, a.pending))
				isCycle = isCycle || (int(a.to) == from && continues(m, a.pending))
			}
			r.spend(1 + meter.Work(len(arcs)/2))
		}
		if isCycle && most > 0 {
			r.fail(errEndless)
		}
		remaining[states[0]] = most
	})
	for from, rounds := range remaining {
		r.note(m, rounds, calmRound, int32(from))
	}
}

// addFirstRounds records the paths that a held message makes longer.
func (r *recovery) addFirstRounds() {
	for from := int32(0); int(from) < r.states.count && r.spend(stateCost); from++ {
		r.each(from, firstRound, func(taken round) bool {
			for rest := taken.pending | 1<<postMeasure; rest != 0; rest &= rest - 1 {
				m := bits.TrailingZeros64(uint64(rest))
				r.note(m, r.lasts(m, taken.to, taken.pending), firstRound, from)
			}
			return true
		})
	}
}

// note records a path. States are numbered breadth-first, so the first ones have the shortest traces.
func (r *recovery) note(m int, rounds int32, kind roundKind, from int32) {
	for m >= len(r.longest) {
		r.longest = append(r.longest, longestPaths{})
	}
	known := &r.longest[m]
	if rounds > known.rounds {
		*known = longestPaths{rounds: rounds, kind: kind}
	}
	equal := rounds == known.rounds && kind == known.kind
	if equal && len(known.from) < maxSlowest && !slices.Contains(known.from, from) {
		known.from = append(known.from, from)
	}
}

// byProperty takes the slowest measures of each property.
func (r *recovery) byProperty() (list []Recovery) {
	slowest := map[datalog.RelID][]int{}
	for m, paths := range r.longest {
		relation := r.measures[m].relation
		switch known := slowest[relation]; {
		case paths.rounds == 0:
		case known == nil:
			list = append(list, Recovery{Relation: relation})
			slowest[relation] = []int{m}
		case paths.rounds > r.longest[known[0]].rounds:
			slowest[relation] = []int{m}
		case paths.rounds == r.longest[known[0]].rounds:
			slowest[relation] = append(known, m)
		}
	}
	for i, property := range list {
		measures := slowest[property.Relation]
		list[i].Rounds = int(r.longest[measures[0]].rounds)
		list[i].Slowest = func(yield func(*Trace) bool) { r.eachTrace(measures, yield) }
	}
	return list
}

// eachTrace yields the longest paths of some measures, which take turns.
func (r *recovery) eachTrace(measures []int, yield func(*Trace) bool) {
	for i := range maxSlowest {
		for _, m := range measures {
			if i >= len(r.longest[m].from) {
				continue
			}
			t := r.traceFrom(r.longest[m].from[i], m)
			if r.err != nil || !yield(t) {
				return
			}
		}
	}
}

// traceFrom returns the moves to a state, and then the rounds of a longest path for a measure.
func (r *recovery) traceFrom(from int32, m int) *Trace {
	t, kind := &Trace{Moves: r.movesTo(from)}, r.longest[m].kind
	for left := r.longest[m].rounds; left > 0 && r.err == nil; left-- {
		state := r.states.at(from)
		r.each(from, kind, func(taken round) bool {
			if r.lasts(m, taken.to, taken.pending) != left {
				return true
			}
			var moves []Move
			for node, step := range taken.steps {
				moves = append(moves, r.describe(r.configs[state[node]], step.intake, step.outcome))
			}
			t.Calm = append(t.Calm, moves)
			from = taken.to
			return false
		})
		kind = calmRound
	}
	return t
}
