package layered

import (
	"fmt"

	"molly/viz/scene"
)

// Node is a node to be placed.
type Node struct {
	W, H  float64
	Layer int // from the top, from 0
	Lane  int // from the left, from 0
}

// Edge joins two nodes of different layers.
type Edge struct{ From, To int }

// Gaps are the minimum distances of a layout.
type Gaps struct {
	Nodes  float64 // between nodes of a layer
	Edges  float64 // between an edge and its neighbours
	Layers float64 // between layers, at least
	Lanes  float64 // between lanes
	// Stem is how far an edge runs straight down from a layer before it turns. It is less than Layers.
	Stem float64
	// Slope is the ratio of an edge's turn to its horizontal run, if that is above the default.
	Slope float64
	// LaneWidths are the minimum widths, by lane. It may have fewer entries than there are lanes.
	LaneWidths []float64
	// Width, if not 0, is the maximum width, unless some layer alone is wider. It applies only to
	// graphs with one lane.
	Width float64
}

// Layout holds the positions of nodes and edges, within 0 to W and 0 to H.
type Layout struct {
	Boxes  []scene.Box  // by node
	Layers []Span       // of y, by layer
	Lanes  []Span       // of x, by lane
	Routes []scene.Path // by edge, from the upper node to the lower one
	W, H   float64
	// Crossings counts the edge crossings, separately between each pair of layers.
	Crossings int
}

// Span is an interval of an axis.
type Span struct{ Low, High float64 }

// vertex is a node, or a dummy that represents edges.
type vertex struct {
	w, h        float64
	layer, lane int
	target      int   // for a dummy, the node at which its edges end; otherwise -1
	up, down    []int // neighbours, one layer above and below
}

func (v *vertex) dummy() bool { return v.target >= 0 }

// graph is a graph with dummies. The first vertices are the nodes.
type graph struct {
	gaps     Gaps
	vertices []vertex
	layers   [][]int // vertices, from left to right
	pos      []int   // of a vertex in its layer
	chains   [][]int // by edge: its vertices, from the upper node to the lower one
	lanes    int
	centres  []float64 // by vertex: scratch space for sort
}

// Compute lays out a graph. It panics if an edge has both ends in one layer.
func Compute(nodes []Node, edges []Edge, gaps Gaps) *Layout {
	g := newGraph(nodes, edges, gaps)
	crossings := g.order()
	x, lanes := g.places()
	if w := gaps.Width; w > 0 && g.lanes == 1 && lanes[0].High-lanes[0].Low > w && g.fits(w) {
		x, lanes = g.within(x, w), []Span{{0, w}}
	}
	l := g.routed(x, lanes, edges, len(nodes))
	l.Crossings = crossings
	return l
}

func newGraph(nodes []Node, edges []Edge, gaps Gaps) *graph {
	g := &graph{gaps: gaps, lanes: 1}
	depth := 0
	for _, n := range nodes {
		g.vertices = append(g.vertices, vertex{w: n.W, h: n.H, layer: n.Layer, lane: n.Lane, target: -1})
		depth = max(depth, n.Layer+1)
		g.lanes = max(g.lanes, n.Lane+1)
	}
	g.layers = make([][]int, depth)
	type place struct{ target, layer int }
	dummies := map[place]int{}
	joined := map[[2]int]bool{}
	join := func(up, down int) {
		if !joined[[2]int{up, down}] {
			joined[[2]int{up, down}] = true
			g.vertices[up].down = append(g.vertices[up].down, down)
			g.vertices[down].up = append(g.vertices[down].up, up)
		}
	}
	for _, e := range edges {
		up, down := e.From, e.To
		if nodes[up].Layer == nodes[down].Layer {
			panic(fmt.Sprintf("layered: the edge from %d to %d stays in layer %d", up, down, nodes[up].Layer))
		}
		if nodes[up].Layer > nodes[down].Layer {
			up, down = down, up
		}
		chain := []int{up}
		for layer := nodes[up].Layer + 1; layer < nodes[down].Layer; layer++ {
			p := place{down, layer}
			d, known := dummies[p]
			if !known {
				d = len(g.vertices)
				dummies[p] = d
				g.vertices = append(g.vertices, vertex{layer: layer, lane: nodes[down].Lane, target: down})
			}
			chain = append(chain, d)
		}
		chain = append(chain, down)
		for i := 1; i < len(chain); i++ {
			join(chain[i-1], chain[i])
		}
		g.chains = append(g.chains, chain)
	}
	g.pos = make([]int, len(g.vertices))
	return g
}
