package eval

import (
	"context"

	"molly/circuit"
)

// Restricted repeats a run, but loses every message for which delivers is false, including the
// messages that a node sends to itself. delivers gets a message without its arrivals. The result
// tests an explanation; no scenario need produce it, so only its [Lineage] is meaningful.
func (r *Run) Restricted(ctx context.Context, delivers func(Message) bool) (*Run, error) {
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	m := newMachine(ctx, r.Evaluator, r.Spec.EOT, circuit.New())
	m.constant, m.delivers = true, delivers
	m.setScenario(r.Spec, r.Scenario)
	m.useAsync(r.Spec)
	if err := m.run(); err != nil {
		return nil, err
	}
	return &Run{Lineage: &m.Lineage, Spec: r.Spec, Scenario: r.Scenario, machine: m}, nil
}

func (m *machine) withholds(r *rule, from valueID, head []valueID) bool {
	if m.delivers == nil {
		return false
	}
	return !m.delivers(m.message(r, m.values.list[from], m.now, m.decode(head)))
}
