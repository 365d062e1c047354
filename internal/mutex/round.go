package mutex

import (
	"context"

	"molly/circuit"
)

// Round describes the source circuit when the facts of a round are complete.
type Round struct {
	Time    int
	Nodes   int           // the size of the circuit
	State   []circuit.Lit // the facts; their exclusions become lemmas
	Pending []circuit.Lit // other functions that later rounds use, such as messages in flight
}

// EndRound reads a round and shrinks the window to what later rounds use.
// The error is the context's.
func (r *Reducer) EndRound(ctx context.Context, round Round) error {
	if err := r.Read(ctx, round.Nodes); err != nil {
		return err
	}
	for n := r.sourceLen; n < round.Nodes; n++ {
		if r.Oldest(r.Images[n]).Node() == 0 {
			r.constants, r.paidAt = r.constants+1, r.work
		}
	}
	r.sourceLen = round.Nodes
	marked := make([]bool, len(r.nodes))
	mark := func(lits []circuit.Lit) {
		for _, l := range lits {
			if i, ok := r.index(r.Image(r.source, l)); ok {
				marked[i>>1] = true
			}
		}
	}
	mark(round.State)
	r.recordLemmas(marked)
	mark(round.Pending)
	for slot, node := range r.nodes {
		f, isVariable := r.Reduced.Fault(node)
		recent := r.thorough() && node.Node() >= r.reducedLen && r.Oldest(node) == node
		marked[slot] = marked[slot] || recent || isVariable && max(f.Time, f.Until) >= round.Time
	}
	r.reducedLen = r.Reduced.Len()
	r.retain(marked)
	r.retained = len(r.nodes)
	return nil
}

// thorough reports whether to keep the previous round in the window and to probe twice. That costs
// 2.5 times as much, and pays if the window is small or many nodes are impossible.
func (r *Reducer) thorough() bool {
	const smallWindow = 400
	return len(r.nodes) < smallWindow || 8*r.constants > r.sourceLen && r.retained < maxSlots/2
}

// Pays reports whether the constants found so far justify the work, and the latest one is not
// long ago.
func (r *Reducer) Pays() bool {
	const advance, perConstant = 10_000, 1000 // blocks of the matrix
	return r.work <= advance+perConstant*r.constants && r.work <= r.paidAt+max(r.paidAt, advance/2)
}

// maxLemmas bounds the lemmas of one literal. A literal with more, such as one value of a wide
// counter, gets none, because their number would be quadratic.
const maxLemmas = 128

// recordLemmas adds the transitive reduction of the implications among the marked slots.
func (r *Reducer) recordLemmas(marked []bool) {
	among, direct := make(bitset, r.excludes.words), make(bitset, r.excludes.words)
	for slot, is := range marked {
		if is {
			among.set(int32(2 * slot))
			among.set(int32(2*slot + 1))
		}
	}
	for i := range among.each {
		copy(direct, r.excludes.row(i))
		direct.intersect(among)
		direct[i>>6] &^= 3 << (i & 62)
		steps := 0
		for j := range direct.each {
			if steps > maxLemmas {
				clear(direct)
				break
			}
			if direct.has(j) { // i implies not j, and so excludes what not j excludes
				for k, bits := range r.excludes.row(j ^ 1) {
					direct[k] &^= bits
				}
				direct.set(j)
				steps++
			}
		}
		for j := range direct.each {
			if j < i {
				r.Exclusions = append(r.Exclusions, [2]circuit.Lit{r.literal(i), r.literal(j)})
			}
		}
	}
}
