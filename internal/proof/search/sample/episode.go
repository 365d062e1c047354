package sample

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/sentset"
)

// Episode describes a batch of runs.
type Episode struct {
	Starts []*Sample // the lanes take them in turn; the system must have their tuples
	Steps  int
	// Keep lists conditions that no move may make false.
	Keep []Condition
	// Observe, if set, gets the tuples of the runs that are still going after each step. It can
	// call [Sampler.Snapshot].
	Observe func(step int, tuples []Lanes, live Lanes)
}

// Condition holds if the state has one of some tuples or, if Absent is set, none of them.
type Condition struct {
	Tuples []uint16
	Absent bool
	Lanes  Lanes // to which it applies
}

// run is the state of one lane.
type run struct {
	state Bits
	last  *Sample  // the latest sample of the run
	flips []uint16 // since then
	novel int      // a tuple that has formed a new pair since then, or -1
}

// Snapshot returns the current state of a lane.
func (s *Sampler) Snapshot(lane int) *Sample {
	r := &s.runs[lane]
	if len(r.flips) > 0 {
		r.last = &Sample{State: r.state.state(), parent: r.last, flips: slices.Clone(r.flips)}
		r.flips = r.flips[:0]
	}
	return r.last
}

// episode is an Episode in progress.
type episode struct {
	Episode
	sampler *Sampler
	tuples  []Lanes // the simulator's values of the latches
	changes []Lanes // by latch, in the current step
	live    Lanes   // the runs that have not left the universe
	ticking Lanes   // the runs in which time passes instead of a move, in the current step
}

// Run runs an episode, and archives some of its states. The error is a *Violation or the context's.
func (s *Sampler) Run(ctx context.Context, given Episode) error {
	latches := len(s.System.Latches)
	e := &episode{
		Episode: given, sampler: s, tuples: s.simulator.values[1 : 1+latches],
		changes: make([]Lanes, latches), live: AllLanes,
	}
	e.start()
	for step := 0; step < e.Steps && e.live.Any(); step++ {
		e.ticking = s.adversary.ticking().And(e.live)
		moving := s.adversary.decide(step, e.ticking)
		s.simulator.evaluate()
		if violated := s.simulator.holds(s.violated).And(e.live); violated.Any() {
			return &Violation{s.Snapshot(violated.First())}
		}
		for i, watch := range s.Watched {
			if seen := s.simulator.holds(watch).And(e.live); s.Seen[i] == nil && seen.Any() {
				s.Seen[i] = s.Snapshot(seen.First())
			}
		}
		e.restrain(moving)
		escaped := e.escapes(moving)
		changed := e.advance(moving, step)
		e.leave(escaped)
		e.archive(changed, step)
		if e.Observe != nil {
			e.Observe(step, e.tuples, e.live)
		}
		meter.Charge(ctx, meter.Work(len(s.simulator.code)/12+len(s.System.Inputs)/2+2*Width*len(moving)))
		if err := context.Cause(ctx); err != nil {
			return err
		}
	}
	return nil
}

func (e *episode) start() {
	s := e.sampler
	clear(e.tuples)
	for lane := range s.runs {
		r := &s.runs[lane]
		*r = run{state: NewBits(len(e.tuples)), last: e.Starts[lane%len(e.Starts)], flips: r.flips[:0], novel: -1}
		for _, tuple := range r.last.State {
			r.state.Add(int(tuple))
			e.tuples[tuple].Add(lane)
		}
	}
	s.adversary.start(e.Steps >= FreshSteps)
}

// restrain stops the moves that exceed a cap, or that break a condition to keep.
func (e *episode) restrain(moving []Lanes) {
	system, sim := e.sampler.System, &e.sampler.simulator
	for node, allowed := range system.Allowed {
		moving[node] = moving[node].And(sim.holds(allowed)).And(e.live)
	}
	for _, c := range e.Keep {
		// harmless returns the runs in which a move keeps the condition.
		harmless := func(next func(tuple uint16) circuit.Lit) Lanes {
			var before, after Lanes
			for _, tuple := range c.Tuples {
				before, after = before.Or(e.tuples[tuple]), after.Or(sim.holds(next(tuple)))
			}
			if c.Absent {
				before, after = before.Not(), after.Not()
			}
			return before.And(after.Not()).And(c.Lanes).Not()
		}
		var owners uint64
		for _, tuple := range c.Tuples {
			owners |= 1 << system.Latches[tuple].Owner
		}
		keeping := harmless(func(tuple uint16) circuit.Lit { return system.Latches[tuple].Next })
		for node := range moving {
			if system.Joint || owners>>node&1 == 1 {
				moving[node] = moving[node].And(keeping)
			}
		}
		if system.Tick != nil {
			e.ticking = e.ticking.And(harmless(func(tuple uint16) circuit.Lit { return system.Tick.Next[tuple] }))
		}
	}
}

