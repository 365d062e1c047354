package causes

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"molly/datalog"
	"molly/internal/dev/scenes"
	"molly/internal/story"
	"molly/viz/scene"
)

func attribute(it scene.Item, name string) string {
	if i := slices.IndexFunc(it.Data, func(a scene.Attribute) bool { return a.Name == name }); i >= 0 {
		return it.Data[i].Value
	}
	return ""
}

// figures checks that the figures are legible and show every fault and input, that the chart draws
// the steps where they are, and that the lineage connects what the violation needs.
func (c *checker) figures() {
	for name, figure := range map[string]*scene.Scene{"chart": c.Chart, "lineage": c.Lineage} {
		for _, problem := range scenes.Unreadable(figure) {
			if !strings.Contains(problem, "hides the message") { // a box may lie on a late message in a crowded chart
				c.report("unreadable", "%s: %s", name, problem)
			}
		}
		for _, f := range c.Run.Scenario {
			named := func(it scene.Item) bool { return strings.Contains(attribute(it, "faults"), f.String()) }
			i := slices.IndexFunc(figure.Items, named)
			if i < 0 {
				c.report("dropped fault", "%s: %v", name, f)
			} else if figure == c.Lineage && !slices.Contains(c.Story.Redundant, f) && !connected(figure, figure.Items[i].Node.ID) {
				c.report("unconnected fault", "%v", f)
			}
		}
	}
	c.placement()
	c.delays()
}

// delays checks that a delay is shown on the message that it names, and not only on a later one that
// waits behind that message on a FIFO link.
func (c *checker) delays() {
	shown := c.Story.Shown(story.OnChain)
	for _, m := range c.Run.Messages() {
		f := c.Run.Deliveries(m)[0].By
		named := func(s *story.Step) bool { return s.Delivery.By == f && s.Time == f.Time }
		waits := func(s *story.Step) bool { return s.Delivery.By == f && s.Time > f.Time }
		if f.Time == m.Sent && slices.ContainsFunc(shown, waits) && !slices.ContainsFunc(shown, named) {
			c.report("dropped fault", "only a later message shows %v", f)
		}
	}
}

// connected reports whether the violation depends on a box of a lineage.
func connected(figure *scene.Scene, id string) bool {
	return id == "0" || slices.ContainsFunc(figure.Items, func(it scene.Item) bool {
		return it.Edge != nil && it.Edge.To == id && connected(figure, it.Edge.From)
	})
}

// placement compares the arrows of the chart with the messages of the story.
func (c *checker) placement() {
	drawn := map[string]bool{}
	for _, it := range c.Chart.Items {
		var labels []string
		if json.Unmarshal([]byte(attribute(it, "messages")), &labels) != nil {
			continue
		}
		for _, label := range labels {
			lost := strings.Contains(it.Class, "lost")
			drawn[fmt.Sprintln(label, attribute(it, "from"), attribute(it, "to"), attribute(it, "sent"), attribute(it, "arrives"), lost)] = true
		}
	}
	selected := map[string]bool{}
	for _, s := range c.Story.Shown(c.Story.MaxLevel()) {
		if s.Kind != story.Message || s.Node == s.To {
			continue
		}
		tuple := c.Run.Program().SourceName(s.Tuple.Relation)
		if len(s.Tuple.Args) > 1 {
			tuple = datalog.FormatTuple(tuple, s.Tuple.Args[1:])
		}
		key := fmt.Sprintln(tuple, s.Node, s.To, s.Time, s.Arrives, s.Delivery.Lost)
		selected[key] = true
		if s.Level <= story.OnChain && !drawn[key] {
			c.report("dropped message", "%s", key)
		}
	}
	for key := range drawn {
		if !selected[key] {
			c.report("false arrow", "%s", key)
		}
	}
}
