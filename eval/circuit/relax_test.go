package circuit

import (
	"math/rand/v2"
	"testing"

	"molly/failure"
)

// Each literal of a random circuit implies its upper bound, for all values of the variables.
func TestUpperIsImplied(t *testing.T) {
	weaker := 0
	for seed := range uint64(300) {
		r, c := rand.New(rand.NewPCG(seed, 1)), New()
		var lits []Lit
		scenarios := make([]failure.Scenario, LaneCount)
		for v := range 6 {
			f := failure.Omit("a", "b", v+1)
			lits = append(lits, c.Var(f))
			for i := range scenarios {
				if i>>v&1 == 1 {
					scenarios[i] = append(scenarios[i], f)
				}
			}
		}
		pick := func() Lit { return lits[r.IntN(len(lits))] ^ Lit(r.IntN(2)) }
		for range 25 {
			child := pick()
			gate := c.And(child, pick(), pick())
			lits = append(lits, gate, gate.Not())
			if r.IntN(4) == 0 {
				c.MarkRelaxable(gate^Lit(r.IntN(2)), child)
			}
		}
		c = c.Prefix(c.Len())
		relaxed, lanes := c.Relax(), NewLanes(scenarios)
		for _, l := range lits {
			upper := relaxed.Upper(l)
			c.Simulate(lanes)
			if lanes.Holds(l)&^lanes.Holds(upper) != 0 {
				t.Fatalf("seed %d: %d does not imply %d", seed, l, upper)
			} else if lanes.Holds(l) != lanes.Holds(upper) {
				weaker++
			}
		}
	}
	if weaker < 100 {
		t.Errorf("only %d bounds are weaker than their literal", weaker)
	}
}

func TestRelaxationMergesReceivers(t *testing.T) {
	c := New()
	lost := func(to string, time int) Lit { return c.Var(failure.Omit("a", to, time)) }
	first, second := lost("x", 1), lost("x", 2)
	both := func(to string) Lit {
		a, b := c.And(first, lost(to, 1).Not()), c.And(second, lost(to, 2).Not())
		c.MarkRelaxable(a, lost(to, 1).Not())
		c.MarkRelaxable(b, lost(to, 2).Not())
		return c.And(a, b)
	}
	if got := c.Relax().Upper(c.Or(both("b"), both("c"))); got != c.And(first, second) {
		t.Errorf("got %d", got)
	}
}
