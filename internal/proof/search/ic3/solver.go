package ic3

import (
	"context"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/base/meter"
)

// solver is a SAT solver for one step. It encodes a gate when a query first needs it, and restricts
// each query to the latches and the gates that the query depends on. The other gates are functions
// of those, so a model of the restricted query extends to them.
type solver struct {
	*System
	sat     *cdcl.Solver
	encoded []cdcl.Literal // by circuit node; 0 until needed
	visited []int          // by circuit node: the last query whose domain has it
	domain  []cdcl.Literal // the latches, then the other variables of the current query
	assumed []cdcl.Literal
	active  cdcl.Literal // activates the temporary clause of the last query; or 0
	queries int
}

func newSolver(system *System) *solver {
	nodes := system.Circuit.Len()
	s := &solver{System: system, sat: cdcl.New(), encoded: make([]cdcl.Literal, nodes), visited: make([]int, nodes)}
	s.sat.Add(s.lit(circuit.True))
	for _, l := range s.Latches {
		s.domain = append(s.domain, s.lit(l.Lit))
		s.visited[l.Lit.Node()] = 1<<31 - 1
	}
	return s
}

// lit returns the solver's literal for a gate, after adding its Tseitin clauses.
func (s *solver) lit(l circuit.Lit) cdcl.Literal {
	if s.encoded[l.Node()] == 0 {
		var clause []cdcl.Literal
		for _, child := range s.Circuit.Children(l) {
			clause = append(clause, -s.lit(child))
		}
		gate := s.sat.NewVar()
		for _, child := range clause {
			s.sat.Add(-gate, -child)
		}
		if len(clause) > 0 {
			s.sat.Add(append(clause, gate)...)
		}
		s.encoded[l.Node()] = gate
	}
	return s.encoded[l.Node()] * (1 - 2*cdcl.Literal(l&1))
}

// visit adds the cone of an encoded gate to the domain.
func (s *solver) visit(l circuit.Lit) {
	s.visited[l.Node()] = s.queries
	s.domain = append(s.domain, s.encoded[l.Node()])
	for _, child := range s.Circuit.Children(l) {
		if s.visited[child.Node()] < s.queries {
			s.visit(child)
		}
	}
}

// need returns the solver's literals for gates, and adds their cones to the domain.
func (s *solver) need(list []cdcl.Literal, gates []circuit.Lit) []cdcl.Literal {
	for _, l := range gates {
		list = append(list, s.lit(l))
		if s.visited[l.Node()] < s.queries {
			s.visit(l)
		}
	}
	return list
}

func (s *solver) exclude(cubes ...Cube) {
	for _, c := range cubes {
		s.sat.Add(s.need(s.assumed[:0], s.Outside(c))...)
	}
}

// solve reports whether all gates of all can be true, together with one of some if there are any.
func (s *solver) solve(ctx context.Context, all, some []circuit.Lit) (bool, error) {
	s.queries++
	s.domain, s.assumed = s.domain[:len(s.Latches)], s.assumed[:0]
	if s.active != 0 {
		s.sat.Add(-s.active)
		s.active = 0
	}
	if len(some) > 0 {
		s.active = s.sat.NewVar()
		s.sat.Add(s.need([]cdcl.Literal{-s.active}, slices.Compact(slices.Sorted(slices.Values(some))))...)
		s.domain, s.assumed = append(s.domain, s.active), append(s.assumed, s.active)
	}
	if s.Canonical != circuit.True {
		s.assumed = s.need(s.assumed, []circuit.Lit{s.Canonical})
	}
	s.assumed = s.need(s.assumed, all)
	s.sat.Restrict(s.domain)
	meter.Charge(ctx, meter.Work(len(s.domain)/gatesPerWork))
	return s.sat.Solve(ctx, cdcl.Unlimited, s.assumed...)
}

// holds returns the value of a literal in the last model. Variables outside it are false.
func (s *solver) holds(l circuit.Lit) bool {
	gate := s.encoded[l.Node()]
	return (gate != 0 && s.sat.Holds(gate)) != l.Negated()
}

// state returns the latches of the last model.
func (s *solver) state() state {
	values := newState(len(s.Latches))
	for i, latch := range s.domain[:len(s.Latches)] {
		if s.sat.Holds(latch) {
			values[i/64] |= 1 << (i % 64)
		}
	}
	return values
}

// inputs returns the true inputs of the last model.
func (s *solver) inputs() (step []int) {
	for i, in := range s.Inputs {
		if s.holds(in.Lit) {
			step = append(step, i)
		}
	}
	return step
}
