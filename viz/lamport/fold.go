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
			Time: time, Text: text, role: foldBox, label: text, colour: d.theme.Ink,
		})
	}
}

// foldRoom narrows the interval of a caption, so that delayed messages pass it on their way.
func (d *diagram) foldRoom(time int, left, right float64) (float64, float64) {
	low, high := right, left
	for _, a := range d.passing(time) {
		x := d.x[a.from] + (d.x[a.to]-d.x[a.from])*float64(time-a.sent)/float64(a.span())
		low, high = min(low, x-1.3*d.size), max(high, x+1.3*d.size)
	}
	least := 0.6 * (right - left)
	if low-left > right-high {
		return left, max(low, left+least)
	}
	return min(high, right-least), right
}
