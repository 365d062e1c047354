package tuples

import "slices"

// MergeRounds joins each tuple with its previous round if it persists, or is derived or sent again
// from the same tuples.
func (g *Graph) MergeRounds() {
	first := g.firstRounds()
	for i, n := range g.Nodes {
		merged := &g.Nodes[first[i]]
		merged.Until, merged.Strong = max(merged.Until, n.Until), merged.Strong || n.Strong
	}
	g.contract(first)
}

// firstRounds returns, for each node, the first one of the rounds that merge with it.
func (g *Graph) firstRounds() []int {
	type tupleAt struct {
		tuple string
		time  int
	}
	premises, index := g.premises(), map[tupleAt]int{}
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
		if !found || n.Root || n.Lost != g.Nodes[previous].Lost {
			return i
		}
		isNew := func(e Edge) bool {
			same := func(old Edge) bool {
				return old.Message == e.Message && old.Fault == e.Fault && find(old.To) == find(e.To)
			}
			persists := !e.Message && e.To == previous
			return !persists && !slices.ContainsFunc(premises[previous], same)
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
