package figure

import (
	"slices"

	"molly/internal/explain/story"
	"molly/viz/internal/chart"
	"molly/viz/scene"
)

// lineageFooter returns the lines below a lineage, and its caption. With a caption, the figure keeps the key
// of its columns, the author's lines, and any faults that defeat the goal: a picture that is shown alone must
// not look like a pass.
func (c *canvas) lineageFooter(boxes []*vertex, steps []*story.Step) (footer []chart.Paragraph, apart scene.Caption) {
	var drawn []*story.Step
	for _, v := range boxes {
		drawn = slices.Concat(drawn, v.steps, v.equal, v.folded)
	}
	cut, start := c.cut(), c.start(c.nodesOf(steps))
	footer = slices.Concat([]chart.Paragraph{cut}, c.caveats(), c.briefRedundancy(drawn), []chart.Paragraph{start})
	if c.Options.Captioned && c.Goal {
		_, ownCut := c.Lines["cut"]
		_, ownStart := c.Lines["initially"]
		lines := footer
		footer = nil
		for _, p := range lines {
			if (p == cut && (ownCut || c.words.Outcome.CanFail())) || (p == start && ownStart) {
				footer = append(footer, p)
			} else if p.Text != "" {
				apart = append(apart, scene.Sentence{Class: p.Class, Text: p.Text})
			}
		}
	}
	// The key comes last, because each text can add to it. The empty line keeps the others out of the title.
	return slices.Concat([]chart.Paragraph{{}}, footer, []chart.Paragraph{c.columns(c.key())}), apart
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
