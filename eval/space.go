package eval

import (
	"context"

	"molly/circuit"
	"molly/failure"
)

// Space is the lineage of all executions of a failure specification.
type Space struct {
	Lineage
	Circuit *circuit.Circuit
	Spec    failure.Spec
	// Projected means that joins merged facts (BuildOptions.Project). Every literal is exact, but a
	// firing may list only one of the premises that it stands for.
	Projected bool
	built     int // nodes of Circuit that the evaluation made; the first ones
}

// Fresh returns the space as it was when it had been evaluated: its circuit is a copy without what
// was added since. What two questions add to the circuits of two copies is the same, whatever
// was asked before.
func (s *Space) Fresh() *Space {
	fresh := *s
	fresh.Circuit = s.Circuit.Prefix(s.built)
	return &fresh
}

// Space evaluates the program once over functions of the faults that spec allows. It
// ends early with ctx's error, or with a *LimitError.
func (e *Evaluator) Space(ctx context.Context, spec failure.Spec) (*Space, error) {
	return e.Build(ctx, spec, BuildOptions{})
}

// BuildOptions adapt the evaluation of a space to a search.
type BuildOptions struct {
	// Project merges facts that differ only in columns that a rule ignores before joining them.
	Project bool
	// Round, if set, is called when the facts of a time are final. Its error ends the evaluation.
	Round func(time int, l *Lineage, c *circuit.Circuit) error
}

// Build is [Evaluator.Space] with options.
func (e *Evaluator) Build(ctx context.Context, spec failure.Spec, o BuildOptions) (*Space, error) {
	spec, err := e.check(spec)
	if err != nil {
		return nil, err
	}
	c := circuit.New()
	m := newMachine(ctx, e, spec.EOT, c)
	network := circuit.NewNetwork(c, spec)
	m.net, m.build = network, o
	m.outages = spec.Restarts > 0
	if e.options.SATSweep.Ask != nil {
		m.satSweep = newSATSweep(e.options.SATSweep, c, spec, e.nodes, len(e.strata))
		m.reduction = &reduction{network: network}
	}
	if err := m.run(); err != nil {
		return nil, err
	}
	c.FreezeReduction()
	return &Space{
		Lineage: m.Lineage, Circuit: c, Spec: spec, Projected: m.projected, built: c.Len(),
	}, nil
}
