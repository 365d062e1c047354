package lineage

// setting holds the spacing of a diagram. Lengths other than size are in font sizes.
type setting struct {
	size     float64 // of the text, in points
	goal     float64 // the line width in a goal
	step     float64 // the line width in other boxes
	maxLines int     // the maximum number of lines in a box
	nodes    float64 // between boxes
	edges    float64 // between an edge and its neighbours
	layer    float64 // between layers
	padding  float64 // around the text of a goal, on both sides together
	below    float64 // below each box, where the arrowheads stand upright
}

// preferred lists the settings of a diagram without extra layers, for some text sizes. The first is
// that of a diagram without a width limit.
func (d *diagram) preferred(sizes []float64) (list []setting) {
	widths := []float64{16}
	s := setting{step: 14, maxLines: 3, nodes: 1.2, edges: 0.9, layer: 1.7, padding: 1.4}
	if d.tuplesOnly { // its labels are longer, and it has a figure's whole width
		widths = []float64{22, 15, 11, 7}
		s = setting{step: 14, nodes: 0.8, edges: 0.5, layer: 1.3, padding: 1, below: 0.55}
	}
	if d.hasLostEdge() {
		s.layer++ // for the cross
	}
	for _, s.goal = range widths {
		for _, s.size = range sizes {
			list = append(list, s)
		}
	}
	return list
}

// narrower lists increasingly narrow settings, for a diagram that needs extra layers to fit its
// width.
func (d *diagram) narrower(size float64) []setting {
	if d.tuplesOnly {
		return d.preferred([]float64{size})
	}
	return []setting{
		{size: size, goal: 14, step: 12, maxLines: 4, nodes: 1, edges: 0.75, layer: 1.5, padding: 1.4},
		{size: size, goal: 9.5, step: 8.5, maxLines: 5, nodes: 0.9, edges: 0.7, layer: 1.4, padding: 1.4},
		{size: size, goal: 7, step: 6.5, maxLines: 7, nodes: 0.8, edges: 0.6, layer: 1.4, padding: 1.4},
	}
}
