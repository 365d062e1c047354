package cdcl

import (
	"context"
	"slices"
)

// A Prover refutes a formula that consists mostly of gate definitions, with the help of lemmas. It gives
// its solver a gate only when a lemma depends on it (gates_load.go), and derives each lemma from
// the gates near it. Each simplification is a step of the proof, which therefore refutes the original clauses.
type Prover struct {
	solver  *Solver
	clauses [][]int
	nodes   []node           // by variable
	partial map[uint32][]int // by variable: the binary clauses of a definition whose long clause is a tautology
	goals   []int            // the clauses that define nothing, apart from the constraints
	base    []Literal        // the variables of the constraints

	loader
	windowed []uint32 // by variable: the number of the last window that has it
	windows  uint32
	listed   []Literal // the variables of that window
}

// The first window of a lemma has its nearVariables nearest variables, and a budget of nearBudget. Both grow with
// each further window. Most lemmas follow from the first, and opening a window costs as much as such a proof.
const (
	nearVariables = 400
	nearBudget    = 300_000
	windowGrowth  = 5
	budgetGrowth  = 4
)

// NewProver returns a prover for DIMACS clauses, in none of which a literal occurs twice. A gate is a
// clause (¬g, l₁ … lₙ) that follows the clauses (¬lᵢ, g). Lemmas are derived from the gates and from the
// first constraints clauses.
func NewProver(variables int, clauses [][]int, constraints int) *Prover {
	s := NewProving()
	for range variables {
		s.NewVar()
	}
	s.proof.reserve(len(s.vars))
	p := &Prover{
		solver: s, clauses: clauses, nodes: make([]node, len(s.vars)), windowed: make([]uint32, len(s.vars)),
		partial: map[uint32][]int{}, twins: map[uint64]uint32{},
	}
	for _, i := range p.findGates(constraints) {
		switch c := clauses[i]; {
		case i < constraints:
			p.add(c)
		case len(c) == 2 && p.isUndefined(variableOf(c[1])):
			p.partial[variableOf(c[1])] = append(p.partial[variableOf(c[1])], i)
		default:
			p.goals = append(p.goals, i)
		}
	}
	for v, n := range p.nodes {
		if n.age != 0 && n.equal == 0 {
			p.base = append(p.base, Literal(v))
		}
	}
	return p
}

func literalOf(dimacs int) lit     { return internal(Literal(dimacs)) }
func variableOf(dimacs int) uint32 { return literalOf(dimacs) >> 1 }

func (p *Prover) isUndefined(v uint32) bool { return p.nodes[v].definition == 0 && p.nodes[v].age == 0 }

// findGates records the definitions, and returns the indexes of the other clauses.
func (p *Prover) findGates(constraints int) (others []int) {
	for i, c := range p.clauses {
		inputs := len(c) - 1
		isUnitConstraint := inputs == 0 && i < constraints
		unclaimed := inputs == 0 || (0 < inputs && inputs <= len(others) && others[len(others)-inputs] == i-inputs)
		if unclaimed && !isUnitConstraint && p.isUndefined(variableOf(c[0])) && defines(p.clauses[i-inputs:i], c) {
			p.nodes[variableOf(c[0])].definition = int32(i + 1)
			others = others[:len(others)-inputs]
		} else {
			others = append(others, i)
		}
	}
	return others
}

// defines reports whether the binary clauses are the converse of the long one.
func defines(binaries [][]int, long []int) bool {
	for i, b := range binaries {
		if len(b) != 2 || b[0] != -long[1+i] || b[1] != -long[0] {
			return false
		}
	}
	return true
}

// Derive tries to prove a clause of one or two literals, from ever more of the gates that it depends on, each time
// within the budget. It skips a clause that it cannot prove. The error is the context's.
func (p *Prover) Derive(ctx context.Context, budget int64, lemma []Literal) error {
	if err := context.Cause(ctx); err != nil {
		return err
	}
	s := p.solver
	for _, l := range lemma {
		p.load(internal(l) >> 1)
	}
	s.settle()
	var lits []lit
	for _, l := range lemma {
		lits = append(lits, p.find(internal(l)))
	}
	lits, satisfied := p.simplify(lits)
	if satisfied || s.refuted || len(lits) == 0 {
		return nil
	}
	proved := len(lits) == 2 && s.proof.lemmaOf(lits[0], lits[1]) != 0
	limit, allowed := nearVariables, int64(nearBudget)
	for whole := false; !proved && !whole; limit, allowed = limit*windowGrowth, allowed*budgetGrowth {
		if whole = p.listWindow(lits, limit); whole || allowed > budget {
			allowed = budget
		}
		var err error
		if proved, err = s.deriveWithin(ctx, allowed, lits, p.listed); err != nil {
			return err
		}
		if s.refuted || slices.ContainsFunc(lits, func(l lit) bool { return s.value[l] > 0 }) {
			return nil
		}
	}
	if proved && len(lits) == 2 {
		p.mergeIfEquivalent(lits[0], lits[1])
	}
	return nil
}

// listWindow lists about limit unfixed variables that the literals depend on, the nearest first. If those
// are all, it adds the variables of the constraints, and reports true.
func (p *Prover) listWindow(lits []lit, limit int) (whole bool) {
	p.windows++
	list, value, windowed, number := p.listed[:0], p.solver.value, p.windowed, p.windows
	visit := func(l lit) {
		if v := l >> 1; windowed[v] != number && value[l] == 0 {
			windowed[v], list = number, append(list, Literal(v))
		}
	}
	for _, l := range lits {
		visit(l)
	}
	expanded := 0
	for ; expanded < len(list) && len(list) <= limit; expanded++ {
		n := &p.nodes[list[expanded]]
		if n.equal != 0 {
			visit(n.equal)
		}
		for _, l := range p.inputsOf(n) {
			visit(l)
		}
	}
	if whole = expanded == len(list); whole {
		for _, v := range p.base {
			visit(internal(v))
		}
	}
	p.listed = list
	return whole
}

// Solve reports whether the whole formula is satisfiable. The error is the context's.
func (p *Prover) Solve(ctx context.Context) (bool, error) {
	s := p.solver
	s.settle()
	for _, i := range p.goals {
		p.add(p.clauses[i])
	}
	s.restoreOrder()
	if sat, err := s.Solve(ctx, Unlimited); !sat {
		return false, err
	}
	// The gates that no goal reads can still be unsatisfiable, if they are recursive.
	s.settle()
	for v := 1; v < len(p.nodes); v++ {
		p.load(uint32(v))
	}
	return s.Solve(ctx, Unlimited)
}

// Holds returns the value of a literal in the model that Solve found.
func (p *Prover) Holds(l Literal) bool { return p.solver.value[p.find(internal(l))] > 0 }

// Proof is [Solver.Proof].
func (p *Prover) Proof() (steps, hints string) { return p.solver.Proof() }
