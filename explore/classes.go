package explore

import (
	"context"
	"errors"
	"slices"

	"molly/node"
)

// Classes explores one complete execution per Mazurkiewicz trace (source-DPOR). If the invariant
// checker is [node.Causal], it finds a violation whenever one exists, though one violation may hide
// another.
//
// It runs an execution to its end and looks for races: dependent steps that could occur in the
// other order. For each, it schedules the later step, with its causes, before the earlier one,
// unless an equivalent prefix is already scheduled.
//
// The paper assumes that no step disables another. Here a step can clear a timer, crash a receiver,
// cut a link or disable an external event, so races with steps that never occur also count
// (disabled.go).
//
// If the context ends, it returns a partial result with the context's error.
func Classes(ctx context.Context, s *Space, o Options) (*Result, error) {
	if o.Events > 0 {
		return nil, errors.New("an event bound requires States")
	}
	if err := s.checkClassesApply(); err != nil {
		return nil, err
	}
	r, err := start(ctx, s, o, func(x *search) error {
		if x.liveness {
			return errNeedsStates
		}
		return (&classes{search: x}).visit(nil)
	})
	if r != nil {
		r.Method = ByClasses
	}
	return r, err
}

var errNeedsStates = errors.New("client operations and liveness require States")

// checkClassesApply returns why [Classes] (source-DPOR) cannot explore these executions, or nil.
func (s *Space) checkClassesApply() error {
	switch {
	case s.Drops > 0 || s.Duplicates > 0:
		return errors.New("dropped or duplicated messages require States")
	case slices.ContainsFunc(s.Externals, func(a node.Action) bool { return !a.Kind.External() }):
		return errors.New("external events on messages and timers require States")
	}
	return nil
}

// classes is the state of a source-DPOR search.
type classes struct {
	*search
	frames []*frame // the states on the current path, by depth
	before []bits   // for each step of the path, the earlier steps that happen before it
}

// frame is a state that is being explored.
type frame struct {
	enabled []step
	todo    []step // the backtrack set, including steps already explored
	sleep   []step // the sleep set
}

// visit explores the continuations of the path.
func (x *classes) visit(sleep []step) error {
	f := &frame{enabled: x.steps(), sleep: sleep}
	depth := len(x.path)
	x.raceDisabled(f)
	x.frames = append(x.frames[:depth], f)
	if len(f.enabled) == 0 {
		x.raceBlocked()
		if x.every != nil {
			x.every(x.search)
		}
		return x.countExecution()
	}
	first := slices.IndexFunc(f.enabled, func(s step) bool { return !contains(sleep, s.name) })
	if first < 0 {
		x.raceBlocked()
		x.count.Blocked++
		return nil
	}
	f.todo = append(f.todo, f.enabled[first])
	for i := 0; i < len(f.todo); i++ { // todo grows during the loop
		c := f.todo[i]
		x.back(depth)
		if err := x.take(c); err != nil {
			return err
		}
		if len(x.world.Operations()) > 0 {
			return errNeedsStates
		}
		x.frames = x.frames[:depth+1]
		x.path[depth].visibility = node.Invisible // Classes requires a checker that ignores the order of independent steps
		x.relate()
		x.races()
		if err := x.visit(x.sleepSetAfter(f.sleep, &c)); err != nil {
			return err
		}
		f.sleep = append(slices.Clip(f.sleep), c)
	}
	return nil
}

func contains(list []step, name node.ID) bool {
	return slices.ContainsFunc(list, func(s step) bool { return s.name == name })
}

// relate computes the happens-before set of the path's last step.
func (x *classes) relate() {
	i := len(x.path) - 1
	var b bits
	for j := i - 1; j >= 0; j-- {
		if !b.has(j) && (x.stepIndex(x.events[i].Cause) == j || x.space.dependent(&x.path[j], &x.path[i])) {
			b = b.or(x.before[j]).with(j)
		}
	}
	x.before = append(x.before[:i], b)
}

// races reverses the races of the path's last step: its direct dependencies that neither cause nor
// enable it.
func (x *classes) races() {
	i := len(x.path) - 1
	last := &x.path[i]
	if last.external >= 0 {
		x.scheduleEarlier(last, i)
		return
	}
	var seen bits
	for j := i - 1; j >= 0; j-- {
		if !x.before[i].has(j) || seen.has(j) {
			continue
		}
		seen = seen.or(x.before[j])
		if x.stepIndex(x.events[i].Cause) != j && !x.enables(j, last) {
			x.reverse(j, i)
		}
	}
	if !last.item.Timer {
		x.scheduleEarlier(last, i)
	}
}

// enables reports whether the j-th step enables s without being its cause: it starts a node, heals
// a link, delivers an earlier message on a FIFO link or, in synchronous rounds, fires a timer that
// s must follow.
func (x *classes) enables(j int, s *step) bool {
	switch p := &x.path[j]; p.action.Kind {
	case node.Start, node.Restart, node.Heal:
		return true
	case node.Deliver:
		return p.link == s.link && x.space.System.Order == node.FIFO
	case node.Fire:
		return x.space.Lockstep && !s.item.Timer && x.clock(s.item.To, x.events[j].Index+1) <= x.clock(s.item.From, s.item.Cause+1)
	default:
		return false
	}
}

// reverse schedules the i-th step before the j-th, preceded by the steps between them that do not
// depend on the j-th.
func (x *classes) reverse(j, i int) {
	var v bits
	for k := j + 1; k < i; k++ {
		if !x.before[k].has(j) {
			v = v.with(k)
		}
	}
	x.schedule(j, v, &x.path[i], x.before[i])
}

// schedule ensures that the search also tries a sequence before the path's j-th step: the steps with
// indexes in v, followed by *then, whose dependencies are in past. It suffices that one initial step
// of that sequence is in the backtrack or sleep set.
func (x *classes) schedule(j int, v bits, then *step, past bits) {
	f := x.frames[j]
	var first *step
	if !past.intersects(v) {
		first = then
	}
	if first != nil && (contains(f.todo, then.name) || contains(f.sleep, then.name)) {
		return
	}
	for k := j + 1; k < len(x.path); k++ {
		if !v.has(k) || x.before[k].intersects(v) {
			continue
		}
		s := &x.path[k]
		if contains(f.todo, s.name) || contains(f.sleep, s.name) {
			return
		}
		if first == nil && past.has(k) { // a candidate must be a dependency of the step to schedule
			first = s
		}
	}
	if i := slices.IndexFunc(f.enabled, func(s step) bool { return s.name == first.name }); i >= 0 {
		f.todo = append(f.todo, f.enabled[i])
	}
}
