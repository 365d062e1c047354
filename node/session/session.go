package session

import (
	"cmp"
	"fmt"
	"slices"

	"molly/node"
	"molly/node/trace"
)

// State is a node of the history tree. It stands for the execution from the root to it.
type State struct {
	Number   int // in order of first visit; 0 is the root
	Parent   *State
	Action   node.Action // the action that led here from the parent
	Children []*State
	Depth    int    // number of actions from the root
	Name     string // the user's name for it, or ""
	// A summary of the last event, for displaying the tree.
	Node      int // the node that took a step, or -1
	Kind      node.Kind
	Type      string // of the message, timer or command
	Violation *node.Violation
	Broken    string

	// Differs is set if an earlier child of the parent has the same action but another result.
	Differs *trace.Difference
	// Next is the child that was visited last, or nil.
	Next *State

	result     result
	checkpoint *node.Checkpoint // of the world in this state, or nil
}

// checkpointInterval is the number of steps between checkpoints, and so the most that going back repeats.
const checkpointInterval = 32

// Session is an execution with its history. It is not safe for concurrent use.
type Session struct {
	System  *node.System
	World   *node.World // the current execution
	Current *State
	// States lists all visited states, by number.
	States []*State
	// Begun is the state after the setup of the system.
	Begun *State
	// Seen, if set, is called for each new state and the event that led to it, while the world is
	// in that state.
	Seen func(s *State, e *node.Event)
	// Differs is the first repeated step that did not have its recorded result, since the caller last
	// cleared the field. The history keeps both results, as separate branches.
	Differs *trace.Difference

	unreached *State // the goal of a replay that has failed, until the next step
}

// New begins a session, with the system's setup done.
func New(s *node.System) (*Session, error) {
	x := NewEmpty(s)
	for _, a := range s.Setup {
		if _, err := x.Do(a); err != nil {
			x.Close()
			return nil, fmt.Errorf("cannot set up %s: %w", s.Name, err)
		}
	}
	x.Begun = x.Current
	return x, nil
}

// NewEmpty begins a session without the system's setup, for opening a trace. A trace has its own
// setup, whose seeds and clock may differ, so it would be a second branch in a session from New.
func NewEmpty(s *node.System) *Session {
	root := &State{Node: -1}
	return &Session{System: s, World: node.NewWorld(s), Current: root, States: []*State{root}, Begun: root}
}

// Close closes the nodes.
func (x *Session) Close() { x.World.Close() }

// Do executes an action and moves to the resulting state. If the action is not enabled, it returns
// an error and changes nothing. If the action ran but the world failed, the error is
// node.World.Err.
func (x *Session) Do(a node.Action) (*node.Event, error) {
	begin := len(x.World.Events())
	e, err := x.World.Do(a)
	if err != nil {
		return nil, err
	}
	for _, step := range x.World.Events()[begin:] { // stabilize can add several
		x.advance(step, nil)
	}
	return e, x.World.Err()
}

// advance moves to the state that an event leads to, and creates it on the first visit. expected is
// the state that the same step led to before, or nil if any earlier result will do.
func (x *Session) advance(e *node.Event, expected *State) {
	now, parent := x.resultOf(e), x.Current
	var differs *trace.Difference
	next := expected
	if expected != nil {
		differs = expected.result.compare(now)
	}
	if differs != nil || expected == nil || expected.Parent != parent {
		next = x.child(e, now, differs)
	}
	if next.Number == len(x.States) {
		differs = next.Differs
		parent.Children = append(parent.Children, next)
		x.States = append(x.States, next)
		if next.Depth%checkpointInterval == 0 && next.Depth == len(x.World.Events()) {
			next.checkpoint = x.World.Checkpoint()
		}
		if x.Seen != nil {
			x.Seen(next, e)
		}
	}
	x.Differs = cmp.Or(x.Differs, differs)
	parent.Next, x.Current, x.unreached = next, next, nil
}

// child returns the child of the current state that has an event's action and result. If there is
// none, it returns a new state that is not yet in the tree.
func (x *Session) child(e *node.Event, now result, differs *trace.Difference) *State {
	for _, s := range slices.Backward(x.Current.Children) {
		if !s.Action.Equal(e.Action) {
			continue
		}
		d := s.result.compare(now)
		if d == nil {
			return s
		}
		differs = cmp.Or(differs, d)
	}
	return &State{
		Number: len(x.States), Parent: x.Current, Action: e.Action, Depth: x.Current.Depth + 1,
		Node: e.Node, Kind: e.Kind, Type: now.record.Type, Violation: e.Violation, Broken: now.record.Broken,
		Differs: differs, result: now,
	}
}

