package datalog

import "slices"

// Components calls emit for each strongly connected component of a graph with n vertices, in
// reverse topological order and with sorted members (Tarjan 1972, iterative).
func Components(n int, edges func(v int, yield func(w int)), emit func(members []int)) {
	const unseen = 0
	index := make([]int, n) // 1-based order of discovery
	low := make([]int, n)
	onStack := make([]bool, n)
	var stack []int
	next := 1

	type frame struct {
		v      int
		height int // of the stack before v
		// Its successors are pending[first:], and it has visited those before the index next.
		first, next int
	}
	var work []frame
	var pending []int
	add := func(w int) { pending = append(pending, w) }
	open := func(v int) frame {
		index[v], low[v] = next, next
		next++
		f := frame{v: v, height: len(stack), first: len(pending), next: len(pending)}
		stack = append(stack, v)
		onStack[v] = true
		edges(v, add)
		return f
	}
	for root := range n {
		if index[root] != unseen {
			continue
		}
		work = append(work, open(root))
		for len(work) > 0 {
			f := &work[len(work)-1]
			if f.next < len(pending) {
				w := pending[f.next]
				f.next++
				if index[w] == unseen {
					work = append(work, open(w))
				} else if onStack[w] {
					low[f.v] = min(low[f.v], index[w])
				}
				continue
			}
			v, height := f.v, f.height
			work, pending = work[:len(work)-1], pending[:f.first]
			if len(work) > 0 {
				p := work[len(work)-1].v
				low[p] = min(low[p], low[v])
			}
			if low[v] != index[v] {
				continue
			}
			members := slices.Clone(stack[height:])
			stack = stack[:height]
			for _, m := range members {
				onStack[m] = false
			}
			slices.Sort(members)
			emit(members)
		}
	}
}
