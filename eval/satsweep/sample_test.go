package satsweep

import (
	"math/rand/v2"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
)

// Every sampled scenario is admissible, including the neighbors of another. Together they cover
// every fault.
func TestSamplerIsAdmissible(t *testing.T) {
	nodes := []string{"a", "b", "c"}
	inputs := failure.NewInputs([]failure.Choice{{Tuple: `p("a")`, Times: []int{1, 3, 9}}, {Tuple: `p("b")`, Times: []int{2}}})
	for _, spec := range []failure.Spec{
		{EOT: 4, EFF: 4, Crashes: 2}, {EOT: 3, EFF: 2}, {EOT: 5, Crashes: 1}, {EOT: 2, EFF: 2, Crashes: 3}, {EOT: 3, EFF: 1},
		{EOT: 4, EFF: 3, Crashes: 2, Delay: 2, Twice: true, Restarts: 1, Inputs: inputs},
		{EOT: 5, EFF: 4, Crashes: 2, NoLoss: true, Delay: 1, Restarts: 2, CrashUntil: 2, MaxFaults: 2},
		{EOT: 3, EFF: 3, Crashes: 3, NoLoss: true, Crashable: "b", Inputs: inputs},
		{EOT: 3, EFF: 3, Twice: true, Lossy: "a->*,b->c", FIFO: true, MaxFaults: 1},
		{EOT: 4, EFF: 4, Crashes: 1, CrashUntil: 2, Lossy: "c->b"},
	} {
		s := newSampler(spec, nodes)
		missing := map[failure.Fault]bool{}
		for _, f := range spec.Faults(nodes) {
			if !s.isFree(f) { // see TestFreeInputsAreDrawn
				missing[f] = true
			}
		}
		empty := 0
		for range 1200 {
			for _, sc := range []failure.Scenario{s.scenario(), s.neighbor(s.scenario())} {
				if err := sc.Admissible(spec, nodes); err != nil {
					t.Fatalf("%v: %v: %v", spec, sc, err)
				}
				if len(sc) == 0 {
					empty++
				}
				for _, f := range sc {
					delete(missing, f)
				}
			}
		}
		if len(missing) > 0 || empty == 0 {
			t.Errorf("%v: never drawn: %v; %d without faults", spec, missing, empty)
		}
	}
	spec := failure.Spec{EOT: 4, EFF: 4}
	one, other := newSampler(spec, nodes), newSampler(spec, nodes)
	for range 20 {
		if sc, again := one.scenario(), other.scenario(); sc.Compare(again) != 0 {
			t.Fatalf("another sampler draws %v instead of %v", again, sc)
		}
	}
}

// An input without a limit is drawn when the circuit first reads it, also after the sample was made.
func TestFreeInputsAreDrawn(t *testing.T) {
	inputs := failure.NewInputs([]failure.Choice{{Tuple: `p("a")`, Times: []int{1, 2, 9}, Repeats: failure.Unlimited}})
	c := circuit.New()
	s := New(c, failure.Spec{EOT: 6, EFF: 6, Inputs: inputs}, []string{"a", "b", "c"}, nil)
	for time, admissible := range map[int]bool{1: true, 2: true, 3: false, 9: false} {
		input := c.Var(inputs.At(0, time))
		if err := s.Simulate(t.Context()); err != nil {
			t.Fatal(err)
		}
		if _, constant := s.Candidate(input); constant == admissible {
			t.Errorf("time %d: admissible is %t, but so is constant", time, admissible)
		}
	}
}

// The sampler rarely repeats a scenario.
func TestSamplerDiffers(t *testing.T) {
	spec := failure.Spec{EOT: 6, EFF: 6, Crashes: 1}
	s := newSampler(spec, []string{"a", "b", "c"})
	s.Rand = rand.New(rand.NewPCG(3, 3))
	different := map[string]bool{}
	for range 200 {
		different[s.scenario().String()] = true
	}
	if len(different) < 120 {
		t.Errorf("only %d of 200 scenarios differ", len(different))
	}
}

func TestFaultLimitKeepsInputsAndFavorsNoFault(t *testing.T) {
	const losses, limit, draws = 10, 3, 2000
	s := newSampler(failure.Spec{EOT: losses + 1, EFF: losses + 1, MaxFaults: limit}, []string{"a", "b"})
	input := failure.Fault{Kind: failure.Input, Node: `ask("a")`, Time: 2}
	faults := []failure.Fault{input}
	for time := 1; time <= losses; time++ {
		faults = append(faults, failure.Omit("a", "b", time))
	}
	kept := map[failure.Fault]int{}
	for range draws {
		sc := s.bounded(faults)
		if sc.Size() != limit || !sc.Has(input) {
			t.Fatalf("got %v, want %d faults and the input", sc, limit)
		}
		for _, f := range sc {
			kept[f]++
		}
	}
	const expected = draws * limit / losses
	for _, f := range faults[1:] {
		if kept[f] < expected*4/5 || kept[f] > expected*6/5 {
			t.Errorf("%v was kept %d times, want about %d", f, kept[f], expected)
		}
	}
}
