// Package mutex simplifies a growing circuit by propagating mutual exclusions, as planning graphs
// do (Blum and Furst, 1997).
//
// For the nodes of the current round it keeps a bit matrix of the pairs of literals that no
// admissible scenario makes true together. An AND excludes whatever one child excludes; an OR
// excludes what all its children exclude; unit propagation adds more. Invariants such as "one term
// per node" thus pass from round to round without search. They expose constant and equivalent
// nodes, and serve the SAT solver as lemmas.
package mutex

import (
	"cmp"
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
)

// effort limits the parts of the work that are quadratic.
type effort struct {
	maxSlots int // the circuit nodes that are tracked at once
	// A literal with more than maxLemmas lemmas, such as one value of a wide counter, gets none.
	maxLemmas int
}

// The effort is high once a SAT solver has found a constant. Its queries then cost more than the matrix.
var (
	usualEffort = effort{maxSlots: 10240, maxLemmas: 128}
	highEffort  = effort{maxSlots: 16384, maxLemmas: 512}
)

const (
	stepsPerWork = 40  // converts window.steps to the unit of package meter
	nodeSteps    = 800 // of simplifying a node, without its rows of the matrix
)

// charge reports the steps so far to the meter, and returns the context's error.
func (r *Reducer) charge(ctx context.Context) error {
	if r.steps < 1<<18 {
		return nil
	}
	meter.Charge(ctx, meter.Work(r.steps/stepsPerWork))
	r.steps = 0
	return context.Cause(ctx)
}

// Reducer maintains a simplified copy of a circuit as the circuit grows.
type Reducer struct {
	*circuit.Reduction
	window
	effort
	source *circuit.Circuit
	spec   failure.Spec
	faults map[subject][]circuit.Lit // the variables that can constrain each other

	constants             int    // constant nodes found in complete rounds
	lastFoundAt           int    // the value of work when the latest constant was found
	sourceLen, reducedLen int    // circuit sizes at the end of the last round
	whenTrue, whenFalse   bitset // scratch space for Reducer.and
}

// New attaches an empty simplified copy to c. Read and EndRound fill it.
func New(c *circuit.Circuit, spec failure.Spec) *Reducer {
	r := &Reducer{
		Reduction: c.Reduce(), effort: usualEffort, source: c, spec: spec,
		faults: map[subject][]circuit.Lit{},
	}
	r.declare()
	r.reducedLen = r.Reduced.Len()
	return r
}

// merge records that two literals of the reduced circuit are equivalent.
func (r *Reducer) merge(a, b circuit.Lit) {
	a = r.Oldest(a)
	b = r.Oldest(b)
	if a == b {
		return
	}
	r.Merge(a, b)
	if b.Node() == 0 {
		r.falsify(a ^ b.Not())
	}
}

// falsify records that l is always false and propagates that to its children, so that the
// consequences remain known after l's gate is no longer tracked.
func (r *Reducer) falsify(l circuit.Lit) {
	if i, ok := r.index(l); ok {
		r.impossible.set(i)
	}
	switch children := r.Reduced.Children(l); {
	case l.Negated():
		for _, c := range children {
			r.merge(c, circuit.True)
		}
	case len(children) == 2:
		i, first := r.index(r.Oldest(children[0]))
		j, second := r.index(r.Oldest(children[1]))
		if first && second {
			r.learn(i, j)
		}
	}
}

// Refute records that a literal of the source is false in every admissible scenario.
func (r *Reducer) Refute(l circuit.Lit) {
	if image := r.Image(r.source, l); image != circuit.False {
		r.effort = highEffort
		r.merge(image, circuit.False)
	}
}

