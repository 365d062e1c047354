package story

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
)

// catchUpTime returns the rounds that a program gets to take a step late.
func catchUpTime(p *datalog.Program) int {
	const roundsWithoutTimers = 20
	longest := 0
	for _, t := range p.Timers() {
		longest = max(longest, t.After, t.Every)
	}
	return roundsWithoutTimers + 2*longest
}

// extended runs a scenario until a later round. It returns nil if that fails or takes too much work.
func (s *Story) extended(ctx context.Context, run *eval.Run, last int) *eval.Run {
	ev, err := eval.New(run.Program(), run.Nodes(), eval.Options{})
	if err != nil {
		return nil
	}
	limited, cancel := meter.WithLimit(ctx, s.builder.rerunWork)
	defer cancel()
	spec := run.Spec
	spec.EOT = max(spec.EOT, last)
	longer, err := ev.Run(limited, spec, run.Scenario)
	if err != nil {
		return nil
	}
	return longer
}
