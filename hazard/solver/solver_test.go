package solver

import (
	"context"
	"math/rand/v2"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/dev/volume"
)

// Each solver is correct for any sequence of clauses and queries, even if a query with assumptions
// finds the clauses unsatisfiable. gini forgets such a conflict, and after more clauses would exit
// the process on an invalid model.
func TestSolversAgainstBruteForce(t *testing.T) {
	sequences := volume.Of(500, 1500)
	beyond := 0
	for _, b := range []Backend{Gini, Gophersat, CDCL} {
		for seed := range uint64(sequences) {
			r := rand.New(rand.NewPCG(seed, 21))
			n := 2 + r.IntN(7)
			s := New(b)
			var vars []Literal
			for range n {
				vars = append(vars, s.NewVar())
			}
			models := make([]bool, 1<<n)
			for i := range models {
				models[i] = true
			}
			holds := func(m, l int) bool { return (m>>(max(l, -l)-1)&1 == 1) == (l > 0) }
			random := func(most int) []int {
				var list []int
				for _, v := range r.Perm(n)[:1+r.IntN(min(n, most))] {
					list = append(list, (v+1)*(1-2*r.IntN(2)))
				}
				return list
			}
			literals := func(list []int) []Literal {
				var out []Literal
				for _, l := range list {
					if l > 0 {
						out = append(out, vars[l-1])
					} else {
						out = append(out, -vars[-l-1])
					}
				}
				return out
			}
			for range 60 {
				if r.IntN(3) > 0 {
					clause := random(3)
					s.Add(literals(clause)...)
					for m := range models {
						some := false
						for _, l := range clause {
							some = some || holds(m, l)
						}
						models[m] = models[m] && some
					}
					continue
				}
				var assume []int
				if r.IntN(4) > 0 {
					assume = random(3)
				}
				want, any := false, false
				for m, is := range models {
					any = any || is
					for _, l := range assume {
						is = is && holds(m, l)
					}
					want = want || is
				}
				got, err := s.Solve(context.Background(), literals(assume)...)
				if err != nil {
					t.Fatal(err)
				}
				if got != want {
					t.Fatalf("%v, seed %d: %v under %v, want %v", b, seed, got, assume, want)
				}
				if got {
					m := 0
					for i, v := range vars {
						if s.Holds(v) {
							m |= 1 << i
						}
						if s.Holds(v) == s.Holds(-v) {
							t.Fatalf("%v, seed %d: %d and its negation have the same value", b, seed, v)
						}
					}
					if !models[m] {
						t.Fatalf("%v, seed %d: %b is no model", b, seed, m)
					}
				}
				if !any {
					beyond++
				}
			}
		}
	}
	if beyond < sequences {
		t.Errorf("only %d questions after the end", beyond)
	}
}

func TestBackendNames(t *testing.T) {
	for _, b := range []Backend{Gini, Gophersat, CDCL} {
		if got, err := ParseBackend(b.String()); got != b || err != nil {
			t.Errorf("%v is read as %v, %v", b, got, err)
		}
	}
	if got := Backend(3).String(); got != "Backend(3)" {
		t.Errorf("no solver is called %s", got)
	}
	if got, err := ParseBackend("minisat"); got != 0 || err == nil || err.Error() != `"minisat" is not a solver: choose gini, gophersat or cdcl` {
		t.Errorf("%v, %v", got, err)
	}
}

// A canceled query finds nothing, and the next query is still answered.
func TestEndedContext(t *testing.T) {
	for _, b := range []Backend{Gini, Gophersat, CDCL} {
		s := New(b)
		s.Add(s.NewVar())
		ctx, cancel := context.WithCancel(t.Context())
		cancel()
		if found, err := s.Solve(ctx); found || err != context.Canceled {
			t.Errorf("%v: %v, %v", b, found, err)
		}
		if found, err := s.Solve(t.Context()); !found || err != nil {
			t.Errorf("%v: %v, %v", b, found, err)
		}
	}
}

// Cancellation interrupts gini during a hard query.
func TestContextEndsGini(t *testing.T) {
	const holes = 14 // with one more pigeon, gini cannot finish before it is interrupted
	s := New(Gini)
	var in [holes + 1][holes]Literal
	for p := range in {
		for h := range in[p] {
			in[p][h] = s.NewVar()
			for q := range p {
				s.Add(-in[p][h], -in[q][h])
			}
		}
		s.Add(in[p][:]...)
	}
	ctx, cancel := meter.WithLimit(t.Context(), 0)
	defer cancel()
	if found, err := s.Solve(ctx); found || err != meter.ErrExhausted {
		t.Errorf("Solve past a work limit = %v, %v; want false, %v", found, err, meter.ErrExhausted)
	}
}
