// Package interleave searches the states of a [serial.System] breadth-first, one move at a time, on
// concrete tuples.
//
// A state has a configuration for each node, which is its local state and its inbox, the state of the monitor,
// and the faults so far (budget.go). All are interned. The rules run once for each local state and input
// (local.go), and the moves are listed once for each configuration (config.go), so most transitions only look up
// numbers. Messages that can no longer have an effect are dropped (dead.go), and retransmissions are sent at once
// (saturate.go). Progress is decided on the complete graph of states (fair.go), and so is the recovery
// time (recovery.go).
package interleave

import (
	"context"
	"math/bits"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/serial"
	"molly/internal/runs/machine"
	"molly/internal/spec/obstacle"
)

// maxBytes limits the estimated size of a search's tables.
const maxBytes = 640 << 20

// ErrTooLarge reports that a search has given up at one of its limits.
var ErrTooLarge = obstacle.ManyStates.New()

// Watch is a condition on two relations at one node, or in the observer or the monitor. It does not hold if
// either is empty. Most watches name the same relation twice.
type Watch struct {
	Relations [2]datalog.RelID
	Holds     func(first, second [][]datalog.Value) bool
}

// Mask is a set of watches, by their indexes.
type Mask uint64

// MaxWatches limits the watches of a search. The remaining bit of a mask stands for a tuple in
// [serial.System.Errors] or, for progress, in [serial.System.Unmet].
const (
	MaxWatches      = 63
	failed     Mask = 1 << MaxWatches
)

// Has reports whether a mask has the watch with some index.
func (m Mask) Has(watch int) bool { return m>>watch&1 == 1 }

// Result is the result of a search that has ended.
type Result struct {
	// Violation leads to a tuple in [serial.System.Errors]. If it is nil, the search is complete.
	Violation *Trace
	// Reached has the watches that can hold, and Witnesses a shortest trace for each of them.
	Reached   Mask
	Witnesses []*Trace
	States    int
	// Capacity is an upper bound on the steps whose messages a FIFO link holds, or else on the copies of a queued
	// message. It is 0 if the search has dropped dead messages, which could pile up.
	Capacity int
}

// Search holds the transitions that are known so far.
type Search struct {
	*serial.System

	watches []Watch
	ctx     context.Context
	work    meter.Work // not yet charged
	effort  int        // of the machine, when work was last charged
	err     error      // ends the search

	evaluator
	network
	observer
	budgets
	dead deadMessages

	configs   []*config
	configIDs map[uint64]int32 // by local state and inbox
	delivered map[uint64]int32 // by configuration and batch
	edgeCount int              // in configs
	senders   []int32          // the queue of [Search.saturate]

	states             vectors // a configuration for each node, the monitor's state, the cost, and any tracked watches
	parents            []int32 // by state
	visited, discarded int     // see Totals
	tracked            Mask    // the watches of which a state remembers whether they have held
}

// New prepares a search. It evaluates no rule.
func New(system *serial.System, watches []Watch) (*Search, error) {
	if len(watches) > MaxWatches {
		return nil, obstacle.ManyGoals.Above(MaxWatches)
	}
	m, blocks, err := machine.CompileBlocks(system.Program,
		system.Step, system.Pause, system.Down, system.Observer, system.Monitor)
	if err != nil {
		return nil, err
	}
	s := &Search{System: system, watches: watches, network: newNetwork(), observer: newObserver(len(system.Nodes))}
	s.evaluator = newEvaluator(system, m, blocks)
	s.budgets = newBudgets()
	s.dead = newDeadMessages(len(system.Nodes))
	s.forgetConfigs()
	return s, nil
}

// Run searches until it finds a violation or has seen all states. The error is the context's, or explains why
// the search has given up.
func (s *Search) Run(ctx context.Context) (*Result, error) {
	r := &Result{Witnesses: make([]*Trace, len(s.watches))}
	s.explore(ctx, func(state int32, seen Mask) (stop bool) {
		if s.Progress {
			seen &^= failed // it counts only after a fair cycle
		}
		if seen&failed != 0 {
			r.Violation = s.trace(state, failed)
			return true
		}
		for fresh := seen &^ r.Reached; fresh != 0; fresh &= fresh - 1 {
			watch := bits.TrailingZeros64(uint64(fresh))
			r.Witnesses[watch] = s.trace(state, 1<<watch)
		}
		r.Reached |= seen
		return false
	})
	r.States, r.Capacity = s.states.count, s.capacity()
	return r, s.err
}

// States returns the number of known states.
func (s *Search) States() int { return s.states.count }

// Totals returns the states that were found and expanded, including those before the search had to start again.
func (s *Search) Totals() (found, expanded int) { return s.discarded + s.states.count, s.visited }

// Together reports whether the watches that hold during one sequence of moves may satisfy a monotone
// condition, which depends only on those of a mask. If it reports false, no run does.
func (s *Search) Together(ctx context.Context, of Mask, condition func(Mask) bool) (found bool, err error) {
	s.tracked = of
	defer func() { s.tracked = 0 }()
	s.explore(ctx, func(state int32, _ Mask) (stop bool) {
		found = condition(s.history(s.states.at(state)))
		return found
	})
	return found, s.err
}

