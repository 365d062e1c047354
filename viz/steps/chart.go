package steps

import (
	"molly/viz"
	"molly/viz/internal/chart"
	"molly/viz/internal/formula"
	"molly/viz/scene"
)

// Chart draws an execution as a step chart, with horizontal arrows. The title may be empty, and may
// contain LaTeX math between dollar signs.
func Chart(t viz.Trace, title string, style scene.Style) *scene.Scene {
	var formulas formula.Table
	return formulas.Resolve(chart.Trace(t, chart.Options{Style: style, Title: formulas.Embed(title)}))
}