// Path returns the states from the root, exclusive, to s.
func (s *State) Path() []*State { return s.pathFrom(0) }

// pathFrom returns the states from the ancestor at a depth, exclusive, to s.
func (s *State) pathFrom(depth int) []*State {
	list := make([]*State, s.Depth-depth)
	for i := range slices.Backward(list) {
		list[i], s = s, s.Parent
	}
	return list
}

// Travel moves to a visited state. It repeats the steps from the nearest ancestor that is current or
// has a checkpoint, or else resets the nodes. If a step has another result than before, the rest of the
// path continues on a new branch; see [Session.Differs]. Travel fails if an action is no longer enabled,
// and then stays in the last state reached.
func (x *Session) Travel(to *State) error {
	x.unreached = nil
	from := to
	for from != x.Current && from.checkpoint == nil {
		if from.Parent == nil {
			return x.replay(to)
		}
		from = from.Parent
	}
	if from != x.Current {
		x.restore(from)
	}
	return x.follow(to.pathFrom(from.Depth))
}

// restore moves to a state that has a checkpoint.
func (x *Session) restore(to *State) {
	x.World.Restore(to.checkpoint)
	// Above the common ancestor of the two states, Next already leads to both.
	for s, old := to, x.Current; s != old; {
		if old.Depth > s.Depth {
			old = old.Parent
		} else {
			s.Parent.Next = s
			s = s.Parent
		}
	}
	x.Current = to
}

// replay resets the nodes and follows the path to a state.
func (x *Session) replay(to *State) error {
	x.World.Reset()
	x.Current = x.States[0]
	return x.follow(to.Path())
}

// follow repeats the actions of a path that starts at the current state.
func (x *Session) follow(path []*State) error {
	for _, s := range path {
		e, err := x.World.Do(s.Action)
		if err != nil {
			err = x.withoutID(err, s.result.record)
			x.unreached = path[len(path)-1]
			return fmt.Errorf("cannot replay step %d: %w", s.Depth-1, err)
		}
		x.advance(e, s)
		if s == x.Begun {
			x.Begun = x.Current
		}
	}
	return nil
}

// withoutID replaces the error of a recorded step whose message or timer is not pending. The world can
// name that only by its ID, which a user does not know.
func (x *Session) withoutID(err error, r trace.Record) error {
	if _, pending := x.World.Lookup(r.Item); r.Item == 0 || pending {
		return err
	}
	receiver := cmp.Or(r.To, r.Node)
	if r.Do == node.Fire {
		return fmt.Errorf("the timer %s of %s is not set", r.Type, receiver)
	}
	return fmt.Errorf("the message %s from %s to %s is not pending", r.Type, r.From, receiver)
}

// Save returns the current path as a trace.
func (x *Session) Save(h trace.Header) *trace.Trace {
	return trace.Of(x.World, h)
}

// Open replays a trace from the root and adds its steps to the history. It fails with a
// *trace.Difference if the replay diverges, or if the trace is for another system, and then stays
// in the last state reached.
func (x *Session) Open(t *trace.Trace) error {
	if !slices.Equal(t.Nodes, x.System.Nodes) {
		return fmt.Errorf("the trace has nodes %q, but %s has %q", t.Nodes, x.System.Name, x.System.Nodes)
	}
	actions, err := t.Actions()
	if err != nil {
		return err
	}
	if err := x.Travel(x.States[0]); err != nil {
		return err
	}
	inSetup := len(x.States) == 1 // the session takes its setup from the trace
	for i, a := range actions {
		e, err := x.Do(a)
		if err != nil {
			return &trace.Difference{N: i, What: x.withoutID(err, t.Records[i]).Error()}
		}
		inSetup = inSetup && i < len(x.System.Setup) && a.Kind == x.System.Setup[i].Kind
		if inSetup {
			x.Begun = x.Current
		}
		if d := t.Compare(x.System.Nodes, e); d != nil {
			return d
		}
	}
	return nil
}
