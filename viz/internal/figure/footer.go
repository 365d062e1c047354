package figure

import (
	"math"
	"slices"

	"molly/internal/explain/story"
	"molly/viz/internal/chart"
	"molly/viz/scene"
)

// lineageFooter returns the lines below a graph, and its caption.
func (c *canvas) lineageFooter(boxes []*vertex, steps []*story.Step) (footer []chart.Paragraph, apart scene.Caption) {
	var drawn []*story.Step
	for _, v := range boxes {
		drawn = slices.Concat(drawn, v.steps, v.equal, v.folded)
	}
	footer, apart = c.goalFooter(c.briefRedundancy(drawn), c.start(c.nodesOf(steps)))
	// The key comes last, because each text can add to it. The empty line keeps the others out of the title.
	return slices.Concat([]chart.Paragraph{{}}, footer, []chart.Paragraph{c.columns(c.key())}), apart
}

// goalFooter divides the conclusion of a lineage between its footer and its caption. With a caption, the figure
// keeps the author's lines, and any faults that defeat the goal, unless a panel has them: a picture that is shown alone must not look
// like a pass.
func (c *canvas) goalFooter(redundancy []chart.Paragraph, start chart.Paragraph) (footer []chart.Paragraph, apart scene.Caption) {
	cut := c.cut()
	lines := slices.Concat([]chart.Paragraph{cut}, c.caveats(), redundancy, []chart.Paragraph{start})
	if !c.Options.Captioned || !c.Goal {
		return lines, nil
	}
	_, ownCut := c.Lines["cut"]
	_, ownStart := c.Lines["initially"]
	hidesFailure := c.words.Outcome.CanFail() && !slices.ContainsFunc(c.panels, func(p *story.Panel) bool { return p.Refutes })
	for _, p := range lines {
		if (p == cut && (ownCut || hidesFailure)) || (p == start && ownStart) {
			footer = append(footer, p)
		} else if p.Text != "" {
			apart = append(apart, scene.Sentence{Class: p.Class, Text: p.Text})
		}
	}
	return footer, apart
}

// shareAttempts lets one line replace the attempts of all labels, if a lineage has many and every
// message is resent.
func (c *canvas) shareAttempts() {
	const fewLabels = 3
	groups, fewest := map[*story.Redundancy]bool{}, math.MaxInt
	for _, s := range c.words.Steps {
		if r := s.Message().Redundancy; r != nil {
			groups[r], fewest = true, min(fewest, r.Attempts)
		} else if s.Travels() {
			return
		}
	}
	if len(groups) > fewLabels && fewest > 1 {
		c.words.SharedAttempts = fewest
	}
}

// briefRedundancy returns the lines that state what the labels of a brief lineage omit.
func (c *canvas) briefRedundancy(drawn []*story.Step) []chart.Paragraph {
	if _, unlabelled := c.Lines["redundancy"]; unlabelled || !c.brief {
		return nil
	}
	resent, replaceable := c.words.BriefRedundancy(drawn)
	if c.words.SharedAttempts > 0 { // a caveat has them
		resent = ""
	}
	return []chart.Paragraph{
		{Class: "attempts", Text: resent, Colour: c.Result}, {Class: "replaceable", Text: replaceable, Colour: c.Result},
	}
}
