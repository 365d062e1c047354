package history

import (
	"cmp"
	"slices"
)

// Monitor checks a growing history for linearizability. It keeps a linearization of each key and
// reorders only as much of its end as a completion requires, so the cost of a check depends on the
// number of concurrent operations, not on the length of the history. A history is searched as a
// whole only if its end neither has a linearization nor rules one out.
type Monitor struct {
	model   *Model
	objects map[string]*object // by key
}

// NewMonitor returns a monitor of the empty history.
func NewMonitor(m *Model) *Monitor { return &Monitor{m, map[string]*object{}} }

// An object is the history of one key.
type object struct {
	ops      []Operation // in invocation order
	position []int       // of each operation in order, or absent
	// order is a linearization of the history without the unchecked completions. It omits operations
	// that have no effect and did not complete with OK.
	order []effect
	// unchecked is the first operation whose completion order does not account for, or absent.
	unchecked int
}

const absent = -1

// An effect is an operation in a linearization, with the state after it.
type effect struct {
	call  int // identifies the operation
	state Value
}

// Add records an invocation or a completion. It takes each result of [History.Add], in order.
func (m *Monitor) Add(op Operation) {
	o := m.objects[op.Key]
	if o == nil {
		o = &object{unchecked: absent}
		m.objects[op.Key] = o
	}
	if op.Return == 0 {
		o.ops, o.position = append(o.ops, op), append(o.position, absent)
		return
	}
	i := o.index(op.Call)
	o.ops[i] = op
	switch {
	case op.Outcome == Unknown: // it already counted as unknown
	case o.unchecked != absent:
		o.unchecked = min(o.unchecked, i)
	case !o.extend(m.model, i):
		o.unchecked = i
	}
}

// Linearizable is [Model.Linearizable] for the operations so far, except that it exceeds maxSteps
// less often.
func (m *Monitor) Linearizable(key string) (bool, error) {
	o := m.objects[key]
	if o == nil || o.unchecked == absent {
		return true, nil
	}
	// Each failure doubles the window, so the last search costs about as much as all before it.
	for from := o.unchecked; from > 0; from -= len(o.ops) - from {
		found, err := o.reorder(m.model, from)
		if found {
			return true, nil
		}
		if err != nil {
			break // most larger windows would exceed the limit too
		}
		if len(o.ops)-from >= longWindow && o.refutes(m.model, from) {
			return false, nil
		}
	}
	return o.reorder(m.model, 0)
}

// longWindow is the number of operations from which a window that cannot be reordered more likely
// holds a violation than needs to grow. A search of the whole history would show that too, but its
// memory is quadratic in the length.
const longWindow = 256

func (o *object) index(call int) int {
	i, _ := slices.BinarySearchFunc(o.ops, call, func(op Operation, call int) int { return cmp.Compare(op.Call, call) })
	return i
}

// stateBefore returns the state before a position of the linearization.
func (o *object) stateBefore(m *Model, position int) Value {
	if position == 0 {
		return m.Initial
	}
	return o.order[position-1].state
}

// extend accounts for the latest completion without a search, and reports whether it could. No
// operation was invoked after that completion, so real time allows every position up to the end.
func (o *object) extend(m *Model, i int) bool {
	op, at := o.ops[i], o.position[i]
	if op.Outcome == Fail {
		return at == absent
	}
	if at != absent {
		next, legal := m.Step(o.stateBefore(m, at), op)
		return legal && next == o.order[at].state
	}
	next, legal := m.Step(o.stateBefore(m, len(o.order)), op)
	if legal {
		o.position[i] = len(o.order)
		o.order = append(o.order, effect{op.Call, next})
	}
	return legal
}

// reorder searches for a linearization that keeps the current one up to the first of ops[from:].
// from must not exceed unchecked. If it is 0, the search is complete.
func (o *object) reorder(m *Model, from int) (bool, error) {
	kept := len(o.order)
	for _, at := range o.position[from:] {
		if at != absent {
			kept = min(kept, at)
		}
	}
	var window []Operation
	for _, e := range o.order[kept:] {
		if i := o.index(e.call); i < from {
			window = append(window, o.ops[i])
		}
	}
	rest, found, err := m.linearize(o.stateBefore(m, kept), append(window, o.ops[from:]...))
	if !found {
		return false, err
	}
	for _, e := range o.order[kept:] {
		o.position[o.index(e.call)] = absent
	}
	for k, e := range rest {
		o.position[o.index(e.call)] = kept + k
	}
	o.order, o.unchecked = append(o.order[:kept], rest...), absent
	return true, nil
}

// anyState stands for an unknown state. It is not JSON, so it differs from every value.
const anyState Value = ""

// refutes reports whether ops[from:] have no linearization, whatever the state before them and
// whichever earlier operations take effect among them. The history then has none either.
func (o *object) refutes(m *Model, from int) bool {
	if m.requires == nil {
		return false
	}
	var window []Operation
	for _, op := range o.ops[:from] {
		if op.Outcome == Unknown || (op.Outcome == OK && op.Return > o.ops[from].Call) {
			op.Outcome = Unknown
			window = append(window, op)
		}
	}
	relaxed := *m
	relaxed.Step = func(state Value, op Operation) (Value, bool) {
		if state == anyState {
			state = m.requires(op)
		}
		return m.Step(state, op)
	}
	_, found, err := relaxed.linearize(anyState, append(window, o.ops[from:]...))
	return !found && err == nil
}
