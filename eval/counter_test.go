package eval

import (
	"math/rand/v2"
	"testing"

	"molly/dedalus"
	"molly/eval/circuit"
	"molly/failure"
)

func TestUnaryCounts(t *testing.T) {
	p, _ := dedalus.Loader{}.ParseString("test.ded", `p("a")@1;`)
	e, err := New(p.Datalog(), []string{"a"}, Options{})
	if err != nil {
		t.Fatal(err)
	}
	count := func(n, longest int) (*circuit.Circuit, []circuit.Lit) {
		c := circuit.New()
		var conditions []circuit.Lit
		for i := range n {
			conditions = append(conditions, c.Var(failure.Omit("a", "b", 1+i)))
		}
		return c, newMachine(t.Context(), e, 1, c).unaryCount(conditions, longest)
	}
	r := rand.New(rand.NewPCG(181, 1))
	for n := range 70 {
		c, more := count(n, 1+r.IntN(9))
		if len(more) != n {
			t.Fatalf("the count of %d conditions has %d literals", n, len(more))
		}
		for range 30 {
			var scenario failure.Scenario
			density := r.Float64()
			for i := range n {
				if r.Float64() < density {
					scenario = append(scenario, failure.Omit("a", "b", 1+i))
				}
			}
			values := c.Evaluate(scenario)
			for j, lit := range more {
				if values.Holds(lit) != (len(scenario) > j) {
					t.Fatalf("%d of %d conditions hold, but literal %d is %v", len(scenario), n, j, values.Holds(lit))
				}
			}
		}
	}
	if c, _ := count(1000, longestCounter); c.Len() > 200_000 {
		t.Errorf("a count of 1,000 conditions has %d gates", c.Len())
	}
}
