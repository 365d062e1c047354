package ic3

import (
	"context"
	"math/rand/v2"
	"slices"

	"molly/eval/circuit"
	"molly/internal/base/bitmatrix"
	"molly/internal/base/meter"
)

// Seed collects the cubes of one or two literals that influence root and contain no sample, and
// keeps their largest inductive subset (Houdini). It must precede the first call of Reach.
func (p *Prover) Seed(ctx context.Context, root circuit.Lit) error {
	candidates := p.candidates(ctx, root)
	sim, random := p.Simulate(), rand.NewPCG(2, 2)
	for stable := false; !stable; {
		stable = true
		p.proved = irredundant(candidates)
		s := newSolver(p.System)
		s.exclude(p.proved...)
		for first := range candidates {
			for len(candidates[first]) > 0 {
				found, err := p.solve(ctx, s, s.Enters(Cube{Literal(first)}), s.Enters(candidates[first])[1:])
				if err != nil {
					p.proved = nil
					return err
				}
				if !found {
					break
				}
				stable = false
				steps := p.refute(candidates, s, sim, random)
				meter.Charge(ctx, meter.Work(steps*sim.Gates()/8))
			}
		}
	}
	return context.Cause(ctx)
}

// candidates returns, for each literal, the later literals with which it holds in no sample. A
// literal that holds in none is paired with itself.
func (p *Prover) candidates(ctx context.Context, root circuit.Lit) [][]Literal {
	candidates := make([][]Literal, 2*len(p.Latches))
	relevant := p.Influence(root)
	var varying []Literal
	for i, latch := range p.Latches {
		switch l := Literal(2 * i); {
		case !relevant[latch.Lit.Node()]:
		case p.samples.find(Cube{l}) < 0:
			candidates[l] = []Literal{l}
		case p.samples.pairs.tracks(i):
			varying = append(varying, l, l+1)
		}
	}
	for i, first := range varying {
		if ctx.Err() != nil {
			return nil
		}
		for _, second := range varying[i|1+1:] {
			if !p.samples.pairs.has(first, second) {
				candidates[first] = append(candidates[first], second)
			}
		}
	}
	return candidates
}

// refute drops the candidates that the solver's model enters, at once or after a few random
// steps. The model's state satisfies every inductive subset, and so do its successors. It returns
// the number of steps.
func (p *Prover) refute(candidates [][]Literal, s *solver, sim *Simulator, random *rand.PCG) (steps int) {
	for i, l := range s.Latches {
		sim.State[i] = 0
		if s.holds(l.Lit) {
			sim.State[i] = ^uint64(0)
		}
	}
	lanes := func(l Literal) uint64 { return sim.State[l>>1] ^ -uint64(l&1) }
	inputs := make([]uint64, len(s.Inputs))
	for dropped := true; dropped; steps++ {
		for i, in := range s.Inputs {
			half := random.Uint64()
			inputs[i] = half & random.Uint64() &^ 1 // lane 0 follows the model
			if steps == 0 && s.holds(in.Lit) {
				inputs[i] = ^inputs[i]
			}
		}
		sim.Evaluate(inputs)
		sim.Advance()
		dropped = false
		for first, list := range candidates {
			if holds := lanes(Literal(first)); holds != 0 {
				p.compared += len(list)
				candidates[first] = slices.DeleteFunc(list, func(l Literal) bool { return holds&lanes(l) != 0 })
				dropped = dropped || len(candidates[first]) < len(list)
			}
		}
	}
	return steps
}

// irredundant returns the candidates as cubes, except those that follow from two others.
func irredundant(candidates [][]Literal) (cubes []Cube) {
	excludes := make([][]uint64, len(candidates)) // bit sets of literals
	toggle := func(a, b Literal) {
		for range 2 {
			if excludes[a] == nil {
				excludes[a] = make([]uint64, len(candidates)/64+1)
			}
			excludes[a][b/64] ^= 1 << (b % 64)
			a, b = b, a
		}
	}
	for first, list := range candidates {
		for _, second := range list {
			if second != Literal(first) {
				toggle(Literal(first), second)
			}
		}
	}
	for i, list := range candidates {
		for _, second := range list {
			switch first := Literal(i); {
			case first == second:
				cubes = append(cubes, Cube{first})
			case bitmatrix.Complementary(excludes[first], excludes[second]):
				// If a excludes x and b excludes its negation, then a excludes b.
				toggle(first, second)
			default:
				cubes = append(cubes, Cube{first, second})
			}
		}
	}
	return cubes
}
