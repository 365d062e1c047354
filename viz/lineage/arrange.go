package lineage

import (
	"cmp"
	"slices"

	"molly/viz/internal/layered"
)

// layers returns the fewest possible layers. Each time is a band of layers, with the latest on top.
// Within a band, a premise is below its conclusion.
func (d *diagram) layers() [][]int {
	depth := d.depths()
	order := make([]int, len(d.Nodes))
	for i := range order {
		order[i] = i
	}
	compare := func(a, b int) int {
		return cmp.Or(cmp.Compare(d.bandOf(b), d.bandOf(a)), cmp.Compare(depth[a], depth[b]))
	}
	slices.SortStableFunc(order, compare)
	var layers [][]int
	for k, i := range order {
		if k == 0 || compare(order[k-1], i) != 0 {
			layers = append(layers, nil)
		}
		layers[len(layers)-1] = append(layers[len(layers)-1], i)
	}
	return layers
}

// arrange computes the layout for the given layers.
func (d *diagram) arrange(layers [][]int) {
	d.bands, d.edges, d.links, d.lanes = nil, nil, nil, nil
	nodes := make([]layered.Node, len(d.Nodes))
	for k, list := range layers {
		for _, i := range list {
			nodes[i] = layered.Node{W: d.cells[i].w, H: d.cells[i].h + d.cells[i].below, Layer: k}
		}
		t := d.bandOf(list[0])
		if last := len(d.bands) - 1; last >= 0 && d.bands[last].time == t {
			d.bands[last].last = k
		} else {
			d.bands = append(d.bands, band{t, k, k})
		}
	}
	gaps := layered.Gaps{Nodes: d.nodes * d.size, Edges: d.setting.edges * d.size, Layers: d.setting.layer * d.size, Lanes: 2.4 * d.size}
	if d.Width > 0 {
		gaps.Width = d.room()
	}
	if d.Lanes {
		d.assign(nodes)
		for _, l := range d.lanes {
			gaps.LaneWidths = append(gaps.LaneWidths, d.face.Width(l, d.size, true)+2*d.size)
		}
	}
	for i := range d.Nodes {
		for _, c := range d.Nodes[i].Children {
			if c != i {
				d.edges = append(d.edges, layered.Edge{From: i, To: c})
			}
		}
		d.links = append(d.links, d.Nodes[i].Edges...) // a tuple is never its own child
	}
	d.layout = layered.Compute(nodes, d.edges, gaps)
}

// depths returns each node's depth within its band.
func (d *diagram) depths() []int {
	depth := make([]int, len(d.Nodes))
	order, _ := d.topDown()
	for _, i := range order {
		for _, c := range d.Nodes[i].Children {
			if c != i && d.bandOf(c) == d.bandOf(i) {
				depth[c] = max(depth[c], depth[i]+1)
			}
		}
	}
	return depth
}

// topDown lists conclusions before their premises, and returns each node's position.
func (d *diagram) topDown() (order, rank []int) {
	return reversePostorder(len(d.Nodes), d.Roots, func(i int) []int { return d.Nodes[i].Children })
}

// assign gives each node the lane of its location. A node without one goes in the lane of its
// parent.
func (d *diagram) assign(nodes []layered.Node) {
	lane := map[string]int{}
	add := func(place string) {
		if _, known := lane[place]; !known {
			lane[place] = len(d.lanes)
			d.lanes = append(d.lanes, place)
		}
	}
	used := map[string]bool{}
	for i := range d.Nodes {
		used[d.Nodes[i].Place] = true
	}
	for _, p := range d.Places {
		if used[p] {
			add(p)
		}
	}
	of := make([]int, len(nodes))
	for i := range of {
		of[i] = -1
	}
	order, _ := d.topDown()
	for _, i := range order {
		if p := d.Nodes[i].Place; p != "" {
			add(p)
			of[i] = lane[p]
		} else if of[i] < 0 {
			of[i] = d.other(lane)
		}
		for _, c := range d.Nodes[i].Children {
			if d.Nodes[c].Place == "" && of[c] < 0 {
				of[c] = of[i]
			}
		}
	}
	for i := range nodes {
		nodes[i].Lane = of[i]
	}
}

// other returns the lane for nodes without a location, creating it if necessary.
func (d *diagram) other(lane map[string]int) int {
	if _, known := lane[""]; !known {
		lane[""] = len(d.lanes)
		d.lanes = append(d.lanes, "")
	}
	return lane[""]
}
