package lamport

import (
	"fmt"
	"slices"

	"molly/viz"
)

// foldAt returns the index of the fold that contains a time, or -1.
func (d *diagram) foldAt(time int) int {
	return slices.IndexFunc(d.Folds, func(f viz.Fold) bool { return f.First <= time && time <= f.Last })
}

// gatherFolds puts each fold's caption in its first row without events, or else in its first row.
func (d *diagram) gatherFolds() {
	for _, f := range d.Folds {
		inside := func(r row) bool { return f.First <= r.time+r.more && r.time <= f.Last }
		i := slices.IndexFunc(d.rows, func(r row) bool { return r.folded && inside(r) })
		if i < 0 {
			i = slices.IndexFunc(d.rows, inside)
		}
		if i < 0 {
			continue
		}
		time, text := d.rows[i].time, f.Caption()
		if d.Neutral {
			text = fmt.Sprintf("t = %d…%d: → ×%d", f.First, f.Last, f.Messages)
		}
		d.states[time] = append(d.states[time], state{
			Change: viz.Change{Time: time, Text: text}, role: foldBox, label: text, colour: d.palette.Ink,
		})
	}
}
