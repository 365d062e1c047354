package interleave

import (
	"cmp"
	"iter"
	"slices"

	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
)

// observer remembers the results of the rules that read several nodes.
type observer struct {
	viewSets   lists[view]
	viewSetKey []int32 // a set of views for each node, and a cost; the argument of observeAll
	viewKey    []int32 // a view for each node, and the crashed nodes; the argument of observe

	viewSetKeys, viewKeys vectors
	seenInSets            []Mask        // by the number of its key
	observations          []observation // likewise

	monitored map[uint64]monitoring // by state and record
}

// observation is the result of the observer's rules in one round.
type observation struct {
	seen  Mask
	waits int32 // the sets of [serial.System.SharedTransients]
}

// monitoring is the result of a step of the monitor.
type monitoring struct {
	next int32
	seen Mask
}

// view is the part of a move that the observer depends on.
type view struct{ sets, cost int32 }

func newObserver(nodes int) observer {
	width := nodes + 1
	return observer{
		viewSets: newLists[view](), viewSetKey: make([]int32, width), viewKey: make([]int32, width),
		viewSetKeys: vectors{width: width}, viewKeys: vectors{width: width}, monitored: map[uint64]monitoring{},
	}
}

// viewSet returns the number of a set of views.
func (s *Search) viewSet(views []view) int32 {
	slices.SortFunc(views, func(a, b view) int { return cmp.Compare(pair(a.cost, a.sets), pair(b.cost, b.sets)) })
	return s.viewSets.id(slices.Compact(views))
}

// observeAll returns the watches that hold in the observer for some combination of the views in s.viewSetKey,
// after the faults of a cost.
func (s *Search) observeAll(spent int32) (seen Mask) {
	if s.Observer == nil {
		return 0
	}
	s.viewSetKey[len(s.Nodes)] = spent
	id, added := s.viewSetKeys.add(s.viewSetKey)
	if !added {
		return s.seenInSets[id]
	}
	for views, cost := range s.combinations(spent) {
		for _, crashed := range s.CrashSets(s.outages(cost)) {
			seen |= s.observe(views, crashed).seen
		}
	}
	s.seenInSets = append(s.seenInSets, seen)
	return seen
}

// combinations yields each affordable choice of one view for each node from s.viewSetKey, in a buffer that it
// reuses, with the total cost.
func (s *Search) combinations(spent int32) iter.Seq2[[]view, int32] {
	views := make([]view, len(s.Nodes))
	return func(yield func([]view, int32) bool) {
		var from func(node int, cost int32, varied bool) bool
		from = func(node int, cost int32, varied bool) bool {
			if node == len(views) {
				return s.spend(edgeCost) && yield(views, cost)
			}
			for i, v := range s.viewSets.items[s.viewSetKey[node]] {
				if i > 0 && varied && s.Waived == serial.JointRounds {
					break
				}
				views[node] = v
				if sum := s.total(cost, v.cost); sum != unaffordable && !from(node+1, sum, varied || i > 0) {
					return false
				}
			}
			return true
		}
		from(0, spent, false)
	}
}

// observe evaluates the observer's rules on a view of each node.
func (s *Search) observe(views []view, crashed serial.NodeSet) (result observation) {
	for node, v := range views {
		s.viewKey[node] = v.sets
	}
	s.viewKey[len(views)] = int32(crashed)
	id, added := s.viewKeys.add(s.viewKey)
	if !added {
		return s.observations[id]
	}
	s.db = append(s.db[:0], s.roles...)
	for _, v := range views {
		s.load(s.Visible, v.sets)
	}
	for _, f := range s.CrashFacts(crashed) {
		s.db[f.Relation] = s.machine.Union(s.db[f.Relation], s.machine.SetOf(f.Args))
	}
	s.run(s.observerBlock, func(r machine.Result) {
		result = observation{s.see(r.Now), s.store(s.SharedTransients, r.Now)}
	})
	s.observations = append(s.observations, result)
	return result
}

// monitor adds the calls and returns of one move to a history.
func (s *Search) monitor(state, record int32) monitoring {
	if record == 0 {
		return monitoring{next: state}
	}
	return s.advanceMonitor(state, record)
}

func (s *Search) advanceMonitor(state, record int32) monitoring {
	result, known := s.monitored[pair(state, record)]
	if known {
		return result
	}
	s.db = append(s.db[:0], s.roles...)
	s.load(s.Memory, state)
	s.load(s.Recorded, record)
	s.run(s.monitorBlock, func(r machine.Result) { result = monitoring{s.store(s.Memory, r.Next), s.see(r.Now)} })
	s.monitored[pair(state, record)] = result
	return result
}
