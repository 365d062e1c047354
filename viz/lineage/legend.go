package lineage

import (
	"slices"
	"strings"

	"molly/viz"
	"molly/viz/internal/caption"
	"molly/viz/scene"
)

// faultNotation explains the names of faults.
var faultNotation = []string{
	"O(from,to,time): message loss", "L(from,to,time,rounds): delay", "T(from,to,time,rounds): duplication",
	"C(node,time): crash", "D(node,down,back): outage",
}

// symbols lists the legend entries of the symbols that the diagram uses.
func (d *diagram) symbols() (entries []caption.Entry) {
	if d.tuplesOnly {
		return d.tupleSymbols()
	}
	if len(d.Roots) == 0 {
		return nil
	}
	box := scene.Around(scene.Point{}, 1.9*d.size, 0.9*d.size)
	add := func(text string, sample ...scene.Shape) {
		entries = append(entries, caption.Entry{Text: text, Sample: sample})
	}
	root, text := d.Nodes[d.Roots[0]], "goals"
	root.Frontier = false
	if d.goalLabel != "" {
		text = "goal: " + d.goalLabel
	}
	add(text, d.outline(&root, box, true)...)
	type node = viz.GraphNode
	for _, s := range []struct {
		text   string
		sample node
		used   func(node) bool
	}{
		{"tuple@time", node{}, func(n node) bool { return n.Kind == viz.Goal }},
		{"fact", node{Given: true}, func(n node) bool { return n.Given }},
		{"rule", node{Kind: viz.Rule}, func(n node) bool { return n.Kind == viz.Rule }},
		{"message", node{Kind: viz.Sent}, func(n node) bool { return n.Kind == viz.Sent }},
		{"absent", node{Absent: true}, func(n node) bool { return n.Absent && !n.Cut }},
		{"removed by faults", node{Absent: true, Cut: true}, func(n node) bool { return n.Cut }},
		{"delayed or duplicated", node{Kind: viz.Sent, Late: true}, func(n node) bool { return n.Late }},
		{"boundary of the loss", node{Frontier: true}, func(n node) bool { return n.Frontier }},
	} {
		if slices.ContainsFunc(d.Nodes, s.used) {
			add(s.text, d.outline(&s.sample, box, false)...)
		}
	}
	if len(d.edges) > 0 {
		add("arrows lead from premises to conclusions")
	}
	if slices.ContainsFunc(d.Nodes, func(n node) bool { return strings.HasPrefix(n.Label, referencePrefix) }) {
		add(referencePrefix + "recursive use of a tuple above")
	}
	for _, text := range faultNotation {
		if slices.ContainsFunc(d.Faults, func(f viz.Fault) bool { return strings.HasPrefix(f.Text, text[:2]) && d.names(f) }) {
			add(text)
		}
	}
	return entries
}

// names reports whether a label contains a fault's notation.
func (d *diagram) names(f viz.Fault) bool {
	for i := range d.Nodes {
		if strings.Contains(d.labelOf(i), f.Text) {
			return true
		}
	}
	return false
}
