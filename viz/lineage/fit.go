package lineage

import "molly/viz/scene"

// Only a diagram of at most maxRelayered boxes gets extra layers to reduce its width. Above fineSearch
// boxes, the search for the least width uses coarser steps.
const (
	maxRelayered = 1500
	fineSearch   = 400
)

// fitted fits the diagram to the requested width, first with smaller text and then with extra
// layers, choosing the lowest result. If nothing fits, it is as narrow as possible, and never wider
// than without extra layers.
func (d *diagram) fitted() *scene.Scene {
	if s := d.withFewestLayers(); s != nil {
		return s
	}
	sizes := d.Sizes()
	smallest := sizes[len(sizes)-1] // the size of the current layout
	needs := d.layout.W + d.Width - d.room() + 0.01
	if !d.Lanes && len(d.Nodes) <= maxRelayered {
		for _, size := range sizes[min(1, len(sizes)-1):] {
			if s := d.layeredFor(d.narrower(size)); s != nil {
				return s
			}
		}
		step := 1.04
		if len(d.Nodes) > fineSearch {
			step = 1.25
		}
		for d.Width *= step; d.Width < needs; d.Width *= step {
			if s := d.layeredFor(d.narrower(smallest)); s != nil {
				return s
			}
		}
	}
	d.Width = needs
	tried := d.preferred(sizes)
	d.set(tried[len(tried)-1])
	d.arrange(d.layers())
	return d.paint()
}

// withFewestLayers draws the diagram without extra layers, or returns nil if that is too wide.
func (d *diagram) withFewestLayers() *scene.Scene {
	for _, s := range d.preferred(d.Sizes()) {
		d.set(s)
		d.arrange(d.layers())
		if d.layout.W <= d.room()+0.01 {
			return d.paint()
		}
	}
	return nil
}

// layeredFor draws the diagram with as many layers as the width requires, or returns nil if no
// number of layers suffices.
func (d *diagram) layeredFor(settings []setting) *scene.Scene {
	var best setting
	var layers [][]int
	least := 0.0
	for _, s := range settings {
		d.set(s)
		list, ok := d.thinLayers(d.room())
		if !ok {
			continue
		}
		d.arrange(list)
		if h := d.layout.H; layers == nil || h < least {
			best, layers, least = s, list, h
		}
	}
	if layers == nil {
		return nil
	}
	d.set(best)
	d.arrange(layers)
	return d.paint()
}

// room is the width available for the graph.
func (d *diagram) room() float64 { return d.Width - d.margin() - d.border() }

// border is the space right of the graph, and around the time axis.
func (d *diagram) border() float64 {
	if d.tuplesOnly {
		return 0.6 * d.size
	}
	return 1.2 * d.size
}

// margin is the width of the time axis, left of the graph.
func (d *diagram) margin() float64 {
	if d.Width > 0 {
		return max(d.face.Width("time", d.small(), false), d.face.Width("000", d.small(), false)) + d.border()
	}
	return d.face.Width("time 00", d.size, false) + d.border()
}
