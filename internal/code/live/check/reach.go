package check

import (
	"iter"
	"maps"
	"math/bits"
	"slices"
)

// A dag is a snapshot of the edges that follow takes. Its vertices are states, numbered in postorder,
// so each edge leads to a lower number.
type dag struct {
	vertex []int // by state; -1 if the model does not use the state
	next   [][]int32
	states int // per transaction
}

// dag returns the graph under a model, which must forbid none of its cycles.
func (g *graph) dag(model Isolation) *dag {
	d := &dag{vertex: slices.Repeat([]int{-1}, 2*len(g.ops)), states: 1}
	if model == SnapshotIsolation {
		d.states = 2
	}
	var visit func(state int) int
	visit = func(state int) int {
		if d.vertex[state] >= 0 {
			return d.vertex[state]
		}
		successors := make([]int32, 0, len(g.out[state/2]))
		for _, e := range g.out[state/2] {
			if next, ok := follow(state, e, model); ok {
				successors = append(successors, int32(visit(next)))
			}
		}
		d.vertex[state] = len(d.next)
		d.next = append(d.next, successors)
		return d.vertex[state]
	}
	// Starting from the end keeps transactions that are close in time close in number.
	for t := range slices.Backward(g.ops) {
		for i := range d.states {
			visit(2*t + i)
		}
	}
	return d
}

// among returns the transitive closure between the states of some transactions, and its size.
func (d *dag) among(txns []int) (reaches func(from, to int) bool, pairs int) {
	var targets []int
	for _, t := range txns {
		targets = append(targets, d.vertex[2*t:][:d.states]...)
	}
	if len(targets) == 0 {
		return nil, 0
	}
	slices.Sort(targets)
	targets = slices.Compact(targets)
	// A path between two targets stays within their range.
	low, size := targets[0], targets[len(targets)-1]-targets[0]+1
	words := (len(targets) + 63) / 64
	bit := make([]uint, size)
	sets := make([][]uint64, size) // of the targets that each vertex is or reaches; nil if there is none
	for i, v := range targets {
		bit[v-low], sets[v-low] = uint(i), make([]uint64, words)
		sets[v-low][i/64] = 1 << (i % 64)
	}
	for v, successors := range d.next[low:][:size] {
		for _, next := range successors {
			if int(next) < low || sets[int(next)-low] == nil {
				continue
			}
			if sets[v] == nil {
				sets[v] = make([]uint64, words)
			}
			for i, word := range sets[int(next)-low] {
				sets[v][i] |= word
			}
		}
	}
	for _, v := range targets {
		for _, word := range sets[v-low] {
			pairs += bits.OnesCount64(word)
		}
	}
	return func(from, to int) bool {
		i := bit[d.vertex[to]-low]
		return from != to && sets[d.vertex[from]-low][i/64]&(1<<(i%64)) != 0
	}, pairs
}

// batchSize is the number of accesses whose keys share a closure.
const batchSize = 1024

// reachability yields each key with the transitive closure of follow between the transactions that
// access it. The closure of the whole graph would be quadratic in the length of the history. Edges that
// the caller adds meanwhile do not count. It may skip a key whose closure is the same as in the last
// call, which must have had the same model.
func (c *txnChecker) reachability(model Isolation) iter.Seq2[*keyHistory, func(from, to int) bool] {
	return func(yield func(*keyHistory, func(from, to int) bool) bool) {
		d := c.dag(model)
		var batch []*keyHistory
		var txns []int
		for i, k := range c.keys {
			batch = append(batch, k)
			txns = slices.AppendSeq(txns, maps.Keys(k.written))
			for _, r := range k.reads {
				txns = append(txns, r.txn)
			}
			if len(txns) < batchSize && i < len(c.keys)-1 {
				continue
			}
			reaches, pairs := d.among(txns)
			for _, k := range batch {
				if k.pairs == pairs { // a closure only grows
					continue
				}
				k.pairs = pairs
				if !yield(k, reaches) {
					return
				}
			}
			batch, txns = nil, nil
		}
	}
}
