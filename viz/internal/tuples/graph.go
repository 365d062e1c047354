// Package tuples draws lineage in the style of the LDFI paper (Alvaro et al., SIGMOD 2015): the nodes
// are tuples, time runs upward, and an edge is dashed if it is a message.
package tuples

import (
	"fmt"
	"slices"
)

// Graph is the input of Draw.
type Graph struct {
	Title string
	Nodes []Node
	Edges []Edge
	Lanes []string // if not nil, each of these places gets a column
	// Support names the strong nodes and edges, and Falsifier is the formula that removes them.
	Support, Falsifier string
	Remark             string
}

// Node is a tuple that holds from Time to Until.
type Node struct {
	Tuple, Place, Note string
	Time, Until        int
	Root, Strong, Lost bool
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

// MergeRounds joins each tuple with its previous round if it persists, or is derived again from the
// same tuples, unless the graph is small enough to show every round.
func (g *Graph) MergeRounds() {
	const smallLayers, smallNodes = 8, 16
	if layers, _ := g.layers(); len(g.Nodes) <= smallNodes && slices.Max(layers) < smallLayers {
		return
	}
	first := g.firstRounds()
	old, number := *g, map[int]int{}
	var nodes []Node
	for i, n := range old.Nodes {
		if first[i] == i {
			number[i], nodes = len(nodes), append(nodes, n)
		}
	}
	for i, n := range old.Nodes {
		number[i] = number[first[i]]
		merged := &nodes[number[i]]
		merged.Until, merged.Strong = max(merged.Until, n.Until), merged.Strong || n.Strong
	}
	for i := range old.Edges {
		e := &old.Edges[i]
		e.From, e.To = number[e.From], number[e.To]
	}
	slices.SortStableFunc(old.Edges, func(a, b Edge) int { return a.From - b.From }) // for Connect
	g.Nodes, g.Edges = nodes, nil
	for _, e := range old.Edges {
		g.Connect(e)
	}
}

// firstRounds returns, for each node, the first one of the rounds that merge with it.
func (g *Graph) firstRounds() []int {
	type tupleAt struct {
		tuple string
		time  int
	}
	premises, index := make([][]Edge, len(g.Nodes)), map[tupleAt]int{}
	for _, e := range g.Edges {
		premises[e.From] = append(premises[e.From], e)
	}
	for i, n := range g.Nodes {
		index[tupleAt{n.Tuple, n.Time}] = i
	}
	first := slices.Repeat([]int{-1}, len(g.Nodes))
	var find func(i int) int
	find = func(i int) int {
		if first[i] >= 0 {
			return first[i]
		}
		first[i] = i // ends a cycle
		n := g.Nodes[i]
		previous, found := index[tupleAt{n.Tuple, n.Time - 1}]
		if k := slices.IndexFunc(premises[i], func(e Edge) bool {
			return g.Nodes[e.To].Tuple == n.Tuple && g.Nodes[e.To].Time < n.Time
		}); k >= 0 {
			previous, found = premises[i][k].To, true
		}
		if !found || n.Root || n.Lost != g.Nodes[previous].Lost || len(premises[i]) == 0 {
			return i
		}
		isNew := func(e Edge) bool {
			same := func(old Edge) bool { return !old.Message && find(old.To) == find(e.To) }
			return e.Message || e.To != previous && !slices.ContainsFunc(premises[previous], same)
		}
		if !slices.ContainsFunc(premises[i], isNew) {
			first[i] = find(previous)
		}
		return first[i]
	}
	for i := range first {
		find(i)
	}
	return first
}

// layers puts later tuples above earlier ones, and a tuple above its premises of the same round.
// It also returns the time of each layer.
func (g *Graph) layers() (layerOf, times []int) {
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
	for time, d := range deepest {
		times = append(times, slices.Repeat([]int{time}, d+1)...)
	}
	slices.Sort(times)
	slices.Reverse(times)
	for i, n := range g.Nodes {
		layerOf = append(layerOf, slices.Index(times, n.Time)+depth[i])
	}
	return layerOf, times
}
