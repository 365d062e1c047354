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
}

// natural is the setting of a diagram without a width limit.
func natural(size float64) setting {
	return setting{size: size, goal: 16, step: 14, maxLines: 3, nodes: 1.2, edges: 0.9, layer: 1.7}
}

// narrower lists increasingly narrow settings, for a diagram that needs extra layers to fit its
// width.
func narrower(size float64) []setting {
	return []setting{
		{size: size, goal: 14, step: 12, maxLines: 4, nodes: 1, edges: 0.75, layer: 1.5},
		{size: size, goal: 9.5, step: 8.5, maxLines: 5, nodes: 0.9, edges: 0.7, layer: 1.4},
		{size: size, goal: 7, step: 6.5, maxLines: 7, nodes: 0.8, edges: 0.6, layer: 1.4},
	}
}
