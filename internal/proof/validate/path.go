package validate

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/base/meter"
)

// path unrolls a sequential circuit from the state in which all latches are false. It knows nothing about the
// meaning of the inputs or the state, so it shares no assumption with a translation.
//
// The clauses of a step fix most of its gates. Those become constants, and only the others reach the solver.
type path struct {
	circuit *circuit.Circuit
	latches []circuit.Lit
	solver  *cdcl.Solver
	always  cdcl.Literal   // the constant true
	state   []cdcl.Literal // by latch
	values  []cdcl.Literal // by node of the circuit, in the current step; 0 until it is needed
	work    meter.Work     // in quarters of a unit; not yet charged

	open, implied []cdcl.Literal // buffers for the latest gate
}

// clauseWork is the work of a clause of the solver, relative to that of reading a gate's input.
const clauseWork = 16

func newPath(c *circuit.Circuit, latches []circuit.Lit) *path {
	p := &path{circuit: c, latches: latches, solver: cdcl.New(), values: make([]cdcl.Literal, c.Len())}
	p.always = p.solver.NewVar()
	p.solver.Add(p.always)
	p.state = slices.Repeat([]cdcl.Literal{-p.always}, len(latches))
	return p
}

// step appends a step that satisfies some clauses. next has the next value of each latch.
func (p *path) step(ctx context.Context, next []circuit.Lit, clauses [][]circuit.Lit) {
	clear(p.values)
	p.values[circuit.True.Node()] = signed(circuit.True, p.always)
	for i, l := range p.latches {
		p.values[l.Node()] = p.state[i]
	}
	// All unit clauses are assumed before any gate is encoded, so that each gate sees them as constants.
	var assumed []circuit.Lit
	for _, clause := range clauses {
		if l := clause[0]; len(clause) == 1 {
			if known := p.values[l.Node()]; known == 0 {
				assumed = append(assumed, l)
			} else {
				p.require(signed(l, known))
			}
			p.values[l.Node()] = signed(l, p.always)
		}
	}
	for _, l := range assumed {
		p.require(signed(l, p.encode(l)))
	}
	for _, clause := range clauses {
		if len(clause) > 1 {
			p.solver.Add(p.literals(clause)...)
		}
	}
	p.state = p.literals(next)
	meter.Charge(ctx, (p.work+meter.Work(len(clauses)+len(next)))/4)
	p.work = 0
}

func (p *path) require(value cdcl.Literal) {
	if value != p.always {
		p.solver.Add(value)
	}
}

// exists reports whether some inputs satisfy the clauses of all steps. The error is the context's.
func (p *path) exists(ctx context.Context) (bool, error) { return p.solver.Solve(ctx, cdcl.Unlimited) }

// signed negates a value if l is negated.
func signed(l circuit.Lit, value cdcl.Literal) cdcl.Literal {
	if l != l.Positive() {
		return -value
	}
	return value
}

func (p *path) literals(list []circuit.Lit) []cdcl.Literal {
	values := make([]cdcl.Literal, len(list))
	for i, l := range list {
		values[i] = p.literal(l)
	}
	return values
}

func (p *path) literal(l circuit.Lit) cdcl.Literal {
	if p.values[l.Node()] == 0 {
		p.values[l.Node()] = p.encode(l)
	}
	return signed(l, p.values[l.Node()])
}

// encode returns a literal for the node of l, which is an input or the conjunction of its children.
func (p *path) encode(l circuit.Lit) cdcl.Literal {
	children := p.circuit.Children(l)
	if len(children) == 0 {
		return p.solver.NewVar()
	}
	p.work += meter.Work(len(children))
	isFalse := func(child circuit.Lit) bool { return signed(child, p.values[child.Node()]) == -p.always }
	if slices.ContainsFunc(children, isFalse) { // the other children then need no encoding
		return -p.always
	}
	if slices.ContainsFunc(children, func(child circuit.Lit) bool { return p.literal(child) == -p.always }) {
		return -p.always
	}
	open := p.open[:0]
	for _, child := range children {
		if value := p.literal(child); value != p.always { // it is encoded by now
			open = append(open, value)
		}
	}
	p.open = open
	slices.Sort(open)
	return p.conjunction(slices.Compact(open))
}

func (p *path) conjunction(values []cdcl.Literal) cdcl.Literal {
	switch len(values) {
	case 0:
		return p.always
	case 1:
		return values[0]
	}
	p.work += clauseWork * meter.Work(len(values))
	gate := p.solver.NewVar()
	implied := append(p.implied[:0], gate)
	for _, value := range values {
		p.solver.Add(-gate, value)
		implied = append(implied, -value)
	}
	p.solver.Add(implied...)
	p.implied = implied
	return gate
}
