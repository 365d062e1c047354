package figure

import (
	"math"
	"slices"

	"molly/failure"
	"molly/internal/explain/story"
	"molly/viz/internal/chart"
	"molly/viz/scene"
)

// panels draws each run of a goal as a panel of one step chart. If that is too tall, it drops whole panels from
// the end. It keeps the counterexample and, unless the author sets the height, one recovery.
func panels(s *story.Story, o Options) Figure {
	anyHeight := o // a key saves too little to be worth its names
	anyHeight.Height = math.Inf(1)
	return withNames(anyHeight, func(named Options) Figure {
		o.naming = named.naming
		drawn, least := slices.Clone(s.Outcome.Panels), 2
		if o.Height > 0 {
			least = 1
		}
		if _, replaced := o.Lines["cut"]; replaced { // the counterexample belongs to the verdict
			drawn = slices.DeleteFunc(drawn, func(p *story.Panel) bool { return p.Refutes })
		}
		for {
			f := drawPanels(s, drawn, o)
			last := len(drawn) - 1
			if drawn[last].Refutes {
				last--
			}
			if f.H <= o.limit(tallestRun) || last < least {
				return f
			}
			drawn = slices.Delete(drawn, last, last+1)
		}
	})
}

func drawPanels(s *story.Story, drawn []*story.Panel, o Options) Figure {
	c := newCanvas(s, o)
	c.panels, c.words.Half = drawn, o.half
	c.words.Paneled, c.words.Brief = true, true
	if !c.BesideFix {
		c.words.ProjectPanels(drawn)
	}
	var steps []*story.Step
	for _, p := range drawn {
		steps = append(steps, p.Visible...)
		c.Canvas.Marks = c.Canvas.Marks || p.AuthorMarks()
	}
	nodes := c.nodesOf(slices.Concat(steps, statedSteps(drawn)))
	out := chart.Script{Axis: c.words.Word("round", ""), Heads: map[string]chart.Head{}}
	for name, head := range c.heads(nodes, nil) {
		out.Heads[name] = chart.Head{Role: head.Role}
	}
	for _, node := range nodes {
		out.Nodes = append(out.Nodes, c.words.Name(node))
	}
	for i, p := range drawn {
		out.Panels = append(out.Panels, c.panel(i, p))
	}
	if c.hasDifference {
		out.MarkKey = c.difference.legend
	}
	goal := chart.Paragraph{Class: "violation", Text: c.line("goal", c.words.PanelGoal(drawn)), Colour: c.Result}
	footer, apart := c.goalFooter(c.resent(), c.start(nodes))
	out.Footer = slices.Concat([]chart.Paragraph{goal}, footer)
	c.addKey(&out)
	hasChoice := func(s *story.Step) bool {
		return c.redundancyOf(s) != "" && s.Message().Redundancy.Needed < len(s.Message().Redundancy.Group)
	}
	if slices.ContainsFunc(steps, hasChoice) {
		out.Key = append(out.Key, "[any k of n]: the goal needs k of them")
	}
	picture := chart.Draw(out, c.Canvas.Options)
	picture.Caption = apart
	nameTuples(picture)
	return Figure{Scene: picture, Steps: steps}
}

// statedSteps returns a stand-in for each box that ends a panel, so that its node has a lifeline.
func statedSteps(panels []*story.Panel) (steps []*story.Step) {
	for _, p := range panels {
		for _, claim := range p.Stated {
			steps = append(steps, &story.Step{Node: p.Index.NodeOf(claim.Fact)})
		}
	}
	return steps
}

// panel returns the content of one run. The author's notes are about the first.
func (c *canvas) panel(index int, p *story.Panel) chart.Panel {
	own := *c
	own.words = c.words.In(p)
	if index > 0 {
		own.Notes = nil
	}
	var content chart.Script
	own.addSteps(&content, slices.DeleteFunc(slices.Clone(p.Visible), p.IsUnsent), nil)
	for _, claim := range p.Stated {
		chip := chart.Chip{
			Nodes: []string{c.words.Name(p.Index.NodeOf(claim.Fact))}, Time: claim.Time,
			Text: own.words.Stated(claim), Class: "change violating", Last: true,
		}
		if p.Refutes {
			chip.Class = "fault"
		}
		content.Chips = append(content.Chips, chip)
	}
	marked := slices.Contains(c.difference.panels, p)
	c.hasDifference = c.hasDifference || marked || slices.ContainsFunc(p.Visible, c.differs)
	return chart.Panel{
		Title: c.words.PanelTitle(index, p), Note: c.words.SharedPrefix(p), Faults: failure.Names(p.Run.Scenario),
		Marked: marked, Fails: p.Refutes, Last: p.Run.EOT(), Messages: content.Messages, Chips: content.Chips,
	}
}

// resent returns the line on the messages of the panels that are resent, unless the author removes it.
func (c *canvas) resent() []chart.Paragraph {
	if _, unlabelled := c.Lines["redundancy"]; unlabelled {
		return nil
	}
	return []chart.Paragraph{{Class: "attempts", Text: c.words.PanelRedundancy(c.panels), Colour: c.Result}}
}

// nameTuples labels the items of the first panel with a tuple, which the playground explains on a click. It
// explains them in that run, so the items of the other panels name none.
func nameTuples(picture *scene.Scene) {
	seen := 0
	for i := range picture.Items {
		it := &picture.Items[i]
		if it.Class == "panel" {
			seen++
		}
		if seen > 1 {
			it.Tuples = nil
		} else if len(it.Tuples) > 0 {
			it.Data = append(it.Data, chart.Attributes("label", it.Tuples[0])...)
		}
	}
}
