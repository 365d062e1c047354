package interleave

import (
	"context"
	"errors"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/serial"
)

// This file finds the fair cycles that package serial defines. A fair part is a strongly connected set of
// steps that together meet those conditions, so each fair cycle lies within one. The search removes the steps
// that break a condition, splits the rest into strongly connected components, and repeats that.

// maxStuck limits the traces that a caller gets to confirm.
const maxStuck = 8

// Cycles describes the fair cycles of a system.
type Cycles struct {
	// Stuck leads to some of those that violate a progress property. If it is empty, a recovery time exists.
	Stuck []*Trace
	// Lasting has, for each watch, a trace to a fair cycle in or after which it can hold, or nil.
	Lasting []*Trace
}

// calmStep is a step without a fault. Unlike an edge, it need not have an effect.
type calmStep struct {
	edge
	node, input, waits, view int32
	inPlace                  bool // it does not change a saturated state
}

// arc is a step between two states.
type arc struct {
	from, to int32
	*calmStep
}

// fairness is the state of the search for fair cycles.
type fairness struct {
	*Search
	steps   [][]calmStep // by configuration
	crashed serial.NodeSet
	marks   []mark // by packet
	next    []int32
}

// mark describes a packet in a set of arcs.
type mark uint8

const (
	sent mark = 1 << iota
	received
	alive // it is in an inbox, so it was not dropped as dead
	due
)

// ending is a state on a fair cycle, with the nodes that have crashed.
type ending struct {
	state   int32
	crashed serial.NodeSet
}

// FairCycles must follow a complete [Search.Run] on a system for progress.
func (s *Search) FairCycles(ctx context.Context) (*Cycles, error) {
	s.ctx = ctx
	f := &fairness{Search: s, steps: make([][]calmStep, len(s.configs)), next: make([]int32, s.states.width)}
	f.marks = make([]mark, len(s.packets))
	var stuck []ending
	lasting := map[int]ending{}
	f.eachFairPart(func(part []arc) {
		at, seen := ending{part[0].from, f.crashed}, f.seenAfter(part)
		if seen&failed != 0 {
			stuck = append(stuck, at)
		} else if state, found := f.keepsWaiting(part); found {
			stuck = append(stuck, ending{state, f.crashed})
		}
		for i := range s.watches {
			if known, has := lasting[i]; seen.Has(i) && (!has || at.state < known.state) {
				lasting[i] = at
			}
		}
	})
	s.charge()
	if s.err != nil {
		return nil, s.err
	}
	// States are numbered breadth-first, so the first ones have the shortest traces.
	slices.SortStableFunc(stuck, func(a, b ending) int { return int(a.state - b.state) })
	c := &Cycles{Lasting: make([]*Trace, len(s.watches))}
	for _, at := range stuck[:min(len(stuck), maxStuck)] {
		c.Stuck = append(c.Stuck, s.traceTo(at))
	}
	for _, i := range slices.Sorted(maps.Keys(lasting)) {
		c.Lasting[i] = s.traceTo(lasting[i])
	}
	return c, s.err
}

func (s *Search) traceTo(e ending) *Trace {
	return &Trace{Moves: s.movesTo(e.state), Crashed: e.crashed}
}

// eachFairPart yields the largest fair parts for each set of crashed nodes, which it puts in f.crashed.
func (f *fairness) eachFairPart(yield func([]arc)) {
	var arcs []arc
	successors := func(state int, yield func(int)) {
		arcs = f.appendArcs(arcs[:0], int32(state), func(m *calmStep) bool { return !m.inPlace })
		for _, a := range arcs {
			yield(int(a.to))
		}
	}
	datalog.Components(f.states.count, successors, func(states []int) {
		first := f.states.at(int32(states[0]))
		// Most components are single states, which only a step that keeps its local state can return to.
		mayReturn := func(m *calmStep) bool {
			return len(states) > 1 || f.configs[m.next].local == f.configs[first[m.node]].local
		}
		arcs = arcs[:0]
		for _, state := range states {
			arcs = f.appendArcs(arcs, int32(state), mayReturn)
			if len(arcs) > maxArcs {
				f.fail(ErrTooLarge)
			}
		}
		arcs = slices.DeleteFunc(arcs, func(a arc) bool {
			_, within := slices.BinarySearch(states, int(a.to))
			return !within
		})
		for _, f.crashed = range f.CrashSets(f.outages(first[len(f.Nodes)+costSlot])) {
			f.refine(arcs, yield)
		}
	})
}

// maxArcs limits the steps within one strongly connected component.
const maxArcs = 4 << 20

// stepsOf lists the steps of a configuration.
func (f *fairness) stepsOf(id int32) []calmStep {
	if f.steps[id] != nil {
		return f.steps[id]
	}
	c := f.configs[id]
	for _, in := range f.intakesWhileUp(c) {
		for _, o := range f.outcomesOf(c.local, in.input) {
			if in.input == pausing || o.cost != 0 {
				continue
			}
			e := f.edgeOf(in, o)
			if inPlace := f.onlySends(id, e); inPlace || slices.Contains(c.edges, e) {
				f.steps[id] = append(f.steps[id], calmStep{e, f.locals[c.local].node, in.input, o.waits, o.view, inPlace})
			}
		}
	}
	f.edgeCount += 2 * cap(f.steps[id]) // a step has twice the size of an edge
	f.work += listCost * meter.Work(len(f.steps[id]))
	return f.steps[id]
}

