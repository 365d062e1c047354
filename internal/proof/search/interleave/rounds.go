package interleave

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/runs/machine"
)

// This file lists the rounds from EFF on, which package serial defines.

// A measure is something that must end for a run to recover: the violation of pre and post, or one tuple of a
// transient relation. A mask of measures has their indexes.
type measure struct {
	relation datalog.RelID // NoRelation for pre and post
	tuple    *machine.Set
}

const (
	postMeasure = 0
	maxMeasures = 64
)

// rounds lists the rounds between the states of a complete search.
type rounds struct {
	*Search
	unmet    Mask // the watch for [serial.System.UnmetPost], or 0
	measures []measure
	steps    [2][][]roundStep // by [roundKind] and configuration
	shared   map[int32]Mask   // by the observer's transient tuples

	// The buffers of each.
	chosen []*roundStep
	views  []view
	next   []int32
}

// roundKind tells the round at EFF from the later ones.
type roundKind int

const (
	calmRound roundKind = iota
	firstRound
)

// roundStep is the step of one node in a round.
type roundStep struct {
	intake
	outcome
	config  int32 // after the step
	pending Mask  // the measures that hold at its node
}

// round is a step of each node.
type round struct {
	steps   []*roundStep // a buffer
	to      int32
	pending Mask
}

func (s *Search) newRounds(unmet Mask) *rounds {
	r := &rounds{
		Search: s, unmet: unmet, measures: []measure{postMeasure: {relation: datalog.NoRelation}}, shared: map[int32]Mask{},
		chosen: make([]*roundStep, len(s.Nodes)), views: make([]view, len(s.Nodes)), next: make([]int32, s.states.width),
	}
	for kind := range r.steps {
		r.steps[kind] = make([][]roundStep, len(s.configs))
	}
	return r
}

// stepsOf lists the steps of a configuration in some kind of round.
func (r *rounds) stepsOf(id int32, kind roundKind) []roundStep {
	if list := r.steps[kind][id]; list != nil {
		return list
	}
	c, list := r.configs[id], []roundStep{}
	for _, in := range r.intakesWhileUp(c) {
		if in.input == pausing || !r.takesAll(in, kind) {
			continue
		}
		for _, o := range r.outcomesOf(c.local, in.input) {
			if o.cost == 0 {
				pending := r.measuresOf(r.Transients, o.waits) | r.unmetIn(o.seen)
				list = append(list, roundStep{in, o, r.config(o.next, in.rest), pending})
			}
		}
	}
	r.edgeCount += 3 * cap(list) // a step has three times the size of an edge
	r.work += listCost * meter.Work(1+len(list))
	r.steps[kind][id] = list
	return list
}

// takesAll reports whether an intake leaves only letters that wait behind another of their queue, or in a pause.
func (r *rounds) takesAll(in intake, kind roundKind) bool {
	return !slices.ContainsFunc(r.inboxes.items[in.rest], func(m letter) bool {
		rival := func(packet int32) bool { return r.packets[packet].queue == r.queueOf(m) }
		waits := r.queueOf(m) != 0 && slices.ContainsFunc(r.inputs.items[in.input], rival)
		held := kind == firstRound && r.MayBeHeld(int(m.sender))
		return !waits && !held
	})
}

func (r *rounds) unmetIn(seen Mask) Mask {
	if seen&r.unmet != 0 {
		return 1 << postMeasure
	}
	return 0
}

// measuresOf returns the measures for the stored tuples of some transient relations, and adds the new ones.
func (r *rounds) measuresOf(relations []datalog.RelID, stored int32) (all Mask) {
	for i, set := range r.sets.items[stored] {
		for _, tuple := range r.machine.Tuples(set) {
			m := measure{relations[i], r.machine.SetOf(tuple)}
			if !slices.Contains(r.measures, m) {
				r.measures = append(r.measures, m)
			}
			all |= 1 << slices.Index(r.measures, m)
		}
	}
	if len(r.measures) > maxMeasures {
		r.fail(fmt.Errorf("the transient relations have more than %d tuples", maxMeasures-1))
	}
	return all
}

// each yields the rounds of some kind from a state, until yield returns false or the search gives up.
func (r *rounds) each(from int32, kind roundKind, yield func(round) bool) {
	state := r.states.at(from)
	var choose func(node int) bool
	choose = func(node int) bool {
		if node == len(r.chosen) {
			taken := r.complete(state)
			return r.err == nil && yield(taken)
		}
		steps := r.stepsOf(state[node], kind)
		for i := range steps {
			r.chosen[node] = &steps[i]
			if !choose(node + 1) {
				return false
			}
		}
		return true
	}
	choose(0)
}

// complete returns the round of the chosen steps.
func (r *rounds) complete(state []int32) round {
	taken := round{steps: r.chosen}
	copy(r.next, state)
	for node, step := range r.chosen {
		r.next[node] = step.config
		r.views[node] = view{sets: step.view}
		taken.pending |= step.pending
	}
	// No step receives a message of the same round.
	for _, step := range r.chosen {
		for _, d := range r.outboxes.items[step.outbox] {
			r.next[d.to] = r.deliver(r.next[d.to], d.batch)
			r.work++
		}
	}
	if r.Observer != nil {
		taken.pending |= r.observed()
	}
	var added bool
	taken.to, added = r.states.add(r.next)
	if added {
		r.fail(errors.New("the states are not closed under rounds"))
	}
	r.spend(uncachedEdgeCost + meter.Work(len(r.chosen)/2))
	return taken
}

// observed returns the measures that hold in the observer, for the views of the chosen steps.
func (r *rounds) observed() Mask {
	result := r.observe(r.views, 0)
	waits, known := r.shared[result.waits]
	if !known {
		waits = r.measuresOf(r.SharedTransients, result.waits)
		r.shared[result.waits] = waits
	}
	r.work += edgeCost
	return waits | r.unmetIn(result.seen)
}
