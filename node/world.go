package node

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"sync/atomic"
	"time"

	"molly/history"
)

// World is one execution of a system. It is not safe for concurrent use, but separate worlds are
// independent if their nodes are.
type World struct {
	System *System
	// Digests enables recording a hash of the node's state after each step.
	Digests bool

	// A field that an action changes must also be in begin and copyFrom.
	nodes   []Node
	status  []Status
	broken  []error
	pending []*Item
	byID    map[ID]*Item
	cut     []bool     // whether each link is cut, indexed by sender and receiver
	times   map[ID]int // occurrences of each external action, and duplicates of each item
	events  []*Event
	oracles oracles
	first   *Violation

	seeds      []uint64 // the random seed of each node
	history    history.History
	monitor    *history.Monitor // checks history; nil while that is empty
	warnings   []string
	mistakes   []string
	err        error
	stabilized bool
	cleanups   []func()
	running    atomic.Pointer[Event] // the step in progress, for the watchdog

	clocks    []time.Duration // each node's clock; nil until a step has a time
	timed     bool
	now       time.Duration // the virtual time, if the world is timed
	local     bool          // only one node exists; see NewLocalWorld
	view      *View         // the View that owns the world, or nil
	streaming bool
	timers    [][]*Item // each node's pending timers, in a streaming world
	discarded int       // the number of events that a streaming world has not retained
}

// Status is the lifecycle state of a node.
type Status int

// The statuses of a node.
const (
	New Status = iota // it has not started
	Up
	Down
)

func (s Status) String() string { return [...]string{"new", "up", "down"}[s] }

// NewWorld returns an execution in which nothing has happened, not even the system's setup.
func NewWorld(s *System) *World {
	w := &World{System: s}
	w.begin()
	return w
}

// Begin returns an execution that has run the system's setup.
func Begin(s *System) (*World, error) { return BeginSeeded(s, 0) }

// BeginSeeded is like Begin, and seeds the random numbers of the nodes.
func BeginSeeded(s *System, seed uint64) (*World, error) {
	w := NewWorld(s)
	for _, a := range s.Setup {
		if a.Kind == Start && a.Seed == 0 {
			a.Seed = seed
		}
		if _, err := w.Do(a); err != nil {
			w.Close()
			return nil, fmt.Errorf("cannot set up %s: %w", s.Name, err)
		}
		if w.err != nil {
			w.Close()
			return nil, w.err
		}
	}
	return w, nil
}

func (w *World) begin() {
	n := len(w.System.Nodes)
	w.nodes = make([]Node, n)
	for i := range w.nodes {
		w.nodes[i] = w.System.New(i)
	}
	w.status, w.broken, w.cut = make([]Status, n), make([]error, n), make([]bool, n*n)
	w.pending = nil
	w.byID, w.times = make(map[ID]*Item, len(w.byID)), map[ID]int{}
	w.events, w.oracles, w.first = nil, nil, nil
	w.seeds, w.history, w.monitor = make([]uint64, n), history.History{}, nil
	w.warnings, w.mistakes, w.err, w.stabilized = nil, nil, nil, false
	w.System.watchdog.track(w, true)
	w.clocks, w.timed, w.now, w.discarded = nil, false, 0, 0
	if w.streaming {
		w.timers = make([][]*Item, n)
	} else if w.System.Oracle != nil {
		w.oracles = flatten(w.System.Oracle())
	}
}

// Reset discards the execution and starts an empty one with new nodes.
func (w *World) Reset() {
	w.Close()
	w.begin()
}

// Close closes the nodes that are io.Closers and ends the execution.
func (w *World) Close() {
	for _, n := range w.nodes {
		if c, ok := n.(io.Closer); ok {
			_ = c.Close() // all the node's steps have completed, so an error changes no result
		}
	}
	for _, cleanup := range w.cleanups {
		cleanup()
	}
	w.cleanups = nil
	w.System.watchdog.track(w, false)
}

// Cleanup registers a function to call when the world is closed or reset.
func (w *World) Cleanup(f func()) { w.cleanups = append(w.cleanups, f) }

// Err returns the first reason why the execution has no verdict, such as a process that cannot
// start or a state that cannot be encoded. A scheduler must check it before it reports a pass.
func (w *World) Err() error { return w.err }

// Fail sets Err. An invariant checker calls it if it cannot evaluate its property.
func (w *World) Fail(err error) {
	if w.err == nil {
		w.err = err
	}
}

// Events returns the events so far. The caller must not modify them.
func (w *World) Events() []*Event {
	w.needsPast("Events")
	return w.events
}

// Violation returns the execution's first violation, or nil.
func (w *World) Violation() *Violation { return w.first }

// Pending returns the pending messages and timers, oldest first. The slice must not be modified and
// is valid until the next action.
func (w *World) Pending() []*Item { return w.pending }

// Lookup finds a pending item.
func (w *World) Lookup(id ID) (*Item, bool) {
	w.needsPast("Lookup")
	it, ok := w.byID[id]
	return it, ok
}

// Status returns the status of node i.
func (w *World) Status(i int) Status { return w.status[i] }

