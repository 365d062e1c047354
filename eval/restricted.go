package eval

import (
	"context"

	"molly/eval/circuit"
	"molly/failure"
)

// Restricted repeats a run, but loses every message for which delivers is false, including the
// messages that a node sends to itself. delivers gets a message without its arrivals. The result
// tests an explanation; no scenario need produce it, so only its [Lineage] is meaningful.
func (r *Run) Restricted(ctx context.Context, delivers func(Message) bool) (*Run, error) {
	if err := context.Cause(ctx); err != nil {
		return nil, err
	}
	m := newMachine(ctx, r.Evaluator, r.Spec.EOT, circuit.New())
	m.constant = true
	m.delivers = func(sent Message) circuit.Lit {
		if delivers(sent) {
			return circuit.True
		}
		return circuit.False
	}
	m.setScenario(r.Spec, r.Scenario)
	m.useAsync(r.Spec)
	if err := m.run(); err != nil {
		return nil, err
	}
	return &Run{Lineage: &m.Lineage, Spec: r.Spec, Scenario: r.Scenario, machine: m}, nil
}

// Conditional is the symbolic form of [Run.Restricted]: delivers returns the condition in c under which
// a message is not lost.
func (r *Run) Conditional(ctx context.Context, c *circuit.Circuit, delivers func(Message) circuit.Lit, o BuildOptions) (*Lineage, error) {
	m := newMachine(ctx, r.Evaluator, r.Spec.EOT, c)
	m.delivers, m.build = delivers, o
	m.setScenario(r.Spec, r.Scenario)
	m.useAsync(r.Spec)
	return &m.Lineage, m.run()
}

// UnderFaults evaluates in c all admissible executions that have the inputs and choices of the run. If the
// run is a result of [Run.Restricted], they lose the same messages.
func (r *Run) UnderFaults(ctx context.Context, c *circuit.Circuit, o BuildOptions) (*Lineage, error) {
	m := newMachine(ctx, r.Evaluator, r.Spec.EOT, c)
	m.setScenario(r.Spec, r.Scenario)
	m.net, m.build = givenInputs{circuit.NewNetwork(c, r.Spec), m.net}, o
	m.outages = r.Spec.Restarts > 0
	if r.machine != nil {
		m.delivers = r.machine.delivers
	}
	m.useAsync(r.Spec)
	return &m.Lineage, m.run()
}

// givenInputs is a network that takes its inputs from another.
type givenInputs struct {
	network
	inputs network
}

func (n givenInputs) Occurs(f failure.Fault) circuit.Lit {
	if f.Kind == failure.Input {
		return n.inputs.Occurs(f)
	}
	return n.network.Occurs(f)
}

// delivered returns the condition that a restricted run lets a message through.
func (m *machine) delivered(r *rule, from valueID, head []valueID) circuit.Lit {
	if m.delivers == nil {
		return circuit.True
	}
	return m.delivers(m.message(r, m.values.list[from], m.now, m.decode(head)))
}
