package serial

import (
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
)

// This file covers the faults of nodes. An outage and a declared fault are moves with a cost. A permanent crash
// needs no move: the node keeps running, its messages are never received, and crash holds in all rounds alike.

// A Budget limits the faults of one kind in a run, at all nodes together. Each tuple that Relation has in a
// move is one fault.
type Budget struct {
	Relation datalog.RelID
	Limit    int
}

// RestartBudget is the index of the outages in [System.Budgets].
const RestartBudget = 0

// NodeSet is a set of nodes, with one bit for each index.
type NodeSet int32

// Has reports whether a set has the node with some index.
func (s NodeSet) Has(node int) bool { return s>>node&1 == 1 }

// The limits on the nodes, and on the sets of them that can crash, if crashes matter.
const (
	maxNodes     = 31
	maxCrashSets = 256
)

// CanRestart reports whether a node can have an outage.
func (s *System) CanRestart(node int) bool {
	return s.Spec.Restarts > 0 && s.Spec.Crashable.Has(s.Nodes[node]) && s.Waived != Outages
}

// CrashSets lists the sets of nodes that can crash for good in a run with some outages, which count as crashes
// too. The first set is empty. It is the only one if no property depends on crashes.
func (s *System) CrashSets(outages int) []NodeSet {
	tooLarge := func(set NodeSet) bool { return bits.OnesCount32(uint32(set))+outages > s.Spec.Crashes }
	if end := slices.IndexFunc(s.crashSets, tooLarge); end >= 0 {
		return s.crashSets[:end]
	}
	return s.crashSets
}

// CrashFacts returns the tuples of crash for the observer. No rule reads their time.
func (s *System) CrashFacts(crashed NodeSet) (list []datalog.Fact) {
	for node, name := range s.Nodes {
		if s.crash == datalog.NoRelation || !crashed.Has(node) {
			continue
		}
		for _, observer := range s.Nodes {
			args := []datalog.Value{datalog.String(observer), datalog.String(name), datalog.Int(1)}
			list = append(list, datalog.Fact{Relation: s.crash, Args: args})
		}
	}
	return list
}

// listCrashSets lists the sets of crashed nodes in the order of their sizes.
func (r *reducer) listCrashSets() error {
	r.crashSets = []NodeSet{0}
	matters := (r.Progress || r.crash != datalog.NoRelation) && !r.exemptsCrashes
	if !matters || r.Spec.Crashes == 0 || r.Waived == Crashes {
		return nil
	}
	for i := 0; i < len(r.crashSets); i++ {
		if len(r.Nodes) > maxNodes || len(r.crashSets) > maxCrashSets {
			return &obstacle.Obstacle{Kind: obstacle.ManyCrashSets, Limit: maxNodes, Count: maxCrashSets}
		}
		set := uint32(r.crashSets[i])
		for node := bits.Len32(set); node < len(r.Nodes); node++ {
			if bits.OnesCount32(set) < r.Spec.Crashes && r.Spec.Crashable.Has(r.Nodes[node]) {
				r.crashSets = append(r.crashSets, NodeSet(set|1<<node))
			}
		}
	}
	return nil
}

// addOutages adds the rules of a node that is down, and of its next step:
//
//	begins(N) :- stopped(N), notin restarting(N);
//	restarting(N)@next, started(N)@next :- stopped(N);
//	boot(N) :- restarting(N);
func (r *reducer) addOutages() error {
	p, node := r.source, variable(0)
	begins := r.relation(datalog.Text)
	r.Budgets = []Budget{RestartBudget: {begins, r.Spec.Restarts}}
	if r.Spec.Restarts == 0 {
		return nil
	}
	if p.HasUnsynced() {
		return obstacle.SyncedRelation.New()
	}
	r.Stopped = r.relation(datalog.Text)
	r.given[r.Stopped] = true
	if p.Outage != datalog.NoRelation {
		r.given[p.Outage] = true
	}
	stopped, restarting := holds(r.Stopped, node), holds(r.relation(datalog.Text), node)
	r.addEvenIfDown(datalog.Deductive, holds(begins, node), stopped, not(restarting))
	r.addEvenIfDown(datalog.Inductive, restarting, stopped)
	r.addEvenIfDown(datalog.Inductive, holds(r.Started, node), stopped) // the facts of time 1 do not return
	if p.Boot != datalog.NoRelation {
		r.add(datalog.Deductive, holds(p.Boot, node), restarting)
	}
	r.stable = p.Stable
	r.bookkeeping = append(r.bookkeeping, restarting.Atom.Relation)
	return nil
}

// addDeclared gives a fault rule its budget. The faults of clocks and disks depend on rounds.
func (r *reducer) addDeclared(occurs datalog.RelID, c *datalog.ChoicePoint) {
	switch {
	case c.Fault != failure.Declared:
		r.problems[occurs] = obstacle.ClockOrDisk.At(c.Pos)
	case r.Waived == DeclaredFaults:
		r.Budgets = append(r.Budgets, Budget{occurs, 0})
	default:
		r.Budgets = append(r.Budgets, Budget{occurs, c.Repeats + 1})
	}
}

// checkCaps rejects a cap on state that an outage erases. A move that exceeds a cap is its node's last, but a
// run goes on if the node goes down before that write takes effect.
func (r *reducer) checkCaps() error {
	for _, id := range r.State {
		for column := range r.Program.Relations[id].Types {
			if _, capped := r.Caps[Column{id, column}]; capped && r.Spec.Restarts > 0 && !r.Survives(id) {
				return obstacle.VolatileCap.In(r.source.SourceName(id))
			}
		}
	}
	return nil
}

// Stable reports whether a node that is down keeps a relation of its state unchanged.
func (s *System) Stable(id datalog.RelID) bool { return slices.Contains(s.stable, id) }

// Survives reports whether the rules of a node that is down can read a relation of its state.
func (s *System) Survives(id datalog.RelID) bool {
	return s.Stable(id) || s.Program.Relations[id].Ghost || slices.Contains(s.bookkeeping, id)
}
