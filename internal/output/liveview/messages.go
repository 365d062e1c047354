package liveview

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/code/live"
)

const maxListed = 12

// Messages describes the deliveries and drops before the last witness, with their bodies. If there
// are many, it selects those that are likeliest to explain the violation.
func Messages(t *live.Trace) (lines []string) {
	if t.Config.Cluster != "" { // packets have no readable bodies
		return nil
	}
	events := t.Events[:t.LastWitness()+1]
	all := arrived(events)
	selected := all
	if len(all) > maxListed {
		selected = selection(t).Messages(all, maxListed)
	}
	for _, e := range events {
		if !isArrival(e) || !slices.Contains(selected, e.Ref) {
			continue
		}
		text := describe(t, e, nil)
		lines = append(lines, seconds(e.At)+"  "+strings.Map(printable, text))
	}
	if len(lines) < len(all) {
		lines = append(lines, fmt.Sprintf("… and %d more, which molly trace lists", len(all)-len(lines)))
	}
	return lines
}
