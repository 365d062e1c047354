// Package viz defines the inputs of diagrams, [Trace] and [Graph]. The caller decides what they
// contain and mean.
//
//	SpaceTime   a trace as text
//	lamport     a trace as a space-time diagram; two of them side by side
//	lineage     a graph as a layered diagram (package layered does the layout)
//
// Diagrams are scenes (package scene), which svg, tikz, pdf, png and dot write deterministically;
// package format selects one by file name. None of these depends on programs or runs. Package view
// converts a run to a trace, and an explanation to a graph.
package viz
