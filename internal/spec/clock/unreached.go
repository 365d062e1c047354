package clock

import (
	"fmt"

	"molly/dedalus/datalog"
)

// Unreached describes an event of a program that no run with some EOT can reach, or returns "". The text continues
// "the runs end before".
func Unreached(p *datalog.Program, eot int) string {
	for _, t := range p.Timers() {
		if t.After >= eot {
			return fmt.Sprintf("a timer can expire (%s)", t.Pos.Short())
		}
	}
	switch m := LastMilestone(p); {
	case m.Time <= eot:
		return ""
	case m.Compared:
		return fmt.Sprintf("time %d, when a condition on the clock can first change (%s)", m.Time, m.Pos.Short())
	default:
		return fmt.Sprintf("time %d, which the spec names (%s)", m.Time, m.Pos.Short())
	}
}
