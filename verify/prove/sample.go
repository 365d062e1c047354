package prove

import (
	"context"
	"math/bits"
	"math/rand/v2"

	"molly/internal/base/meter"
	"molly/internal/proof/search/ic3"
	"molly/internal/proof/trusted/translate"
)

// batch is 64 bit-parallel random executions. They share EFF, unless an outage postpones it.
type batch struct {
	*ic3.Simulator
	inputs [][]uint64 // by round
	alive  uint64     // a bit per execution whose timers and counters have stayed in range
	eff    [64]int
	random *rand.Rand
}

// trace returns the inputs of the execution that the lowest bit of lanes selects.
func (b *batch) trace(lanes uint64) ic3.Trace {
	trace := make(ic3.Trace, len(b.inputs))
	for time, words := range b.inputs {
		for i, word := range words {
			if word&lanes&-lanes != 0 {
				trace[time] = append(trace[time], i)
			}
		}
	}
	return trace
}

// age returns the rounds since EFF in the execution that the lowest bit of lanes selects.
func (b *batch) age(lanes uint64) int { return len(b.inputs) - b.eff[bits.TrailingZeros64(lanes)] }

// rare returns a word in which each bit is set with probability 2^-n.
func (b *batch) rare(n int) uint64 {
	word := ^uint64(0)
	for range n {
		word &= b.random.Uint64()
	}
	return word
}

// draw returns the inputs of the next round. The style selects the fault rates, and whether link
// faults come in bursts, like partitions.
func (b *batch) draw(inputs []translate.Input, style int, calm bool) []uint64 {
	words := make([]uint64, len(inputs))
	for i, in := range inputs {
		switch in.Kind {
		case translate.EffInput:
			if calm {
				words[i] = ^uint64(0)
			}
		case translate.LinkInput:
			words[i] = b.rare(1 + style%3)
			if style%2 == 1 && len(b.inputs) > 0 {
				change := b.rare(2)
				words[i] = words[i]&change | b.inputs[len(b.inputs)-1][i]&^change
			}
		case translate.NodeInput:
			words[i] = b.rare(3 + style%5)
		case translate.FreeInput, translate.GapInput:
			words[i] = b.rare(1+style%7*2/3) ^ 0xff // inverted, and so frequent, in 8 of the 64 executions
		}
	}
	return words
}

// ownInputs omits the inputs that the model has gained since the system was built.
func (s *system) ownInputs() []translate.Input { return s.AllInputs[:len(s.Inputs)] }

// horizon estimates how many rounds the protocol needs.
func (s *system) horizon() int {
	longest := max(s.LastNamed, s.earliestEnd)
	for _, t := range s.Timers {
		longest = max(longest, int(t.Bound))
	}
	for _, p := range s.Phases {
		longest = max(longest, int(p.Last))
	}
	for _, k := range s.Counters {
		longest = max(longest, 2*len(k.Values))
	}
	return longest + 10 + 3*(s.Spec.Delay+s.Spec.CopyDelay())
}

// maxWork limits the gate evaluations of one series of random executions.
const maxWork = 1 << 27

// simulate runs batches of random executions and calls visit after each round, until it returns
// false. The first batch begins with the prefix.
func (s *system) simulate(ctx context.Context, batches int, prefix ic3.Trace, visit func(*batch) bool) {
	if s.skipSimulation {
		return
	}
	random, horizon := rand.New(rand.NewPCG(3, 3)), s.horizon()
	for style := range min(batches, 2+maxWork/(2*horizon*s.Circuit.Len())) {
		b := &batch{Simulator: s.machine.Simulate(), alive: ^uint64(0), random: random}
		eff := 1 + random.IntN(horizon)
		if style%8 == 0 {
			eff = len(prefix) + 2*horizon
		} else if style == 1 {
			eff = 1
		}
		for time := 1; time <= eff+horizon && b.alive != 0 && ctx.Err() == nil; time++ {
			words := b.draw(s.ownInputs(), style, time >= eff)
			if time <= len(prefix) {
				clear(words)
				for _, i := range prefix[time-1] {
					words[i] = ^uint64(0)
				}
			}
			b.inputs = append(b.inputs, words)
			b.Evaluate(words)
			meter.Charge(ctx, meter.Work(b.Gates()/16+len(words)/2))
			for lanes := b.Lanes(s.Calm[0]) &^ b.Lanes(s.Calm[1]); lanes != 0; lanes &= lanes - 1 {
				b.eff[bits.TrailingZeros64(lanes)] = time
			}
			if !visit(b) {
				return
			}
			b.alive &= b.Advance() &^ b.Lanes(s.Escaped)
		}
		prefix = nil
	}
}

