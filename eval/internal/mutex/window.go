package mutex

import (
	"math/bits"
	"slices"

	"molly/eval/circuit"
)

// window tracks the recent nodes of a circuit, each in a slot, and their mutually exclusive literals.
type window struct {
	excludes   matrix // symmetric after probe
	impossible bitset
	nodes      []circuit.Lit // by slot
	slots      []int32       // by node: its slot plus one, or 0
	gates      []gate        // children first
	children   []int32
	probed     int // number of slots whose exclusions are complete

	retained int // number of slots in use at the start of the round
	work     int // blocks of the matrix probed so far
	steps    int // operations on words of the matrix that the meter has not seen yet

	falsified, before []uint64 // scratch space for probe
	touched           []int32
}

// gate records that the literal at index output is the AND of window.children[from:to].
type gate struct{ output, from, to int32 }

// index returns a literal's row in the exclusion matrix, or false if its node is not tracked.
func (w *window) index(l circuit.Lit) (int32, bool) {
	if l.Node() >= len(w.slots) || w.slots[l.Node()] == 0 {
		return 0, false
	}
	return 2*(w.slots[l.Node()]-1) + int32(l&1), true
}

// unprobed reports whether a literal is tracked, but not all literals that it excludes are known.
func (w *window) unprobed(l circuit.Lit) bool {
	i, ok := w.index(l)
	return ok && int(i>>1) >= w.probed
}

func (w *window) literal(i int32) circuit.Lit { return w.nodes[i>>1] ^ circuit.Lit(i&1) }

// enter returns a literal's row in the exclusion matrix, adding its node if necessary.
func (w *window) enter(l circuit.Lit) int32 {
	if i, ok := w.index(l); ok {
		return i
	}
	i := int32(2 * len(w.nodes))
	if i%64 == 0 {
		w.excludes.grow()
		w.impossible = append(w.impossible, 0)
	}
	for len(w.slots) <= l.Node() {
		w.slots = append(w.slots, 0)
	}
	w.nodes = append(w.nodes, l.Positive())
	w.slots[l.Node()] = int32(len(w.nodes))
	w.exclude(i, i+1)
	return i + int32(l&1)
}

func (w *window) exclude(i, j int32) {
	w.excludes.row(i).set(j)
	w.excludes.row(j).set(i)
}

// learn records that literals i and j are mutually exclusive, as are all that imply them.
func (w *window) learn(i, j int32) {
	if w.excludes.row(i).has(j) {
		return
	}
	implyI, implyJ := w.excludes.row(i^1), w.excludes.row(j^1)
	for k := range implyI.each {
		w.excludes.row(k).union(implyJ)
		w.steps += len(implyJ)
	}
	for k := range implyJ.each {
		w.excludes.row(k).union(implyI)
		w.steps += len(implyI)
	}
}

func (w *window) define(output int32, children []int32) {
	from := int32(len(w.children))
	w.children = append(w.children, children...)
	w.gates = append(w.gates, gate{output, from, int32(len(w.children))})
}

// probe runs bit-parallel failed-literal probing on the literals from..to-1, which share a word. It
// propagates from the literals that each is known to exclude, and stores the results in their rows
// and columns. If transitive is set, their rows also inherit the exclusions of newly implied
// literals, and probe reports whether there were any.
func (w *window) probe(from, to int, transitive bool) (again bool) {
	m := &w.excludes
	w.work += m.words
	w.steps += 256*m.words + 4*len(w.children)
	w.falsified = slices.Grow(w.falsified[:0], 64*m.words)[:64*m.words]
	falsified := w.falsified // by literal: the assumptions under which it is false
	var rows [64]bitset
	for i := from; i < to; i++ {
		rows[i-from] = m.row(int32(i))
	}
	transpose(falsified, rows[:to-from], from&63)
	for i := range w.impossible.each {
		falsified[i] = 1<<(to-from) - 1
		falsified[i] <<= from & 63
	}
	w.before = append(w.before[:0], falsified...)
	w.backward(falsified)
	w.forward(falsified)
	if transitive {
		w.backward(falsified)
		w.forward(falsified)
	}
	w.touched = nonZero(w.touched, falsified)
	w.steps += 8 * len(w.touched) // each is a cache miss
	var failed uint64
	for _, j := range w.touched {
		m.bits[int(j)*m.stride+from/64] |= falsified[j]
		failed |= falsified[j] & falsified[j^1]
	}
	for _, j := range w.touched {
		for word := falsified[j] &^ (w.before[j] | failed); word != 0; word &= word - 1 {
			row := m.row(int32(from&^63 + bits.TrailingZeros64(word)))
			if transitive && !row.has(j) {
				row.union(m.row(j ^ 1))
				w.steps += m.words
				again = true
			}
			w.steps++
			row.set(j)
		}
	}
	for ; failed != 0; failed &= failed - 1 {
		i := int32(from&^63 + bits.TrailingZeros64(failed))
		w.exclude(i, i)
	}
	return again
}

// nonZero lists the indexes of the non-zero words, without a branch that would be mispredicted.
func nonZero(list []int32, words []uint64) []int32 {
	list, n := slices.Grow(list[:0], len(words))[:len(words)], 0
	for i, word := range words {
		list[n] = int32(i)
		n += int((word | -word) >> 63)
	}
	return list[:n]
}

// forward propagates values from children to their gates.
func (w *window) forward(falsified []uint64) {
	for _, g := range w.gates {
		someFalse, allTrue := uint64(0), ^uint64(0)
		for _, c := range w.children[g.from:g.to] {
			someFalse |= falsified[c]
			allTrue &= falsified[c^1]
		}
		falsified[g.output] |= someFalse
		falsified[g.output^1] |= allTrue
	}
}

// backward propagates values from gates to their children.
func (w *window) backward(falsified []uint64) {
	for _, g := range slices.Backward(w.gates) {
		isTrue, isFalse := falsified[g.output^1], falsified[g.output]
		if isTrue|isFalse == 0 {
			continue
		}
		var one, two uint64 // by assumption: at least 1 or 2 children are not known to be true
		children := w.children[g.from:g.to]
		for _, c := range children {
			falsified[c^1] |= isTrue
			two |= one &^ falsified[c^1]
			one |= ^falsified[c^1]
		}
		if last := isFalse &^ two; last != 0 {
			for _, c := range children {
				falsified[c] |= last &^ falsified[c^1]
			}
		}
	}
}

// retain stops tracking the circuit nodes whose slots are not marked. The exclusions of every node
// must already have been computed, because the remaining nodes are not probed again.
func (w *window) retain(marked []bool) {
	old := *w
	w.nodes, w.gates, w.children = nil, nil, nil
	keep := make(bitset, w.excludes.words)
	for slot, node := range old.nodes {
		w.slots[node.Node()] = 0
		if marked[slot] {
			keep.setSlot(slot)
			w.nodes = append(w.nodes, node)
			w.slots[node.Node()] = int32(len(w.nodes))
		}
	}
	w.steps += 8 * len(w.nodes) * w.excludes.words
	w.excludes.restrict(keep)
	w.impossible, w.probed = make(bitset, w.excludes.words), len(w.nodes)
	for was := range old.impossible.each {
		if i, kept := w.index(old.literal(was)); kept {
			w.impossible.set(i)
		}
	}
	for _, g := range old.gates {
		output, whole := w.index(old.literal(g.output))
		children := old.children[g.from:g.to]
		for i := 0; whole && i < len(children); i++ {
			children[i], whole = w.index(old.literal(children[i]))
		}
		if whole {
			w.define(output, children)
		}
	}
}
