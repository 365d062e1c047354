package ic3

import (
	"context"

	"github.com/go-air/gini"
	"github.com/go-air/gini/z"

	"molly/circuit"
)

// solver is a SAT solver for one step. It encodes a gate when a query first needs it.
//
// Its clauses must stay satisfiable without assumptions, because gini does not remember that
// they are not. They are: the initial state is in no excluded cube.
type solver struct {
	*System
	sat     *gini.Gini
	encoded []z.Lit // by circuit node; z.LitNull until needed
	spare   []z.Lit // unused activation literals
	active  z.Lit   // of the temporary clause
	queries int
}

func newSolver(system *System) *solver {
	s := &solver{System: system, sat: gini.New(), encoded: make([]z.Lit, system.Circuit.Len())}
	s.encoded[0] = s.sat.Lit()
	s.add(s.encoded[0])
	return s
}

func (s *solver) add(clause ...z.Lit) {
	for _, l := range clause {
		s.sat.Add(l)
	}
	s.sat.Add(z.LitNull)
}

// lit returns the solver's literal for a gate, after adding its Tseitin clauses.
func (s *solver) lit(l circuit.Lit) z.Lit {
	if s.encoded[l.Node()] == z.LitNull {
		var clause []z.Lit
		for _, child := range s.Circuit.Children(l) {
			clause = append(clause, s.lit(child).Not())
		}
		gate := s.sat.Lit()
		for _, child := range clause {
			s.add(gate.Not(), child.Not())
		}
		if len(clause) > 0 {
			s.add(append(clause, gate)...)
		}
		s.encoded[l.Node()] = gate
	}
	return s.encoded[l.Node()] ^ z.Lit(l&1)
}

// outside returns the clause that the current state is not in the cube.
func (s *solver) outside(c Cube) []z.Lit {
	clause := make([]z.Lit, len(c), len(c)+1)
	for i, l := range c {
		clause[i] = s.lit(s.now(l)).Not()
	}
	return clause
}

func (s *solver) exclude(cubes ...Cube) {
	for _, c := range cubes {
		s.add(s.outside(c)...)
	}
}

// enters returns the assumptions that the next state is in the cube.
func (s *solver) enters(c Cube) []z.Lit {
	assumptions := append(make([]z.Lit, 0, len(c)+2), s.lit(s.Enabled))
	for _, l := range c {
		assumptions = append(assumptions, s.lit(s.next(l)))
	}
	return assumptions
}

// temporary replaces the temporary clause and returns the assumption that activates it.
func (s *solver) temporary(clause []z.Lit) z.Lit {
	if s.active != z.LitNull {
		s.add(s.active.Not())
	}
	// gini scans all clauses if a query follows a new variable, so they are made in batches.
	if len(s.spare) == 0 {
		for range 32 {
			s.spare = append(s.spare, s.sat.Lit())
		}
	}
	s.active, s.spare = s.spare[0], s.spare[1:]
	s.add(append(clause, s.active.Not())...)
	return s.active
}

// interruptible is the number of variables above which a query can be cancelled while it runs.
// Smaller queries cost less than the goroutine that this takes.
const interruptible = 5000

// solve reports whether the assumptions are satisfiable.
func (s *solver) solve(ctx context.Context, assumptions ...z.Lit) (bool, error) {
	if ctx.Err() != nil {
		return false, context.Cause(ctx)
	}
	s.queries++
	s.add(s.encoded[0]) // discards the last conflict, which gini would otherwise analyze
	s.sat.Assume(assumptions...)
	if s.sat.MaxVar() < interruptible {
		return s.sat.Solve() == 1, nil
	}
	for running := s.sat.GoSolve(); ; {
		answer, paused := running.Pause()
		if !paused {
			return answer == 1, nil
		}
		if running.Unpause(); ctx.Err() != nil {
			running.Stop()
			return false, context.Cause(ctx)
		}
	}
}

// holds returns the value of a literal in the last model. Variables outside it are false.
func (s *solver) holds(l circuit.Lit) bool {
	gate := s.encoded[l.Node()]
	return (gate != z.LitNull && s.sat.Value(gate)) != l.Negated()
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