// appendArcs appends the arcs from a state whose steps pass a test.
func (f *fairness) appendArcs(arcs []arc, from int32, wanted func(*calmStep) bool) []arc {
	if !f.spend(stateCost) {
		return arcs
	}
	state := f.states.at(from)
	for node := range f.Nodes {
		steps := f.stepsOf(state[node])
		for i := range steps {
			if m := &steps[i]; wanted(m) {
				arcs = append(arcs, arc{from, f.target(from, m), m})
			}
		}
	}
	return arcs
}

func (f *fairness) target(from int32, m *calmStep) int32 {
	if m.inPlace {
		return from
	}
	f.work += uncachedEdgeCost
	f.apply(f.states.at(from), f.next, int(m.node), &m.edge)
	f.saturate(f.next, f.states.at(from), nil)
	to, added := f.states.add(f.next)
	if added {
		f.fail(errors.New("the states are not closed under steps"))
		return from
	}
	return to
}

// sends reports whether a step sends a packet that passes a test. A crashed node reaches only itself.
func (f *fairness) sends(m *calmStep, passes func(packet int32) bool) bool {
	for _, d := range f.outboxes.items[m.outbox] {
		if f.crashed.Has(int(m.node)) && d.to != m.node {
			continue
		}
		if slices.ContainsFunc(f.inboxes.items[d.batch], func(l letter) bool { return passes(l.packet) }) {
			return true
		}
	}
	return false
}

// markSent marks the packets that a step sends, and reports whether one lacked the mark.
func (f *fairness) markSent(m *calmStep) (added bool) {
	f.sends(m, func(packet int32) bool {
		added = added || f.marks[packet]&sent == 0
		f.marks[packet] |= sent
		return false
	})
	return added
}

// markPackets sets f.marks for some arcs.
func (f *fairness) markPackets(arcs []arc) {
	clear(f.marks)
	for i, a := range arcs {
		f.markSent(a.calmStep)
		for _, packet := range f.inputs.items[a.input] {
			f.marks[packet] |= received
		}
		if i > 0 && a.from == arcs[i-1].from {
			continue
		}
		for node, id := range f.states.at(a.from)[:len(f.Nodes)] {
			for _, l := range f.inboxes.items[f.configs[id].inbox] {
				f.marks[l.packet] |= alive
				if f.Due(int(l.sender), node, f.crashed) {
					f.marks[l.packet] |= due
				}
			}
		}
	}
}

// isFresh reports whether a step receives only packets that are marked as sent.
func (f *fairness) isFresh(m *calmStep) bool {
	return !slices.ContainsFunc(f.inputs.items[m.input], func(packet int32) bool { return f.marks[packet]&sent == 0 })
}

// refine yields the largest fair parts of some strongly connected arcs.
func (f *fairness) refine(arcs []arc, yield func([]arc)) {
	if !f.spend(meter.Work(len(arcs) + len(f.marks)/comparisonsPerUnit)) {
		return
	}
	for node := range int32(len(f.Nodes)) {
		if !slices.ContainsFunc(arcs, func(a arc) bool { return a.node == node }) {
			return
		}
	}
	f.markPackets(arcs)
	// A letter that no arc receives is in all of their states, so no subset is fair either.
	if slices.ContainsFunc(f.marks, func(m mark) bool { return m&(due|received) == due }) {
		return
	}
	// A dead message counts as received, because a step without a message stands for that.
	ignored := func(packet int32) bool { return f.marks[packet]&(alive|received) == alive }
	rest := slices.DeleteFunc(slices.Clone(arcs), func(a arc) bool {
		return !f.isFresh(a.calmStep) || f.sends(a.calmStep, ignored)
	})
	if len(rest) == len(arcs) {
		yield(arcs)
	} else {
		f.split(rest, yield)
	}
}

// split refines each strongly connected component of some arcs. Those from one state are adjacent.
func (f *fairness) split(arcs []arc, yield func([]arc)) {
	if !slices.ContainsFunc(arcs, func(a arc) bool { return a.from != arcs[0].from || a.to != a.from }) {
		f.refine(arcs, yield)
		return
	}
	f.work += edgeCost * meter.Work(len(arcs))
	vertices := map[int32]int{}
	var starts []int // by vertex: the index of its first arc
	for i, a := range arcs {
		if i == 0 || a.from != arcs[i-1].from {
			vertices[a.from] = len(starts)
			starts = append(starts, i)
		}
	}
	starts = append(starts, len(arcs))
	eachArc := func(from int, yield func(a arc, to int)) {
		for _, a := range arcs[starts[from]:starts[from+1]] {
			if to, continues := vertices[a.to]; continues {
				yield(a, to)
			}
		}
	}
	successors := func(from int, yield func(int)) { eachArc(from, func(_ arc, to int) { yield(to) }) }
	datalog.Components(len(vertices), successors, func(component []int) {
		var part []arc
		for _, from := range component {
			eachArc(from, func(a arc, to int) {
				if _, within := slices.BinarySearch(component, to); within {
					part = append(part, a)
				}
			})
		}
		f.refine(part, yield)
	})
}
