// Package tuples simplifies a lineage for the style of the LDFI paper (Alvaro et al., SIGMOD 2015), whose
// nodes are tuples. It merges rounds and replicas, and drops implied edges.
package tuples

import (
	"fmt"
	"slices"

	"molly/viz"
)

// Graph is a lineage of tuples.
type Graph struct {
	Nodes []Node
	Edges []Edge
}

// AddTo returns a drawable graph with the captions of out, which has no nodes yet.
func (g *Graph) AddTo(out viz.Graph) viz.Graph {
	for i, n := range g.Nodes {
		out.Nodes = append(out.Nodes, viz.GraphNode{
			Label: n.label(), Title: n.label(), Place: n.Place, Time: n.Time, Cut: n.Lost, Strong: n.Strong, Note: n.Note,
		})
		if n.Root {
			out.Roots = append(out.Roots, i)
		}
	}
	for _, e := range g.Edges {
		from := &out.Nodes[e.From]
		from.Children = append(from.Children, e.To)
		from.Edges = append(from.Edges, viz.GraphEdge{Message: e.Message, Strong: e.Strong, Fault: e.Fault})
	}
	return out
}

// Node is a tuple that holds from Time to Until, or the corresponding tuples of several replicas.
type Node struct {
	Tuple, Place, Note string
	// Relation and Args are the parts of Tuple, before the author's edits.
	Relation           string
	Args               []Arg
	Time, Until        int
	Root, Strong, Lost bool
}

// Arg is an argument of a tuple.
type Arg struct {
	Text   string
	IsNode bool
}

func (n Node) label() string {
	if n.Until > n.Time {
		return fmt.Sprintf("%s@%d..%d", n.Tuple, n.Time, n.Until)
	}
	return fmt.Sprintf("%s@%d", n.Tuple, n.Time)
}

// Edge leads from a tuple to one of its premises.
type Edge struct {
	From, To        int
	Message, Strong bool
	Fault           string // the fault that loses the message, or ""
}

// Connect adds an edge, or merges it with a parallel one.
func (g *Graph) Connect(e Edge) {
	for i := len(g.Edges) - 1; i >= 0 && g.Edges[i].From == e.From; i-- {
		if old := &g.Edges[i]; old.To == e.To && old.Message == e.Message && old.Fault == e.Fault {
			old.Strong = old.Strong || e.Strong
			return
		}
	}
	if e.From != e.To {
		g.Edges = append(g.Edges, e)
	}
}

// Small reports whether a graph is readable with a box for every tuple and round.
func (g *Graph) Small() bool {
	const smallLayers, smallNodes = 8, 16
	layers := g.layers()
	return len(g.Nodes) <= smallNodes && slices.Max(layers) < smallLayers
}

// contract replaces each node with its representative, which must represent itself.
func (g *Graph) contract(representative []int) {
	var nodes []Node
	number := map[int]int{}
	for i, n := range g.Nodes {
		if representative[i] == i {
			number[i] = len(nodes)
			nodes = append(nodes, n)
		}
	}
	edges := g.Edges
	for i := range edges {
		e := &edges[i]
		e.From, e.To = number[representative[e.From]], number[representative[e.To]]
	}
	slices.SortStableFunc(edges, func(a, b Edge) int { return a.From - b.From }) // for Connect
	g.Nodes, g.Edges = nodes, nil
	for _, e := range edges {
		g.Connect(e)
	}
}

// premises returns the edges that start at each node.
func (g *Graph) premises() [][]Edge {
	premises := make([][]Edge, len(g.Nodes))
	for _, e := range g.Edges {
		premises[e.From] = append(premises[e.From], e)
	}
	return premises
}

// layers puts later tuples above earlier ones, and a tuple above its premises of the same round.
func (g *Graph) layers() (layerOf []int) {
	users := make([][]int, len(g.Nodes))
	for _, e := range g.Edges {
		if g.Nodes[e.From].Time == g.Nodes[e.To].Time {
			users[e.To] = append(users[e.To], e.From)
		}
	}
	depth, seen, deepest := make([]int, len(g.Nodes)), make([]bool, len(g.Nodes)), map[int]int{}
	var visit func(i int) int
	visit = func(i int) int {
		if !seen[i] {
			seen[i] = true
			for _, u := range users[i] {
				depth[i] = max(depth[i], visit(u)+1)
			}
		}
		return depth[i]
	}
	for i, n := range g.Nodes {
		deepest[n.Time] = max(deepest[n.Time], visit(i))
	}
	var times []int // by layer
	for time, d := range deepest {
		times = append(times, slices.Repeat([]int{time}, d+1)...)
	}
	slices.Sort(times)
	slices.Reverse(times)
	for i, n := range g.Nodes {
		layerOf = append(layerOf, slices.Index(times, n.Time)+depth[i])
	}
	return layerOf
}
