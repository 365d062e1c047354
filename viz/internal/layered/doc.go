// Package layered lays out a graph whose nodes are already assigned to layers, by the method of
// Sugiyama, Tagawa and Toda.
//
//	dummies     a long edge gets a dummy node in each layer that it crosses (graph.go); edges
//	            with the same target share their dummies
//	order       barycenter sweeps and adjacent swaps reduce crossings; the best of several
//	            starts is kept (order.go, crossings.go)
//	positions   Brandes and Köpf's alignment keeps long edges straight and nodes near the medians
//	            of their neighbors (place.go); if that is too wide, sweeps place each layer as
//	            close to its neighbors as the width allows (narrow.go)
//	routes      an edge is vertical within a layer and curves only between layers, so it touches
//	            no nodes except its endpoints (route.go)
//
// Nodes may have lanes, each of which is a separate column.
package layered
