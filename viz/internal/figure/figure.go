// Package figure draws the selected steps of a counterexample for print: as a step chart
// (chart.go), as a lineage (lineage.go) or as a state table (table.go).
package figure

import (
	"math"
	"slices"
	"strings"

	"molly/internal/story"
	"molly/viz/internal/chart"
	"molly/viz/scene"
)

// Options configure a figure. Its texts may contain the marks of package formula.
type Options struct {
	scene.Style
	// Height is the height in points above which remote steps are left out. 0 selects a default.
	Height     float64
	Title      string
	Labels     map[string]string
	Templates  map[string]story.Template
	Lines      map[string]string // replaces the lines below the figure, by name
	Order      []string          // the leftmost nodes
	Notes      []Note
	AllColumns bool
	Number     bool   // number the steps, or only the marked ones if the author marks any
	Times      [2]int // the first and last round to draw; 0 means no bound
	Rounds     []int  // the columns of a state table
	// ChainsOnly leaves out the steps that are neither essential nor on a chain.
	ChainsOnly bool
	// BesideFix is set if the fixed run is drawn too, so that no note needs to describe it.
	BesideFix bool
	// Footer, if not empty, replaces the violation.
	Footer string

	level int          // if not 0, the level of detail, whatever the height
	other *story.Story // that of the other panel, which may have more levels
}

// Note is an author's remark about a node in one round.
type Note struct {
	Node string
	Time int
	Text string
}

// Figure is a drawing with the steps that it shows.
type Figure struct {
	*scene.Scene
	Steps []*story.Step

	level  int   // the highest level of detail that fits
	rounds []int // the columns of a state table
}

// The defaults of Options.Height, in font sizes: 120 mm and 110 mm at 7 points.
const (
	tallestChart   = 120 * 72 / 25.4 / scene.Legible
	tallestLineage = 110 * 72 / 25.4 / scene.Legible
)

func (o Options) base() chart.Options {
	return chart.Options{Style: o.Style, Title: o.Title, Height: o.Height, Times: o.Times, Number: o.Number}
}

// mostDetailed draws a story at the highest level that fits the height, or else with its chains.
// draw also reports whether its picture is easy to read.
func mostDetailed(s *story.Story, o Options, tallest float64, draw func([]*story.Step) (*scene.Scene, bool)) Figure {
	limit := o.Height
	if limit <= 0 {
		limit = tallest * o.base().FontSize()
	}
	var best Figure
	first, last := story.OnChain, s.MaxLevel()
	switch {
	case o.level > 0:
		first, last = o.level, o.level
	case o.ChainsOnly:
		last = first
	case o.other != nil:
		last = max(last, o.other.MaxLevel())
	}
	for level := first; level <= last; level++ {
		steps := slices.DeleteFunc(s.Drawn(level), func(step *story.Step) bool {
			return !o.base().Within(step.Time) && !(step.Late() && o.base().Within(step.Arrives))
		})
		if best.Scene != nil && len(steps) == len(best.Steps) {
			continue
		}
		picture, clear := draw(steps)
		next := Figure{Scene: picture, Steps: steps}
		tooWide := o.Width > 0 && next.W > o.Width+0.01
		if best.Scene != nil && (next.H > math.Max(limit, best.H) || tooWide || !clear) {
			best.level = level - 1
			return best
		}
		best = next
	}
	best.level = last
	return best
}

// BesideFix draws the violating run and the fixed run of a story that has a deciding step, after
// [story.Story.Align]. A title of the form "LEFT|RIGHT" names them.
func BesideFix(s *story.Story, o Options, draw func(*story.Story, Options) Figure) *scene.Scene {
	words := story.Wording{Neutral: o.Neutral}
	titles := [2]string{words.Word("(a) With the bug", "(a)"), words.Word("(b) With the fix", "(b)")}
	if o.Title != "" {
		titles[0], titles[1], _ = strings.Cut(o.Title, "|")
	}
	o.BesideFix = true
	fixAt := func(style scene.Style, bug Figure, level int) Figure {
		fix := o
		fix.Style, fix.Title, fix.Notes, fix.Number, fix.level = style, titles[1], nil, false, level
		fix.Order = newCanvas(s, o).nodesOf(bug.Steps)
		fix.other, fix.Rounds = s, bug.rounds
		fix.Footer = words.Word("The invariant holds.", " ")
		return draw(s.Decision.Fixed, fix)
	}
	var first Figure
	bug := o
	bug.other = s.Decision.Fixed
	return scene.Pair(o.Style, func(style scene.Style) *scene.Scene {
		bug.Style, bug.Title, bug.level = style, titles[0], 0
		first = draw(s, bug)
		// With more detail in one panel, the other run would seem to lack those steps.
		bug.level = min(first.level, fixAt(style, first, 0).level)
		first = draw(s, bug)
		return first.Scene
	}, func(style scene.Style) *scene.Scene {
		return fixAt(style, first, bug.level).Scene
	})
}
