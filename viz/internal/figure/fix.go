package figure

import (
	"slices"
	"strings"

	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// difference has the messages and panels that a lineage marks, because the other program differs in them.
type difference struct {
	messages map[*story.Step]bool
	panels   []*story.Panel
	legend   string
}

// LineageOfFix draws the lineage of a goal under a fixed program, and marks the messages that the fix adds
// to another lineage, or of which the goal needs another number.
func LineageOfFix(before, after *story.Story, o Options) Figure {
	o.difference = effectOfFix(before, after)
	return Lineage(after, o)
}

// LineagesBesideFix draws a lineage, which marks the messages that the fix removes, and its [LineageOfFix].
// A title of the form "LEFT|RIGHT" names them.
func LineagesBesideFix(before, after *story.Story, o Options) *scene.Scene {
	words := wording.Labeler{Neutral: o.Neutral}
	titles := [2]string{words.Word("(a) Before the fix", "(a)"), words.Word("(b) After the fix", "(b)")}
	if o.Title != "" {
		titles[0], titles[1], _ = strings.Cut(o.Title, "|")
	}
	o.BesideFix = true
	return scene.Pair(o.Style, func(style scene.Style) *scene.Scene {
		left := o
		left.Style, left.Title, left.half = style, titles[0], "a"
		left.difference = difference{before.Unlike(after), before.PanelsUnlike(after), "removed by the fix"}
		return Lineage(before, left).Scene
	}, func(style scene.Style) *scene.Scene {
		right := o
		right.Style, right.Title, right.Notes, right.Number = style, titles[1], nil, false
		right.half = "b"
		return LineageOfFix(before, after, right).Scene
	})
}

// effectOfFix returns the messages to mark after a fix, and a legend that is true of them.
func effectOfFix(before, after *story.Story) difference {
	d := difference{after.Unlike(before), after.PanelsUnlike(before), "new or changed with the fix"}
	for _, m := range withOtherRedundancy(before, after) {
		d.messages[m] = true
	}
	needed := after.NewlyNeeded(before)
	if len(needed) > 0 && len(d.messages)+len(d.panels) > 0 {
		d.legend += ", or needed only with it"
	} else if len(needed) > 0 {
		d.legend = "needed only with the fix"
	}
	for _, m := range needed {
		d.messages[m] = true
	}
	for _, p := range after.Panels() { // redundancy is measured on the steps of the routes
		for _, m := range p.Visible {
			if twin := p.Measured(m); twin != nil && d.messages[twin] {
				d.messages[m] = true
			}
		}
	}
	return d
}

// withOtherRedundancy lists the messages of a fix whose label differs from that before it.
func withOtherRedundancy(before, after *story.Story) (changed []*story.Step) {
	for _, derivation := range after.Derivations() {
		for _, m := range derivation.Steps {
			var labels []*story.Redundancy
			for _, old := range before.Derivations() {
				for _, s := range old.Steps {
					if old.Index.IsLike(s, derivation, m) {
						labels = append(labels, s.Message().Redundancy)
					}
				}
			}
			isSame := func(r *story.Redundancy) bool { return sameRedundancy(r, m.Message().Redundancy) }
			if labels != nil && !slices.ContainsFunc(labels, isSame) {
				changed = append(changed, m)
			}
		}
	}
	return changed
}

// sameRedundancy reports whether a message keeps its quorum, and is resent only if it was before. The
// number of attempts varies with the time that is left, and an unknown redundancy shows no difference.
func sameRedundancy(a, b *story.Redundancy) bool {
	if a == nil || b == nil {
		return true
	}
	return a.Needed == b.Needed && len(a.Group) == len(b.Group) && (a.Resent || !b.Resent)
}

// differs reports whether a message is marked as a difference from the other program.
func (c *canvas) differs(s *story.Step) bool { return c.difference.messages[s] }

// splitByDifference splits the rows that have both marked and unmarked messages.
func (c *canvas) splitByDifference(rows [][]*story.Step) (split [][]*story.Step) {
	for _, row := range rows {
		same := slices.DeleteFunc(slices.Clone(row), c.differs)
		different := slices.DeleteFunc(slices.Clone(row), func(s *story.Step) bool { return !c.differs(s) })
		for _, part := range [][]*story.Step{same, different} {
			if len(part) > 0 {
				split = append(split, part)
			}
		}
	}
	return split
}

// marksDifference reports whether a row has a message that differs, and notes that for the legend.
func (c *canvas) marksDifference(row []*story.Step) bool {
	marked := slices.ContainsFunc(row, c.differs)
	c.hasDifference = c.hasDifference || marked
	return marked
}

func (c *canvas) differenceKey() []caption.Entry {
	if !c.hasDifference {
		return nil
	}
	sample := scene.Rectangle(scene.Around(scene.Point{}, 1.8*c.Em, 0.9*c.Em), 0).Filled(c.Mark)
	return []caption.Entry{{Text: c.difference.legend, Sample: []scene.Shape{sample}}}
}
