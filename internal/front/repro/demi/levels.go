package demi

import (
	"fmt"

	"molly/explore/reduce"
	"molly/explore/schedule"
	"molly/internal/front/repro"
)

// ablations returns one method for each prefix of the matching levels.
func ablations() (list []method) {
	for i := range schedule.Levels() {
		levels := schedule.Levels()[:i+1]
		name := "up to " + levels[i].String()
		if i == 0 {
			name = levels[0].String()
		}
		list = append(list, method{name, reduce.Options{Stages: removalStages, Levels: levels}})
	}
	return list
}

// levels tabulates the ablations.
func levels(all []*measured) *repro.Figure {
	f := &repro.Figure{Name: "demi-levels", Title: "Message matching levels"}
	f.Table.Head = []string{"bug"}
	for _, m := range ablations() {
		f.Table.Head = append(f.Table.Head, m.name, "executions")
	}
	for _, m := range all {
		row := []string{m.String()}
		for _, r := range m.levels {
			row = append(row, r.size.String(), fmt.Sprint(r.Executions))
		}
		f.Table.Rows = append(f.Table.Rows, row)
	}
	return f
}
