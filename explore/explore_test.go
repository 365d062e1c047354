package explore

import (
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/internal/dev/volume"
	"molly/node"
)

var (
	toys   = flag.Int("toys", volume.Of(15, 200), "how many random systems to explore")
	orders = flag.Int("orders", volume.Of(200, 400), "how many executions in all orders such a system may have")
)

// loose returns a generator of random spaces for a toy. They have message faults only if network is
// set.
func loose(network bool) func(r *rand.Rand, y *toy) *Space {
	return func(r *rand.Rand, y *toy) *Space {
		s := &Space{System: y.system(node.Order(r.IntN(2))), Externals: y.outside(r), Ordered: r.IntN(2) == 0, Fires: []Fires{{Node: -1, Most: 1}}}
		if network {
			s.Drops, s.Duplicates = r.IntN(2), r.IntN(2)
		}
		return s
	}
}

// lockstep generates a space in which a toy runs in lockstep. The nodes have inboxes, and most send
// two messages to one node in a step.
func lockstep(r *rand.Rand, y *toy) *Space {
	y.double(r)
	s := &Space{System: y.system(node.Order(r.IntN(2))), Ordered: r.IntN(2) == 0, Fires: []Fires{{Node: -1, Most: 1 + r.IntN(2)}}, Lockstep: true}
	s.Externals = slices.DeleteFunc(y.outside(r), func(a node.Action) bool { return a.Kind != node.Command })
	s.System.Commute = func(a, b *node.Item) bool { return !a.Timer && !b.Timer }
	s.System.New = func(i int) node.Node { return &inbox{table: y.tables[i]} }
	return s
}

// spaces runs a test on limit random spaces that are small enough to enumerate all interleavings.
func spaces(t *testing.T, limit int, joint bool, draw func(*rand.Rand, *toy) *Space,
	use func(t *testing.T, s *Space, n *naive)) {
	t.Helper()
	done, large := 0, 0
	if testing.Short() {
		limit = min(limit, 20)
	}
	for seed := uint64(0); done < limit; seed++ {
		r := rand.New(rand.NewPCG(seed, 14))
		s := draw(r, newToy(r, joint))
		n := newNaive(t, s, *orders, 0)
		if !n.run(t) {
			large++
			continue
		}
		if n.all < 2 {
			continue
		}
		done++
		t.Run(fmt.Sprint(seed), func(t *testing.T) { use(t, s, n) })
		if t.Failed() {
			return
		}
	}
	t.Logf("%d spaces, and %d that were too large", done, large)
}

// States explores each equivalence class once and reaches every state and violation. Fewest finds
// violations as short as enumeration does.
func TestStates(t *testing.T) {
	for name, draw := range map[string]func(*rand.Rand, *toy) *Space{"loose": loose(true), "lockstep": lockstep} {
		t.Run(name, func(t *testing.T) {
			violated := 0
			spaces(t, *toys/volume.Tiered(3, 1, 1), true, draw, func(t *testing.T, s *Space, n *naive) {
				holdStates(t, s, n)
				if !s.Lockstep {
					holdFewest(t, s, n)
				}
				violated += len(n.found)
			})
			if violated == 0 && *toys >= 200 && !testing.Short() {
				t.Error("no toy violates anything")
			}
		})
	}
}

func holdStates(t *testing.T, s *Space, n *naive) {
	seen, classes := map[string]bool{}, map[string]bool{}
	r, err := start(t.Context(), s, Options{All: true}, func(x *search) error {
		x.every = func(x *search) {
			seen[looks(x.walk)] = true
			if c := canonical(x.walk); classes[c] {
				t.Errorf("a class is done twice")
			} else {
				classes[c] = true
			}
		}
		return x.states(nil)
	})
	if err != nil {
		t.Fatal(err)
	}
	if r.Executions != len(n.classes) {
		t.Errorf("%d executions, %d classes of %d executions", r.Executions, len(n.classes), n.all)
	}
	if !maps.Equal(seen, n.states) {
		t.Errorf("%d states, there are %d", len(seen), len(n.states))
	}
	if !slices.Equal(fingerprints(r), n.fingerprints()) {
		t.Errorf("violations %q, there are %q", fingerprints(r), n.fingerprints())
	}
}

// holdFewest checks that Fewest matches the shortest enumerated violation of each fingerprint.
func holdFewest(t *testing.T, s *Space, n *naive) {
	for fingerprint, events := range n.found {
		a, err := Fewest(t.Context(), s, Goal{Fingerprint: fingerprint, Events: 100})
		if err != nil {
			t.Fatal(err)
		}
		if a.Found == nil || len(a.Found.Actions) != events {
			t.Fatalf("%s: %+v, there is one of %d events", fingerprint, a, events)
		}
		if a.Tried != events-1 {
			t.Errorf("%s: tried up to %d events, found %d", fingerprint, a.Tried, events)
		}
		g := Goal{Fingerprint: fingerprint, Events: events - 1}
		if a, err = Fewest(t.Context(), s, g); err != nil || !a.None(g) {
			t.Errorf("%s: %+v of %d events, there is none: %v", fingerprint, a, events-1, err)
		}
	}
	g := Goal{Fingerprint: "what never happens", Events: 1000}
	if a, err := Fewest(t.Context(), s, g); err != nil || !a.None(g) || !a.Exhausted {
		t.Errorf("%+v, %v", a, err)
	}
}

// Classes explores each equivalence class of complete executions once, and finds the violations.
func TestClasses(t *testing.T) {
	for name, draw := range map[string]func(*rand.Rand, *toy) *Space{"loose": loose(false), "lockstep": lockstep} {
		t.Run(name, func(t *testing.T) {
			executions, blocked, all := 0, 0, 0
			spaces(t, *toys, false, draw, func(t *testing.T, s *Space, n *naive) {
				r := holdClasses(t, s, n)
				executions, blocked, all = executions+r.Executions, blocked+r.Blocked, all+n.all
			})
			t.Logf("%d executions, %d blocked, %d in all orders", executions, blocked, all)
		})
	}
}

func holdClasses(t *testing.T, s *Space, n *naive) *Result {
	done := map[string]bool{}
	r, err := start(t.Context(), s, Options{All: true}, func(x *search) error {
		x.every = func(x *search) {
			if c := canonical(x.walk); done[c] {
				t.Errorf("a class is done twice")
			} else {
				done[c] = true
			}
		}
		return (&classes{search: x}).visit(nil)
	})
	if err != nil {
		t.Fatal(err)
	}
	if !maps.Equal(done, n.classes) {
		t.Errorf("%d classes, %d of %d executions", r.Executions, len(n.classes), n.all)
	}
	if !slices.Equal(fingerprints(r), n.fingerprints()) {
		t.Errorf("violations %q, there are %q", fingerprints(r), n.fingerprints())
	}
	return r
}
