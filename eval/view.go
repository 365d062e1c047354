package eval

import (
	"slices"

	"molly/dedalus/datalog"
)

// View selects the relations and times of a run to display.
type View struct {
	Relations []datalog.RelID // in display order
	Times     []int           // sorted
	Changes   bool            // show only the tuples added and removed at each time
}

// Messages lists the run's messages whose relation is in v.Relations and send time in v.Times.
func (v View) Messages(r *Run) []Message {
	return slices.DeleteFunc(r.Messages(), func(m Message) bool {
		_, shown := slices.BinarySearch(v.Times, m.Sent)
		return !shown || !slices.Contains(v.Relations, r.Program().Delivered(m.Relation))
	})
}
