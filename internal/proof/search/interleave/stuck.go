package interleave

import (
	"slices"

	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
)

// This file checks the progress properties on a fair part.

// wait is a tuple of a transient relation.
type wait struct {
	node     int32
	relation int // in [serial.System.Transients]
	tuple    *machine.Set
}

// keepsWaiting returns a state of a fair cycle within a part, in which a node always has some transient tuple.
func (f *fairness) keepsWaiting(part []arc) (state int32, found bool) {
	for _, w := range f.waitsIn(part) {
		ends := func(a arc) bool {
			sets := f.sets.items[a.waits]
			return a.node == w.node && (w.relation >= len(sets) || w.tuple.Extra(sets[w.relation]) > 0)
		}
		f.split(slices.DeleteFunc(slices.Clone(part), ends), func(cycle []arc) { state, found = cycle[0].from, true })
		if found {
			break
		}
	}
	return state, found
}

// waitsIn lists the transient tuples of the nodes that have not crashed.
func (f *fairness) waitsIn(part []arc) (list []wait) {
	listed := map[int32]bool{}
	for _, a := range part {
		if a.waits == 0 || listed[a.waits] || f.crashed.Has(int(a.node)) {
			continue
		}
		listed[a.waits] = true
		for i, set := range f.sets.items[a.waits] {
			for _, tuple := range f.machine.Tuples(set) {
				if w := (wait{a.node, i, f.machine.SetOf(tuple)}); !slices.Contains(list, w) {
					list = append(list, w)
				}
			}
		}
	}
	return list
}

// seenAfter returns the watches that can hold in or after a fair part, without a fault and without an older
// message. It stops early at a tuple of [serial.System.Unmet].
func (f *fairness) seenAfter(part []arc) (seen Mask) {
	if len(f.Unmet) == 0 {
		return 0
	}
	f.markPackets(part)
	// A message that a later step sends can enable steps in states that were visited before.
	for again := true; again; {
		again = false
		reached := map[int32]bool{part[0].from: true}
		for todo := []int32{part[0].from}; len(todo) > 0 && seen&failed == 0; todo = todo[1:] {
			arcs := f.appendArcs(nil, todo[0], f.isFresh)
			if f.Waived == serial.LateViolations {
				arcs = slices.DeleteFunc(arcs, func(a arc) bool { return !slices.Contains(part, a) })
			}
			seen |= f.seenInRound(todo[0], arcs)
			for _, a := range arcs {
				again = f.markSent(a.calmStep) || again
				if !reached[a.to] {
					reached[a.to] = true
					todo = append(todo, a.to)
				}
			}
		}
	}
	return seen
}

// seenInRound returns the watches that can hold if each node takes one of some arcs from a state.
func (f *fairness) seenInRound(state int32, arcs []arc) (seen Mask) {
	views := make([][]view, len(f.Nodes))
	for _, a := range arcs {
		seen |= a.seen
		views[a.node] = append(views[a.node], view{sets: a.view})
	}
	f.work += listCost
	if f.Observer == nil {
		return seen
	}
	for node, list := range views {
		f.viewSetKey[node] = f.viewSet(list)
	}
	for _, crashed := range f.LaterCrashSets(f.crashed, f.outages(f.states.at(state)[len(f.Nodes)+costSlot])) {
		for round := range f.combinations(0) {
			seen |= f.observe(round, crashed).seen
		}
	}
	return seen
}
