package lineage

import (
	"cmp"
	"math"
	"slices"
)

// thinLayers assigns the nodes to layers that fit a width, by list scheduling from the top. Later
// times come first, and within a time a node follows its conclusions. A layer takes nodes in
// depth-first order, so that few edges pass through it, while the nodes and those edges fit. If
// that fails, it retries with fewer nodes per layer, which leaves fewer edges open. It reports
// whether it succeeded.
func (d *diagram) thinLayers(room float64) (layers [][]int, ok bool) {
	for _, maxNodes := range []int{math.MaxInt, 4, 3, 2, 1} {
		if layers, ok = d.scheduled(room, maxNodes); ok {
			return layers, true
		}
	}
	return nil, false
}

// schedule is a layer assignment under construction.
type schedule struct {
	diagram    *diagram
	room       float64
	maxNodes   int     // the maximum number of nodes in a layer
	neighbours [][]int // by node: its premises and conclusions
	layer      []int   // by node, or -1
	open       map[int]bool
}

func (d *diagram) scheduled(room float64, maxNodes int) (layers [][]int, ok bool) {
	s := &schedule{diagram: d, room: room, maxNodes: maxNodes, neighbours: make([][]int, len(d.Nodes)), layer: make([]int, len(d.Nodes)), open: map[int]bool{}}
	for i := range d.Nodes {
		s.layer[i] = -1
		for _, c := range d.Nodes[i].Children {
			if c != i {
				s.neighbours[i] = append(s.neighbours[i], c)
				s.neighbours[c] = append(s.neighbours[c], i)
			}
		}
	}
	order, rank := d.topDown()
	slices.SortStableFunc(order, func(a, b int) int { return cmp.Compare(d.bandOf(b), d.bandOf(a)) })
	for len(order) > 0 {
		time := d.bandOf(order[0])
		ready := func(i int) bool {
			return d.bandOf(i) == time && !slices.ContainsFunc(s.neighbours[i], func(o int) bool {
				return d.bandOf(o) == time && rank[o] < rank[i] && s.layer[o] < 0
			})
		}
		list := s.fill(order, ready, len(layers))
		if list == nil {
			return nil, false
		}
		layers = append(layers, list)
		order = slices.DeleteFunc(order, func(i int) bool { return s.layer[i] >= 0 })
	}
	return layers, true
}

// fill selects the nodes of a layer, or returns nil if none fits.
func (s *schedule) fill(order []int, ready func(int) bool, number int) []int {
	var candidates []int
	for _, i := range order {
		if ready(i) {
			candidates = append(candidates, i)
		}
	}
	// The target of an open edge comes first, because it replaces that edge in the layer.
	slices.SortStableFunc(candidates, func(a, b int) int { return cmp.Compare(s.waiting(b), s.waiting(a)) })
	var list []int
	width, passing := 0.0, len(s.open)
	for _, i := range candidates {
		w, p := width+s.diagram.cells[i].w, passing-s.waiting(i)
		if len(list) > 0 {
			w += s.diagram.nodes * s.diagram.size
		}
		if len(list) < s.maxNodes && w+float64(p)*s.diagram.setting.edges*s.diagram.size <= s.room {
			width, passing, list = w, p, append(list, i)
		}
	}
	for _, i := range list {
		s.layer[i] = number
		delete(s.open, i)
	}
	for _, i := range list {
		for _, o := range s.neighbours[i] {
			if s.layer[o] < 0 {
				s.open[o] = true
			}
		}
	}
	return list
}

// waiting is 1 if an edge from an upper layer leads to the node, else 0.
func (s *schedule) waiting(i int) int {
	if s.open[i] {
		return 1
	}
	return 0
}
