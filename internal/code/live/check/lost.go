package check

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// losses tallies the acknowledged values that final reads lack.
type losses struct {
	acknowledged, lost int
	byNode             map[string]int
	first              *Anomaly
}

// add records the anomaly of one value, whose first witness has added it.
func (l *losses) add(a *Anomaly) {
	if l.first == nil {
		l.byNode = map[string]int{}
	}
	// Any other value makes a better example than 0, which cannot be followed through messages.
	if l.first == nil || l.first.Ops[0].Input == "0" {
		l.first = a
	}
	l.lost++
	for _, node := range a.Nodes {
		l.byNode[node]++
	}
}

// anomaly returns that of the first lost value, with the totals and every wrong node, or nil.
func (l *losses) anomaly() *Anomaly {
	a := l.first
	if a == nil {
		return nil
	}
	a.Lost = l.lost
	if l.lost == 1 {
		return a
	}
	a.Nodes = slices.Sorted(maps.Keys(l.byNode))
	var counts []string
	for _, node := range a.Nodes {
		counts = append(counts, fmt.Sprintf("%s lacks %d", node, l.byNode[node]))
	}
	a.Text += fmt.Sprintf("\n%d of %d acknowledged values are lost: %s",
		l.lost, l.acknowledged, strings.Join(counts, ", "))
	return a
}
