package sample

import (
	"slices"

	"molly/internal/proof/trusted/sentset"
)

// adversary draws the inputs of all runs.
//
// Uniform inputs would restart a protocol long before it achieves anything. So most runs get an
// input or a fault only when they have come to rest, and each keeps its partition and its rates for
// a phase of some steps.
type adversary struct {
	sampler *Sampler
	random  *Random
	nodes   int
	network network

	fresh          bool       // the runs begin in the initial state
	busy, wasBusy  Lanes      // the state has changed in the latest step, and in the one before
	patient, hasty Lanes      // inputs wait for rest; one quiet step is enough for that
	asleep         []Lanes    // by node
	rates          [][2]Lanes // by relation, plus one: two chances to be frequent
	moving         []Lanes
	pace           [3]Lanes // three chances that time passes faster
	ahead          []Lanes  // by node: its clock tends to gain
	stuck          []Lanes  // by tuple: the consumed message stays in its queue
}

const (
	phaseSteps = 16
	// In the opening steps of a fresh run, many inputs occur together and their messages are held.
	openingSteps = 4
)

func (a *adversary) prepare(s *Sampler) {
	a.sampler, a.random, a.nodes = s, &s.Random, len(s.model.Nodes)
	a.asleep, a.moving = make([]Lanes, a.nodes+1), make([]Lanes, a.nodes+1)
	a.ahead = make([]Lanes, a.nodes)
	a.rates = make([][2]Lanes, len(s.model.Program.Relations)+1)
	a.network.prepare(s)
}

func (a *adversary) start(fresh bool) {
	a.fresh, a.busy, a.wasBusy = fresh, a.random.OneIn(2), a.random.OneIn(2)
	a.network.start()
	for i := 0; i < len(a.pace) && a.sampler.System.Tick != nil; i++ {
		a.pace[i] = a.random.OneIn(2)
	}
	a.stuck = make([]Lanes, len(a.network.routes))
	often := a.random.OneIn(2)
	for _, in := range a.network.queued {
		a.stuck[in.Message] = a.network.holders.And(a.random.OneIn(2)).And(often.Or(a.random.OneIn(2)))
	}
}

func (a *adversary) beginPhase() {
	r := a.random
	for i := range a.rates {
		a.rates[i] = [2]Lanes{r.OneIn(2), r.OneIn(2)}
	}
	for node := range a.nodes {
		a.asleep[node] = r.OneIn(8)
	}
	if a.sampler.model.Timing > sentset.Untimed {
		a.pace[0] = r.OneIn(2)
		for node := range a.ahead {
			a.ahead[node] = r.OneIn(2)
		}
	}
	a.patient, a.hasty = r.OneIn(8).Not(), r.OneIn(4)
	a.network.partition()
}

// decide sets the inputs of a step, and returns the runs in which each node moves. None does during a tick.
func (a *adversary) decide(step int, ticking Lanes) (moving []Lanes) {
	s, r := a.sampler, a.random
	if step%phaseSteps == 0 {
		a.beginPhase()
	}
	opening := a.fresh && step < openingSteps
	idle := a.busy.Or(a.wasBusy).Not()
	resting := idle.Or(a.hasty.And(a.busy.Not()))
	if opening {
		resting = resting.Or(a.network.holders)
	}
	a.wasBusy, a.busy = a.busy, Lanes{}
	for i := range s.System.Inputs {
		in := &s.System.Inputs[i]
		s.simulator.values[in.Lit.Node()] = a.draw(in, resting.Or(a.patient.Not()))
	}
	releasing := idle.And(r.OneIn(2)).And(r.OneIn(2).Or(a.hasty))
	a.network.holdOrRelease(releasing, opening)
	for node := range a.moving {
		a.moving[node] = AllLanes
		if !s.System.Joint {
			a.moving[node] = a.asleep[node].Or(r.OneIn(8)).Not()
		}
		a.moving[node] = a.moving[node].And(ticking.Not())
		if node < a.nodes {
			a.network.deliver(node, a.moving[node].And(a.asleep[node].Not()))
		}
	}
	a.dequeue(releasing)
	return a.moving
}

// draw returns the runs in which an input is true. Those in ready welcome a disturbance.
func (a *adversary) draw(in *sentset.Input, ready Lanes) Lanes {
	if in.Kind == sentset.Receives {
		return Lanes{}
	}
	r, rate := a.random, &a.rates[in.Relation+1]
	switch in.Kind {
	case sentset.Loses:
		exceptions := r.OneIn(4).And(rate[0]).And(rate[1].Or(r.OneIn(2)))
		return a.network.cuts[in.Node*a.nodes+a.sampler.model.Node(in.Args[1])].xor(exceptions)
	case sentset.Delays:
		return r.OneIn(4).And(rate[1])
	case sentset.Chooses, sentset.Expires, sentset.Crashes:
		return r.OneIn(2).And(rate[0].Or(rate[1]).Or(r.OneIn(4)))
	case sentset.Remains:
		return r.OneIn(2)
	case sentset.Gains:
		return a.ahead[in.Node].xor(r.OneIn(8))
	case sentset.Pauses:
		return a.asleep[in.Node].Or(r.OneIn(16))
	}
	lucky := r.OneIn(4)
	lanes := r.OneIn(2).And(rate[0].Or(lucky)).And(rate[1].Or(r.OneIn(2)))
	if in.Kind == sentset.IsDown {
		lanes = lanes.And(r.OneIn(8))
	}
	return lanes.And(ready.Or(lucky.And(r.OneIn(16))))
}

// dequeue delivers the consumed messages of queues, and the counted ones. Some wait until their run
// has come to rest.
func (a *adversary) dequeue(releasing Lanes) {
	r, values, queued := a.random, a.sampler.simulator.values, a.network.queued
	if len(queued) == 0 {
		return
	}
	// Only the first request of a queue counts, so the order must vary.
	first, taken := r.Below(len(queued)), map[[2]int]Lanes{}
	for _, in := range slices.Concat(queued[first:], queued, queued[:first]) {
		waiting := values[1+in.Message].And(a.asleep[in.Node].Not())
		if !waiting.Any() {
			continue
		}
		queue := [2]int{in.Node, in.Queue}
		prompt := a.stuck[in.Message].Not().Or(releasing.And(r.OneIn(8)))
		lanes := waiting.And(prompt).And(r.OneIn(2)).And(taken[queue].Not())
		if in.Queue > 0 {
			taken[queue] = taken[queue].Or(lanes)
		}
		values[in.Lit.Node()] = values[in.Lit.Node()].Or(lanes)
	}
}

// notice learns that a tuple has changed in some runs.
func (a *adversary) notice(tuple int, lanes Lanes, step int) {
	route := &a.network.routes[tuple]
	if !route.fleeting {
		a.busy = a.busy.Or(lanes)
	}
	if route.stays && !route.fleeting { // see [episode.postStamped] for the others
		a.network.post(uint16(tuple), lanes, step)
	}
}
