package randprog_test

import (
	"math/big"
	"math/rand/v2"
	"testing"

	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

var abc = []string{"a", "b", "c"}

// wide returns a random failure model with few scenarios, drawing from all fault kinds.
func wide(r *rand.Rand, nodes int, limit int64) failure.Spec {
	for {
		s := randprog.AnyFaults(r, 1+r.IntN(4), nodes)
		if r.IntN(3) == 0 {
			s.Inputs = failure.NewInputs([]failure.Choice{{Tuple: `p("a")`, Times: []int{1, 2, 5}}, {Tuple: `p("b")`, Times: []int{3}}})
		}
		if s.Scenarios(abc[:nodes]).Cmp(big.NewInt(limit)) <= 0 {
			return s
		}
	}
}

// The total and the counts by number of faults agree with enumeration. Every scenario is admissible
// and normalized, and survives printing and parsing.
func TestWideScenarios(t *testing.T) {
	cases := volume.Of(100, 400)
	for seed := range uint64(cases) {
		r := rand.New(rand.NewPCG(seed, 7))
		nodes := abc[:1+r.IntN(3)]
		s := wide(r, len(nodes), 3000)
		if err := s.Validate(len(nodes)); err != nil {
			t.Fatalf("%v: %v", s, err)
		}
		byFaults := map[int]int64{}
		seen := map[string]bool{}
		for sc := range s.Each(nodes) {
			if err := sc.Admissible(s, nodes); err != nil {
				t.Fatalf("seed %d, %v, %v: %v", seed, s, sc, err)
			}
			if failure.NewScenario(sc...).String() != sc.String() || seen[sc.String()] {
				t.Fatalf("seed %d, %v: %v is no normal form, or comes twice", seed, s, sc)
			}
			if back := sc.Faults().Scenario(); back.String() != sc.String() {
				t.Fatalf("%v comes back from JSON as %v", sc, back)
			}
			for _, f := range sc {
				back, err := f.Kind.Parse(f.Flag(), nodes)
				if err == nil && f.Kind == failure.Input {
					back, err = s.Inputs.Find(back)
				}
				if err != nil || back != f {
					t.Fatalf("%v comes back from %q as %v, %v", f, f.Flag(), back, err)
				}
			}
			seen[sc.String()] = true
			byFaults[sc.Size()]++
		}
		if want := s.Scenarios(nodes); !want.IsInt64() || want.Int64() != int64(len(seen)) {
			t.Fatalf("seed %d, %v on %v: %d scenarios, counted %v", seed, s, nodes, len(seen), want)
		}
		counts, err := s.ScenariosByFaults(t.Context(), nodes)
		if err != nil {
			t.Fatal(err)
		}
		for k, n := range counts {
			if n.Int64() != byFaults[k] {
				t.Fatalf("seed %d, %v on %v: %d scenarios of %d faults, counted %v", seed, s, nodes, byFaults[k], k, n)
			}
			delete(byFaults, k)
		}
		if len(byFaults) > 0 {
			t.Fatalf("seed %d, %v: not counted: %v", seed, s, byFaults)
		}
		sampler := failure.NewSampler(s, nodes, seed)
		for range 20 {
			if sc := sampler.Draw(); !seen[sc.String()] {
				t.Fatalf("seed %d, %v: the sampler draws %v", seed, s, sc)
			}
		}
	}
}

// AtMost is a partial order, and Compare is a total order that extends it.
func TestWideOrder(t *testing.T) {
	cases := volume.Of(60, 300)
	below := 0
	for seed := range uint64(cases) {
		r := rand.New(rand.NewPCG(seed, 8))
		nodes := abc[:1+r.IntN(3)]
		s := wide(r, len(nodes), 60)
		var list []failure.Scenario
		for sc := range s.Each(nodes) {
			list = append(list, sc)
		}
		for _, a := range list {
			for _, b := range list {
				same := a.String() == b.String()
				if same != (a.Compare(b) == 0) || a.Compare(b) != -b.Compare(a) {
					t.Fatalf("%v and %v compare as %d and %d", a, b, a.Compare(b), b.Compare(a))
				}
				if !a.AtMost(b) {
					continue
				}
				if !same && (a.Compare(b) >= 0 || b.AtMost(a)) {
					t.Fatalf("%v ≤ %v, but does not come first", a, b)
				}
				below++
				for _, c := range list {
					if b.AtMost(c) && !a.AtMost(c) {
						t.Fatalf("%v ≤ %v ≤ %v is not passed on", a, b, c)
					}
				}
			}
		}
	}
	if below < 1000 {
		t.Errorf("only %d pairs", below)
	}
}

// Link sets and node sets survive printing and parsing, and contain the listed members.
func TestLimits(t *testing.T) {
	for _, c := range []struct{ text, want, problem string }{
		{"a->b", "a->b", ""},
		{" b -> * , a->b,a->b", "a->b,b->*", ""},
		{`"a->b"->"c,d"`, `"a->b"->"c,d"`, ""},
		{"a->b,*->*", "", ""},
		{"a", "", "write a->b"},
		{"a->", "", "empty"},
		{"->b", "", "empty"},
		{`"a"b->c`, "", "write a->b"},
	} {
		got, err := failure.ParseLinks(c.text)
		if (err == nil) != (c.problem == "") || string(got) != c.want {
			t.Errorf("%q: %q, %v", c.text, got, err)
			continue
		}
		if again, err := failure.ParseLinks(string(got)); got != "" && (err != nil || again != got) {
			t.Errorf("%q reads back as %q, %v", got, again, err)
		}
	}
	l, _ := failure.ParseLinks("a->b,c->*")
	if !l.Has("a", "b") || l.Has("b", "a") || !l.Has("c", "x") || len(l.Names()) != 3 {
		t.Errorf("%q: %v", l, l.Names())
	}
	n, err := failure.ParseNodeSet("b, a")
	if err != nil || n != "a,b" || !n.Has("a") || n.Has("c") {
		t.Errorf("%q %v", n, err)
	}
}

// Normalization drops other faults of a lost message, all delays but the longest, and faults of
// messages whose sender is down or has crashed.
func TestWideNormalForm(t *testing.T) {
	for _, c := range []struct {
		faults []failure.Fault
		want   string
	}{
		{[]failure.Fault{failure.Omit("a", "b", 1), failure.TwiceBy("a", "b", 1, 1)}, "{O(a,b,1)}"},
		{[]failure.Fault{failure.Omit("a", "b", 1), failure.LateBy("a", "b", 1, 1)}, "{O(a,b,1)}"},
		{[]failure.Fault{failure.Omit("a", "b", 2), failure.TwiceBy("a", "b", 1, 1), failure.LateBy("b", "a", 2, 1)}, "{T(a,b,1,1), L(b,a,2,1), O(a,b,2)}"},
		{[]failure.Fault{failure.LateBy("a", "b", 1, 2), failure.LateBy("a", "b", 1, 1), failure.TwiceBy("a", "b", 1, 3), failure.TwiceBy("a", "b", 1, 1)}, "{L(a,b,1,2), T(a,b,1,3)}"},
		{[]failure.Fault{failure.OutageOf("a", 2, 4), failure.LateBy("a", "b", 1, 1), failure.Omit("a", "b", 2), failure.TwiceBy("a", "b", 3, 1), failure.LateBy("a", "b", 4, 1)}, "{L(a,b,1,1), D(a,2,4), L(a,b,4,1)}"},
		{[]failure.Fault{failure.CrashAt("a", 2), failure.LateBy("a", "b", 1, 1), failure.Omit("a", "b", 2), failure.LateBy("a", "b", 3, 1), failure.LateBy("b", "a", 2, 1)}, "{L(a,b,1,1), L(b,a,2,1), C(a,2)}"},
	} {
		if got := failure.NewScenario(c.faults...).String(); got != c.want {
			t.Errorf("%v: %s, want %s", failure.Scenario(c.faults), got, c.want)
		}
	}
}

// Inputs are not faults, so a scenario with only inputs sorts before one with a fault.
func TestInputsComeFirst(t *testing.T) {
	chosen := failure.NewScenario(failure.Choose(`p("a")`, 1, 1), failure.Choose(`p("b")`, 2, 3))
	lost := failure.NewScenario(failure.Omit("a", "b", 1))
	if chosen.Compare(lost) >= 0 || lost.Compare(chosen) <= 0 || chosen.Measure().Faults != 0 {
		t.Errorf("%v has %d faults, and compares with %v as %d", chosen, chosen.Measure().Faults, lost, chosen.Compare(lost))
	}
}
