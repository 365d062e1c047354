package causes

import (
	"context"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/internal/dev/scenes"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz/scene"
)

func attribute(it scene.Item, name string) string {
	if i := slices.IndexFunc(it.Data, func(a scene.Attribute) bool { return a.Name == name }); i >= 0 {
		return it.Data[i].Value
	}
	return ""
}

func number(it scene.Item, name string) int {
	n, _ := strconv.Atoi(attribute(it, name))
	return n
}

// figures checks that the figures are legible and show every fault and input, that the chart draws
// the steps where they are, and that the lineage connects what the violation needs.
func (c *checker) figures(ctx context.Context) {
	for name, figure := range map[string]*scene.Scene{"chart": c.Chart, "lineage": c.Lineage} {
		for _, problem := range scenes.Unreadable(figure) {
			if !strings.Contains(problem, "hides the message") { // a box may lie on a late message in a crowded chart
				c.report("unreadable", "%s: %s", name, problem)
			}
		}
		for _, f := range c.Run.Scenario {
			named := func(it scene.Item) bool { return strings.Contains(attribute(it, "faults"), f.String()) }
			i := slices.IndexFunc(figure.Items, named)
			if i < 0 && !c.isVoid(ctx, f) {
				c.report("dropped fault", "%s: %v", name, f)
			} else if i >= 0 && figure == c.Lineage && !slices.Contains(c.Story.Redundant, f) && !connected(figure, figure.Items[i].Node.ID) {
				c.report("unconnected fault", "%v", f)
			}
		}
	}
	c.placement()
	c.order()
	c.fifo()
	c.edges()
	c.state()
	c.counts()
}

// counts checks that a label stands for later steps with other values only if it has an ellipsis, and that
// their numbers then change by a constant.
func (c *checker) counts() {
	charted := wording.Labeler{Story: c.Story, Charted: true}
	for _, s := range c.Story.Charted(nil) {
		label := charted.Line([]*story.Step{s})
		for _, later := range c.Story.Look(s).Again {
			differs := !slices.Equal(s.Subject().Args, later.Subject().Args)
			if s.Kind == story.Refusal && s.Guard != nil && later.Guard != nil {
				differs = differs || charted.Guard(s.Guard, s.Node) != charted.Guard(later.Guard, s.Node)
			}
			if differs && !strings.Contains(label, "…") {
				c.report("false count", "%s at time %d: %s", s.Node, s.Time, label)
			}
		}
		if !isArithmetic(append([]*story.Step{s}, c.Story.Look(s).Again...)) {
			c.report("false series", "%s at time %d: %s", s.Node, s.Time, label)
		}
	}
}

// isArithmetic reports whether each number of some steps is the mean of its neighbors.
func isArithmetic(series []*story.Step) bool {
	for i := 1; i+1 < len(series); i++ {
		before, after := series[i-1].Subject().Args, series[i+1].Subject().Args
		for k, v := range series[i].Subject().Args {
			if v.Type() == datalog.Integer && before[k].Number()+after[k].Number() != 2*v.Number() {
				return false
			}
		}
	}
	return true
}

// order checks that no arrowhead touches a lifeline above a message that the node sends before that arrival.
func (c *checker) order() {
	arrows := slices.DeleteFunc(slices.Clone(c.Chart.Items), func(it scene.Item) bool { return it.Edge == nil })
	for _, in := range arrows {
		head := in.Edge.Route.Steps[len(in.Edge.Route.Steps)-1].To
		for _, out := range arrows {
			earlier := attribute(in, "to") == attribute(out, "from") && number(out, "sent") < number(in, "arrives")
			if earlier && in.Edge.Arrow && head.Y < out.Edge.Route.Steps[0].To.Y-0.01 {
				c.report("false order", "%s arrives above %s", in.Title, out.Title)
			}
		}
	}
}

// fifo checks that the arrows of a FIFO link end in the order in which they begin.
func (c *checker) fifo() {
	if !c.Run.Spec.FIFO {
		return
	}
	link := func(it scene.Item) [2]string { return [2]string{attribute(it, "from"), attribute(it, "to")} }
	tip := func(it scene.Item) float64 { return it.Edge.Route.Steps[len(it.Edge.Route.Steps)-1].To.Y }
	arrows := slices.DeleteFunc(slices.Clone(c.Chart.Items), func(it scene.Item) bool {
		return it.Edge == nil || !it.Edge.Arrow
	})
	for _, first := range arrows {
		for _, second := range arrows {
			follows := link(first) == link(second) && number(first, "sent") < number(second, "sent")
			inOrder := number(first, "arrives") <= number(second, "arrives") // a duplicate can be later
			if follows && inOrder && tip(second) < tip(first)-0.01 {
				c.report("overtaking", "%s ends above %s", second.Title, first.Title)
			}
		}
	}
}

// state checks that the chart has a box for each relation that a rule changes, or names it as omitted.
func (c *checker) state() {
	var text strings.Builder
	for _, it := range c.Chart.Items {
		if strings.HasPrefix(it.Class, "change") || it.Class == "key" || it.Class == "input" || it.Edge != nil ||
			it.Class == "self" || it.Class == "operation" {
			text.WriteString(it.Title + "\n")
		}
	}
	changed := map[datalog.RelID]bool{}
	for _, m := range c.Story.Slice {
		for _, s := range m.Steps {
			changed[s.Tuple.Relation] = changed[s.Tuple.Relation] || (s.IsChange() && s.Node != "")
		}
	}
	for r, changes := range changed {
		isOperation := func(l datalog.Linearizable) bool { return l.Call == r || l.Done == r }
		if !changes || slices.ContainsFunc(c.Run.Program().Linearizables, isOperation) {
			continue // a bar stands for an operation
		}
		if name := c.Run.Program().SourceName(r); c.Story.IsStored(r) && !strings.Contains(text.String(), name) {
			c.report("dropped state", "the chart neither shows nor omits %s", name)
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
		for _, key := range arrowsOf(it) {
			drawn[key] = true
		}
	}
	selected := map[string]bool{}
	for _, s := range c.Story.All() {
		if s.Kind != story.Message || s.Node == s.To {
			continue
		}
		key := c.arrowOf(s)
		selected[key] = true
		if look := c.Story.Look(s); look.Into == nil && !look.Omitted && s.Time < c.Story.Violated.Time && !drawn[key] {
			c.report("dropped message", "%s", key)
		}
	}
	for key := range drawn {
		if !selected[key] {
			c.report("false arrow", "%s", key)
		}
	}
}
