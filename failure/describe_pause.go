package failure

import (
	"fmt"
	"slices"
)

// DescribeFault is [Fault.Describe] for a fault of the scenario. It differs if another pause, an outage
// or a crash changes how a pause ends.
func (s Scenario) DescribeFault(f Fault) string {
	if f.Kind != Pause {
		return f.Describe()
	}
	if _, down := s.OutageAt(f.Node, f.Time); down || s.crashedBefore(f.Node, f.Time) {
		return fmt.Sprintf("%s is already down when its pause begins at time %d", f.Node, f.Time)
	}
	start := fmt.Sprintf("%s is paused from time %d", f.Node, f.Time)
	if f.Unsent {
		start = fmt.Sprintf("%s is paused after its step at time %d", f.Node, f.Time)
	}
	for time := f.Time; ; time++ {
		_, down := s.OutageAt(f.Node, time)
		crashes := s.crashedBefore(f.Node, time+1)
		continues := s.continuesPause(f, time)
		switch {
		case down && f.Unsent:
			return fmt.Sprintf("%s, and goes down at time %d before its messages leave", start, time)
		case down:
			return fmt.Sprintf("%s until it goes down at time %d", start, time)
		case crashes && f.Unsent:
			return fmt.Sprintf("%s, and crashes at time %d before its messages leave", start, time)
		case crashes && continues:
			return fmt.Sprintf("%s until it crashes at time %d", start, time)
		case continues:
		case time == f.Until:
			return f.Describe()
		case f.Unsent:
			return fmt.Sprintf("%s, and its messages leave at time %d, after another pause", start, time)
		default:
			return fmt.Sprintf("%s is paused %s and, after another pause, resumes at time %d",
				f.Node, f.interval(), time)
		}
	}
}

func (s Scenario) crashedBefore(node string, time int) bool {
	crash, crashes := s.CrashTime(node)
	return crashes && crash < time
}

// continuesPause reports whether the node of a pause still holds its messages in a round or, if the
// pause holds none, still takes no step.
func (s Scenario) continuesPause(f Fault, time int) bool {
	return time < f.Until || slices.ContainsFunc(s, func(other Fault) bool {
		if other.Kind != Pause || other.Node != f.Node || time < other.Time || other.Until <= time {
			return false
		}
		for t := other.Time; t <= time; t++ {
			if _, down := s.OutageAt(f.Node, t); down { // an outage ends a pause
				return false
			}
		}
		takesStep := other.Unsent && other.Time == time
		return f.Unsent || !takesStep
	})
}
