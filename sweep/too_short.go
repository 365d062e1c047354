package sweep

import (
	"context"
	"fmt"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/runs/random"
	"molly/internal/spec/clock"
)

// tooShort returns why the runs of a certified cell end too early for a pass, or "".
func (s *Sweep) tooShort(ctx context.Context, spec failure.Spec) string {
	p := s.source()
	if event := clock.Unreached(p, spec.EOT); event != "" {
		return "the certified runs end before " + event
	}
	if len(p.Timers()) == 0 {
		return ""
	}
	// A timer that starts late can be shorter than EOT and still not expire. Longer runs show whether that matters.
	ctx, cancel := meter.WithLimit(context.WithoutCancel(ctx), random.AuditWork(meter.Second))
	defer cancel()
	o := s.options.Verify
	o.Spec = spec
	o.Spec.Inputs = nil
	for suspect := range random.Audit(ctx, p, o, spec.EOT) {
		if suspect.Final {
			return fmt.Sprintf("a run that outlasts the timers fails at time %d", suspect.Spec.EOT)
		}
	}
	return ""
}
