package eval

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// Extend evaluates additional views of a finished symbolic evaluation, without repeating its rounds.
// e's program must be that of base, followed by built-in relations and by relations that base's rules do
// not read. Only deductive rules may derive those or, if never is one of them and they are not stable,
// also @next rules.
//
// Unless never is one of the views, only the facts at EOT of the result are complete. Those of base have
// no firings. It fails like [Evaluator.Space].
func (e *Evaluator) Extend(ctx context.Context, base *Space) (*Space, error) {
	base = base.Fresh()
	c, eot, known := base.Circuit, base.Spec.EOT, len(base.program.Relations)
	m := newMachine(ctx, e, eot, c)
	m.net, m.outages = circuit.NewNetwork(c, base.Spec), base.Spec.Restarts > 0
	m.build.Project = true
	m.enterFaults()
	times := []int{eot}
	if int(e.program.Never) >= known {
		times = nil
		for time := 1; time <= eot; time++ {
			times = append(times, time)
		}
	}
	for _, time := range append(newClock(e.program).absolute, times...) {
		for r := range datalog.RelID(known) {
			if m.timeless(r) {
				continue
			}
			for _, f := range base.At(r, time) {
				id := m.enterTuple(r, time, base.Args(f))
				m.facts[id].lit = base.Lit(f)
			}
		}
	}
	for _, time := range times {
		m.begin(time)
		for i, s := range m.strata {
			if m.err == nil && s.relations[0] >= known {
				m.closeStratum(i)
			}
		}
		for _, r := range m.inductive {
			if m.err == nil && time < eot && int(r.Head.Relation) >= known {
				m.derive(r)
			}
		}
	}
	m.charge()
	if m.err != nil {
		return nil, m.err
	}
	return &Space{Lineage: m.Lineage, Circuit: c, Spec: base.Spec, Projected: true, built: c.Len()}, nil
}