// survey holds the results of random simulation: traces that leave the assumed domains (escape),
// violate a `never` rule (unsafe) or recover late (slowest).
type survey struct {
	escape    ic3.Trace
	escapes   []translate.Escape
	unsafe    ic3.Trace
	slowest   ic3.Trace // has the latest violation after EFF
	transient int       // the longest recovery after EFF that was seen within the horizon
}

// survey runs random executions until one violates a `never` rule or, if widening is set, leaves
// the assumed range of a timer or counter.
func (s *system) survey(ctx context.Context, prefix ic3.Trace, widening bool) (v survey) {
	latest, horizon := -1, s.horizon()
	var violated uint64
	s.simulate(ctx, min(2+s.Base/8, 32), prefix, func(b *batch) bool {
		exact := b.alive &^ b.Lanes(s.Escaped)
		if widening && exact != b.alive {
			v.escape, v.escapes = b.trace(b.alive&^exact), reachedEscapes(s.System, b.Lanes)
			return false
		}
		if lanes := exact & b.Lanes(s.Unsafe); lanes != 0 {
			v.unsafe = b.trace(lanes)
			return false
		}
		recovered := violated & b.Lanes(s.Calm[1]) & exact &^ b.Lanes(s.Violation)
		for _, e := range s.Events {
			if e.Fault.Kind.OfNode() {
				recovered &^= b.Lanes(e.Lit) // a crash can exempt a node from the invariant at any time
			}
		}
		if recovered != 0 && b.age(recovered) <= horizon {
			v.transient = max(v.transient, b.age(recovered))
		}
		violated = exact & b.Lanes(s.Violation)
		for lanes := violated; lanes != 0; lanes &= lanes - 1 {
			if b.age(lanes) > latest {
				latest, v.slowest = b.age(lanes), b.trace(lanes)
			}
		}
		return true
	})
	return v
}

// samples collects reachable states, with an effort in proportion to the novel ones. Runs from the
// initial state rarely get far in a protocol with many phases, so short runs continue from those.
func (s *system) samples(ctx context.Context) *ic3.Samples {
	const (
		rounds        = 8
		novelPerBatch = 8
		thinAfter     = 1 << 13 // each time the set grows by this, it keeps half as many states that are not novel
	)
	set := ic3.NewSamples(s.machine)
	if s.skipSimulation {
		return set
	}
	b := &batch{Simulator: s.machine.Simulate(), random: rand.New(rand.NewPCG(5, 5))}
	for style, work := 0, 0; style < 4+set.Novel()/novelPerBatch && work < maxWork && ctx.Err() == nil; style++ {
		set.Scatter(b.State, b.random)
		for range rounds {
			b.inputs = [][]uint64{b.draw(s.ownInputs(), style, style%16 == 3)}
			b.Evaluate(b.inputs[0])
			if b.Holds(s.Escaped) {
				return set
			}
			b.Advance()
			set.Add(b.State, b.rare(set.Len()/thinAfter))
		}
		work += rounds * b.Gates()
		meter.Charge(ctx, meter.Work(rounds*(b.Gates()/8+len(b.State))))
	}
	return set
}
