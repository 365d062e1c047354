package figure

import (
	"slices"
	"strings"

	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// LineageOfFix draws the lineage of a goal under a fixed program, and marks the messages that the fix adds
// to another lineage, or of which the goal needs another number.
func LineageOfFix(before, after *story.Story, o Options) Figure {
	o.before = before
	return Lineage(after, o)
}

// LineagesBesideFix draws a lineage and its [LineageOfFix]. A title of the form "LEFT|RIGHT" names them.
func LineagesBesideFix(before, after *story.Story, o Options) *scene.Scene {
	words := wording.Labeler{Neutral: o.Neutral}
	titles := [2]string{words.Word("(a) Before the fix", "(a)"), words.Word("(b) After the fix", "(b)")}
	if o.Title != "" {
		titles[0], titles[1], _ = strings.Cut(o.Title, "|")
	}
	o.BesideFix = true
	return scene.Pair(o.Style, func(style scene.Style) *scene.Scene {
		left := o
		left.Style, left.Title = style, titles[0]
		return Lineage(before, left).Scene
	}, func(style scene.Style) *scene.Scene {
		right := o
		right.Style, right.Title, right.Notes, right.Number = style, titles[1], nil, false
		return LineageOfFix(before, after, right).Scene
	})
}

// marksAddition reports whether a row has only messages that the fix adds or changes, and notes that
// for the legend.
func (c *canvas) marksAddition(row []*story.Step) bool {
	added := c.before != nil && !slices.ContainsFunc(row, func(s *story.Step) bool { return !c.isAdded(s) })
	c.marksAdditions = c.marksAdditions || added
	return added
}

// isAdded reports whether no route before the fix has a message like a step, with the same redundancy. The
// programs number their relations differently, so their names identify them.
func (c *canvas) isAdded(s *story.Step) bool {
	if s.Kind != story.Message {
		return false
	}
	name := c.words.Run.Program().SourceName(s.Tuple.Relation)
	isLike := func(old *story.Step) bool {
		sameLink := old.Kind == story.Message && old.Node == s.Node && old.To == s.To
		return sameLink && c.before.Run.Program().SourceName(old.Tuple.Relation) == name &&
			sameRedundancy(old.Message().Redundancy, s.Message().Redundancy)
	}
	hasLike := func(r *story.Route) bool { return slices.ContainsFunc(r.Steps, isLike) }
	onOtherRoute := c.before.Outcome != nil && slices.ContainsFunc(c.before.Outcome.Routes, hasLike)
	return !slices.ContainsFunc(c.before.Steps, isLike) && !onOtherRoute
}

// sameRedundancy reports whether a message keeps its quorum, and is resent only if it was before. The
// number of attempts varies with the time that is left, and an unknown redundancy shows no difference.
func sameRedundancy(a, b *story.Redundancy) bool {
	if a == nil || b == nil {
		return true
	}
	return a.Needed == b.Needed && len(a.Group) == len(b.Group) && (a.Resent || !b.Resent)
}

func (c *canvas) additionKey() []caption.Entry {
	if !c.marksAdditions {
		return nil
	}
	sample := scene.Rectangle(scene.Around(scene.Point{}, 1.8*c.Em, 0.9*c.Em), 0).Filled(c.Mark)
	return []caption.Entry{{Text: "new or changed with the fix", Sample: []scene.Shape{sample}}}
}
