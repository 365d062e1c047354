package explicit

import (
	"math/bits"
	"slices"

	"molly/eval/circuit"
	"molly/internal/proof/search/ic3"
)

// lanes is the number of states that an evaluator loads at once.
const lanes = 64

// evaluator computes literals of a system as functions of the inputs, for given states.
//
// A three-valued simulation, with one state in each bit of a word, first finds the gates that the
// state alone decides. Only the few others are evaluated for each state.
//
// Its nodes are the constant, the given latches, the inputs and the two-input gates, in that order.
type evaluator struct {
	diagram
	outputs               []circuit.Lit // the literals to compute, in terms of the evaluator's nodes
	firstInput, firstGate int
	gates                 [][2]circuit.Lit

	forced []uint64 // by literal: the lanes in which it holds whatever the inputs are
	lane   uint64   // the bit of the selected state
	visit  uint32   // counts the selections
	memo   []memo   // by node
	// The inputs that matter in the selected state become variables in the order of their first use. That
	// keeps related inputs together, and lets states share functions although their inputs differ.
	inputs []int // by variable

	// If the first outputs are the next values of the latches, these hold a state for each lane: the
	// latches that become true whatever the inputs are, and those that the simulation does not decide.
	certain, undecided []uint64
}

// memo is the function of a node in the state of one selection.
type memo struct {
	visit uint32
	value function
}

// newEvaluator compiles outputs as functions of the given latches. It takes all others to be false.
func newEvaluator(s *ic3.System, latches []int, outputs []circuit.Lit) *evaluator {
	e := &evaluator{firstInput: 1 + len(latches), firstGate: 1 + len(latches) + len(s.Inputs)}
	images := make([]circuit.Lit, s.Circuit.Len())
	for _, latch := range s.Latches {
		images[latch.Lit.Node()] = circuit.False
	}
	for i, latch := range latches {
		images[s.Latches[latch].Lit.Node()] = circuit.Lit(2 * (1 + i))
	}
	for i, in := range s.Inputs {
		images[in.Lit.Node()] = circuit.Lit(2 * (e.firstInput + i))
	}
	var conjoin func(...circuit.Lit) circuit.Lit
	conjoin = func(lits ...circuit.Lit) circuit.Lit {
		if half := len(lits) / 2; half > 0 { // a balanced tree has short paths to its undecided leaves
			gate := [2]circuit.Lit{conjoin(lits[:half]...), conjoin(lits[half:]...)}
			e.gates = append(e.gates, gate)
			return circuit.Lit(2 * (e.firstGate + len(e.gates) - 1))
		}
		l := lits[0]
		if l.Node() != 0 && images[l.Node()] == 0 {
			images[l.Node()] = conjoin(s.Circuit.Children(l)...)
		}
		return images[l.Node()] ^ l&1
	}
	for _, l := range outputs {
		e.outputs = append(e.outputs, conjoin(l))
	}
	e.memo = make([]memo, e.firstGate+len(e.gates))
	e.forced = make([]uint64, 2*len(e.memo))
	e.steps = 4 * len(e.memo)
	e.reset()
	return e
}

// load simulates up to 64 states, each given as the set of its true latches.
func (e *evaluator) load(count int, stateAt func(lane int) state) {
	forced := e.forced
	clear(forced[:2*e.firstInput])
	forced[circuit.True] = ^uint64(0)
	for lane := range count {
		for i, word := range stateAt(lane) {
			for ; word != 0; word &= word - 1 {
				forced[2*(1+64*i+bits.TrailingZeros64(word))] |= 1 << lane
			}
		}
	}
	for node := 1; node < e.firstInput; node++ {
		forced[2*node+1] = ^forced[2*node]
	}
	results := forced[2*e.firstGate:]
	for i, g := range e.gates {
		results[2*i] = forced[g[0]] & forced[g[1]]
		results[2*i+1] = forced[g[0]^1] | forced[g[1]^1]
	}
	e.steps += len(e.memo) / 4
	if e.certain != nil {
		e.transpose()
	}
}

// transpose fills certain and undecided. Most latches are false in most states, so it skips those.
func (e *evaluator) transpose() {
	width := len(e.certain) / lanes
	scatter := func(to []uint64, latch int, holds uint64) {
		for ; holds != 0; holds &= holds - 1 {
			state(to[bits.TrailingZeros64(holds)*width:]).flip(latch)
		}
	}
	clear(e.certain)
	clear(e.undecided)
	for latch, next := range e.outputs[:e.firstInput-1] {
		scatter(e.certain, latch, e.forced[next])
		scatter(e.undecided, latch, ^(e.forced[next] | e.forced[next^1]))
	}
}

// decided returns the parts of certain and undecided for the selected state.
func (e *evaluator) decided() (certain, undecided state) {
	width := len(e.certain) / lanes
	first := width * bits.TrailingZeros64(e.lane)
	return e.certain[first:][:width], e.undecided[first:][:width]
}

// choose selects one of the loaded states. It invalidates all functions.
func (e *evaluator) choose(lane int) {
	e.lane = 1 << lane
	e.visit++
	e.inputs = e.inputs[:0]
	if len(e.nodes) > maxDecisions/2 {
		e.reset()
	}
}

// chooseOnly loads and selects one state.
func (e *evaluator) chooseOnly(x state) {
	e.load(1, func(int) state { return x })
	e.choose(0)
}

// value returns the function of a literal in the selected state.
func (e *evaluator) value(l circuit.Lit) function {
	if e.forced[l]&e.lane != 0 {
		return always
	}
	if e.forced[l^1]&e.lane != 0 {
		return never
	}
	m := &e.memo[l.Node()]
	switch {
	case m.visit == e.visit:
	case l.Node() < e.firstGate:
		m.value = e.variable(len(e.inputs))
		e.inputs = append(e.inputs, l.Node()-e.firstInput)
	default:
		g := e.gates[l.Node()-e.firstGate]
		m.value = e.and(e.value(g[0]), e.value(g[1]))
	}
	m.visit = e.visit
	return m.value ^ function(l&1)
}

// step returns inputs that satisfy a function, as a step of a trace.
func (e *evaluator) step(f function) (inputs []int) {
	for _, variable := range e.satisfy(f) {
		inputs = append(inputs, e.inputs[variable])
	}
	slices.Sort(inputs)
	return inputs
}
