package node

import (
	"errors"
	"fmt"
	"io"
	"reflect"
	"slices"
	"unsafe"

	"molly/internal/base/deepkey"
)

// This file supports searches that cache states. They run each node alone in a single-node
// ("local") world, keep a Snapshot of each node state, and show combinations of snapshots to the
// invariant checkers in a View.

// Inspectable is a node, message body or checker that exposes all of its state.
type Inspectable interface {
	// Memory returns a value that determines all future behavior. It is compared by reflection,
	// including unexported fields and the identity of objects that it has not allocated.
	// A Seeded node must warn with SampledWarning in each step that uses its seed.
	Memory() any
}

// MemoryOf returns the Memory of an Inspectable value, and any other value itself.
func MemoryOf(value any) any {
	if inspectable, ok := value.(Inspectable); ok {
		return inspectable.Memory()
	}
	return value
}

// Forkable is a checker that remembers the past and still permits state caching. Its verdict may
// depend on its Memory, the current state and the content of the event, but not on IDs or indexes.
type Forkable interface {
	Oracle
	Inspectable
	// Fork returns a copy that shares no mutable state.
	Fork() Forkable
}

// NewLocalWorld returns a world in which only node i exists. Its messages go nowhere, it receives
// messages through Inject, and nothing is checked.
func NewLocalWorld(s *System, i int) *World {
	alone := *s
	alone.Oracle, alone.New = nil, func(j int) Node {
		if j != i {
			return nil
		}
		return s.New(i)
	}
	w := &World{System: &alone, local: true}
	w.begin()
	return w
}

// Inject returns an action that delivers a message from another execution to the single node of an
// execution created by [NewLocalWorld].
func Inject(message *Item) Action { return Action{Kind: Deliver, Item: message.ID, injected: message} }

// Snapshot is a frozen state of one node.
type Snapshot struct {
	Status Status

	node   Node
	broken error
	memo   any
}

// Snapshot freezes node i without copying it, so the world must be closed or reset before its next
// step.
func (w *World) Snapshot(i int) *Snapshot {
	return &Snapshot{Status: w.status[i], node: w.nodes[i], broken: w.broken[i]}
}

// Memo returns a slot in which package predicate keeps the decoded state of node i. It is nil
// unless the world belongs to a View.
func (w *World) Memo(i int) *any {
	if w.view == nil {
		return nil
	}
	return &w.view.Nodes[i].memo
}

// needsPast fails a cached search if a checker calls a method that reads the execution's history,
// which cached states do not have.
func (w *World) needsPast(method string) {
	if w.view != nil {
		w.Fail(fmt.Errorf("a checker reads the history of the execution (World.%s)", method))
	}
}

// View shows a global state to the checkers. Set its fields, and then call Remember and Check.
type View struct {
	Nodes   []*Snapshot
	Pending []*Item
	Cut     []bool // whether each link is cut, indexed by sender and receiver

	world     *World
	externals []Action
	stateless []Reducible
	initial   deepkey.Key  // a key of the stateless checkers' memory, to detect that it changes
	memories  [][]Forkable // the distinct states of the other checkers
	numbers   map[deepkey.Key]int
	// The Forkable checkers' memories point to objects that they have allocated, and to shared ones,
	// such as sentinel errors, which count by their address.
	owned, shared deepkey.Addresses
	copies        []unsafe.Pointer // the memories that the latest forks have allocated
}

// errViolated is returned if a checker reports a violation. Users see its text only if a real
// execution does not confirm the violation.
var errViolated = errors.New("a checker's verdict depends on more than it declares")

// NewView takes ownership of a world that has run the initial events of a search. It returns an
// error if the system's states cannot be cached.
func NewView(w *World, externals []Action) (*View, error) {
	v := &View{
		Nodes: make([]*Snapshot, len(w.nodes)), Cut: w.cut,
		world: w, externals: externals, numbers: map[deepkey.Key]int{},
		owned: deepkey.Addresses{}, shared: deepkey.Addresses{},
	}
	var forks []Forkable
	for _, o := range w.oracles {
		switch o := o.(type) {
		case Forkable:
			forks = append(forks, o)
		case Reducible:
			v.stateless = append(v.stateless, o)
		default:
			return nil, fmt.Errorf("checker %T is neither a node.StateInvariant nor node.Forkable", o)
		}
	}
	for _, n := range w.nodes {
		_, process := n.(Process)
		if closer, ok := n.(io.Closer); ok && !process {
			return nil, fmt.Errorf("node %T holds resources", n)
		} else if ok {
			_ = closer.Close() // single-node executions need the node's process
		}
	}
	v.initial, w.view = v.statelessKey(), v
	_, err := v.number(forks, func() []Forkable { return forkAll(forks) })
	return v, err
}

