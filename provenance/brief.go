package provenance

import (
	"fmt"
	"slices"
	"sort"

	"molly/failure"
)

// Brief prints the result of [Graph.Reason] in roughly the given number of lines, and reports
// whether it is complete. It prunes in stages: subtrees without a fault, then all but the shortest
// path to each fault, then the rules on those paths. Faults that still do not fit are only listed.
// A graph without faults is cut by depth and width.
//
// If affected is not nil, it selects the goals on the causal chains of the faults, and the paths prefer those.
func (g *Graph) Brief(lines int, o TextOptions, affected func(goal *Node) bool) (text string, all bool) {
	if text, fits := g.textWithin(lines, o); fits {
		return text, true
	}
	faults := g.Named()
	if len(faults) == 0 {
		return g.shallow(lines, o), false
	}
	w := g.pathsToFaults(affected)
	path := w.shortest(faults)
	for _, stage := range [][2][]bool{{w.leads, nil}, {path, nil}, {path, path}} {
		if text, fits := g.part(stage[0], stage[1]).textWithin(lines, o); fits {
			return text, false
		}
	}
	o.chains = true
	first := func(named int) *Graph {
		path := w.shortest(faults[:named])
		return g.part(path, path)
	}
	// The line count grows with the number of faults shown, so binary search finds the most that
	// fit.
	named := 1 + sort.Search(len(faults)-1, func(more int) bool {
		_, fits := first(more+2).textWithin(lines, o)
		return !fits
	})
	text = first(named).Text(o)
	if rest := faults[named:]; len(rest) > 0 {
		text += fmt.Sprintf("\nand likewise for %s\n", failure.Names(rest))
	}
	return text, false
}

// shallow prints the graph to the greatest depth that fits in the given number of lines. If even one level
// takes twice as many, it also shortens the long lists.
func (g *Graph) shallow(lines int, o TextOptions) string {
	deepest := o.Depth
	o.Depth = 1
	text, fits := g.textWithin(2*lines, o)
	if !fits {
		o.width = maxShown
		text = g.Text(o)
	}
	for deepest == 0 || o.Depth < deepest {
		o.Depth++
		next, fits := g.textWithin(lines, o)
		if !fits || next == text {
			break
		}
		text = next
	}
	return text
}

// Named lists the faults and inputs in the graph, sorted.
func (g *Graph) Named() []failure.Fault {
	var list []failure.Fault
	for i := range g.Nodes {
		list = append(list, g.Nodes[i].Faults()...)
	}
	slices.SortFunc(list, failure.Fault.Compare)
	return slices.Compact(list)
}

// pathsToFaults holds the shortest path from a root to each graph node, and marks the nodes that
// have a fault at or below them.
type pathsToFaults struct {
	graph  *Graph
	leads  []bool
	parent []NodeID // each node's predecessor on its shortest path from a root; -1 for a root
	order  []NodeID // the nodes in order of their distance from the roots
}

func (g *Graph) pathsToFaults(affected func(*Node) bool) *pathsToFaults {
	w := &pathsToFaults{graph: g, leads: make([]bool, len(g.Nodes)), parent: make([]NodeID, len(g.Nodes))}
	above := make([][]NodeID, len(g.Nodes))
	seen := make([]bool, len(g.Nodes))
	// The nearest mention of a fault is often not where it made a difference, so goals outside the
	// faults' causal chains are visited last.
	decisive := func(n *Node) bool { return affected == nil || !n.IsGoal() || affected(n) }
	var postponed [][2]NodeID
	visit := func(id, parent NodeID) {
		if !seen[id] {
			seen[id], w.parent[id] = true, parent
			w.order = append(w.order, id)
		}
	}
	for _, r := range g.Roots {
		visit(r, -1)
	}
	for i := 0; i < len(w.order); i++ {
		for _, ch := range g.Nodes[w.order[i]].Children {
			above[ch] = append(above[ch], w.order[i])
			if decisive(g.Node(ch)) {
				visit(ch, w.order[i])
			} else {
				postponed = append(postponed, [2]NodeID{ch, w.order[i]})
			}
		}
		for ; i == len(w.order)-1 && len(postponed) > 0; postponed = postponed[1:] {
			visit(postponed[0][0], postponed[0][1])
		}
	}
	var queue []NodeID
	lead := func(id NodeID) {
		if !w.leads[id] {
			w.leads[id] = true
			queue = append(queue, id)
		}
	}
	for _, id := range w.order {
		if len(g.Nodes[id].Faults()) > 0 {
			lead(id)
		}
	}
	for i := 0; i < len(queue); i++ {
		for _, up := range above[queue[i]] {
			lead(up)
		}
	}
	return w
}

// shortest marks the shortest path to each of the faults.
func (w *pathsToFaults) shortest(faults []failure.Fault) []bool {
	path := make([]bool, len(w.graph.Nodes))
	wanted := map[failure.Fault]bool{}
	for _, f := range faults {
		wanted[f] = true
	}
	for _, r := range w.graph.Roots {
		path[r] = true
	}
	for _, id := range w.order {
		some := false
		for _, f := range w.graph.Nodes[id].Faults() {
			some = some || wanted[f]
			delete(wanted, f)
		}
		if some {
			for at := id; at >= 0 && !path[at]; at = w.parent[at] {
				path[at] = true
			}
		}
	}
	return path
}

// part returns the subgraph that expands only the goals marked in explained. If shown is not nil,
// it also drops the unmarked nodes other than roots.
func (g *Graph) part(explained, shown []bool) *Graph {
	out := &Graph{Program: g.Program, Spec: g.Spec, Scenario: g.Scenario, Space: g.Space}
	number := map[NodeID]NodeID{}
	var queue []NodeID
	visit := func(id NodeID) NodeID {
		if _, known := number[id]; !known {
			number[id] = NodeID(len(out.Nodes))
			out.Nodes = append(out.Nodes, g.Nodes[id])
			queue = append(queue, id)
		}
		return number[id]
	}
	for _, r := range g.Roots {
		out.Roots = append(out.Roots, visit(r))
	}
	for i := 0; i < len(queue); i++ {
		old := g.Node(queue[i])
		var children []NodeID
		elided := old.IsGoal() && !explained[queue[i]] && !g.isShort(old)
		for _, ch := range old.Children {
			if !elided && (shown == nil || shown[ch]) {
				children = append(children, visit(ch))
			}
		}
		n := out.Node(number[queue[i]])
		n.Children, n.Elided = children, elided || old.Elided || (old.IsGoal() && len(children) == 0 && len(old.Children) > 0)
	}
	return out
}

// isShort reports whether a goal's explanation fits on the goal's own line.
func (g *Graph) isShort(goal *Node) bool {
	for _, ch := range goal.Children {
		switch g.Node(ch).Kind {
		case Given, Crashed, NoRule, Unchosen, Event:
		default:
			return false
		}
	}
	return true
}
