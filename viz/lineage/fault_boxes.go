package lineage

import (
	"cmp"
	"slices"
	"strings"

	"molly/viz"
)

// faultsAlone is the value of Alike for the boxes that only list faults.
const faultsAlone = "\x00faults"

// addFaults adds boxes for the faults that no node mentions. Each time gets one box for crashes and
// one for other faults.
func (d *diagram) addFaults() {
	named := map[string]bool{}
	for i := range d.Nodes {
		for _, f := range d.Nodes[i].Faults {
			named[f] = true
		}
	}
	type group struct {
		time  int
		crash bool
	}
	alone := map[group][]string{}
	var groups []group
	for _, f := range d.Faults {
		if named[f.Text] {
			continue
		}
		at := group{f.Time, f.Crash}
		if alone[at] == nil {
			groups = append(groups, at)
		}
		alone[at] = append(alone[at], f.Text)
	}
	slices.SortStableFunc(groups, func(a, b group) int { return cmp.Compare(b.time, a.time) })
	for _, at := range groups {
		d.Nodes = append(d.Nodes, viz.GraphNode{
			Kind: viz.Leaf, Label: strings.Join(alone[at], "  "), Title: strings.Join(alone[at], "\n") + "\nnot in the lineage shown",
			Time: at.time, Cut: true, Crash: at.crash, Faults: alone[at], Alike: faultsAlone,
		})
	}
}

// isFaults reports whether a node only shows faults.
func (d *diagram) isFaults(i int) bool { return d.Nodes[i].Alike == faultsAlone }

// few lists some faults in execution order, and counts the rest if there are many.
func (d *diagram) few(faults []string) string {
	faults = slices.Clone(faults)
	rank := func(fault string) int {
		return slices.IndexFunc(d.Faults, func(f viz.Fault) bool { return f.Text == fault })
	}
	slices.SortStableFunc(faults, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
	const maxListed = 3
	if len(faults) <= maxListed {
		return strings.Join(faults, " ")
	}
	return strings.Join(faults[:maxListed-1], " ") + more(len(faults)-maxListed+1)
}
