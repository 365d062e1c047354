package explore

import (
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/history"
	"molly/internal/dev/volume"
	"molly/node"
)

// hidden is a toy whose State shows neither Steps nor the client operations that it has left.
type hidden struct {
	toyNode
	random bool // its state depends on event IDs
	ops    []history.Event
	seed   uint64
}

func (n *hidden) Deliver(from int, m node.Message) node.Effect {
	e := n.toyNode.Deliver(from, m)
	n.Steps %= 2
	if n.random && m.Type == "m0" {
		n.S, e.Warnings = int(n.seed%toyStates), []string{node.SampledWarning}
	}
	if len(n.ops) > 0 {
		e.Ops, n.ops = n.ops[:1], n.ops[1:]
	}
	return e
}

// exposed is a hidden node with a complete encoding.
type exposed struct{ hidden }

func (n *exposed) Seed(seed uint64) { n.seed = seed }
func (n *exposed) Memory() any      { return [3]int{n.S, n.Steps, len(n.ops)} }

// contents hashes everything in a state that a state invariant may read.
func contents(w *node.World, salt uint64) uint64 {
	sum := stateHash(w, salt)
	for _, it := range w.Pending() {
		sum += node.Combine(uint64(it.From), uint64(it.To), node.HashString(fmt.Sprint(it.Type, it.Body)))
	}
	for i := range w.System.Nodes {
		sum = node.Combine(sum, uint64(w.Status(i)), node.HashString(fmt.Sprint(w.IsCut(i, (i+1)%len(w.System.Nodes)))))
	}
	return sum
}

type invariant struct {
	node.StateInvariant
	salt uint64
}

func (o invariant) Check(w *node.World, _ *node.Event) *node.Violation {
	return violationIf(contents(w, o.salt)%150 == 0)
}

// recovery is a liveness goal that fails in a third of the states.
type recovery struct {
	goal
	salt uint64
}

func (o recovery) Unmet(w *node.World) *node.Violation {
	return violationIf(stateHash(w, o.salt)%3 == 0)
}

// remembering rejects some sequences of events, and has only a few states.
type remembering struct{ salt, sum uint64 }

func (o *remembering) Fork() node.Forkable { return new(*o) }
func (o *remembering) Memory() any         { return o.sum }

func (o *remembering) Check(w *node.World, e *node.Event) *node.Violation {
	o.sum = node.Combine(o.salt, o.sum, uint64(e.Kind), uint64(e.Node+1)) % 3
	return violationIf(contents(w, o.salt+o.sum)%250 == 0)
}

// forgetful claims to be a state invariant, but counts the deliveries to the first node.
type forgetful struct {
	node.StateInvariant
	deliveries int
}

func (o *forgetful) Check(_ *node.World, e *node.Event) *node.Violation {
	if e.Kind == node.Deliver && e.Node == 0 {
		o.deliveries++
	}
	return violationIf(o.deliveries == 3)
}

// enumerate returns the length of the shortest violation within a depth, or 0, by running every
// interleaving. Without a violation, it collects the contents of all states.
func enumerate(t *testing.T, x *walk, depth int, states map[uint64]bool) (shortest int) {
	x.newHandler = false
	x.resets = 2
	if x.world.Violation() != nil { // no audits
		return len(x.world.Events())
	}
	states[contents(x.world, 0)] = true
	at, steps := len(x.path), x.steps()
	if depth == 0 {
		return 0
	}
	if x.world.HasLiveness() {
		x.dirty = true
		if e, _ := x.world.Do(node.Action{Kind: node.Stabilize}); e.Violation != nil {
			return e.Index + 1
		}
	}
	for _, s := range steps {
		x.back(at)
		x.newHandler, x.resets = false, 2 // no audits
		if _, err := x.do(t.Context(), s); err != nil {
			t.Fatal(err)
		}
		if n := enumerate(t, x, depth-1, states); n > 0 && (shortest == 0 || n < shortest) {
			shortest = n
		}
	}
	return shortest
}

// observer collects the states that the cached search shows to its checkers.
type observer struct {
	node.StateInvariant
	states map[uint64]bool
}

func (observer) Memory() any { return nil }
func (o observer) Check(w *node.World, e *node.Event) *node.Violation {
	if w.Memo(0) != nil {
		o.states[contents(w, 0)] = true
	}
	return nil
}

