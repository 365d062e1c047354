// Package lineage draws a rule/goal graph with time running upwards. A goal's dependencies are
// below it, each in the band for its time.
//
//	round box   a goal: dashed if false, double bottom if a base fact, dagger if a crash
//	thick box   a root
//	small box   a rule
//	hexagon     a message
//	✗, red      removed by faults
//	ring        the frontier between true and false goals
//	box alone   faults that appear nowhere else in the graph
//
// A shared node is drawn once. A large graph is folded (fold.go), with a note in the picture.
// A graph of tuples has edges instead of rules and messages (tuples.go).
package lineage

import (
	"fmt"
	"slices"
	"strings"

	"molly/viz"
	"molly/viz/internal/layered"
	"molly/viz/scene"
)

// Options configure a diagram.
type Options struct {
	scene.Style
	// Fold is the number of nodes above which a graph is folded; 0 disables folding.
	Fold int
	// Of is the number of nodes in the whole graph, if this one is only a part of it.
	Of int
	// Lanes gives each place a separate column.
	Lanes bool
	// Rules asks for the rule/goal graph of a violation. Its diagram is otherwise a graph of the
	// selected steps if Fold is [Readable] and neither Lanes nor Neutral is set.
	Rules bool
	// Height, if not 0, is the height in points that the diagram should not exceed.
	Height float64
}

// Draw returns the diagram of a graph. If it cannot fit the requested width, it is as narrow as
// possible.
func Draw(g viz.Graph, o Options) *scene.Scene { return newDiagram(g, o).draw() }

func newDiagram(g viz.Graph, o Options) *diagram {
	d := &diagram{Options: o, face: scene.NewTypeface(o.Family), theme: o.Theme(), total: max(len(g.Nodes), o.Of)}
	d.Graph, d.folded = fold(g, o.Fold)
	d.boxes = len(d.Nodes)
	d.breakCycles()
	d.addFaults()
	d.unbanded = !d.chronological()
	if len(g.Roots) == 1 {
		d.goalLabel = g.Nodes[g.Roots[0]].Label
	}
	return d
}

func (d *diagram) draw() *scene.Scene {
	if d.Width > 0 {
		return d.fitted()
	}
	d.set(d.preferred([]float64{d.Points()})[0])
	d.arrange(d.layers())
	return d.paint()
}

// diagram is a rule/goal diagram under construction.
type diagram struct {
	viz.Graph
	Options
	face   *scene.Typeface
	theme  scene.Theme
	folded folding
	total  int // the number of nodes in the whole graph
	boxes  int // the number of them that are drawn
	setting

	goalLabel  string // of the root before folding, if there is only one
	tuplesOnly bool   // see [DrawTuples]
	unbanded   bool   // see chronological

	lines  [][]string // of the labels, by node
	bands  []band     // from the top
	layout *layered.Layout
	edges  []layered.Edge
	links  []viz.GraphEdge // by edge, in a graph of tuples
	cells  []cell          // by node
	lanes  []string
}

// cell is the size of a node, and the space that it keeps free below its box.
type cell struct{ w, h, below float64 }

// band is the layers of one time.
type band struct{ time, first, last int }

// set applies a setting and measures the nodes.
func (d *diagram) set(s setting) {
	d.setting = s
	d.lines = make([][]string, len(d.Nodes))
	d.cells = make([]cell, len(d.Nodes))
	for i := range d.Nodes {
		n := &d.Nodes[i]
		size := d.textSize(n)
		width := d.goal * d.size
		if n.Kind != viz.Goal {
			width = d.step * d.size
		}
		maxLines := d.maxLines
		if d.isFaults(i) || d.tuplesOnly { // omit no fault and no replica
			maxLines = 1000
		}
		d.lines[i] = d.face.WrapWords(d.labelOf(i), size, width, maxLines)
		w := d.face.WidthOf(d.lines[i], size, n.Frontier || slices.Contains(d.Roots, i))
		h := size * (scene.Leading*float64(len(d.lines[i])-1) + 1)
		switch n.Kind {
		case viz.Goal:
			w, h = w+d.padding*d.size, h+0.8*d.size
			if n.Crash {
				w += 1.2 * d.size
			}
		case viz.Sent:
			w, h = w+2.2*d.size, h+0.7*d.size
			if n.Cut {
				w += 1.2 * d.size
			}
		case viz.Rule:
			w, h = w+0.8*d.size, h+0.45*d.size
		case viz.Leaf:
			w, h = w+0.5*d.size, h+0.3*d.size
			if d.isFaults(i) {
				w, h = w+2*d.size, h+0.5*d.size
			}
		}
		d.cells[i] = cell{w, h, d.below * d.size}
		if n.Note != "" {
			d.cells[i] = d.withNote(n, d.cells[i])
		}
	}
}

func (d *diagram) textSize(n *viz.GraphNode) float64 {
	if n.Kind == viz.Goal {
		return d.size
	}
	return max(0.85*d.size, min(d.size, scene.Legible))
}

// labelOf returns a node's label, including the nodes folded into it.
func (d *diagram) labelOf(i int) string {
	n := &d.Nodes[i]
	label := n.Label
	if t := d.folded.times[i]; len(t) > 0 {
		switch n.Kind {
		case viz.Goal:
			label = n.Alike + "@" + spans(t) + n.Suffix
		case viz.Sent:
			label += "  " + spans(t)
		default:
			label += times(len(t))
		}
		if n.Kind != viz.Goal && n.Faults != nil {
			label += "  " + d.few(n.Faults)
		}
	} else if n.Cut && n.Kind != viz.Goal && n.Kind != viz.Leaf && slices.ContainsFunc(n.Faults, isOutage) {
		label += "  " + d.few(n.Faults) // it would otherwise look like a message loss
	} else if d.unbanded && n.Kind == viz.Sent && n.Faults == nil {
		label += "  " + spans([]int{n.Time})
	} else if k := d.folded.repeated[i]; k > 0 {
		if d.Neutral {
			label += fmt.Sprintf(" %d…%d", n.Time, n.Time+k)
		} else {
			label += fmt.Sprintf(", held from %d to %d", n.Time, n.Time+k)
		}
	}
	if n := d.folded.hidden[i]; n > 0 {
		label += more(n)
	}
	return label
}

func isOutage(fault string) bool { return strings.HasPrefix(fault, "D(") }
