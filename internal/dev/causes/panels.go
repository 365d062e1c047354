package causes

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/dev/scenes"
	"molly/internal/explain/story"
	"molly/viz/scene"
)

// splitPanels returns the items of each panel of a lineage, beginning with its title.
func splitPanels(lineage *scene.Scene) (panels [][]scene.Item) {
	for _, it := range lineage.Items {
		switch {
		case it.Class == "panel":
			panels = append(panels, []scene.Item{it})
		case it.Class == "rule": // the footer follows
			return panels
		case panels != nil:
			panels[len(panels)-1] = append(panels[len(panels)-1], it)
		}
	}
	return panels
}

// isPanelOf reports whether some items are the panel of a run.
func isPanelOf(items []scene.Item, run *eval.Run) bool {
	return attribute(items[0], "faults") == failure.Names(run.Scenario)
}

// panels checks each panel of a lineage against a repetition of its run, and against the figure that has any height.
func (c *checker) panels(ctx context.Context, tallest *scene.Scene) {
	for _, problem := range scenes.Unreadable(c.Lineage) {
		if !strings.Contains(problem, "hides the message") { // as in any crowded chart
			c.report("unreadable", "panels: %s", problem)
		}
	}
	drawn := splitPanels(c.Lineage)
	for _, items := range drawn {
		i := slices.IndexFunc(c.Story.Panels(), func(p *story.Panel) bool { return isPanelOf(items, p.Run) })
		if i < 0 {
			c.report("false panel", "no run has the faults of %q", items[0].Title)
			continue
		}
		p := c.Story.Panels()[i]
		run, err := p.Run.Evaluator.Run(ctx, p.Run.Spec, p.Run.Scenario)
		if err != nil {
			c.report("error", "%v", err)
			continue
		}
		own := &checker{Explanation: &Explanation{Run: run, Story: p.Story}}
		own.panel(ctx, p, items, drawn[0])
		c.problems = append(c.problems, own.problems...)
		isSame := func(other []scene.Item) bool { return slices.Equal(places(other), places(items)) }
		if !slices.ContainsFunc(splitPanels(tallest), isSame) {
			c.report("unstable panel", "a larger height changes %q", items[0].Title)
		}
	}
}

// places lists the nodes, rounds and messages of some items. Further panels can add lifelines, which are no steps.
func places(items []scene.Item) (list []string) {
	for _, it := range items {
		if it.Class != "life" {
			list = append(list, fmt.Sprintln(it.Class, attribute(it, "node"), attribute(it, "time"), arrowsOf(it)))
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

// arrowsOf returns a key for each message of an arrow.
func arrowsOf(it scene.Item) (keys []string) {
	var tuples []string
	_ = json.Unmarshal([]byte(attribute(it, "messages")), &tuples) // other items have none
	for _, tuple := range tuples {
		keys = append(keys, fmt.Sprintln(tuple, attribute(it, "from"), attribute(it, "to"), attribute(it, "sent"),
			attribute(it, "arrives"), strings.Contains(it.Class, "lost")))
	}
	return keys
}

// arrowOf is arrowsOf for a step.
func (c *checker) arrowOf(s *story.Step) string {
	tuple := c.Run.Program().SourceName(s.Tuple.Relation)
	if len(s.Tuple.Args) > 1 {
		tuple = datalog.FormatTuple(tuple, s.Tuple.Args[1:])
	}
	return fmt.Sprintln(tuple, s.Node, s.To, s.Time, s.Message().Delivery.Time, s.Message().Delivery.Lost)
}

// panel checks that each arrow and box is a step of the run, and that no message of the derivation and no fault is missing.
func (c *checker) panel(ctx context.Context, p *story.Panel, items, first []scene.Item) {
	title := items[0].Title
	c.steps(ctx)
	for _, claim := range p.Stated {
		if c.holds(claim.Fact) != claim.Holds {
			c.report("false step", "%s ends with a false claim", title)
		}
	}
	var arrows, shared []string
	for _, it := range items {
		arrows = append(arrows, arrowsOf(it)...)
		isStep := func(s *story.Step) bool { return s.Node == attribute(it, "node") && s.Time == number(it, "time") }
		isStated := func(claim story.Claim) bool { return claim.Time == number(it, "time") }
		if strings.HasPrefix(it.Class, "change") && !slices.ContainsFunc(p.Steps, isStep) && !slices.ContainsFunc(p.Stated, isStated) {
			c.report("false step", "%s has the box %s", title, it.Title)
		}
	}
	for _, it := range first {
		shared = append(shared, arrowsOf(it)...)
	}
	var sent []string
	for _, s := range p.Steps {
		if s.Kind != story.Message || s.Node == s.To {
			continue
		}
		sent = append(sent, c.arrowOf(s))
		// The first panel may have folded a message of the prefix, so the relation and the link must suffice.
		isShared := s.Time < p.From && slices.ContainsFunc(shared, func(key string) bool {
			return strings.HasPrefix(key, c.Run.Program().SourceName(s.Tuple.Relation)) && strings.Contains(key, " "+s.Node+" "+s.To+" ")
		})
		isUnsent := s.DiesWithSender() && slices.ContainsFunc(items, func(it scene.Item) bool {
			return it.Class == "fault" && attribute(it, "node") == s.Node && number(it, "time") == s.Time &&
				strings.Contains(it.Title, c.Run.Program().SourceName(s.Tuple.Relation))
		})
		if !slices.Contains(arrows, c.arrowOf(p.Representative(s))) && !isShared && !isUnsent && !isInBatch(p, s) {
			c.report("dropped message", "%s lacks %s", title, c.arrowOf(s))
		}
		if series := append([]*story.Step{s}, p.Look(s).Again...); !isArithmetic(series) {
			c.report("false series", "%s folds %s", title, c.arrowOf(s))
		}
	}
	for _, key := range arrows {
		if !slices.Contains(sent, key) {
			c.report("false arrow", "%s has %s", title, key)
		}
	}
	for _, f := range p.OwnFaults() {
		names := func(it scene.Item) bool { return strings.Contains(attribute(it, "faults"), f.String()) }
		if !slices.ContainsFunc(items[1:], names) && !c.isVoid(ctx, f) {
			c.report("dropped fault", "%s lacks %v", title, f)
		}
	}
}

// isInBatch reports whether a node sends a batch of similar messages in one round, which a chart abbreviates.
func isInBatch(p *story.Panel, m *story.Step) bool {
	like := slices.DeleteFunc(slices.Clone(p.Steps), func(s *story.Step) bool {
		return s.Node != m.Node || s.To != m.To || s.Time != m.Time || s.Tuple.Relation != m.Tuple.Relation
	})
	return len(like) > story.LargestGroup
}