// Broken returns why node i stopped responding, or nil.
func (w *World) Broken(i int) error { return w.broken[i] }

// Node returns node i, for invariant checkers that know its concrete type.
func (w *World) Node(i int) Node { return w.nodes[i] }

// HasProcesses reports whether a node is a Process.
func (w *World) HasProcesses() bool {
	return slices.ContainsFunc(w.nodes, func(n Node) bool { _, ok := n.(Process); return ok })
}

// State returns the state of node i, or nil before it starts.
func (w *World) State(i int) any {
	if w.status[i] == New {
		return nil
	}
	return w.nodes[i].State()
}

// IsCut reports whether the link between two nodes is cut.
func (w *World) IsCut(from, to int) bool { return w.cut[from*len(w.nodes)+to] }

// Enabled appends the items that can be delivered or fired now to list, oldest first.
func (w *World) Enabled(list []*Item) []*Item {
	n := len(w.nodes)
	var linkBusy []bool
	if w.System.Order == FIFO {
		linkBusy = make([]bool, n*n) // an older message of the link is pending
	}
	for _, it := range w.pending {
		if it.Timer {
			if w.status[it.To] == Up {
				list = append(list, it)
			}
			continue
		}
		link := it.From*n + it.To
		if linkBusy != nil {
			if linkBusy[link] {
				continue
			}
			linkBusy[link] = true
		}
		if w.status[it.To] == Up && !w.cut[link] {
			list = append(list, it)
		}
	}
	return list
}

// Why returns the reason that an item is not enabled, or nil if it is.
func (w *World) Why(it *Item) error {
	w.needsPast("Why")
	name := w.System.Nodes[it.To]
	switch {
	case w.byID[it.ID] != it:
		return errors.New("the message or timer is not pending")
	case w.status[it.To] == New:
		return fmt.Errorf("%s has not started", name)
	case w.status[it.To] == Down:
		return fmt.Errorf("%s is down", name)
	case it.Timer:
		return nil
	case w.IsCut(it.From, it.To):
		return fmt.Errorf("the link from %s to %s is cut", w.System.Nodes[it.From], name)
	case w.System.Order == FIFO:
		for _, older := range w.pending {
			if older == it {
				return nil
			}
			if !older.Timer && older.From == it.From && older.To == it.To {
				return fmt.Errorf("an older message from %s to %s is pending on a FIFO link", w.System.Nodes[it.From], name)
			}
		}
	}
	return nil
}

// Do executes an action. If the action is not enabled, it returns an error and changes nothing. A
// node that panics or stops responding is not an error; the event records it.
func (w *World) Do(a Action) (*Event, error) {
	if w.stabilized {
		return nil, errors.New("no event can follow stabilize")
	}
	if a.Kind == Stabilize {
		if w.streaming {
			return nil, errors.New("a streaming world cannot stabilize")
		}
		return w.stabilize(a), nil
	}
	e, step, err := w.prepare(a)
	if err != nil {
		return nil, err
	}
	e.Index = w.nextIndex()
	w.advance(e)
	w.running.Store(e)
	if step != nil {
		w.step(e, step)
	}
	if w.streaming {
		w.discarded++
	} else {
		w.events = append(w.events, e)
	}
	if e.Violation == nil {
		e.Violation = w.oracles.Check(w, e)
	}
	w.running.Store(nil)
	if w.first == nil {
		w.first = e.Violation
	}
	return e, nil
}

// node checks that an action's node exists and has one of the given statuses.
func (w *World) node(a Action, states ...Status) error {
	if a.Node < 0 || a.Node >= len(w.nodes) {
		return fmt.Errorf("%v: unknown node %d; the system has %d nodes", a.Kind, a.Node, len(w.nodes))
	}
	if !slices.Contains(states, w.status[a.Node]) {
		return fmt.Errorf("%v %s: it is %v", a.Kind, w.System.Nodes[a.Node], w.status[a.Node])
	}
	return nil
}

