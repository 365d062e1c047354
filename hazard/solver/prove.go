package solver

import (
	"context"

	"molly/internal/base/cdcl"
)

// Prove solves DIMACS clauses over the variables 1 … variables. No clause may repeat a literal. If
// they are satisfiable, model[v-1] is the value of v. Otherwise proof is a DRAT refutation whose
// steps follow by unit propagation and end in the empty clause.
//
// It uses the [CDCL] backend and fails only with the context's error.
func Prove(ctx context.Context, variables int, clauses [][]int) (model []bool, proof string, err error) {
	model, refutation, err := CDCL.Prove(ctx, variables, clauses, Guide{})
	return model, refutation.Steps, err
}

// A Proof refutes a formula.
type Proof struct {
	Steps string // in DRAT
	Hints string // empty, or a line per step; see docs/internals/certificate-format.md
}

// A Guide divides a refutation into small steps. It suits a formula of gates, in which each clause
// (¬g, l₁ … lₙ) follows the clauses (¬lᵢ, g).
type Guide struct {
	// Lemmas are clauses of one or two literals, which are believed to follow from the gates and the constraints.
	Lemmas      [][]Literal
	Constraints int            // the number of the first clauses that are constraints
	Progress    func(done int) // if set, it is called after each lemma
}

// lemmaBudget is the work after which the solver skips a lemma.
const lemmaBudget = 20_000_000

// Prove is the function [Prove] with a guide, whose lemmas the solver tries to derive first, in order. An
// external backend ignores it, and its proof may have steps that need more than unit propagation.
// All other backends use [CDCL].
func (b Backend) Prove(
	ctx context.Context, variables int, clauses [][]int, guide Guide,
) (model []bool, proof Proof, err error) {
	if c := b.command(); c != nil {
		model, proof.Steps, err = c.run(ctx, variables, clauses, true)
		return model, proof, err
	}
	solve := guide.follow
	if len(guide.Lemmas) == 0 { // simplifying the gates would only lengthen the proof
		solve = solveDirectly
	}
	s, sat, err := solve(ctx, variables, clauses)
	if err != nil {
		return nil, proof, err
	}
	if !sat {
		proof.Steps, proof.Hints = s.Proof()
		return nil, proof, nil
	}
	model = make([]bool, variables)
	for v := range model {
		model[v] = s.Holds(cdcl.Literal(v + 1))
	}
	return model, proof, nil
}

// solved is a solver that has a model or a refutation.
type solved interface {
	Holds(cdcl.Literal) bool
	Proof() (steps, hints string)
}

func solveDirectly(ctx context.Context, variables int, clauses [][]int) (_ solved, sat bool, err error) {
	s := cdcl.NewProving()
	for range variables {
		s.NewVar()
	}
	var literals []cdcl.Literal
	for i := 0; i < len(clauses) && (i%4096 != 0 || ctx.Err() == nil); i++ { // if ctx ends, so does Solve
		literals = convert(literals[:0], clauses[i])
		s.Add(literals...)
	}
	sat, err = s.Solve(ctx, cdcl.Unlimited)
	return s, sat, err
}

func (g Guide) follow(ctx context.Context, variables int, clauses [][]int) (_ solved, sat bool, err error) {
	s := cdcl.NewProver(variables, clauses, g.Constraints)
	for i, lemma := range g.Lemmas {
		if err := s.Derive(ctx, lemmaBudget, convert(nil, lemma)); err != nil {
			return nil, false, err
		}
		if g.Progress != nil {
			g.Progress(i + 1)
		}
	}
	sat, err = s.Solve(ctx)
	return s, sat, err
}
