package causes

import (
	"regexp"
	"slices"
	"strings"

	"molly/failure"
	"molly/viz/scene"
)

// edges checks the edges of the drawn lineage. An edge leads from an effect to its cause.
func (c *checker) edges() {
	boxes := map[string]scene.Item{}
	for _, it := range c.Lineage.Items {
		if strings.HasPrefix(it.Class, "step") {
			boxes[it.Node.ID] = it
		}
	}
	for id, box := range boxes {
		effects, receipts := 0, 0
		for _, it := range c.Lineage.Items {
			if it.Edge == nil || it.Edge.To != id {
				continue
			}
			effects++
			effect, isStep := boxes[it.Edge.From]
			if isStep && it.Class == "edge late" {
				receipts++
			}
			if isStep && it.Class == "edge state" && !shareNode(box, effect) {
				c.report("remote state", "%q reads %q", effect.Node.Label, box.Node.Label)
			}
		}
		if receipts > c.lateMessages(box) {
			c.report("repeated arrival", "%q reaches %d steps", box.Node.Label, receipts)
		}
		// The graph has no cycle, so it suffices that each box has an effect.
		if effects == 0 && !c.hasRedundantFault(box) {
			c.report("dead end", "%q", box.Node.Label)
		}
	}
}

// boxPlace matches the last line of a box, such as "a, b @3" or "a at end".
var boxPlace = regexp.MustCompile(`(.*) (?:@\d+|at.end)$`)

func nodesOf(box scene.Item) []string {
	return strings.Split(boxPlace.FindStringSubmatch(box.Node.Label)[1], ", ")
}

func shareNode(a, b scene.Item) bool {
	return slices.ContainsFunc(nodesOf(a), func(n string) bool { return slices.Contains(nodesOf(b), n) })
}

// lateMessages counts the late deliveries of the messages that the nodes of a box send in its round.
func (c *checker) lateMessages(box scene.Item) (n int) {
	for _, m := range c.Run.Messages() {
		if m.Sent != number(box, "time") || !slices.Contains(nodesOf(box), m.From.Text()) {
			continue
		}
		for _, d := range c.Run.Deliveries(m) {
			if d.Time > m.Sent+1 {
				n++
			}
		}
	}
	return n
}

// hasRedundantFault reports whether a box is drawn for a fault or input that the violation does not need.
func (c *checker) hasRedundantFault(box scene.Item) bool {
	return slices.ContainsFunc(c.Story.Redundant, func(f failure.Fault) bool {
		return strings.Contains(attribute(box, "faults"), f.String())
	})
}
