package ic3

import (
	"math/rand/v2"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/proof/trusted/sequential"
)

// sparse returns 64 states in which each of the first latches is true with probability 2^-rarity.
func sparse(r *rand.Rand, latches, used, rarity int) []uint64 {
	states := make([]uint64, latches)
	for i := range used {
		states[i] = ^uint64(0)
		for range rarity {
			states[i] &= r.Uint64()
		}
	}
	return states
}

// The novel states have all pairs of literals that any state had, and Scatter returns only samples.
func TestNovelStates(t *testing.T) {
	const latches = 70
	r, system := rand.New(rand.NewPCG(1, 2)), withLatches(latches)
	all, novel := NewSamples(system), NewSamples(system)
	for used := 10; used <= latches; used += 10 {
		states := sparse(r, latches, used, 4)
		states[1] = states[0] | states[2]
		all.Add(states, ^uint64(0))
		novel.Add(states, 0)
		for a := range Literal(2 * latches) {
			for b := range a {
				want := all.find(Cube{b, a}) >= 0
				tracked := novel.pairs.tracks(a.Latch()) && novel.pairs.tracks(b.Latch())
				if novel.find(Cube{b, a}) >= 0 != want ||
					(tracked && (novel.pairs.has(a, b) != want || novel.pairs.has(b, a) != want)) {
					t.Fatalf("%d latches: literals %d and %d hold together: %t", used, a, b, want)
				}
			}
		}
		novel.Scatter(states, r)
		for lane := range 64 {
			var c Cube
			for i, word := range states {
				c = append(c, Literal(2*i+1)-Literal(word>>lane&1))
			}
			if all.find(c) < 0 {
				t.Fatalf("lane %d holds a new state", lane)
			}
		}
	}
	if novel.Len() != novel.Novel() || novel.Len() >= all.Len() {
		t.Errorf("kept %d of %d states, and %d are novel", novel.Len(), all.Len(), novel.Novel())
	}
}

// A lock opens if ten inputs in a row are right, each with probability 1/16, and otherwise resets.
func TestScatterReachesDeepStates(t *testing.T) {
	const stages = 10
	r, set := rand.New(rand.NewPCG(1, 2)), NewSamples(withLatches(stages))
	states := make([]uint64, stages)
	for range 100 {
		set.Scatter(states, r)
		right := sparse(r, 1, 1, 4)[0]
		for i := stages - 1; i > 0; i-- {
			states[i] = states[i-1] & right
		}
		states[0] = right
		set.Add(states, 0)
	}
	if set.find(Cube{2 * (stages - 1)}) < 0 {
		t.Errorf("only %d stages were reached", set.Len()-1)
	}
}

// The netlist stays equal to the circuit while latches become true and gates are added.
func TestSimulatorAgreesWithCircuit(t *testing.T) {
	const latches = 12
	r, s := rand.New(rand.NewPCG(3, 4)), &System{System: &sequential.System{Circuit: circuit.New()}}
	s.Inputs = []sequential.Input{{Lit: s.Circuit.Var(failure.Choose("input", 0, 0))}}
	for i := range latches {
		s.Latches = append(s.Latches, sequential.Latch{Lit: s.Circuit.Var(failure.Choose("latch", i, 0))})
	}
	pick := func() circuit.Lit { return circuit.Lit(r.IntN(2 * s.Circuit.Len())) }
	sim := s.Simulate()
	for step := range 2 * latches {
		for range 20 * (step % 2) {
			s.Circuit.And(pick(), pick(), pick())
		}
		sim.State = sparse(r, latches, 1+step/2, 1)
		want := append([]uint64{^uint64(0), r.Uint64()}, sim.State...)
		sim.Evaluate(want[1:2])
		for node := len(want); node < s.Circuit.Len(); node++ {
			want = append(want, ^uint64(0))
			for _, child := range s.Circuit.Children(circuit.Lit(2 * node)) {
				want[node] &= want[child.Node()] ^ -uint64(child&1)
			}
		}
		for node, lanes := range want {
			if l := circuit.Lit(2 * node); sim.Lanes(l) != lanes || sim.Lanes(l.Not()) != ^lanes {
				t.Fatalf("step %d, node %d: got %x, want %x", step, node, sim.Lanes(l), lanes)
			}
		}
	}
}

func withLatches(n int) *System {
	return &System{System: &sequential.System{Latches: make([]sequential.Latch, n)}}
}