func randomSpace(r *rand.Rand, checker string, adapt func(*node.System)) *Space {
	y, salt := newToy(r, true), r.Uint64()
	if r.IntN(2) == 0 {
		y.double(r)
	}
	s, kind := y.system(node.Order(r.IntN(2))), r.IntN(4)
	s.Rounds = 2
	s.New = func(i int) node.Node {
		n := hidden{table: y.tables[i], random: kind == 1}
		if checker == "operations" {
			f := []string{history.Read, history.Write}[i%2]
			n.ops = []history.Event{{Type: history.Invoke, F: f, Value: json.RawMessage("1")}, {Type: history.OK}}
			if salt>>i&1 == 0 && f == history.Read {
				n.ops[1].Value = json.RawMessage("1")
			}
		}
		if kind == 0 {
			return &n
		}
		return &exposed{n}
	}
	s.Oracle = func() node.Oracle {
		return map[string]node.Oracle{
			"state": invariant{salt: salt}, "history": &remembering{salt: salt}, "misdeclared": &forgetful{},
			"liveness": recovery{salt: salt},
		}[checker]
	}
	externals := y.outside(r)
	space := &Space{
		System: s, Externals: externals[:min(2, len(externals))], Ordered: r.IntN(4) == 0,
		Fires: []Fires{{Node: -1, Most: r.IntN(3)}}, Drops: r.IntN(4) / 3, Duplicates: r.IntN(8) / 3,
	}
	adapt(s)
	w, _ := node.Begin(s)
	defer w.Close()
	for range r.IntN(3) { // a prefix
		if items := w.Enabled(nil); len(items) > 0 {
			it := items[r.IntN(len(items))]
			kind := map[bool]node.Kind{false: []node.Kind{node.Deliver, node.Duplicate}[r.IntN(2)], true: node.Fire}[it.Timer]
			_, _ = w.Do(node.Action{Kind: kind, Item: it.ID})
		}
	}
	for _, e := range w.Events() {
		space.Prefix = append(space.Prefix, e.Action)
		if e.Violation != nil {
			break
		}
	}
	return space
}

// The cached search agrees with unreduced enumeration in its verdict, in the length of the shortest
// violation, and in the states that it reaches.
func TestCachedSearch(t *testing.T) {
	affordable := volume.Tiered(200, 1200, 1200) // events of one enumeration
	for _, checker := range []string{"state", "history", "misdeclared", "liveness", "operations"} {
		t.Run(checker, func(t *testing.T) {
			violated, merged, uncached, processes, n := 0, 0, 0, 0, *systems/2
			for seed := range uint64(n) {
				stop := func() {}
				space := randomSpace(rand.New(rand.NewPCG(seed, 39)), checker, func(s *node.System) {
					if seed%10 == 9 {
						stop, processes = asProcesses(t, s), processes+1
					}
				})
				x, err := newWalk(space)
				if err != nil {
					t.Fatal(err)
				}
				all, seen := map[uint64]bool{}, map[uint64]bool{contents(x.world, 0): true}
				depth, want := 0, 0
				for ; depth < 12 && x.count.Events < affordable && want == 0; depth++ {
					x.back(0)
					if x.syncWorld(t.Context()) == nil {
						want = enumerate(t, x, depth+1, all)
					}
				}
				x.world.Close() // releases its processes
				space.System.AddOracle(func() node.Oracle { return observer{states: seen} })
				a, err := Fewest(t.Context(), space, Goal{Events: x.begun + depth, Cache: true})
				stop()
				violated += min(want, 1)
				if checker == "misdeclared" && errors.Is(err, ErrNotCached) {
					uncached++
					continue
				}
				got := 0
				if a.Found != nil {
					got = len(a.Found.Actions)
				}
				if err != nil || got != want || (want == 0 && len(seen) != len(all)) {
					t.Fatalf("seed %d: violation in %d events and %d states, want %d and %d (%v)",
						seed, got, len(seen), want, len(all), err)
				}
				merged += min(a.Blocked, 1)
			}
			t.Logf("of %d systems, %d are processes, %d are violated, %d merge states, %d are not cached",
				n, processes, violated, merged, uncached)
			if violated == 0 || violated == n || merged+uncached == 0 {
				t.Error("the systems do not exercise both verdicts and the cache")
			}
		})
	}
}

func TestTable(t *testing.T) {
	const n = 40_000 // fills several blocks
	table, of := newTable(), func(i int) state { return state{int32(i), 7, int32(i * 1000), 0} }
	for i := range 2 * n {
		if table.add(of(i%n), address(i), i%300) != (i < n) {
			t.Fatalf("state %d", i)
		}
	}
	for i, at := 0, address(0); i < n; i++ {
		at = table.align(at)
		got := table.load(nil, at)
		parent, move, end := table.links(at)
		at = end
		if !slices.Equal(got, of(i)) || parent != address(i) || move != i%300 {
			t.Fatalf("record %d is %v, %d, %d", i, got, parent, move)
		}
	}
}

// The searches find these interfaces by type assertions, so a changed signature would silently disable them.
var (
	_ node.Inspectable = (*exposed)(nil)
	_ node.Reducible   = (*ordered)(nil)
)
