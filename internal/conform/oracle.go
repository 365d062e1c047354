package conform

import (
	"bytes"
	"fmt"
	"reflect"
	"slices"

	"molly/datalog"
	"molly/internal/conform/machine"
	"molly/internal/conform/mapping"
	"molly/node"
)

// oracle checks one execution.
type oracle struct {
	*checker
	worker       *worker
	histories    []*history // by spec node
	states       []*record  // by node of the code: its latest state
	observer     *machine.Observer
	changed      bool // the latest event has changed the observed state
	reconfigured bool // see reconfigures

	// For the coverage.
	usage       []mapping.Usage
	missedIn    []*record // by rule: the latest record in which it missed a field
	types       [mapping.Command + 1][]string
	mapped      []string // the types of the messages that have yielded a tuple
	fired       machine.Fired
	reached     []bool // by property
	unconfirmed map[string]string
}

func (o *oracle) begin(w *node.World) {
	o.worker = o.acquire()
	w.Cleanup(func() { o.release(o.worker) })
	for i := range o.spec.Nodes {
		if !o.InvariantsOnly {
			o.histories = append(o.histories, o.worker.newHistory(i))
		}
	}
	o.states = make([]*record, len(o.names))
	o.observer = o.worker.m.NewObserver()
	o.usage, o.missedIn = make([]mapping.Usage, len(o.rules)), make([]*record, len(o.rules))
	o.reached = make([]bool, len(o.spec.Properties()))
}

// Check implements node.Oracle.
func (o *oracle) Check(w *node.World, e *node.Event) *node.Violation {
	w.Events() // a search that caches states cannot use this checker, and this call tells it so
	o.changed = false
	if w.Err() != nil || w.Violation() != nil || e.Node < 0 {
		return nil
	}
	if o.worker == nil {
		o.begin(w)
	}
	o.noteTypes(e)
	o.reconfigured = o.reconfigured || e.Kind == node.Start && reconfigures(w.System, e)
	if o.specNode[e.Node] < 0 || o.reconfigured {
		return nil
	}
	v, err := o.check(w, e)
	if err != nil {
		w.Fail(err)
	}
	return v
}

// reconfigures reports whether a node starts with another configuration than the system gives it. The
// spec does not know of that change. If minimization could shorten a list of members, for example, even
// correct code would reach a quorum too early.
func reconfigures(s *node.System, e *node.Event) bool {
	return slices.ContainsFunc(s.Setup, func(a node.Action) bool {
		return a.Kind == node.Start && a.Node == e.Node && !bytes.Equal(a.Body, e.Body) &&
			!reflect.DeepEqual(mapping.Parse(string(a.Body)), mapping.Parse(string(e.Body)))
	})
}

func (o *oracle) check(w *node.World, e *node.Event) (*node.Violation, error) {
	n := o.specNode[e.Node]
	if w.Status(e.Node) != node.Up {
		return o.invariants(n, nil)
	}
	text := w.VisibleState(e.Node)
	if w.Err() != nil {
		return nil, nil
	}
	state, err := o.stateRecord(e.Node, text)
	if err != nil {
		return nil, err
	}
	o.use(state)
	if o.InvariantsOnly || o.histories[n].ended {
		return o.invariants(n, state.view)
	}
	h := o.histories[n]
	if err := h.add(e, state, o.use); err != nil {
		return nil, err
	}
	m := h.explain()
	o.fired.Merge(&h.fired)
	if m == nil {
		return o.invariants(n, state.view)
	}
	h.ended = true
	if m.local.vertices == nil {
		return nil, fmt.Errorf("cannot evaluate the spec: %w", m.local.err)
	}
	v, blamed := m.violation()
	if err := o.misspelling(h, blamed); err != nil {
		return nil, err
	}
	v.Text += o.missingFields()
	if m.doubt == "" {
		return v, nil
	}
	if o.unconfirmed == nil {
		o.unconfirmed = map[string]string{}
	}
	o.unconfirmed[v.Fingerprint] = v.Text
	return o.invariants(n, state.view)
}

// stateRecord returns the record of a node's state, which many events leave unchanged.
func (o *oracle) stateRecord(i int, text []byte) (*record, error) {
	if r := o.states[i]; r != nil && r.body == string(text) {
		return r, nil
	}
	r, err := o.worker.record(datum{to: i, body: string(text)})
	o.states[i] = r
	return r, err
}

func (o *oracle) use(r *record) {
	if r.source == mapping.Message && r.packets != nil && !slices.Contains(o.mapped, r.kind) {
		o.mapped = append(o.mapped, r.kind)
	}
	for _, u := range r.usage {
		o.usage[u.rule].Add(u.Usage)
		if u.MissedAny() {
			o.missedIn[u.rule] = r
		}
	}
}

// noteTypes records the types of messages, timers and commands that the code uses.
func (o *oracle) noteTypes(e *node.Event) {
	note := func(source mapping.Source, kind string) {
		if !slices.Contains(o.types[source], kind) {
			o.types[source] = append(o.types[source], kind)
		}
	}
	for _, it := range e.Sent {
		note(mapping.Message, it.Type)
	}
	for _, it := range e.Set {
		note(mapping.Timer, it.Type)
	}
	if e.Kind == node.Command {
		note(mapping.Command, e.Type)
	}
}

// invariants evaluates the properties if the view of a node has changed. A node that is down has none.
func (o *oracle) invariants(n int, view []*machine.Set) (v *node.Violation, err error) {
	properties := o.spec.Properties()
	o.changed = properties != nil && o.observer.Set(n, view)
	if !o.changed || !o.observer.Ready() {
		return nil, nil
	}
	err = o.observer.Evaluate(func(i int, tuple []datalog.Value) {
		o.reached[i] = true
		if q := properties[i]; v == nil && !q.Claim && o.enforces(q) {
			text := fmt.Sprintf("%s holds in the observed state (%s)", datalog.FormatTuple("never", tuple), q.Pos.Short())
			v = &node.Violation{Fingerprint: q.Name, Text: text + o.missingFields()}
		}
	})
	if err == nil && v != nil {
		err = o.typo()
	}
	if err != nil {
		return nil, err
	}
	return v, nil
}

// Causal implements node.Causal. The step check reads only the history of one node.
func (o *oracle) Causal([]node.Action) bool { return o.spec.Properties() == nil }

// Visibility implements node.Reducible. Ghost relations remember the order of the observed states.
func (o *oracle) Visibility(*node.Event, []node.Action) node.Visibility {
	if o.changed {
		return node.Ordered
	}
	return node.Invisible
}

// Memory implements node.Inspectable, so that no search inspects the caches.
func (o *oracle) Memory() any { return nil }
