package perfview

import (
	"fmt"
	"slices"
	"time"

	"molly/explore/perf"
	"molly/viz/plot"
	"molly/viz/scene"
)

// Plot is a named plot of a result.
type Plot struct {
	Name  string
	Scene *scene.Scene
}

// PlotNames lists the plots that a result may have.
func PlotNames() []string {
	names := []string{"times", "nodes"}
	for i := range maxRows {
		names = append(names, fmt.Sprintf("correlation%d", i+1))
	}
	return names
}

var timeAxis = plot.Axis{Label: "completion time (s)"}

// Plots returns the distribution of completion times and, after an anomaly, the other plots.
func Plots(r *perf.Result, style scene.Style) (plots []Plot) {
	add := func(s *scene.Scene) { plots = append(plots, Plot{PlotNames()[len(plots)], s}) }
	add(Distribution("Distribution of completion times", Cumulative("runs", r.Times)).Draw(style))
	if r.Slow == nil {
		return plots
	}
	add(completion(r).Draw(style))
	for _, c := range strongest(r) {
		series := plot.Series{Name: c.Event}
		for i, n := range c.Counts {
			series.Points = append(series.Points, scene.Point{X: n, Y: c.Seconds[i]})
		}
		add(plot.Scatter{
			Title: fmt.Sprintf("%s (r = %.2f)", c.Event, c.R),
			X:     plot.Axis{Label: "count of " + c.Event, Whole: true}, Y: timeAxis, Series: []plot.Series{series},
		}.Draw(style))
	}
	return plots
}

// Cumulative returns the empirical distribution function of completion times.
func Cumulative(name string, times []time.Duration) plot.Series {
	s := plot.Series{Name: name}
	for i, t := range slices.Sorted(slices.Values(times)) {
		s.Points = append(s.Points, scene.Point{X: t.Seconds(), Y: 100 * float64(i+1) / float64(len(times))})
	}
	return s
}

// Distribution plots series from Cumulative.
func Distribution(title string, series ...plot.Series) plot.Scatter {
	return plot.Scatter{Title: title, X: timeAxis, Y: plot.Axis{Label: "runs completed (%)"}, Series: series}
}

// completion plots the slowest nodes of the slow run, beside their times in the good run.
func completion(r *perf.Result) plot.Rows {
	const maxNodes = 12
	rows := plot.Rows{Title: "Completion per node", X: timeAxis, Marks: []string{"slow run"}}
	runs := []*perf.Run{r.Slow}
	if r.Good != nil {
		runs, rows.Marks = append(runs, r.Good), append(rows.Marks, "good run")
	}
	for i, name := range r.Nodes {
		row := plot.RowOf{Name: name}
		for _, run := range runs {
			at := run.Completed[i]
			if at < 0 {
				at, row.Name = run.Time, name+" (stuck)"
			}
			row.Numbers = append(row.Numbers, at.Seconds())
		}
		rows.Rows = append(rows.Rows, row)
	}
	slices.SortStableFunc(rows.Rows, func(a, b plot.RowOf) int { return slices.Compare(b.Numbers, a.Numbers) })
	if len(rows.Rows) > maxNodes {
		rows.Title += fmt.Sprintf(": the slowest %d of %d", maxNodes, len(rows.Rows))
		rows.Rows = rows.Rows[:maxNodes]
	}
	return rows
}