func (v *View) statelessKey() deepkey.Key {
	memories := make([]any, len(v.stateless))
	for i, o := range v.stateless {
		memories[i] = MemoryOf(o)
	}
	key, _ := deepkey.Of(memories) // if some part cannot be encoded, trust the checker's claim to be Forkable
	return key
}

// Unchanged returns an error if a checker that claims to be stateless has changed its state.
func (v *View) Unchanged() error {
	if v.statelessKey() != v.initial {
		return errors.New("a checker remembers earlier events, but is not node.Forkable")
	}
	return nil
}

// rootOf returns the memory of a checker if that is a pointer, and otherwise nil.
func rootOf(o Forkable) unsafe.Pointer {
	if memory := reflect.ValueOf(o.Memory()); memory.Kind() == reflect.Pointer {
		return memory.UnsafePointer()
	}
	return nil
}

func forkAll(checkers []Forkable) []Forkable {
	forks := make([]Forkable, len(checkers))
	for i, o := range checkers {
		forks[i] = o.Fork()
	}
	return forks
}

func (v *View) summarize(forks []Forkable) (deepkey.Summary, error) {
	memories := make([]any, len(forks))
	for i, o := range forks {
		memories[i] = o.Memory()
	}
	return v.shared.Summarize(memories)
}

// number interns the state of the checkers. again computes the same state independently.
func (v *View) number(forks []Forkable, again func() []Forkable) (int, error) {
	s, err := v.summarize(forks)
	if err != nil {
		return 0, fmt.Errorf("in the memory of a checker, %w", err)
	}
	unknown := slices.DeleteFunc(slices.Clone(s.Pointers), func(p unsafe.Pointer) bool {
		return slices.Contains(v.copies, p) || v.owned[p] || v.shared[p]
	})
	if len(unknown) > 0 {
		twin, _ := v.summarize(again())
		if v.shared.AddCommon(unknown, twin.Pointers) {
			s, _ = v.summarize(forks)
		}
	}
	n, known := v.numbers[s.Key]
	if !known {
		n, v.memories = len(v.memories), append(v.memories, forks)
		v.numbers[s.Key] = n
		v.owned.Add(v.shared.Without(s.Pointers))
	}
	return n, nil
}

// Remembers reports whether some invariant checker keeps state, that is, implements Forkable.
func (v *View) Remembers() bool { return len(v.memories[0]) > 0 }

func (v *View) load() *World {
	w := v.world
	for i, s := range v.Nodes {
		w.nodes[i], w.status[i], w.broken[i] = s.node, s.Status, s.broken
	}
	w.pending = v.Pending
	return w
}

// Remember passes an event to the Forkable checkers in the given state, and returns their next
// state. States are numbered from 0, which is the state when the View was created.
func (v *View) Remember(state int, e *Event) (next int, err error) {
	w := v.load()
	w.running.Store(e)
	defer w.running.Store(nil)
	violated := false
	step := func() []Forkable {
		forks := forkAll(v.memories[state])
		v.copies = v.copies[:0]
		for i, o := range forks {
			if copied := rootOf(o); copied != rootOf(v.memories[state][i]) {
				v.copies = append(v.copies, copied)
			}
		}
		violated = slices.ContainsFunc(forks, func(o Forkable) bool { return o.Check(w, e) != nil })
		return forks
	}
	forks := step()
	if violated {
		return 0, errViolated
	}
	if w.err != nil {
		return 0, w.err
	}
	return v.number(forks, step)
}

// Check passes the state after an event to the stateless checkers. Like Remember, it reports a
// violation as an error.
func (v *View) Check(e *Event) error {
	w := v.load()
	w.running.Store(e)
	defer w.running.Store(nil)
	for _, o := range v.stateless {
		if o.Check(w, e) != nil {
			return errViolated
		}
		if o.Visibility(e, v.externals) != Invisible {
			return fmt.Errorf("checker %T depends on the order of events", o)
		}
	}
	return w.err
}

// Close adds what the checkers have evaluated to a coverage, and releases them.
func (v *View) Close(c *Coverage) {
	w := v.world
	w.view = nil
	for _, forks := range v.memories {
		for _, o := range forks {
			w.oracles = append(w.oracles, o)
		}
	}
	c.Add(w, 0)
	w.Close()
}
