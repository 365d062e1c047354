package interleave

import (
	"iter"

	"molly/internal/machine"
	"molly/verify/prove/internal/serial"
)

// observer remembers the results of the rules that read several nodes.
type observer struct {
	viewSets   lists[int32]
	viewSetKey []int32 // a set of views for each node; the argument of observeAll

	viewSetKeys, viewKeys   vectors
	seenInSets, seenInViews []Mask // by their numbers

	monitored map[uint64]monitoring // by state and record
}

// monitoring is the result of a step of the monitor.
type monitoring struct {
	next int32
	seen Mask
}

func newObserver(nodes int) observer {
	return observer{
		viewSets: newLists[int32](), viewSetKey: make([]int32, nodes),
		viewSetKeys: vectors{width: nodes}, viewKeys: vectors{width: nodes}, monitored: map[uint64]monitoring{},
	}
}

// observeAll returns the watches that hold in the observer for some combination of the views in s.viewSetKey.
func (s *Search) observeAll() (seen Mask) {
	if s.Observer == nil {
		return 0
	}
	id, added := s.viewSetKeys.add(s.viewSetKey)
	if !added {
		return s.seenInSets[id]
	}
	for views := range s.combinations() {
		seen |= s.observe(views)
	}
	s.seenInSets = append(s.seenInSets, seen)
	return seen
}

// combinations yields each choice of one view for each node from s.viewSetKey, in a buffer that it reuses.
func (s *Search) combinations() iter.Seq[[]int32] {
	views := make([]int32, len(s.Nodes))
	return func(yield func([]int32) bool) {
		var from func(node int, varied bool) bool
		from = func(node int, varied bool) bool {
			if node == len(views) {
				return s.spend(edgeCost) && yield(views)
			}
			for i, view := range s.viewSets.items[s.viewSetKey[node]] {
				if i > 0 && varied && s.Waived == serial.JointRounds {
					break
				}
				views[node] = view
				if !from(node+1, varied || i > 0) {
					return false
				}
			}
			return true
		}
		from(0, false)
	}
}

// observe evaluates the observer's rules on a view of each node.
func (s *Search) observe(views []int32) (seen Mask) {
	id, added := s.viewKeys.add(views)
	if !added {
		return s.seenInViews[id]
	}
	s.db = append(s.db[:0], s.roles...)
	for _, view := range views {
		s.load(s.Visible, view)
	}
	s.run(s.observerBlock, func(r machine.Result) { seen = s.see(r.Now) })
	s.seenInViews = append(s.seenInViews, seen)
	return seen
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