// escapes extends the universe. It returns the tuples that the system lacks, for the lanes that
// have found a new one, and ends all runs that leave the system.
func (e *episode) escapes(moving []Lanes) (byLane [][]uint16) {
	s := e.sampler
	if !s.simulator.holds(s.escape).And(e.live).Any() {
		return nil
	}
	known := len(s.model.Universe)
	byLane = make([][]uint16, Width)
	for _, escape := range s.System.Escapes {
		lanes := s.simulator.holds(escape.Lit).And(moving[escape.Owner])
		e.live = e.live.And(lanes.Not())
		if !lanes.Any() || len(s.model.Universe) > maxTuples { // the next grounding fails
			continue
		}
		tuple := s.Symmetry.Add(escape.Tuple)
		for lane := range lanes.all() {
			byLane[lane] = append(byLane[lane], tuple)
		}
	}
	for lane, tuples := range byLane {
		slices.Sort(tuples)
		if State(tuples).Within(known) {
			byLane[lane] = nil
		}
	}
	return byLane
}

// advance makes the moves, and returns the runs whose state has changed.
func (e *episode) advance(moving []Lanes, step int) (changed Lanes) {
	s := e.sampler
	for i, l := range s.System.Latches {
		e.changes[i] = s.simulator.holds(l.Next).xor(e.tuples[i]).And(moving[l.Owner])
	}
	for i := 0; i < len(e.changes) && e.ticking.Any(); i++ {
		e.changes[i] = e.changes[i].Or(s.simulator.holds(s.System.Tick.Next[i]).xor(e.tuples[i]).And(e.ticking))
	}
	if s.model.Timing > sentset.Untimed {
		e.postStamped(moving, step)
	}
	for i, lanes := range e.changes {
		if !lanes.Any() {
			continue
		}
		changed, e.tuples[i] = changed.Or(lanes), e.tuples[i].xor(lanes)
		for lane := range lanes.all() {
			r := &s.runs[lane]
			r.state.flip(i)
			r.flips = append(r.flips, uint16(i))
		}
		s.adversary.notice(i, lanes, step)
	}
	return changed
}

// leave archives the states with new tuples, so that runs can continue there after a grounding.
func (e *episode) leave(escaped [][]uint16) {
	for lane, tuples := range escaped {
		if r := &e.sampler.runs[lane]; tuples != nil {
			flips := slices.Concat(r.flips, tuples, []uint16{endOfStep})
			sample := &Sample{State: append(r.state.state(), tuples...), parent: r.last, flips: flips}
			e.sampler.KeepNovel(sample, tuples[len(tuples)-1])
		}
	}
}

// archive ends a step, and keeps the novel states and a few random ones.
func (e *episode) archive(changed Lanes, step int) {
	const randomStates, eagerUntil, firstSteps = 16, 20_000, 4
	s, fullness := e.sampler, e.sampler.fullness()
	changed = changed.And(e.live)
	for lane := range changed.all() {
		r := &s.runs[lane]
		for i := len(r.flips) - 1; fullness < 100 && i >= 0 && r.flips[i] != endOfStep; i-- {
			if s.novelty.record(s.Symmetry, int(r.flips[i]), r.state) {
				r.novel = int(r.flips[i])
			}
		}
		r.flips = append(r.flips, endOfStep)
	}
	for lane := range e.live.all() {
		// Novel states come in a row, and the last one usually has all their pairs.
		r := &s.runs[lane]
		if r.novel >= 0 && (step == e.Steps-1 || len(s.Archive) < eagerUntil || s.Random.Below(3) == 0) {
			s.KeepNovel(s.Snapshot(lane), uint16(r.novel))
			r.novel = -1
		}
	}
	for i := 0; i < randomStates && fullness < 75 && step >= max(firstSteps, e.Steps/8); i++ {
		if lane := s.Random.Below(Width); changed.has(lane) {
			s.keep(s.Snapshot(lane))
		}
	}
}
