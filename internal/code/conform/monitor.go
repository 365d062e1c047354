package conform

import (
	"slices"
	"time"

	"molly/dedalus/datalog"
	"molly/internal/runs/machine"
	"molly/node"
)

// monitor shows an execution to the observer.
//
// Invariant: while all nodes conform, the observer has seen one run of the spec, namely the nodes'
// explanations in the order of their events. An invariant of the spec therefore holds for conforming
// code. The code's own states would not do: they omit the steps within an event, and the views of a
// node that is down. Properties are evaluated only between events, when the spec has the code's state.
type monitor struct {
	worker    *worker
	histories []*history
	observer  *machine.Observer
	past      []moment // to show the execution again if an explanation is revised
	latest    []moment // by spec node
	now       time.Duration
	started   int // the number of nodes
}

// moment is a node after an event.
type moment struct {
	state *record // the last that the code has shown; nil before its start
	up    bool
	// event indexes the node's history, or is unexplained. A crash keeps the index of the event before it.
	event      int
	now, local time.Duration
}

const unexplained = -1

// ready reports whether all nodes have started, as they have in the first round of a spec.
func (x *monitor) ready() bool { return x.started == len(x.worker.spec.Nodes) }

// advance adds an event, yields the properties that now hold, and reports whether the observer has seen
// a change. state is nil if the node is down.
func (x *monitor) advance(e *node.Event, state *record, yield func(int, []datalog.Value)) (bool, error) {
	n := x.worker.specNode[e.Node]
	explained := state != nil && x.worker.mapped.Explained && !x.histories[n].ended
	revised := explained && x.histories[n].revised
	if x.observer == nil || revised {
		if err := x.replay(); err != nil {
			return false, err
		}
	}
	next := x.latest[n]
	next.up, next.now = state != nil, e.At
	if next.up {
		next.state, next.event, next.local = state, unexplained, max(next.local, e.At+e.Skew)
	}
	if explained {
		next.event = len(x.histories[n].events) - 1
	}
	if next.state == nil {
		return false, nil
	}
	x.past = append(x.past, next)
	return x.play(next, revised, yield)
}

// replay shows the past to a new observer.
func (x *monitor) replay() error {
	x.observer, x.latest = x.worker.m.NewObserver(), make([]moment, len(x.worker.spec.Nodes))
	x.now, x.started = 0, 0
	if err := x.showAll(); err != nil {
		return err
	}
	for _, old := range x.past {
		if _, err := x.play(old, false, nil); err != nil {
			return err
		}
	}
	return nil
}

// play shows the passage of time, the steps of an event, and their result. Unless force is set, it
// evaluates the properties only after a change.
func (x *monitor) play(next moment, force bool, yield func(int, []datalog.Value)) (changed bool, err error) {
	n := x.worker.specNode[next.state.to]
	if x.worker.mapped.Clock && next.now != x.now {
		x.now = next.now // a lease also expires at a node that takes no step
		if err := x.showAll(); err != nil {
			return false, err
		}
	}
	if next.up && next.event != unexplained {
		for _, step := range x.histories[n].events[next.event].steps {
			if err := x.observer.ShowStep(step); err != nil {
				return false, err
			}
		}
	}
	if x.latest[n].state == nil {
		x.started++
	}
	x.latest[n] = next
	if err := x.show(n); err != nil {
		return false, err
	}
	changed = force || x.observer.Changed()
	if changed && x.ready() {
		err = x.observer.Evaluate(yield)
	}
	return changed, err
}

func (x *monitor) showAll() error {
	for n := range x.latest {
		if err := x.show(n); err != nil {
			return err
		}
	}
	return nil
}

// show passes the latest state of a spec node to the observer, at the current time.
func (x *monitor) show(n int) error {
	latest := &x.latest[n]
	t, err := x.worker.time(slices.Index(x.worker.specNode, n), x.now, max(x.now, latest.local))
	switch {
	case err != nil, latest.state == nil && !x.worker.mapped.Explained:
		return err
	case latest.state == nil:
		return x.observer.ShowState(x.worker.m.At(x.worker.m.Start(n), t), true)
	case latest.event == unexplained:
		x.observer.ShowCode(n, latest.state.view, t, latest.up)
		return nil
	}
	return x.observer.ShowState(x.worker.m.At(x.histories[n].events[latest.event].after, t), latest.up)
}
