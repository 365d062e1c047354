package cli

import (
	"fmt"
	"math"
	"strings"

	"molly/dedalus"
	"molly/internal/front/flagvalue"
	"molly/viz/scene"
)

const heightUsage = "fit the figure to this height if possible, such as 150mm; otherwise warn"

const (
	millimetre = 72 / 25.4
	twoColumns = 178 * millimetre
	pageHeight = 250 * millimetre
)

// Remedy is a flag that may make a figure lower.
type Remedy struct {
	Flag string
	Draw func() *scene.Scene // draws the figure with the flag; nil on failure
}

// StyleRemedies returns the style flags that may reduce a figure of a style to a height.
func StyleRemedies(style scene.Style, figure *scene.Scene, height float64, draw func(scene.Style) *scene.Scene) []Remedy {
	bare, small := style, style
	bare.NoLegend = true
	// Smaller text may let a figure show more, so one estimate of the size is not always enough.
	const tries = 4
	small.Size = figure.SmallestText()
	for i := 0; i < tries && figure != nil && figure.H > height; i++ {
		small.Size = max(math.Floor(small.Size*height/figure.H*10)/10, 1)
		figure = draw(small)
	}
	return append(WidthRemedies(style, draw),
		Remedy{"--no-legend", func() *scene.Scene { return draw(bare) }},
		Remedy{fmt.Sprintf("--size %g", small.Size), func() *scene.Scene { return figure }})
}

// WidthRemedies proposes the width of two columns to a narrower figure.
func WidthRemedies(style scene.Style, draw func(scene.Style) *scene.Scene) []Remedy {
	if style.Width >= twoColumns {
		return nil
	}
	style.Width = twoColumns
	return []Remedy{{"--width 178mm", func() *scene.Scene { return draw(style) }}}
}

// WarnTall warns if a figure exceeds --height. It tries the remedies, and names those with which the
// figure fits, or else the best one. Without that flag, it notes a figure for print that exceeds a page.
func (t *Tool) WarnTall(figure *scene.Scene, style scene.Style, limit flagvalue.Length, remedies func() []Remedy) {
	if limit.Points <= 0 && style.Width > 0 && figure.H > pageHeight {
		note := dedalus.Warned("tall-figure", "the figure is %.0fmm tall, more than a page; "+
			"with --height, Molly tries the flags that reduce it", math.Ceil(figure.H/millimetre))
		note.Severity = dedalus.Info // the user has set no limit, so --werror passes
		t.Show(dedalus.Diagnostics{note})
	}
	fits := func(s *scene.Scene) bool { return s.H <= limit.Points+0.01 }
	if limit.Points <= 0 || fits(figure) {
		return
	}
	var enough []string
	advice, lowest := "", figure.H-millimetre
	for _, r := range remedies() {
		switch s := r.Draw(); {
		case s == nil:
		case fits(s):
			enough = append(enough, r.Flag)
		case s.H < lowest:
			advice, lowest = fmt.Sprintf("; %s reduces it to %.0fmm", r.Flag, math.Ceil(s.H/millimetre)), s.H
		}
	}
	if enough != nil {
		advice = "; it fits with " + strings.Join(enough, " or ")
	}
	t.Show(dedalus.Diagnostics{dedalus.Warned("tall-figure", "--height %s: the figure is %.0fmm tall%s",
		limit.String(), math.Ceil(figure.H/millimetre), advice)})
}
