package perf

import (
	"slices"

	"molly/explore/reduce"
	"molly/node"
)

// minimize uses delta debugging to replace random delays with medians while the run stays slow,
// gains no events and waits longest for the same event type.
// It does not delete deliveries: withholding a message makes any system slow.
func (d *diagnosis) minimize() {
	if d.err != nil || d.slow.ending != Completed {
		return
	}
	d.phase, d.maxEvents = "minimization", d.slow.events
	defer func() { d.maxEvents = d.options.Events }()
	budget := d.result.Events + d.options.Effort
	m, best := &Minimal{Complete: true}, d.plan
	for i := range d.slow.steps {
		m.Delays = append(m.Delays, i)
	}
	staysSlow := func(events []int) bool {
		if m.Complete = d.err == nil && d.result.Events < budget; !m.Complete {
			return false
		}
		p := plan{seed: d.plan.seed, random: map[node.ID]bool{}}
		for _, i := range events {
			p.random[d.slow.steps[i].key] = true
		}
		o := d.recorded(p)
		if o.ending != Completed || !d.exceedsBound(o) ||
			criticalPath(d.system.Nodes, o.steps)[0].eventType != d.result.Slow.Path[0].eventType {
			return false
		}
		best, m.Delays = p, events
		return true
	}
	if !staysSlow(nil) {
		reduce.Narrow(len(d.slow.steps), staysSlow)
	}
	o := d.recorded(best)
	m.Time, m.Trace = o.time, d.replay(causalPast(o.steps), "minimized slow run")
	if d.err == nil {
		d.result.Minimal = m
	}
}

// causalPast returns the steps that happen before the last one, with their drops and link faults.
func causalPast(steps []step) (past []step) {
	needed := map[int]bool{lastStep(steps): true}
	for i, s := range slices.Backward(steps) {
		if needed[i] {
			needed[s.cause], needed[s.Cause], needed[s.previous] = true, true, true
		}
	}
	for i, s := range steps {
		if needed[i] || s.Node < 0 && (s.Kind != node.Drop || needed[s.Cause]) {
			past = append(past, s)
		}
	}
	return past
}
