package mutex

import (
	"context"
	"math/bits"

	"molly/eval/circuit"
)

// Round describes the source circuit when the facts of a round are complete.
type Round struct {
	Time    int
	Nodes   int           // the size of the circuit
	State   []circuit.Lit // the literals of the facts; their mutual exclusions become SAT lemmas
	Pending []circuit.Lit // other functions that later rounds use, such as messages in flight
}

// EndRound simplifies a round's nodes, and stops tracking those that later rounds do not use. The
// error is the context's.
func (r *Reducer) EndRound(ctx context.Context, round Round) error {
	if err := r.Read(ctx, round.Nodes); err != nil {
		return err
	}
	r.settle()
	for n := r.sourceLen; n < round.Nodes; n++ {
		if r.Oldest(r.Images[n]).Node() == 0 {
			r.constants, r.lastFoundAt = r.constants+1, r.work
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
	if err := r.recordLemmas(ctx, marked); err != nil {
		return err
	}
	mark(round.Pending)
	for slot, node := range r.nodes {
		f, isVariable := r.Reduced.Fault(node)
		recent := r.thorough() && node.Node() >= r.reducedLen && r.Oldest(node) == node
		marked[slot] = marked[slot] || recent || (isVariable && max(f.Time, f.Until) >= round.Time)
	}
	r.reducedLen = r.Reduced.Len()
	r.retain(marked)
	r.retained = len(r.nodes)
	return r.charge(ctx)
}

// thorough reports whether to keep tracking the previous round's nodes and to probe twice. That
// costs 2.5 times as much, and pays off if few nodes are tracked or many are constant.
func (r *Reducer) thorough() bool {
	const smallWindow = 400
	return len(r.nodes) < smallWindow || (r.manyConstants() && r.retained < r.maxSlots/2)
}

func (r *Reducer) manyConstants() bool { return 8*r.constants > r.sourceLen }

// Pays reports whether enough constants have been found, recently enough, to justify the work.
func (r *Reducer) Pays() bool {
	const advance, perConstant = 10_000, 1000 // in 64 × 64 blocks of the matrix
	return r.work <= advance+perConstant*r.constants && r.work <= r.lastFoundAt+max(r.lastFoundAt, advance/2)
}

// Swamped reports whether the unread nodes alone exceed the number that can be tracked, and too few
// of the earlier nodes were constant to justify that work.
func (r *Reducer) Swamped() bool {
	return !r.manyConstants() && r.source.Len()-len(r.Images) > r.maxSlots
}

// recordLemmas exports the transitive reduction of the implications among the marked nodes.
func (r *Reducer) recordLemmas(ctx context.Context, marked []bool) error {
	among, direct := make(bitset, r.excludes.words), make(bitset, r.excludes.words)
	for slot, is := range marked {
		if is {
			among.setSlot(slot)
		}
	}
	var words []int // the indexes at which direct can be non-zero
	for i := range among.each {
		r.steps += 4 * len(direct)
		if err := r.charge(ctx); err != nil {
			return err
		}
		words = words[:0]
		for k, word := range r.excludes.row(i) {
			direct[k] = word & among[k]
			if direct[k] != 0 {
				words = append(words, k)
			}
		}
		direct[i>>6] &^= 3 << (i & 62)
		if !r.dropImplied(direct, words) {
			continue
		}
		for j := range direct.each {
			if j < i {
				r.Exclusions = append(r.Exclusions, [2]circuit.Lit{r.literal(i), r.literal(j)})
			}
		}
	}
	return nil
}

// dropImplied removes from a set of excluded literals those that imply another one. The set is zero
// outside the given words. It reports false if it gives up after maxLemmas.
func (r *Reducer) dropImplied(set bitset, words []int) bool {
	steps := 0
	for _, k := range words {
		for rest := set[k]; rest != 0; rest &= (rest - 1) & set[k] {
			steps++
			r.steps += 2 * len(words)
			if steps > r.maxLemmas {
				return false
			}
			j := int32(64*k + bits.TrailingZeros64(rest))
			implying := r.excludes.row(j ^ 1)
			for _, w := range words {
				set[w] &^= implying[w]
			}
			set.set(j)
		}
	}
	return true
}
