package hazard

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/randcircuit"
	"molly/internal/dev/volume"
)

// A justification holds in its own scenario and implies the literal in all. A larger width weakens
// it, until it equals the literal.
func TestJustifyLaws(t *testing.T) {
	spec := failure.Spec{EOT: 3, EFF: 2, Crashes: 1}
	cases, narrower := volume.Tiered(18, 90, 300), 0
	for seed := range uint64(cases) {
		r := rand.New(rand.NewPCG(seed, 9))
		w := randcircuit.New(3, spec)
		l := w.Random(r, 4)
		var scenarios []failure.Scenario
		for s := range spec.Each(w.Nodes) {
			scenarios = append(scenarios, s)
		}
		here := w.Evaluate(scenarios[r.IntN(len(scenarios))])
		if !here.Holds(l) {
			l = l.Not()
		}
		why := map[int]circuit.Lit{}
		widths := []int{0, 1, 2, 3, 4, math.MaxInt, -1}
		for _, width := range widths {
			why[width] = Justify(w.Circuit, here, l, width)
		}
		w.Extend(here)
		for i, width := range widths {
			if !here.Holds(why[width]) {
				t.Fatalf("seed %d: the justification of width %d does not hold", seed, width)
			}
			for _, s := range scenarios {
				there := w.Evaluate(s)
				if there.Holds(why[width]) && !there.Holds(l) {
					t.Fatalf("seed %d: the justification of width %d does not suffice under %v", seed, width, s)
				}
				if i > 0 && there.Holds(why[widths[i-1]]) && !there.Holds(why[width]) {
					t.Fatalf("seed %d: the justification of width %d is narrower than %d's", seed, width, widths[i-1])
				}
			}
		}
		if why[-1] != l || why[math.MaxInt] != l {
			t.Fatalf("seed %d: all of it is not the literal itself", seed)
		}
		if why[0] != l {
			narrower++
		}
	}
	if narrower < cases/3 {
		t.Errorf("Justify narrowed %d literals, want at least %d", narrower, cases/3)
	}
}

func TestJustifyByHand(t *testing.T) {
	c := circuit.New()
	x, y, z := c.Var(failure.Omit("a", "b", 1)), c.Var(failure.Omit("a", "c", 1)), c.Var(failure.Omit("b", "c", 1))
	v := c.Evaluate(failure.NewScenario(failure.Omit("a", "b", 1), failure.Omit("a", "c", 1)))
	for _, tt := range []struct {
		name  string
		l     circuit.Lit
		width int
		want  circuit.Lit
	}{
		{"constant", circuit.True, 0, circuit.True},
		{"variable", x, 0, x},
		{"negated variable", z.Not(), 0, z.Not()},
		{"and", c.And(x, z.Not()), 0, c.And(x, z.Not())},
		{"all true children of an or", c.Or(x, y, z), 0, c.Or(x, y)},
		{"width 2 is too narrow", c.Or(x, y, z), 2, c.Or(x, y)},
		{"width 3 is enough", c.Or(x, y, z), 3, c.Or(x, y, z)},
		{"nested", c.And(c.Or(x, z), c.Or(y, z)), 0, c.And(x, y)},
		{"nested, width 2", c.And(c.Or(x, z), c.Or(y, z)), 2, c.And(c.Or(x, z), c.Or(y, z))},
	} {
		c.Extend(v)
		if got := Justify(c, v, tt.l, tt.width); got != tt.want {
			t.Errorf("%s: got %s, want %s", tt.name, c.Format(got), c.Format(tt.want))
		}
	}
	defer func() {
		if recover() == nil {
			t.Error("a literal that does not hold is justified")
		}
	}()
	Justify(c, v, z, 0)
}

// Justification visits each node once, even if the circuit has exponentially many paths.
func TestJustifyOnce(t *testing.T) {
	c := circuit.New()
	l, m := c.Var(failure.Omit("a", "b", 1)), c.Var(failure.Omit("b", "a", 1))
	for i := range 64 {
		x := c.Var(failure.Omit("a", "c", i+1))
		l, m = c.And(l, c.Or(m, x)), c.And(m, c.Or(l, x))
	}
	v := c.Evaluate(failure.NewScenario(failure.Omit("a", "b", 1), failure.Omit("b", "a", 1)))
	if why := Justify(c, v, l, 0); !c.Evaluate(failure.NewScenario(failure.Omit("a", "b", 1), failure.Omit("b", "a", 1))).Holds(why) {
		t.Error("the justification does not hold")
	}
}

// A justification with open inputs implies the literal, and equals it under the same faults. Without
// inputs, it is the plain justification.
func TestJustifyFaultsLaws(t *testing.T) {
	cases, wider := volume.Tiered(150, 600, 3000), 0
	for seed := range uint64(cases) {
		r := rand.New(rand.NewPCG(seed, 10))
		spec := randcircuit.RandomSpec(r, 2)
		w := randcircuit.New(2, spec)
		if n := spec.Scenarios(w.Nodes); !n.IsInt64() || n.Int64() > 1000 {
			continue
		}
		scenarios := slices.Collect(spec.Each(w.Nodes))
		run, l := scenarios[r.IntN(len(scenarios))], w.Random(r, 4)
		here := w.Evaluate(run)
		if !here.Holds(l) {
			l = l.Not()
		}
		why, plain := JustifyFaults(w.Circuit, here, l, 0), Justify(w.Circuit, here, l, 0)
		if why != plain {
			wider++
			if !spec.Inputs.HasOptional() {
				t.Fatalf("seed %d: %s differs from %s without inputs", seed, w.Format(why), w.Format(plain))
			}
		}
		faults := func(s failure.Scenario) failure.Scenario {
			return slices.DeleteFunc(slices.Clone(s), func(f failure.Fault) bool { return f.Kind == failure.Input })
		}
		for _, s := range scenarios {
			there := w.Evaluate(s)
			switch {
			case there.Holds(why) && !there.Holds(l):
				t.Fatalf("seed %d: the justification does not suffice under %v", seed, s)
			case !there.Holds(why) && (there.Holds(plain) || (there.Holds(l) && slices.Equal(faults(s), faults(run)))):
				t.Fatalf("seed %d: the justification of %v does not cover %v", seed, run, s)
			}
		}
	}
	if wider < cases/50 {
		t.Errorf("the inputs widened only %d justifications", wider)
	}
}