// explore visits each state with the watches that can hold in its next round, until visit stops it.
func (s *Search) explore(ctx context.Context, visit func(state int32, seen Mask) (stop bool)) {
	s.ctx = ctx
	s.begin()
	next := make([]int32, s.states.width)
	for i, levelEnd := int32(0), int32(1); s.err == nil; i++ {
		if i == levelEnd && s.dead.misjudged {
			// The states so far are reachable, but they lack messages that matter.
			s.forgetConfigs()
			s.begin()
			i, levelEnd = 0, 1
		} else if i == levelEnd {
			levelEnd = int32(s.states.count)
		}
		s.visited++
		if int(i) == s.states.count {
			break
		}
		seen := s.successors(s.states.at(i), next, func(int, *edge) bool {
			if _, added := s.states.add(next); added {
				s.parents = append(s.parents, i)
			}
			return true
		})
		if s.err != nil || visit(i, seen) {
			break
		}
		s.spend(stateCost)
	}
	s.charge()
}

// The parts of a state that follow the configurations, by their offsets from the number of nodes.
const (
	monitorSlot = iota
	costSlot
	historySlot // and the next, only if watches are tracked
)

// begin makes the initial state the only one.
func (s *Search) begin() {
	first := s.unsaturatedStart()
	s.saturate(first, nil, nil)
	s.discarded += s.states.count
	s.states, s.parents = vectors{width: len(first)}, []int32{0}
	s.states.add(first)
}

func (s *Search) unsaturatedStart() []int32 {
	first := make([]int32, len(s.Nodes)+historySlot)
	for node := range s.Nodes {
		first[node] = s.config(s.local(int32(node), 0), 0)
	}
	if s.tracked != 0 {
		first = append(first, 0, 0)
	}
	return first
}

// history returns the tracked watches that have held on the way to a state.
func (s *Search) history(state []int32) Mask {
	n := len(s.Nodes)
	return Mask(pair(state[n+historySlot], state[n+historySlot+1]))
}

// successors writes each successor of a state to next, and yields the move that leads to it. It returns the
// watches that can hold in the state's next round.
func (s *Search) successors(state, next []int32, yield func(node int, e *edge) bool) (seen Mask) {
	n := len(s.Nodes)
	var lasting Mask // the watches that can hold without a change of the state
	for node, id := range state[:n] {
		c := s.expanded(id)
		lasting |= c.seenInPlace
		s.viewSetKey[node] = c.views
	}
	lasting |= s.observeAll(state[n+costSlot])
	seen = lasting
	if s.tracked != 0 && lasting&s.tracked&^s.history(state) != 0 {
		copy(next, state)
		s.remember(next, lasting)
		yield(-1, nil)
	}
	cost := meter.Work(edgeCost)
	if s.states.count > cachedStates {
		cost = uncachedEdgeCost
	}
	for node, id := range state[:n] {
		edges := s.configs[id].edges
		s.work += cost * meter.Work(len(edges))
		for i := range edges {
			e := &edges[i]
			shown, possible := s.apply(state, next, node, e)
			if !possible {
				continue
			}
			s.saturate(next, state, nil)
			seen |= shown
			if s.tracked != 0 {
				s.remember(next, shown)
			}
			if !yield(node, e) {
				return seen
			}
		}
	}
	return seen
}

// apply writes the state after a move to next, and returns the watches that hold at its node and in the monitor.
func (s *Search) apply(state, next []int32, node int, e *edge) (seen Mask, possible bool) {
	n := len(s.Nodes)
	cost := s.total(state[n+costSlot], e.cost)
	if cost == unaffordable {
		return 0, false
	}
	copy(next, state)
	next[node] = e.next
	for _, d := range s.outboxes.items[e.outbox] {
		next[d.to] = s.deliver(next[d.to], d.batch)
	}
	monitored := s.monitor(state[n+monitorSlot], e.record)
	next[n+monitorSlot] = monitored.next
	next[n+costSlot] = cost
	return e.seen | monitored.seen, true
}

func (s *Search) remember(state []int32, seen Mask) {
	all := s.history(state) | seen&s.tracked
	copy(state[len(s.Nodes)+historySlot:], []int32{int32(all >> 32), int32(all)})
}

// The work of the search's operations, in the units of package meter.
const (
	stateCost          = 2
	edgeCost           = 2
	uncachedEdgeCost   = 5
	cachedStates       = 1 << 16 // fit into the processor's caches
	listCost           = 12      // a new inbox or configuration, or an attempt to take messages
	evaluationCost     = 40
	effortCost         = 2 // see [machine.Machine.Effort]
	watchCost          = 2 // for each tuple
	comparisonsPerUnit = 16
	chargeStep         = meter.Second / 1000
)

// spend counts work, and reports whether the search can go on.
func (s *Search) spend(work meter.Work) bool {
	s.work += work
	if s.work >= chargeStep {
		s.charge()
	}
	return s.err == nil
}

func (s *Search) charge() {
	meter.Charge(s.ctx, s.work)
	s.work = 0
	s.fail(context.Cause(s.ctx))
	if s.size() > maxBytes {
		s.fail(ErrTooLarge)
	}
}

func (s *Search) fail(err error) {
	if s.err == nil {
		s.err = err
	}
}

// size estimates the bytes in all tables.
func (s *Search) size() int {
	const entry, configBytes, edgeBytes = 24, 128, 24
	entries := len(s.configIDs) + len(s.delivered) + len(s.posted) + 2*len(s.monitored) + s.dead.size()
	entries += 4 * (len(s.intakesOf) + len(s.outcomes)) // each has a slice
	return s.states.bytes() + 4*len(s.parents) + s.viewSetKeys.bytes() + s.viewKeys.bytes() + s.machine.Size() +
		entry*entries + configBytes*(len(s.configs)+len(s.locals)) + edgeBytes*s.edgeCount +
		s.inboxes.bytes + s.sets.bytes + s.viewSets.bytes
}

// path returns the states from the initial one to a given one.
func (s *Search) path(state int32) (list []int32) {
	for list = []int32{state}; state != 0; list = append(list, state) {
		state = s.parents[state]
	}
	slices.Reverse(list)
	return list
}
