package lineage

import (
	"slices"

	"molly/viz"
)

// reversePostorder sorts the n vertices of a graph so that only the edges that close a cycle point
// backward. It also returns each vertex's position.
func reversePostorder(n int, roots []int, children func(int) []int) (order, rank []int) {
	seen := make([]bool, n)
	var walk func(i int)
	walk = func(i int) {
		if seen[i] {
			return
		}
		seen[i] = true
		for _, c := range slices.Backward(children(i)) {
			walk(c)
		}
		order = append(order, i)
	}
	for _, r := range slices.Backward(roots) {
		walk(r)
	}
	for i := range n {
		walk(i)
	}
	slices.Reverse(order)
	rank = make([]int, n)
	for k, i := range order {
		rank[i] = k
	}
	return order, rank
}

// components numbers the strongly connected components by Kosaraju's algorithm, given a reverse
// postorder.
func components(order []int, parents [][]int) []int {
	component := make([]int, len(order))
	var assign func(i, c int)
	assign = func(i, c int) {
		if component[i] == 0 {
			component[i] = c
			for _, p := range parents[i] {
				assign(p, c)
			}
		}
	}
	for _, i := range order {
		assign(i, i+1)
	}
	return component
}

// goalsBelow lists the premises of all steps below a node.
func (f *folder) goalsBelow(i int) (goals []int) {
	for _, c := range f.Nodes[i].Children {
		if f.Nodes[c].Kind == viz.Goal {
			goals = append(goals, c)
		} else {
			goals = append(goals, f.goalsBelow(c)...)
		}
	}
	return goals
}

// laps splits the classes whose merging would create a cycle, as when a value returns to the node
// that sent it. A goal's lap counts how often a path from the roots to it goes around such a cycle.
// Merging only goals of equal laps leaves the graph acyclic.
func (r *rounds) laps() []int {
	premises := make([][]int, len(r.Nodes))
	children, parents := make([][]int, len(r.number)), make([][]int, len(r.number))
	for i := range r.Nodes {
		if r.gone[i] || r.Nodes[i].Kind != viz.Goal {
			continue
		}
		premises[i] = r.goalsBelow(i)
		for _, p := range premises[i] {
			from, to := r.class[i], r.class[p]
			children[from], parents[to] = append(children[from], to), append(parents[to], from)
		}
	}
	var roots []int
	for _, root := range r.Roots {
		roots = append(roots, r.class[root])
	}
	classes, rank := reversePostorder(len(children), roots, func(c int) []int { return children[c] })
	component := components(classes, parents)

	lap := make([]int, len(r.Nodes))
	goals, position := reversePostorder(len(lap), r.Roots, func(i int) []int { return premises[i] })
	for _, i := range goals {
		for _, p := range premises[i] {
			switch from, to := r.class[i], r.class[p]; {
			case component[from] != component[to] || position[p] < position[i]:
			case rank[to] < rank[from]:
				lap[p] = max(lap[p], lap[i]+1)
			default:
				lap[p] = max(lap[p], lap[i])
			}
		}
	}
	return lap
}

// breakCycles replaces each edge to an ancestor, which recursion within a round causes, with a leaf
// that names the ancestor.
func (d *diagram) breakCycles() {
	order, rank := d.topDown()
	for _, i := range order {
		for k, c := range d.Nodes[i].Children {
			if rank[c] < rank[i] {
				d.Nodes[i].Children[k] = len(d.Nodes)
				d.Nodes = append(d.Nodes, viz.GraphNode{
					Kind: viz.Leaf, Label: referencePrefix + d.labelOf(c), Title: d.Nodes[c].Title,
					Place: d.Nodes[c].Place, Time: d.Nodes[i].Time, Absent: d.Nodes[c].Absent,
				})
			}
		}
	}
}

const referencePrefix = "↑ "

// chronological reports whether time bands would put every premise below its conclusion. That can
// fail if boxes represent several rounds.
func (d *diagram) chronological() bool {
	return !slices.ContainsFunc(d.Nodes, func(n viz.GraphNode) bool {
		return slices.ContainsFunc(n.Children, func(c int) bool { return d.Nodes[c].Time > n.Time })
	})
}

// bandOf returns the time band of a node, or 0 in a diagram without bands.
func (d *diagram) bandOf(i int) int {
	if d.unbanded {
		return 0
	}
	return d.Nodes[i].Time
}
