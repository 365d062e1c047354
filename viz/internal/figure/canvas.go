package figure

import (
	"slices"

	"molly/internal/story"
	"molly/viz/internal/chart"
)

// canvas is a drawing surface with the words of a story.
type canvas struct {
	*chart.Canvas
	Options
	words story.Wording
}

func newCanvas(s *story.Story, o Options) *canvas {
	base := o.base()
	base.Marks = slices.ContainsFunc(s.Steps, func(step *story.Step) bool { return step.Marked })
	words := story.Wording{Story: s, Labels: o.Labels, Neutral: o.Neutral, AllColumns: o.AllColumns}
	return &canvas{chart.NewCanvas(base), o, words}
}

func (c *canvas) violation() chart.Paragraph {
	if c.Footer != "" {
		return chart.Paragraph{Class: "violation", Text: c.Footer, Colour: c.Ink}
	}
	return chart.Paragraph{Class: "violation", Text: c.words.Violation(), Colour: c.Bad}
}

func (c *canvas) columns(steps []*story.Step) chart.Paragraph {
	if c.NoLegend {
		return chart.Paragraph{}
	}
	return chart.Paragraph{Class: "key", Text: c.words.Columns(steps), Colour: c.Soft}
}

// nodesOf returns the nodes of some steps and of the notes, from left to right.
func (c *canvas) nodesOf(steps []*story.Step) (nodes []string) {
	used := map[string]bool{}
	for _, s := range steps {
		used[s.Node], used[s.To] = true, true
	}
	for _, n := range c.Notes {
		used[n.Node] = true
	}
	for _, n := range slices.Concat(c.Order, c.words.Run.Nodes()) {
		if (used[n] || slices.Contains(c.Order, n)) && !slices.Contains(nodes, n) {
			nodes = append(nodes, n)
		}
	}
	return nodes
}
