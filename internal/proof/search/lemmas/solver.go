package lemmas

import (
	"context"
	"math"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/cdcl"
	"molly/internal/base/meter"
	"molly/internal/proof/search/sample"
)

// solver decides obligations under all lemmas that are not refuted. Each lemma has an assumption, so
// that it can be withdrawn, and so that a proof names the lemmas that it needs.
type solver struct {
	gates   *gates
	circuit *circuit.Circuit
	sat     *cdcl.Solver
	encoded []cdcl.Literal // by circuit node; 0 until needed
	lemmas  map[cdcl.Literal]*lemma
	assumed []cdcl.Literal

	// A query is restricted to the variables of the lemmas, and to the cones of the focus.
	shared, cones []cdcl.Literal
	inputs        []cdcl.Literal // of the cones
	visited       []int          // by circuit node: the last focus that has it
	focuses       int
	restricted    bool
	domain        []cdcl.Literal

	garbage int // the variables of goals and of withdrawn lemmas
}

const always = math.MaxInt

func newSolver(g *gates) *solver {
	s := &solver{gates: g, circuit: g.system.Circuit, sat: cdcl.New(), lemmas: map[cdcl.Literal]*lemma{}}
	for _, l := range g.system.Latches {
		s.share(l.Lit)
	}
	s.sat.Add(s.share(circuit.True))
	return s
}

// encode returns the solver's literal for a gate, after adding its Tseitin clauses.
func (s *solver) encode(l circuit.Lit) cdcl.Literal {
	if missing := s.circuit.Len() - len(s.encoded); missing > 0 {
		s.encoded = append(s.encoded, make([]cdcl.Literal, missing)...)
		s.visited = append(s.visited, make([]int, missing)...)
	}
	if s.encoded[l.Node()] == 0 {
		clause := make([]cdcl.Literal, 0, 8)
		for _, child := range s.circuit.Children(l) {
			clause = append(clause, -s.encode(child))
		}
		gate := s.sat.NewVar()
		for _, child := range clause {
			s.sat.Add(-gate, -child)
		}
		if len(clause) > 0 {
			s.sat.Add(append(clause, gate)...)
		}
		s.encoded[l.Node()], s.restricted = gate, false
		s.garbage++
		s.gates.work += 2 * meter.Work(len(clause))
	}
	return s.encoded[l.Node()] * (1 - 2*cdcl.Literal(l&1))
}

// share makes a latch, or a gate of latches, a part of every query.
func (s *solver) share(l circuit.Lit) cdcl.Literal {
	encoded := s.encode(l)
	if s.visited[l.Node()] != always {
		s.visited[l.Node()] = always
		s.shared = append(s.shared, s.encoded[l.Node()])
		s.garbage--
	}
	return encoded
}

func (s *solver) assume(l *lemma) {
	l.assumption = s.sat.NewVar()
	s.lemmas[l.assumption] = l
	s.assumed, s.restricted = append(s.assumed, l.assumption), false
	for _, image := range l.orbit.cubes {
		var clause []cdcl.Literal
		for _, literal := range image {
			clause = append(clause, -s.share(s.gates.now(literal)))
		}
		s.sat.Add(append(clause, -l.assumption)...)
	}
}

func (s *solver) withdraw(l *lemma) {
	s.assumed = slices.DeleteFunc(s.assumed, func(a cdcl.Literal) bool { return a == l.assumption })
	s.sat.Add(-l.assumption)
	s.restricted = false
	s.garbage += 4 * len(l.orbit.cubes)
}

// focus prepares the queries for some obligations.
func (s *solver) focus(obligations []*obligation) {
	s.focuses++
	s.cones, s.inputs, s.restricted = s.cones[:0], s.inputs[:0], false
	for _, o := range obligations {
		for _, l := range o.goal {
			s.encode(l)
			s.visit(l)
		}
	}
}

func (s *solver) visit(l circuit.Lit) {
	if s.visited[l.Node()] >= s.focuses {
		return
	}
	s.visited[l.Node()] = s.focuses
	s.cones = append(s.cones, s.encoded[l.Node()])
	children := s.circuit.Children(l)
	if len(children) == 0 {
		s.inputs = append(s.inputs, s.encoded[l.Node()])
	}
	for _, child := range children {
		s.visit(child)
	}
}

// prove tries to prove an obligation of the focus. If that fails, the solver has a counterexample
// with a minimal set of tuples and inputs.
func (s *solver) prove(ctx context.Context, o *obligation) error {
	if !s.restricted {
		s.domain = append(append(append(s.domain[:0], s.cones...), s.shared...), s.assumed...)
		s.sat.Restrict(s.domain)
		s.restricted = true
	}
	assumed := slices.Grow(s.assumed, len(o.goal))
	s.assumed = assumed
	// The cases of a lemma share the literals that do not change, so the solver keeps their consequences.
	for _, shared := range []bool{true, false} {
		for _, l := range o.goal {
			if (s.visited[l.Node()] == always && l != circuit.True) == shared {
				assumed = append(assumed, s.encode(l))
			}
		}
	}
	satisfiable, err := s.sat.Solve(ctx, cdcl.Unlimited, assumed...)
	o.proved, o.core = err == nil && !satisfiable, nil
	if satisfiable {
		return s.sat.Minimize(ctx, slices.Concat(s.inputs, s.shared[:len(s.gates.system.Latches)]))
	}
	if o.proved {
		for _, assumption := range s.sat.Core() {
			if l := s.lemmas[assumption]; l != nil {
				o.core = append(o.core, l)
			}
		}
	}
	return err
}

// holds returns the value of a gate in the counterexample. Inputs outside the focus are false.
func (s *solver) holds(l circuit.Lit) bool {
	if l.Node() >= len(s.encoded) {
		return l.Negated()
	}
	gate := s.encoded[l.Node()]
	return (gate != 0 && s.sat.Holds(gate)) != l.Negated()
}

func (s *solver) state() (state sample.State) {
	for i, l := range s.gates.system.Latches {
		if s.holds(l.Lit) {
			state = append(state, uint16(i))
		}
	}
	return state
}
