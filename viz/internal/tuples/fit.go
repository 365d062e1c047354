package tuples

import (
	"slices"

	"molly/viz/scene"
)

// maxSpread is the most nodes for which a diagram gets extra layers to reduce its width.
const maxSpread = 100

// Draw returns the diagram. If it cannot fit the style's width, it is as narrow as possible. It also
// returns the number of edge crossings.
func Draw(g Graph, style scene.Style) (picture *scene.Scene, crossings int) {
	layers, times := g.layers()
	// Recursion within a round can leave an edge inside a layer.
	g.Edges = slices.DeleteFunc(slices.Clone(g.Edges), func(e Edge) bool { return layers[e.From] == layers[e.To] })
	d := &diagram{Graph: g, Style: style, face: scene.NewTypeface(style.Family), palette: style.Palette()}
	limits := []int{len(g.Nodes)}
	if g.Lanes == nil && len(g.Nodes) <= maxSpread {
		limits = append(limits, 3, 2, 1)
	}
	for _, perLayer := range limits {
		var spread []int
		spread, d.times = spreadLayers(layers, times, perLayer)
		if d.fit(spread, style.Sizes()) {
			break
		}
	}
	return d.paint(), d.layout.Crossings
}

// fit arranges the diagram with the widest labels and then the largest font that fit its width.
func (d *diagram) fit(layers []int, sizes []float64) (fits bool) {
	for _, ems := range []float64{22, 15, 11, 7} {
		for _, d.Size = range sizes {
			d.arrange(layers, ems*d.Size)
			if d.Width <= 0 || d.layout.W+d.margins() <= d.Width+0.01 {
				return true
			}
		}
	}
	return false
}

// spreadLayers splits the layers that have too many nodes. It returns the layer of each node and the
// time of each layer.
func spreadLayers(layerOf, times []int, perLayer int) (spread, spreadTimes []int) {
	spread = make([]int, len(layerOf))
	for layer, time := range times {
		placed := 0
		for i := range layerOf {
			if layerOf[i] != layer {
				continue
			}
			if placed%perLayer == 0 {
				spreadTimes = append(spreadTimes, time)
			}
			spread[i] = len(spreadTimes) - 1
			placed++
		}
	}
	return spread, spreadTimes
}
