package perfview

import (
	"fmt"
	"math"
	"slices"
	"strings"
	"time"

	"molly/explore/perf"
	"molly/internal/base/stats"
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
	for i := range maxRows {
		names = append(names, fmt.Sprintf("cause%d", i+1))
	}
	return append(names, "race")
}

var timeAxis = plot.Axis{Label: "completion time (s)"}

// Plots returns the distribution of completion times and, after an anomaly, the other plots.
func Plots(r *perf.Result, style scene.Style) (plots []Plot) {
	add := func(name string, s *scene.Scene) { plots = append(plots, Plot{name, s}) }
	add("times", Distribution("Distribution of completion times", Cumulative("runs", r.Times)).Draw(style))
	if r.Slow == nil {
		return plots
	}
	add("nodes", completion(r).Draw(style))
	if r.Race != nil && r.Race.Trace != nil {
		add("race", raceDiagram(r, style))
	}
	for i, group := range causes(r) {
		add(fmt.Sprintf("cause%d", i+1), scatter(group[0]).Draw(style))
	}
	for i, c := range strongest(r) {
		add(fmt.Sprintf("correlation%d", i+1), scatter(c).Draw(style))
	}
	return plots
}

func scatter(c perf.Correlation) plot.Scatter {
	series := plot.Series{Name: c.Event}
	for i, n := range c.Counts {
		series.Points = append(series.Points, scene.Point{X: n, Y: c.Seconds[i]})
	}
	return plot.Scatter{
		Title: fmt.Sprintf("%s (r = %.2f)", c.Event, c.R),
		X:     plot.Axis{Label: "count of " + c.Event, Whole: true}, Y: timeAxis, Series: []plot.Series{series},
	}
}

// causes groups the event types whose counts rise and fall together, because they are symptoms of
// one cause. The event for which the critical path waits longest represents its group.
func causes(r *perf.Result) (groups [][]perf.Correlation) {
	const together = 0.9
	for _, c := range correlated(r) {
		i := slices.IndexFunc(groups, func(g []perf.Correlation) bool {
			return math.Abs(stats.Correlation(g[0].Counts, c.Counts)) >= together
		})
		if i >= 0 {
			groups[i] = append(groups[i], c)
		} else if len(groups) < maxRows && (groups == nil || explainsMore(c, groups)) {
			groups = append(groups, []perf.Correlation{c})
		}
	}
	for _, g := range groups {
		for i, c := range g {
			if len(r.Slow.Path) > 0 && strings.HasSuffix(r.Slow.Path[0].Activity, " "+c.Event) {
				g[0], g[i] = c, g[0]
			}
		}
	}
	return groups
}

// explainsMore reports whether an event count still correlates with completion time after each
// known cause is accounted for. It uses first-order partial correlations.
func explainsMore(c perf.Correlation, known [][]perf.Correlation) bool {
	return !slices.ContainsFunc(known, func(g []perf.Correlation) bool {
		shared := stats.Correlation(g[0].Counts, c.Counts)
		first, own := stats.Correlation(g[0].Counts, c.Seconds), stats.Correlation(c.Counts, c.Seconds)
		const explained = 0.98 // then the rest of the variance is noise
		return math.Abs(first) >= explained ||
			math.Abs(own-first*shared) < minCorrelation*math.Sqrt((1-first*first)*(1-shared*shared))
	})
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
