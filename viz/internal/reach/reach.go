// Package reach computes reachability in a directed graph.
package reach

// From marks the vertices of a graph that can be reached from the roots, including the roots.
// The vertices are 0 to n-1.
func From(n int, roots []int, successors func(int) []int) []bool {
	reached := make([]bool, n)
	for queue := append([]int(nil), roots...); len(queue) > 0; queue = queue[1:] {
		if v := queue[0]; !reached[v] {
			reached[v] = true
			queue = append(queue, successors(v)...)
		}
	}
	return reached
}
