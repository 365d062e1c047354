package causes

import (
	"context"
	"slices"
	"strings"

	"molly/internal/explain/story"
	"molly/viz/scene"
)

// closure checks the default figure of a short violation. Its arrows are messages of the run, it shows every fault
// and input, and it has the send of each message that a drawn step reacts to.
func (c *checker) closure(ctx context.Context) {
	c.placement()
	c.order()
	c.fifo()
	c.chartedFaults()
	for _, f := range c.Run.Scenario {
		names := func(it scene.Item) bool { return strings.Contains(attribute(it, "faults"), f.String()) }
		if !slices.ContainsFunc(c.Chart.Items, names) && !c.isVoid(ctx, f) {
			c.report("dropped fault", "closure: %v", f)
		}
	}
	shown := map[*story.Step]bool{}
	for _, m := range c.Story.Slice {
		for _, s := range m.Steps {
			shown[s] = true
		}
	}
	for s := range shown {
		for _, cause := range s.Causes {
			isReceipt := cause.Travels() && !cause.Absence && cause.Message().Arrives == s.Time
			if isReceipt && s.InDerivation() && !shown[cause.Step] && c.isListed(cause.Step) {
				c.report("open closure", "%s reacts to an omitted message at time %d", s.Node, s.Time)
			}
		}
	}
}

// isListed reports whether the moments of the run have a step.
func (c *checker) isListed(s *story.Step) bool {
	return slices.ContainsFunc(c.Story.Moments, func(m *story.Moment) bool { return slices.Contains(m.Steps, s) })
}