// Read simplifies the first n nodes of the circuit. After an error the reducer is unusable.
func (r *Reducer) Read(ctx context.Context, n int) error {
	first := len(r.Images)
	if n <= first {
		return nil
	}
	if err := context.Cause(ctx); err != nil {
		return err
	}
	// Failed-literal probing costs the same for 1 node as for 32, so it is delayed until a gate needs
	// its result. Nodes are read in order of depth, because those of one depth are independent.
	depth, order := make([]int32, n-first), make([]int, n-first)
	for i := range order {
		order[i] = i
		for _, c := range r.source.Children(circuit.Lit(2 * (first + i))) {
			if c.Node() >= first {
				depth[i] = max(depth[i], depth[c.Node()-first]+1)
			}
		}
	}
	slices.SortFunc(order, func(i, j int) int { return cmp.Or(int(depth[i]-depth[j]), i-j) })
	r.Images = append(r.Images, make([]circuit.Lit, n-first)...)
	var children []circuit.Lit
	for k, i := range order {
		node := circuit.Lit(2 * (first + i))
		if f, ok := r.source.Fault(node); ok {
			r.Images[first+i] = r.variable(f)
		} else {
			children = children[:0]
			for _, c := range r.source.Children(node) {
				children = append(children, r.Image(r.source, c))
			}
			if slices.ContainsFunc(children, r.unprobed) {
				r.settle()
			}
			r.steps += (2*len(children) + 4) * r.excludes.words
			r.Images[first+i] = r.and(r.joinCases(children))
		}
		if (k+1 == len(order) && r.thorough()) || len(r.nodes)/32 > r.probed/32 {
			r.settle()
		}
		r.steps += nodeSteps
		if err := r.charge(ctx); err != nil {
			return err
		}
	}
	return nil
}

// and returns the simplest known form of a conjunction.
func (r *Reducer) and(lits []circuit.Lit) circuit.Lit {
	for i, l := range lits {
		lits[i] = r.Oldest(l)
	}
	slices.Sort(lits)
	lits = slices.Compact(lits)
	if lits[0] == circuit.True {
		lits = lits[1:]
	}
	if len(lits) < 2 || lits[0] == circuit.False {
		return r.Reduced.And(lits...)
	}
	children := make([]int32, 0, 16)
	for _, l := range lits {
		if _, ok := r.index(l); !ok && len(r.nodes) >= r.maxSlots {
			return r.Reduced.And(lits...)
		}
		children = append(children, r.enter(l))
	}
	r.whenTrue = append(r.whenTrue[:0], r.impossible...)
	r.whenFalse = append(r.whenFalse[:0], r.excludes.row(children[0]^1)...)
	for _, c := range children {
		if r.whenTrue.has(c) {
			return circuit.False
		}
		r.whenTrue.union(r.excludes.row(c))
		r.whenFalse.intersect(r.excludes.row(c ^ 1))
	}
	if l, ok := r.equivalent(r.whenTrue, r.whenFalse); ok {
		if l == circuit.False && len(children) == 2 {
			r.learn(children[0], children[1])
		}
		return l
	}
	for i, c := range slices.Backward(children) {

		without := r.excludes.row(c ^ 1)
		if slices.ContainsFunc(children, func(d int32) bool { return d != c && without.has(d) }) {
			children, lits = slices.Delete(children, i, i+1), slices.Delete(lits, i, i+1)
		}
	}
	l := r.Oldest(r.Reduced.And(lits...))
	if _, known := r.index(l); !known && l.Node() > 0 && len(r.nodes) < r.maxSlots {
		i := r.enter(l)
		r.excludes.row(i)[:len(r.whenTrue)].union(r.whenTrue)
		r.excludes.row(i ^ 1)[:len(r.whenFalse)].union(r.whenFalse)
		r.define(i, children)
	}
	return l
}

// equivalent returns a constant or the oldest literal that equals a function, given the literals
// that the function excludes when it is true and when it is false.
func (r *Reducer) equivalent(whenTrue, whenFalse bitset) (circuit.Lit, bool) {
	if _, ok := whenTrue.opposite(whenTrue); ok {
		return circuit.False, true
	}
	if _, ok := whenFalse.opposite(whenFalse); ok {
		return circuit.True, true
	}
	i, ok := whenFalse.opposite(whenTrue)
	return r.literal(i), ok
}

// settle probes the newly tracked nodes, and merges those that equal a constant or an older node.
func (r *Reducer) settle() {
	for from := 2 * r.probed; from < 2*len(r.nodes); from = from&^63 + 64 {
		to := min(from&^63+64, 2*len(r.nodes))
		if r.probe(from, to, r.thorough()) {
			r.probe(from, to, false)
		}
	}
	for ; r.probed < len(r.nodes); r.probed++ {
		r.steps += 4 * r.excludes.words
		i := int32(2 * r.probed)
		l, _ := r.equivalent(r.excludes.row(i), r.excludes.row(i+1)) // at worst the node itself
		r.merge(r.literal(i), l)
	}
}
