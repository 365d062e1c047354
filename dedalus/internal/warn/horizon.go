package warn

import (
	"fmt"

	"molly/dedalus/internal/report"
	"molly/failure"
)

// Horizon warns about absolute times after the end of a run, and about relations that expire before it needs them.
func (p *Spec) Horizon(spec failure.Spec) []report.Finding {
	var list []report.Finding
	eot := spec.EOT
	for _, t := range p.Times {
		if t.Time <= eot {
			continue
		}
		list = append(list, report.Finding{
			Level: report.WarningLevel, Pos: t.Pos, Code: "horizon", Line: t.Line, Width: t.Width,
			Message: fmt.Sprintf("the run ends at time %d, before %d, so %s", eot, t.Time, t.Consequence),
		})
	}
	for _, o := range p.Overwrites {
		if o.Until >= eot {
			list = append(list, o.Finding)
		}
	}
	return append(list, p.dropped(spec)...)
}
