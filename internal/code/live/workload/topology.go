package workload

import "math"

// Topologies lists the neighbour graphs of the broadcast workload. tree is tree2.
var Topologies = []string{"grid", "line", "total", "tree", "tree2", "tree3", "tree4"}

// Topology returns the neighbours of each node.
func Topology(name string, nodes []string) map[string][]string {
	width := int(math.Ceil(math.Sqrt(float64(len(nodes)))))
	degree := map[string]int{"line": 1, "tree": 2, "tree2": 2, "tree3": 3, "tree4": 4}[name]
	adjacent := func(low, high int) bool {
		switch name {
		case "total":
			return true
		case "grid":
			return high == low+width || (high == low+1 && high%width != 0)
		}
		return (high-1)/degree == low
	}
	neighbours := map[string][]string{}
	for i, a := range nodes {
		neighbours[a] = []string{}
		for j, b := range nodes {
			if i != j && adjacent(min(i, j), max(i, j)) {
				neighbours[a] = append(neighbours[a], b)
			}
		}
	}
	return neighbours
}
