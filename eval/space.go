package eval

import (
	"context"
	"errors"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/census"
)

// Space is the symbolic evaluation of a failure model: the lineage of all its executions.
type Space struct {
	Lineage
	Circuit *circuit.Circuit
	Spec    failure.Spec
	// Projected means that joins merged facts (BuildOptions.Project). Every literal is exact, but a
	// firing may list only one of the premises that it stands for.
	Projected bool
	built     int // the number of circuit nodes when evaluation finished
}

// Fresh returns a copy of s whose circuit has only the nodes that evaluation built, so that later
// queries do not depend on nodes that earlier ones added.
func (s *Space) Fresh() *Space {
	fresh := *s
	fresh.Circuit = s.Circuit.Prefix(s.built)
	return &fresh
}

// Space evaluates the program once over Boolean functions of the faults that spec allows. It fails
// with ctx's error or a *LimitError.
func (e *Evaluator) Space(ctx context.Context, spec failure.Spec) (*Space, error) {
	return e.Build(ctx, spec, BuildOptions{})
}

// ErrUnlisted rejects an analysis of all runs of a program that has only the inputs of some.
var ErrUnlisted = errors.New("the program has only the inputs of one scenario: call datalog.Program.WithChoices first")

// BuildOptions configure [Evaluator.Build].
type BuildOptions struct {
	// Project merges facts that differ only in columns that a rule ignores before joining them. It also omits
	// the inputs of a queue that name no waiting message.
	Project bool
	// SweepAbove postpones SAT sweeping until a round has more rule firings than this.
	SweepAbove int
	// Round, if set, is called when the facts of a time are final. Its error ends the evaluation.
	Round func(time int, l *Lineage, c *circuit.Circuit) error
}

// Build is [Evaluator.Space] with options.
func (e *Evaluator) Build(ctx context.Context, spec failure.Spec, o BuildOptions) (*Space, error) {
	census.Spaces.Add(1)
	spec, err := e.check(spec)
	if err != nil {
		return nil, err
	}
	if e.program.Unlisted() {
		return nil, ErrUnlisted
	}
	c := circuit.New()
	m := newMachine(ctx, e, spec.EOT, c)
	network := circuit.NewNetwork(c, spec)
	m.net, m.build = network, o
	if o.Project {
		m.postponeQueueInputs()
	}
	m.outages = spec.Restarts > 0
	m.useAsync(spec)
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
