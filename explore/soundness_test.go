package explore

import (
	"encoding/json"
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/explore/fuzz"
	"molly/history"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/node"
)

var systems = flag.Int("systems", volume.Of(20, 2000), "random systems per kind of checker")

// hashing is a checker that declares nothing. It rejects random sequences of the selected events.
type hashing struct {
	salt, sum, odds uint64
	selects         func(*node.Event) bool
}

func (o *hashing) Check(_ *node.World, e *node.Event) *node.Violation {
	if !o.selects(e) {
		return nil
	}
	o.sum = node.Combine(o.salt, o.sum, uint64(e.ID))
	return violationIf(o.sum%o.odds == 0)
}

type ordered struct{ hashing }

func (o *ordered) Visibility(e *node.Event, _ []node.Action) node.Visibility {
	if o.selects(e) {
		return node.Ordered
	}
	return node.Invisible
}

// transitions rejects random pairs of an event and a global state.
type transitions struct{ salt uint64 }

func (o transitions) Check(w *node.World, e *node.Event) *node.Violation {
	return violationIf(node.Combine(stateHash(w, o.salt), uint64(e.ID))%60 == 0)
}

func (transitions) Visibility(*node.Event, []node.Action) node.Visibility { return node.Checked }

// goal is a liveness property that fails in random states.
type goal struct {
	node.StateInvariant
	salt uint64
}

func (goal) Check(*node.World, *node.Event) *node.Violation { return nil }
func (o goal) Unmet(w *node.World) *node.Violation {
	return violationIf(stateHash(w, o.salt)%6 == 0)
}

func stateHash(w *node.World, sum uint64) uint64 {
	for i := range w.System.Nodes {
		sum = node.Combine(sum, uint64(toyOf(w, i).S), uint64(toyOf(w, i).Steps))
	}
	return sum
}

func violationIf(bad bool) *node.Violation {
	if bad {
		return &node.Violation{Fingerprint: "bad"}
	}
	return nil
}

// client performs one whole operation at one of its deliveries. A read returns null, so the
// history is linearizable only if the reads precede the write.
type client struct {
	node.Node
	f    string
	wait int
}

func (c *client) Deliver(from int, m node.Message) node.Effect {
	e := c.Node.Deliver(from, m)
	c.wait--
	if c.wait == 0 {
		e.Ops = []history.Event{
			{Type: history.Invoke, F: c.f, Value: json.RawMessage("1")}, {Type: history.OK},
		}
	}
	return e
}

// shortestViolation enumerates all interleavings without the code under test. It returns the
// length of the shortest violating execution of at most limit events, or 0.
func shortestViolation(s *node.System, path, externals []node.Action, limit int) (shortest int) {
	w := node.NewWorld(s)
	for _, a := range path {
		if _, err := w.Do(a); err != nil {
			return 0
		}
		if w.Violation() != nil {
			return len(w.Events())
		}
	}
	next := slices.Clone(externals)
	for _, it := range w.Pending() {
		kind := map[bool]node.Kind{false: node.Deliver, true: node.Fire}[it.Timer]
		next = append(next, node.Action{Kind: kind, Item: it.ID})
	}
	if w.HasLiveness() {
		if e, _ := w.Do(node.Action{Kind: node.Stabilize}); e.Violation != nil {
			return len(path) + 1
		}
	}
	for i := 0; i < len(next) && len(path) < limit; i++ {
		left := externals
		if i < len(externals) {
			left = slices.Delete(slices.Clone(externals), i, i+1)
		}
		n := shortestViolation(s, append(slices.Clip(path), next[i]), left, limit)
		if n > 0 && (shortest == 0 || n < shortest) {
			shortest = n
		}
	}
	return shortest
}

// Explore and Fewest agree with unreduced enumeration for every kind of checker, and Explore finds
// every violation that the fuzzer finds within the same bounds.
func TestSoundness(t *testing.T) {
	tier.Slow(t, "many random systems")
	half := func(e *node.Event) bool { return e.ID%2 == 0 }
	for name, install := range map[string]func(s *node.System, salt uint64){
		"undeclared": func(s *node.System, salt uint64) {
			s.AddOracle(func() node.Oracle { return &hashing{salt: salt, odds: 80, selects: half} })
		},
		"ordered": func(s *node.System, salt uint64) {
			s.Oracle = func() node.Oracle { return &ordered{hashing{salt: salt, odds: 20, selects: half}} }
		},
		"checked": func(s *node.System, salt uint64) {
			s.Oracle = func() node.Oracle { return transitions{salt} }
		},
		"liveness": func(s *node.System, salt uint64) {
			s.Rounds, s.Oracle = 2, func() node.Oracle { return goal{salt: salt} }
		},
		"operations": func(s *node.System, salt uint64) {
			create, functions := s.New, []string{history.Read, history.Write, history.Read}
			s.Oracle = nil
			s.New = func(i int) node.Node { return &client{create(i), functions[i], 1 + int(salt>>i&1)} }
		},
	} {
		t.Run(name, func(t *testing.T) {
			violated := 0
			for seed := range uint64(*systems) {
				r := rand.New(rand.NewPCG(seed, 21))
				y := newToy(r, true)
				s := y.system(node.Order(r.IntN(2)))
				install(s, r.Uint64())
				externals := y.outside(r)
				externals = externals[:min(2, len(externals))]
				for i := range externals {
					externals[i].ID = node.ID(i + 1)
				}
				t.Run(fmt.Sprint(seed), func(t *testing.T) {
					if agree(t, &Space{System: s, Externals: externals}) {
						violated++
					}
				})
			}
			t.Logf("%d of %d systems violate their property", violated, *systems)
			if violated < *systems/10 || violated > *systems*9/10 {
				t.Error("the systems do not exercise both verdicts")
			}
		})
	}
}

func agree(t *testing.T, space *Space) (violated bool) {
	const depth = 4
	s := space.System
	limit := len(s.Setup) + depth
	want := shortestViolation(s, s.Setup, space.Externals, limit)
	r, err := Explore(t.Context(), space, Options{Events: depth})
	if err != nil || len(r.Violations) > 0 != (want > 0) {
		t.Fatalf("Explore = %+v, %v; the shortest violation has %d events", r, err, want)
	}
	if want > 0 {
		a, err := Fewest(t.Context(), space, Goal{Events: limit + 1})
		if err != nil || a.Found == nil || len(a.Found.Actions) != want {
			t.Fatalf("Fewest = %+v, %v; want %d events", a, err, want)
		}
		return true
	}
	campaign := fuzz.Campaign{System: s, Plan: fuzz.Plan{Events: limit, Timer: 1}, Runs: 20}
	if found, err := campaign.Run(t.Context()); err != nil || len(found.Violations) > 0 {
		t.Fatalf("fuzz violates a certified system: %+v, %v", found, err)
	}
	return false
}
