package mutex

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/volume"
)

// Random layered circuits are compared with their reductions under every admissible scenario.
func TestReductionAgreesWithEnumeration(t *testing.T) {
	nodes := []string{"a", "b"}
	inputs := failure.NewInputs([]failure.Choice{
		{Tuple: "once", Times: []int{1, 2, 3}}, {Tuple: "twice", Times: []int{1, 2, 3}, Repeats: 1},
	})
	constants, exclusions := 0, 0
	for _, spec := range []failure.Spec{
		{EOT: 4, EFF: 4, Crashes: 1},
		{EOT: 3, EFF: 3, Crashes: 2, Restarts: 1},
		{EOT: 4, EFF: 2, Crashes: 1, Delay: 2, Twice: true},
		{EOT: 3, EFF: 3, Inputs: inputs},
	} {
		scenarios := slices.Collect(spec.Each(nodes))
		for seed := range uint64(volume.Of(12, 1000)) {
			c := circuit.New()
			var lanes []*circuit.Lanes
			for some := range slices.Chunk(scenarios, circuit.LaneCount) {
				lanes = append(lanes, circuit.NewLanes(some))
			}
			impossible := func(l circuit.Lit) bool {
				return seed%2 == 1 && !slices.ContainsFunc(lanes, func(some *circuit.Lanes) bool {
					c.Simulate(some)
					return some.Holds(l) != 0
				})
			}
			r := reduceRandom(t, rand.New(rand.NewPCG(seed, 5)), c, spec, spec.Faults(nodes), impossible)
			constants, exclusions = constants+r.constants, exclusions+len(r.Exclusions)
			for some := range slices.Chunk(scenarios, circuit.LaneCount) {
				want, got := circuit.NewLanes(some), circuit.NewLanes(some)
				c.Simulate(want)
				r.Reduced.Simulate(got)
				for n := range c.Len() {
					if l := circuit.Lit(2 * n); want.Holds(l) != got.Holds(r.Image(c, l)) {
						t.Fatalf("%v, seed %d: node %d differs from its image", spec, seed, n)
					}
				}
				for _, pair := range r.Exclusions {
					if got.Holds(pair[0])&got.Holds(pair[1]) != 0 {
						t.Fatalf("%v, seed %d: %v hold together", spec, seed, pair)
					}
				}
			}
		}
	}
	if constants < 500 || exclusions < 2000 {
		t.Errorf("only %d constants and %d exclusions", constants, exclusions)
	}
}

func reduceRandom(
	t *testing.T, random *rand.Rand, c *circuit.Circuit, spec failure.Spec, faults []failure.Fault,
	impossible func(circuit.Lit) bool,
) *Reducer {
	r := New(c, spec)
	var all []circuit.Lit
	pick := func() circuit.Lit {
		sign := circuit.Lit(random.IntN(2))
		if len(all) == 0 || random.IntN(4) == 0 {
			return c.Var(faults[random.IntN(len(faults))]) ^ sign
		}
		return all[len(all)-1-random.IntN(min(len(all), 150))] ^ sign
	}
	for time := 1; time <= spec.EOT; time++ {
		for range 30 + random.IntN(100) {
			x, y, z := pick(), pick(), pick()
			all = append(all, [...]circuit.Lit{
				c.And(x, y), c.And(x, y, z), c.Or(c.And(x, y), c.And(x, y.Not()), z),
			}[random.IntN(3)])
		}
		if err := r.Read(t.Context(), c.Len()); err != nil {
			t.Fatal(err)
		}
		for _, l := range all {
			if impossible(l) { // as SAT sweeping would find
				r.Refute(l)
			}
		}
		round := Round{Time: time, Nodes: c.Len(), State: all[len(all)-30:]}
		if err := r.EndRound(t.Context(), round); err != nil {
			t.Fatal(err)
		}
	}
	return r
}

// A counter that may advance in each round never has two values, however long the run.
func TestOneValuePerCounter(t *testing.T) {
	const rounds = 40
	c := circuit.New()
	r := New(c, failure.Spec{EOT: rounds, EFF: rounds})
	values := []circuit.Lit{circuit.True}
	for time := 1; time < rounds; time++ {
		lost := c.Var(failure.Omit("a", "b", time))
		next := []circuit.Lit{circuit.False}
		for i, value := range values {
			next[i] = c.Or(next[i], c.And(value, lost))
			next = append(next, c.And(value, lost.Not()))
		}
		values = next
		if err := r.EndRound(t.Context(), Round{Time: time, Nodes: c.Len(), State: values}); err != nil {
			t.Fatal(err)
		}
	}
	both := c.And(values[17], values[18])
	if err := r.Read(t.Context(), c.Len()); err != nil || r.Image(c, both) != circuit.False {
		t.Errorf("two values reduce to literal %d, error %v", r.Image(c, both), err)
	}
}

// A full window needs no more probes, so cancellation must not wait for one.
func TestCancellationWithFullWindow(t *testing.T) {
	c := circuit.New()
	r := New(c, failure.Spec{EOT: 2 * usualEffort.maxSlots, EFF: 2 * usualEffort.maxSlots})
	for time := 1; time < 2*usualEffort.maxSlots; time++ {
		c.Var(failure.Omit("a", "b", time))
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	if err := r.Read(ctx, usualEffort.maxSlots+1); err != nil {
		t.Fatal(err)
	}
	cancel()
	if err := r.Read(ctx, c.Len()); !errors.Is(err, context.Canceled) {
		t.Errorf("got %v", err)
	}
}
