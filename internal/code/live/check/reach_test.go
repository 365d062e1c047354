package check

import (
	"maps"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/history"
)

// reachable searches from one state.
func reachable(out [][]edge, start int, model Isolation) map[int]bool {
	seen := map[int]bool{}
	for queue := []int{start}; len(queue) > 0; queue = queue[1:] {
		for _, e := range out[queue[0]/2] {
			if next, ok := follow(queue[0], e, model); ok && !seen[next] {
				seen[next] = true
				queue = append(queue, next)
			}
		}
	}
	return seen
}

// randomChecker has keys for several batches. Its edges follow an order that is not that of the history.
func randomChecker(r *rand.Rand) (c *txnChecker, addEdges func(int)) {
	const n = 150
	c = &txnChecker{graph: graph{make([]history.Operation, n), make([][]edge, n)}}
	order := r.Perm(n)
	for accesses := 0; accesses < 3*batchSize; {
		k := &keyHistory{written: map[int][]int{}}
		for range r.IntN(8) {
			k.written[order[(accesses/20+r.IntN(20))%n]] = nil
			k.reads = append(k.reads, txnRead{txn: order[(accesses/20+r.IntN(20))%n]})
			accesses += 2
		}
		c.keys = append(c.keys, k)
	}
	return c, func(edges int) {
		for range edges {
			from := r.IntN(n)
			c.add(order[from], order[min(from+r.IntN(20), n-1)], dependency(r.IntN(len(dependencies))))
		}
	}
}

// closureOf lists the answers for all pairs of states that access a key.
func closureOf(k *keyHistory, model Isolation, reaches func(from, to int) bool) (answers []bool) {
	txns := slices.Sorted(maps.Keys(k.written))
	for _, read := range k.reads {
		txns = append(txns, read.txn)
	}
	var states []int
	for _, t := range txns {
		states = append(states, 2*t)
		if model == SnapshotIsolation {
			states = append(states, 2*t+1)
		}
	}
	for _, from := range states {
		for _, to := range states {
			answers = append(answers, reaches(from, to))
		}
	}
	return answers
}

func TestReachabilityAgreesWithSearch(t *testing.T) {
	for seed := range uint64(10) {
		r, model := rand.New(rand.NewPCG(seed, 0)), []Isolation{SnapshotIsolation, StrictSerializable}[seed%2]
		c, addEdges := randomChecker(r)
		latest := map[*keyHistory][]bool{}
		for _, edges := range []int{r.IntN(500), 1, 1, 30} {
			addEdges(edges)
			for k, reaches := range c.reachability(model) {
				latest[k] = closureOf(k, model, reaches)
			}
			var want []map[int]bool
			for state := range 2 * len(c.ops) {
				want = append(want, reachable(c.out, state, model))
			}
			for i, k := range c.keys {
				if !slices.Equal(latest[k], closureOf(k, model, func(from, to int) bool { return want[from][to] })) {
					t.Fatalf("seed %d: key %d has a wrong closure", seed, i)
				}
			}
		}
	}
}
