package exclusion

import (
	"math/rand/v2"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
)

// fuzzer derives scenarios from those that have reached new states. Independent random scenarios
// rarely get past the first phases of a protocol.
type fuzzer struct {
	circuit *circuit.Circuit
	spec    failure.Spec
	nodes   []string
	random  *rand.Rand

	corpus []failure.Scenario // admissible; never empty
	time   int
	prefix *circuit.Circuit // the part of the circuit that the states so far depend on
	// The admissible variables of prefix, by time.
	linkFaults, others map[int][]failure.Fault
}

func newFuzzer(c *circuit.Circuit, spec failure.Spec, nodes []string) fuzzer {
	return fuzzer{
		circuit: c, spec: spec, nodes: nodes, random: rand.New(rand.NewPCG(1, 1)),
		corpus: []failure.Scenario{nil}, prefix: circuit.New(),
		linkFaults: map[int][]failure.Fault{}, others: map[int][]failure.Fault{},
	}
}

// advance moves to a later round.
func (z *fuzzer) advance(time int, state []circuit.Lit) {
	known, needed := z.prefix.Len(), z.prefix.Len()
	for _, l := range state {
		needed = max(needed, l.Node()+1)
	}
	z.time, z.prefix = time, z.circuit.Prefix(needed)
	for node := known; node < needed; node++ {
		switch f, isVariable := z.prefix.Fault(circuit.Lit(2 * node)); {
		case !isVariable || z.spec.Allows(f, z.nodes) != nil:
		case f.Kind.OfLink():
			z.linkFaults[f.Time] = append(z.linkFaults[f.Time], f)
		default:
			z.others[f.Time] = append(z.others[f.Time], f)
		}
	}
}

// admit adds a mutant to the corpus if it is admissible.
func (z *fuzzer) admit(mutant failure.Scenario) bool {
	sc := failure.NewScenario(mutant...)
	if sc.Admissible(z.spec, z.nodes) != nil {
		return false
	}
	z.corpus = append(z.corpus, sc)
	return true
}

// mutants returns a batch of mutants. They need not be sorted or admissible.
func (z *fuzzer) mutants(parents []failure.Scenario) []failure.Scenario {
	batch := make([]failure.Scenario, circuit.LaneCount)
	for i := range batch {
		batch[i] = z.mutate(parents[z.random.IntN(len(parents))])
	}
	return batch
}

// mutate redraws the faults of some rounds, more often of late ones: on all links, or on those to one
// node. It also adds or moves a few other faults and inputs.
func (z *fuzzer) mutate(parent failure.Scenario) failure.Scenario {
	r := z.random
	from, to := z.time-1-r.IntN(1+r.IntN(z.time)), z.time
	if r.IntN(2) == 0 {
		to = min(to, from+r.IntN(3))
	}
	receiver, allLinks := z.nodes[r.IntN(len(z.nodes))], r.IntN(3) == 0
	redrawn := func(f failure.Fault) bool { return f.Kind.OfLink() && (allLinks || f.To == receiver) }
	mutant := slices.DeleteFunc(slices.Clone(parent), func(f failure.Fault) bool {
		return from <= f.Time && f.Time <= to && (redrawn(f) || r.IntN(8) == 0)
	})
	density := 1.5*r.Float64() - 0.5 // a third of the mutants only lose faults
	for time := from; time <= to; time++ {
		for _, f := range z.linkFaults[time] {
			if redrawn(f) && r.Float64() < density {
				mutant = append(mutant, f)
			}
		}
	}
	for range r.IntN(4) {
		if list := z.others[from+r.IntN(1+to-from)]; len(list) > 0 {
			f := list[r.IntN(len(list))]
			same := func(g failure.Fault) bool { return g.Kind == f.Kind && g.Node == f.Node }
			mutant = append(slices.DeleteFunc(mutant, same), f)
		}
	}
	return mutant
}