// prepare checks that an action is enabled and applies its effects outside the nodes. It returns the
// event and a function that runs the node's handler, if the action has one.
func (w *World) prepare(a Action) (*Event, func() Effect, error) {
	e := &Event{Action: a, Node: -1, Cause: -1}
	if !a.Kind.External() {
		return w.prepareItem(e)
	}
	var states []Status
	switch a.Kind {
	case Start:
		states = []Status{New}
	case Command, Crash, SetState:
		states = []Status{Up}
	case Restart:
		states = []Status{Down}
	case Cut, Heal:
		states = []Status{New, Up, Down}
		if a.To < 0 || a.To >= len(w.nodes) {
			return nil, nil, fmt.Errorf("%v: unknown node %d; the system has %d nodes", a.Kind, a.To, len(w.nodes))
		}
		if w.IsCut(a.Node, a.To) == (a.Kind == Cut) {
			state := map[Kind]string{Cut: "already cut", Heal: "not cut"}[a.Kind]
			return nil, nil, fmt.Errorf("link from %s to %s is %s", w.System.Nodes[a.Node], w.System.Nodes[a.To], state)
		}
	default:
		return nil, nil, fmt.Errorf("unknown action %v", a.Kind)
	}
	if err := w.node(a, states...); err != nil {
		return nil, nil, err
	}
	n := w.nodes[a.Node]
	var step func() Effect
	switch a.Kind {
	case Start:
		w.status[a.Node], w.seeds[a.Node] = Up, a.Seed
		step = func() Effect { return n.Start(a.Body) }
	case Command:
		step = func() Effect { return n.Command(a.Type, a.Body) }
	case Crash:
		w.status[a.Node] = Down
		e.Node = a.Node
		w.removeItems(e, func(it *Item) bool { return it.Timer && it.To == a.Node })
	case Restart:
		w.status[a.Node], w.broken[a.Node] = Up, nil
		w.history.Restart(w.System.Nodes[a.Node])
		step = func() Effect { return n.Restart(a.Lost) }
	case SetState:
		editor, ok := n.(Editor)
		if !ok {
			return nil, nil, fmt.Errorf("%s does not support editing node state", w.System.Name)
		}
		if err := editor.SetState(a.Body); err != nil {
			return nil, nil, fmt.Errorf("the state of %s: %w", w.System.Nodes[a.Node], err)
		}
		e.Node = a.Node
		e.Digest = w.digest(a.Node)
	case Cut, Heal:
		w.cut[a.Node*len(w.nodes)+a.To] = a.Kind == Cut
	}
	e.ID = a.ID
	if e.ID == 0 {
		plain := a.Name(0)
		e.ID = a.Name(w.times[plain])
		w.times[plain]++
		e.Action.ID = e.ID
	}
	if step != nil {
		e.Node = a.Node
	}
	return e, step, nil
}

// prepareItem is prepare for actions on pending messages and timers.
func (w *World) prepareItem(e *Event) (*Event, func() Effect, error) {
	a := e.Action
	if a.injected != nil {
		e.Item = a.injected
		return e, w.deliver(e), nil
	}
	it, ok := w.byID[a.Item]
	if !ok {
		return nil, nil, &goneError{a}
	}
	if a.Kind == Deliver || a.Kind == Fire {
		if it.Timer != (a.Kind == Fire) {
			return nil, nil, fmt.Errorf("%v: %s is a %s", a.Kind, it.Type, map[bool]string{true: "timer", false: "message"}[it.Timer])
		}
		if err := w.Why(it); err != nil {
			return nil, nil, fmt.Errorf("%v %s: %w", a.Kind, it.Type, err)
		}
	} else if it.Timer && a.Kind != Change {
		return nil, nil, fmt.Errorf("%v: %s is a timer", a.Kind, it.Type)
	}
	e.Item, e.Cause = it, it.Cause
	var step func() Effect
	switch a.Kind {
	case Deliver:
		w.remove(it)
		step = w.deliver(e)
	case Fire:
		w.remove(it)
		e.Node, e.ID = it.To, it.ID
		step = func() Effect { return w.nodes[it.To].Fire(Timer{Type: it.Type, Body: it.Body, Key: it.Key}) }
	case Drop:
		w.remove(it)
		e.ID = a.Name(0)
	case Duplicate:
		w.times[it.ID]++
		e.ID = a.Name(w.times[it.ID])
		copied := *it
		copied.ID, copied.Cause = e.ID, w.nextIndex()
		w.insert(&copied, slices.Index(w.pending, it)+1)
		e.Sent = []*Item{&copied}
	case Change:
		if w.System.Decode == nil {
			return nil, nil, fmt.Errorf("%s does not support editing messages", w.System.Name)
		}
		body, err := w.System.Decode(it.Type, a.Body)
		if err != nil {
			return nil, nil, fmt.Errorf("change %s: %w", it.Type, err)
		}
		e.ID = a.Name(0)
		copied := *it
		copied.ID, copied.Body, copied.Key, copied.Cause = e.ID, body, Key{}, w.nextIndex()
		at := slices.Index(w.pending, it)
		w.remove(it)
		w.insert(&copied, at)
		if it.Timer {
			e.Gone, e.Set = []*Item{it}, []*Item{&copied}
		} else {
			e.Sent = []*Item{&copied}
		}
	}
	return e, step, nil
}

// deliver returns the step that receives the item of an event.
func (w *World) deliver(e *Event) func() Effect {
	it := e.Item
	e.Node, e.ID = it.To, it.ID
	return func() Effect {
		return w.nodes[it.To].Deliver(it.From, Message{To: it.To, Type: it.Type, Body: it.Body, Key: it.Key})
	}
}

// goneError reports that an action's message or timer is not pending.
type goneError struct{ Action Action }

func (e *goneError) Error() string {
	return fmt.Sprintf("%v: no message or timer %v is pending", e.Action.Kind, e.Action.Item)
}

// removeItems removes the selected pending items and records them in e.Gone.
func (w *World) removeItems(e *Event, gone func(*Item) bool) {
	list := w.listOf(e.Node)
	*list = slices.DeleteFunc(*list, func(it *Item) bool {
		if !gone(it) {
			return false
		}
		delete(w.byID, it.ID)
		e.Gone = append(e.Gone, it)
		return true
	})
}
