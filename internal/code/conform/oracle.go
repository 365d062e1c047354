package conform

import (
	"bytes"
	"context"
	"fmt"
	"reflect"
	"slices"
	"time"

	"molly/dedalus/datalog"
	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
)

// oracle checks one execution.
type oracle struct {
	*checker
	worker       *worker
	histories    []*history // by spec node
	states       []*record  // by node of the code: its latest state
	monitor      *monitor
	changed      bool // the latest event has changed the observed state
	reconfigured bool // see reconfigures

	// For a mapping with a clock.
	now     time.Duration
	delayed []string // the types of the timers that were set with a duration
	early   bool     // such a timer has fired although the execution has no clock

	// For the coverage.
	usage    []mapping.Usage
	missedIn []*record // by rule: the latest record in which it missed a field
	types    [mapping.Command + 1][]string
	skipped  []string // see record.skipped
	yielding []string // the types of the messages that have yielded a tuple
	fired    machine.Fired
	reached  []bool // by property
}

func (o *oracle) begin(w *node.World) {
	o.worker = o.acquire()
	o.worker.ctx = w.Context()
	w.Cleanup(func() { o.release(o.worker) })
	for i := range o.spec.Nodes {
		if !o.InvariantsOnly {
			o.histories = append(o.histories, o.worker.newHistory(i))
		}
	}
	o.states = make([]*record, len(o.names))
	o.monitor = &monitor{worker: o.worker, histories: o.histories}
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
	o.reconfigured = o.reconfigured || (e.Kind == node.Start && reconfigures(w.System, e))
	if o.specNode[e.Node] < 0 || o.reconfigured {
		return nil
	}
	if o.mapped.Clock {
		o.noteTime(w, e)
	}
	v, err := o.check(w, e)
	if err != nil {
		w.Fail(err)
	}
	if v != nil && o.early {
		v.Text = "unconfirmed, because a timer fired while the clock stood still (use fuzz --clock): " + v.Text
		leaveUndecided(e, v)
		return nil
	}
	return v
}

// leaveUndecided marks an event. The note shows the problem in traces and in the debugger.
func leaveUndecided(e *node.Event, v *node.Violation) {
	e.Undecided, e.Notes = v, append(slices.Clip(e.Notes), v.Summary())
}

// noteTime detects a timer that fires before its deadline, as all do in step and explore. Correct code
// may trust its timers, so it is not to blame for the consequences.
func (o *oracle) noteTime(w *node.World, e *node.Event) {
	o.now = e.At
	o.early = o.early || (!w.Timed() && e.Kind == node.Fire && slices.Contains(o.delayed, e.Item.Type))
	for _, t := range e.Timers {
		if t.After+t.Jitter > 0 && !slices.Contains(o.delayed, t.Type) {
			o.delayed = append(o.delayed, t.Type)
		}
	}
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
		return o.invariants(e, nil)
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
		return o.invariants(e, state)
	}
	h := o.histories[n]
	if err := h.add(e, state, o.use); err != nil {
		return nil, err
	}
	m := h.explain()
	o.fired.Merge(&h.fired)
	if m == nil {
		return o.invariants(e, state)
	}
	h.ended = true
	if cause := context.Cause(h.ctx); cause != nil && m.doubt != "" {
		return nil, cause
	}
	if m.local.vertices == nil {
		return nil, fmt.Errorf("cannot evaluate the spec: %w", m.local.err)
	}
	v, blamed := m.violation()
	if err := o.misspelling(h, blamed); err != nil {
		return nil, err
	}
	v.Text += o.missingNames(e)
	if m.doubt == "" {
		return v, nil
	}
	leaveUndecided(e, v)
	return o.invariants(e, state)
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
	if r.source == mapping.Message && r.packets != nil && !slices.Contains(o.yielding, r.kind) {
		o.yielding = append(o.yielding, r.kind)
	}
	for _, text := range r.skipped {
		if !slices.Contains(o.skipped, text) {
			o.skipped = append(o.skipped, text)
		}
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

// invariants evaluates the properties after an event. state is nil if the event's node is down.
func (o *oracle) invariants(e *node.Event, state *record) (v *node.Violation, err error) {
	properties := o.spec.Properties()
	if properties == nil {
		return nil, nil
	}
	o.changed, err = o.monitor.advance(e, state, func(i int, tuple []datalog.Value) {
		o.reached[i] = true
		q := properties[i]
		// After an unconfirmed mismatch the ghosts miss steps, and the execution is undecided anyway.
		unreliable := q.NeedsAllSteps && slices.ContainsFunc(o.histories, func(h *history) bool { return h.ended })
		if v != nil || q.Claim || !o.enforces(q) || unreliable {
			return
		}
		text := fmt.Sprintf("%s holds in the observed state (%s)", datalog.FormatTuple("never", tuple), q.Pos.Short())
		if q.NeedsAllSteps && !o.mapped.Explained {
			text += row("note", "ghosts miss the states within an event, except with --spec and no has or lacks waiver")
		}
		v = &node.Violation{Fingerprint: q.Name, Text: text + o.missingNames(e)}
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
