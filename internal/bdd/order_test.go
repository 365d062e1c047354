package bdd

import (
	"math"
	"math/big"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/randcircuit"
	"molly/internal/dev/volume"
)

// The order of the variables, interruptions of the builder and deferred messages change no result.
// The reference is the plain pass in time order, which other tests compare with enumeration.
func TestOrdersAgree(t *testing.T) {
	cases, reordered, deferred := volume.Tiered(100, 500, 5000), 0, 0
	for seed := range uint64(cases) {
		r := rand.New(rand.NewPCG(seed, 13))
		nodes := 1 + r.IntN(3)
		spec := randcircuit.RandomSpec(r, nodes)
		w := randcircuit.New(nodes, spec)
		l := w.Random(r, 1+r.IntN(3))
		rates := Rates{Loss: big.NewRat(1, 3), Crash: big.NewRat(1, 5), Late: big.NewRat(1, 7), Copy: big.NewRat(1, 2), Restart: big.NewRat(2, 3)}
		build := func(e *encoding, budget float64) *Compiled {
			b := newBuilder(t.Context(), w.Circuit, l, w.Cone(l), e, Options{MaxNodes: DefaultMaxNodes})
			for ; ; budget *= 1.5 {
				if compiled := must(b.build(budget)); compiled != nil {
					checkDiagram(t, compiled)
					return compiled
				}
			}
		}
		inTime := newEncoding(spec, w.Nodes)
		plain := build(inTime, math.Inf(1))
		want := must(plain.byFaults(t.Context(), inTime.steps))
		chance, _ := must(plain.Probability(t.Context(), rates)).Rat(nil)
		for _, e := range []*encoding{inTime, inTime.following(w.Circuit, l)} {
			compiled := build(e, 2)
			for _, steps := range [][]step{e.steps, compiled.deferUntested()} {
				got := must(compiled.byFaults(t.Context(), steps))
				if !slices.EqualFunc(got, want, func(a, b *big.Int) bool { return a.Cmp(b) == 0 }) {
					t.Fatalf("seed %d, %v: %v scenarios by faults, want %v\n%s", seed, spec, got, want, w.Format(l))
				}
				if len(steps) < len(e.steps) {
					deferred++
				}
			}
			near(t, seed, "probability", must(compiled.Probability(t.Context(), rates)), chance)
			if !slices.Equal(e.steps, inTime.steps) {
				reordered++
			}
		}
	}
	if min(reordered, deferred) < cases/5 {
		t.Errorf("only %d other orders and %d passes with deferred messages in %d cases", reordered, deferred, cases)
	}
}

// In time order, the diagram of n independent round trips has 2ⁿ nodes.
func TestIndependentPartsAreSmall(t *testing.T) {
	const n = 40
	c := circuit.New()
	var pairs []circuit.Lit
	for i := 1; i <= n; i++ {
		pairs = append(pairs, c.Or(c.Var(failure.Omit("a", "b", i)), c.Var(failure.Omit("b", "a", i+n))))
	}
	compiled := must(Compile(t.Context(), c, c.And(pairs...), failure.Spec{EOT: 2*n + 1, EFF: 2*n + 1}, names[:2], Options{}))
	if compiled.Nodes() > 2*n+1 {
		t.Errorf("%d nodes", compiled.Nodes())
	}
	if fewest := must(compiled.ByFaults(t.Context()))[n]; fewest.Int64() != 1<<n {
		t.Errorf("%v scenarios with %d faults, want 2^%d", fewest, n, n)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
