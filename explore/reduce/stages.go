package reduce

import (
	"slices"

	"molly/node"
	"molly/node/trace"
)

// provenance removes the events outside the causal past of the last steps of the violation's nodes
// (§5). An event that steps no node is kept if a later one needs it. Cuts, heals and drops are
// always kept, because causality does not show what they prevent.
func (r *reduction) provenance(v *node.Violation) {
	events := r.events
	c := trace.NewCausality(len(r.system.Nodes), events)
	last := map[int]bool{len(events) - 1: true}
	for _, n := range v.Nodes {
		for i := len(events) - 1; i >= 0; i-- {
			if events[i].Node == n {
				last[i] = true
				break
			}
		}
	}
	needed := func(i int) bool {
		switch events[i].Kind {
		case node.Cut, node.Heal, node.Drop:
			return true
		}
		for j := range last {
			if i == j || c.Before(i, j) {
				return true
			}
		}
		return false
	}
	dropped := make([]bool, len(events))
	for i := range events {
		dropped[i] = !needed(i)
	}
	if slices.Contains(dropped, true) {
		r.try(r.without(dropped))
	}
}

// externals removes external events: in groups by delta debugging, then one by one.
func (r *reduction) externals() {
	r.narrow(r.groups())
	r.sweep((*step).External)
}

// groups returns the stage indexes of the external events, pairing a crash with its restart and a
// cut with its heal. An event that depends on a removed one, such as a command to a node that never
// started, is skipped on replay.
func (r *reduction) groups() (list [][]int) {
	type about struct {
		kind     node.Kind
		node, to int
	}
	open := map[about]int{} // the group of each unmatched crash and cut
	for i := range r.best {
		s := &r.best[i]
		if !s.External() {
			continue
		}
		a := s.Action
		ends := about{node: a.Node, to: a.To}
		switch a.Kind {
		case node.Restart:
			ends.kind = node.Crash
		case node.Heal:
			ends.kind = node.Cut
		}
		if g, ok := open[ends]; ok && ends.kind != 0 {
			list[g] = append(list[g], s.stageIndex)
			delete(open, ends)
			continue
		}
		if a.Kind == node.Crash || a.Kind == node.Cut {
			open[about{a.Kind, a.Node, a.To}] = len(list)
		}
		list = append(list, []int{s.stageIndex})
	}
	return list
}

// internals removes deliveries, timers, drops and duplications: chains and then single events by
// delta debugging, then one by one.
func (r *reduction) internals() {
	r.narrow(r.chains())
	numbered(r.best)
	var groups [][]int
	for i := range r.best {
		if !r.best[i].External() {
			groups = append(groups, []int{i})
		}
	}
	r.narrow(groups)
	r.sweep(func(s *step) bool { return !s.External() })
}

// chains groups the stage indexes of internal events by the timer firing or external event that
// caused them. Each timer firing starts a new chain.
func (r *reduction) chains() (list [][]int) {
	of := make([]int, len(r.events)) // the chain of each event, or -1
	for i, e := range r.events {
		of[i] = -1
		if e.Kind == node.Deliver || e.Kind == node.Drop || e.Kind == node.Duplicate || e.Kind == node.Change {
			of[i] = of[e.Cause]
		}
		if of[i] < 0 {
			of[i] = len(list)
			list = append(list, nil)
		}
		if !e.Kind.External() {
			list[of[i]] = append(list[of[i]], i)
		}
	}
	return slices.DeleteFunc(list, func(stageIndexes []int) bool { return len(stageIndexes) == 0 })
}
