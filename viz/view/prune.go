package view

import (
	"slices"

	"molly/viz"
	"molly/viz/internal/reach"
)

// prune drops the reasons for harmless absences that involve no message or fault, such as each time
// at which a node did not crash.
func (f *graphBuilder) prune() {
	above := make([][]int, len(f.out.Nodes))
	for i := range f.out.Nodes {
		for _, c := range f.out.Nodes[i].Children {
			above[c] = append(above[c], i)
		}
	}
	var sources []int
	for i := range f.out.Nodes {
		if n := &f.out.Nodes[i]; n.Kind == viz.Sent || len(n.Faults) > 0 {
			sources = append(sources, i)
		}
	}
	affected := reach.From(len(above), sources, func(i int) []int { return above[i] })
	for i := range f.out.Nodes {
		if n := &f.out.Nodes[i]; n.Kind == viz.Goal && n.Absent && !n.Cut && !affected[i] && !slices.Contains(f.out.Roots, i) {
			n.Children = nil
		}
	}
	f.keepReachable()
}

// keepReachable drops the nodes that are no longer reachable from a root.
func (f *graphBuilder) keepReachable() {
	number := make([]int, len(f.out.Nodes))
	reached := reach.From(len(number), f.out.Roots, func(i int) []int { return f.out.Nodes[i].Children })
	nodes, source := f.out.Nodes[:0], f.source[:0]
	for i, n := range f.out.Nodes {
		if reached[i] {
			nodes, source = append(nodes, n), append(source, f.source[i])
			number[i] = len(nodes) - 1
		}
	}
	for i := range nodes {
		for k, c := range nodes[i].Children {
			nodes[i].Children[k] = number[c]
		}
	}
	for k, r := range f.out.Roots {
		f.out.Roots[k] = number[r]
	}
	f.out.Nodes, f.source = nodes, source
}
