package perf

import (
	"maps"
	"slices"

	"molly/internal/base/ddmin"
	"molly/node"
)

// minimization simplifies a slow run by delta debugging. Every accepted run is slow, has no more
// events than the previous one, and waits longest for the same event type.
type minimization struct {
	diagnosis *diagnosis
	best      plan
	current   *outcome // the outcome of best, with steps
	budget    int      // the value of Result.Events at which the search stops
	stopped   bool     // the budget ran out during a phase
}

// minimize removes activity first, which makes the runs of the second phase short, and then
// replaces random delays with medians.
func (d *diagnosis) minimize() {
	if d.err != nil || d.slow.ending != Completed {
		return
	}
	d.phase = "minimization"
	defer func() { d.maxEvents = d.options.Events }()
	end := d.result.Events + d.options.Effort
	m := &minimization{diagnosis: d, best: d.plan, current: d.slow, budget: end - d.options.Effort/2}
	type class struct {
		node  int
		label string
	}
	m.withhold(func(s step) any { return class{s.Node, s.kind.label} })
	m.withhold(func(s step) any { return s.key })
	m.budget = max(end, d.result.Events+d.options.Effort/2)
	m.useMedians()

	result := &Minimal{Time: m.current.time, Complete: !m.stopped}
	ran := map[node.ID]bool{}
	for _, s := range m.current.steps {
		ran[s.key] = true
	}
	for i, s := range d.slow.steps {
		if ran[s.key] && (m.best.random == nil || m.best.random[s.key]) {
			result.Delays = append(result.Delays, i)
		}
	}
	result.Trace = d.replay(causalPast(m.current.steps, m.races), "minimized slow run")
	if d.err == nil {
		d.result.Minimal = result
	}
}

// narrow finds a small subset of n elements whose plan is accepted.
func (m *minimization) narrow(n int, planOf func(kept []int) plan) {
	spent := func() bool {
		if m.diagnosis.err != nil || m.diagnosis.result.Events >= m.budget {
			m.stopped = true
			return true
		}
		return false
	}
	try := func(kept []int) bool { return m.accept(planOf(kept)) }
	if !spent() && !try(nil) {
		ddmin.Search{Fails: try, Stopped: spent}.Narrow(n)
	}
}

func (m *minimization) accept(p plan) bool {
	m.diagnosis.maxEvents = m.current.events
	o := m.diagnosis.recorded(p)
	if o.ending != Completed || !m.diagnosis.exceedsBound(o) ||
		criticalPath(m.diagnosis.system.Nodes, o.steps)[0].eventType != m.diagnosis.result.Slow.Path[0].eventType ||
		(len(p.withheld) > 0 && !m.controlIsFast(p)) {
		return false
	}
	m.best, m.current = p, o
	return true
}

// controlIsFast withholds the same events from a run that avoids the bug: the run with the race
// swapped, or else the nearest good run. Withholding a message can make any system slow, and the
// control shows that the removed events are not the reason.
func (m *minimization) controlIsFast(p plan) bool {
	if m.diagnosis.swapped != nil {
		p.swap = m.diagnosis.swapped
	} else {
		withheld, prefix := p.withheld, m.diagnosis.slow.steps[:m.diagnosis.good.prefix]
		p = m.diagnosis.good
		p.withheld = withheld
		gone := map[int]bool{}
		for i, s := range prefix {
			gone[i] = withheld[s.key] || gone[s.cause]
			if gone[i] {
				p.prefix--
			}
		}
	}
	m.diagnosis.maxEvents = m.diagnosis.options.Events
	horizon := m.diagnosis.horizon
	m.diagnosis.horizon = min(m.diagnosis.cutoff, horizon)
	defer func() { m.diagnosis.horizon = horizon }()
	return m.diagnosis.fast(m.diagnosis.once(p))
}

// withhold removes groups of deliveries and timer firings, and with them everything they cause.
// The race and the chain of causes of the last event stay.
func (m *minimization) withhold(groupOf func(step) any) {
	steps, base := m.current.steps, m.best
	pinned := map[int]bool{lastStep(steps): true}
	var groups [][]node.ID
	number := map[any]int{}
	for i, s := range slices.Backward(steps) {
		if pinned[i] || m.races(s) {
			pinned[i], pinned[s.cause], pinned[s.Cause] = true, true, true
		}
	}
	for i, s := range steps {
		if pinned[i] || (s.Kind != node.Deliver && s.Kind != node.Fire) {
			continue
		}
		g, known := number[groupOf(s)]
		if !known {
			g, groups = len(groups), append(groups, nil)
			number[groupOf(s)] = g
		}
		groups[g] = append(groups[g], s.key)
	}
	m.narrow(len(groups), func(kept []int) plan {
		p := base
		p.withheld = map[node.ID]bool{}
		maps.Copy(p.withheld, base.withheld)
		for g, ids := range groups {
			if _, keep := slices.BinarySearch(kept, g); !keep {
				for _, id := range ids {
					p.withheld[id] = true
				}
			}
		}
		return p
	})
}

func (m *minimization) useMedians() {
	steps, base := m.current.steps, m.best
	m.narrow(len(steps), func(kept []int) plan {
		p := base
		p.random = map[node.ID]bool{}
		for _, i := range kept {
			p.random[steps[i].key] = true
		}
		return p
	})
}

func (m *minimization) races(s step) bool {
	return m.diagnosis.swapped != nil && (s.key == m.diagnosis.swapped.first || s.key == m.diagnosis.swapped.second)
}

// causalPast returns the steps up to the race or the last step in happens-before order, with their
// drops and link faults.
func causalPast(steps []step, races func(step) bool) (past []step) {
	needed := map[int]bool{lastStep(steps): true}
	for i, s := range slices.Backward(steps) {
		if needed[i] || races(s) {
			needed[i], needed[s.cause], needed[s.Cause], needed[s.previous] = true, true, true, true
		}
	}
	for i, s := range steps {
		if needed[i] || (s.Node < 0 && (s.Kind != node.Drop || needed[s.Cause])) {
			past = append(past, s)
		}
	}
	return past
}
