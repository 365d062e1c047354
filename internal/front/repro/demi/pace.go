package demi

import (
	"fmt"
	"slices"

	"molly/explore/reduce"
	"molly/internal/front/repro"
	"molly/viz/plot"
	"molly/viz/scene"
)

// pace reproduces Figure 2: trace length against executions. The plots show the first seed.
func (o Options) pace(all []*measured) *repro.Figure {
	f := &repro.Figure{Name: "demi-pace", Title: "Figure 2: minimization progress", LinkTable: true}
	f.Table.Head = []string{"bug", "executions to halve the trace", "to a tenth", "to twice the final size", "to the final size"}
	for _, m := range all {
		row := []string{m.String()}
		for _, goal := range []func(p []reduce.Pace) int{
			func(p []reduce.Pace) int { return p[0].Events / 2 },
			func(p []reduce.Pace) int { return p[0].Events / 10 },
			func(p []reduce.Pace) int { return 2 * p[len(p)-1].Events },
			func(p []reduce.Pace) int { return p[len(p)-1].Events },
		} {
			took := each(m.ours, func(r *ours) int { return until(r.end.Pace, goal(r.end.Pace)) })
			slices.Sort(took)
			row = append(row, fmt.Sprintf("%d (%s)", took[len(took)/2], spread(took)))
		}
		f.Table.Rows = append(f.Table.Rows, row)
		chart := plot.Lines{
			Title: m.String(),
			X:     plot.Axis{Label: "executions", Log: true}, Y: plot.Axis{Label: "events in the shortest trace", Log: true},
		}
		line := func(name string, pace []reduce.Pace, executions int) {
			s := plot.Series{Name: name}
			last := reduce.Pace{Executions: 1}
			for _, p := range pace {
				if p.Executions > 0 && last.Events > 0 {
					s.Points = append(s.Points, scene.Point{X: float64(p.Executions), Y: float64(last.Events)}) // a step, not a slope
				}
				s.Points = append(s.Points, scene.Point{X: float64(max(1, p.Executions)), Y: float64(p.Events)})
				last = p
			}
			s.Points = append(s.Points, scene.Point{X: float64(max(1, executions)), Y: float64(last.Events)})
			chart.Series = append(chart.Series, s)
		}
		for i, variant := range o.methods() {
			r := m.methods[i][0]
			line(variant.name, r.Pace, r.Executions)
		}
		line("all stages", m.ours[0].end.Pace, m.ours[0].end.Executions)
		f.Plots = append(f.Plots, repro.Plot{Name: "demi-pace-" + m.String(), Scene: chart.Draw(scene.Style{})})
	}
	return f
}

// until returns the executions after which the trace first had at most the given events.
func until(pace []reduce.Pace, events int) int {
	i := slices.IndexFunc(pace, func(p reduce.Pace) bool { return p.Events <= events })
	if i < 0 {
		i = len(pace) - 1
	}
	return pace[i].Executions
}
