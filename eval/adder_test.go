package eval

import (
	"math/big"
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/eval/circuit"
	"molly/failure"
)

// Exactly one sum holds, and it is that of the summands that hold.
func TestBinarySums(t *testing.T) {
	p, _ := dedalus.Loader{}.ParseString("test.ded", `p("a")@1;`)
	e, err := New(p.Datalog(), []string{"a"}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	for seed := range 50 {
		r, c := rand.New(rand.NewPCG(74, uint64(seed))), circuit.New()
		m := newMachine(t.Context(), e, 1, c)
		m.transition = true
		steps := []sum{{big.NewInt(r.Int64N(1 << 40)), circuit.True}}
		for range 12 + r.IntN(30) {
			lit := c.Var(failure.Omit("a", "b", 1+r.IntN(20))) ^ circuit.Lit(r.IntN(2))
			steps = append(steps, sum{big.NewInt(r.Int64N(200) - 60), lit})
		}
		sums := m.binarySums(steps)
		for range 40 {
			var scenario failure.Scenario
			for time := 1; time <= 20; time++ {
				if r.IntN(2) == 0 {
					scenario = append(scenario, failure.Omit("a", "b", time))
				}
			}
			values := c.Evaluate(scenario)
			total := func(list []sum) (value int64, terms int) {
				for _, s := range list {
					if values.Holds(s.lit) {
						value, terms = value+s.value.Int64(), terms+1
					}
				}
				return value, terms
			}
			want, _ := total(steps)
			if got, terms := total(sums); got != want || terms != 1 {
				t.Fatalf("seed %d: %d sums hold, which add up to %d; want only %d", seed, terms, got, want)
			}
		}
		if m.binarySums(append(steps, sum{big.NewInt(1 << adderBits), steps[1].lit})) != nil {
			t.Fatal("a sum that exceeds the adder was encoded")
		}
	}
}
