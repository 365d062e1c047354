package ic3

import (
	"context"
	"slices"
)

// frame excludes its own lemmas, those of later frames and the proved ones.
type frame struct {
	lemmas []lemma
	solver *solver
}

// lemma is an excluded cube.
type lemma struct {
	Cube
	// blocker is nil, or a state that was in the lemma's frame and has a successor in the cube. The
	// lemma cannot move to the next frame until another lemma excludes that state.
	blocker state
	// signature has one bit per literal, which rules out most subsumptions.
	signature uint64
}

func signatureOf(c Cube) (bits uint64) {
	for _, l := range c {
		bits |= 1 << (l % 61)
	}
	return bits
}

// recycleAfter is the number of queries after which a solver is replaced, which drops the gates
// and clauses that current queries do not need.
const recycleAfter = 3000

func (p *Prover) solver(k int) *solver {
	f := p.frames[k]
	if f.solver != nil && f.solver.queries < recycleAfter {
		return f.solver
	}
	f.solver = newSolver(p.System)
	if k == 0 {
		for i := range p.Latches {
			f.solver.exclude(Cube{Literal(2 * i)})
		}
		return f.solver
	}
	f.solver.exclude(p.proved...)
	for _, later := range p.frames[k:] {
		for _, l := range later.lemmas {
			f.solver.exclude(l.Cube)
		}
	}
	return f.solver
}

// excluded returns the last frame from k on in which a lemma subsumes the cube, or 0.
func (p *Prover) excluded(c Cube, k int) int {
	signature := signatureOf(c)
	for level := len(p.frames) - 1; level >= k; level-- {
		p.compared += len(p.frames[level].lemmas)
		for i := range p.frames[level].lemmas {
			if l := &p.frames[level].lemmas[i]; l.signature&^signature == 0 && subsumes(l.Cube, c) {
				return level
			}
		}
	}
	return 0
}

// addLemma excludes a cube from the frames first to last.
func (p *Prover) addLemma(l lemma, first, last int) {
	l.signature = signatureOf(l.Cube)
	for _, f := range p.frames[first : last+1] {
		p.compared += len(f.lemmas)
		f.dropSubsumed(l)
		if f.solver != nil {
			f.solver.exclude(l.Cube)
		}
	}
	p.frames[last].lemmas = append(p.frames[last].lemmas, l)
}

func (f *frame) dropSubsumed(l lemma) {
	for i := len(f.lemmas) - 1; i >= 0; i-- {
		if old := &f.lemmas[i]; l.signature&^old.signature == 0 && subsumes(l.Cube, old.Cube) {
			f.lemmas = slices.Delete(f.lemmas, i, i+1)
		}
	}
}

// contains reports whether no lemma excludes a state from frame k.
func (p *Prover) contains(k int, s state) bool {
	for _, f := range p.frames[k:] {
		p.compared += len(f.lemmas)
		if slices.ContainsFunc(f.lemmas, func(l lemma) bool { return s.isIn(l.Cube) }) {
			return false
		}
	}
	return true
}

// propagate moves lemmas to later frames. If two frames become equal, they are an inductive
// invariant, and it reports true.
func (p *Prover) propagate(ctx context.Context) (bool, error) {
	for k := 1; k+1 < len(p.frames); k++ {
		var kept []lemma
		for _, l := range p.frames[k].lemmas {
			if l.blocker != nil && p.contains(k, l.blocker) {
				kept = append(kept, l)
				continue
			}
			s := p.solver(k)
			if found, err := p.solve(ctx, s, s.Enters(l.Cube), nil); err != nil {
				return false, err
			} else if found {
				l.blocker = s.state()
				kept = append(kept, l)
			} else {
				p.addLemma(lemma{Cube: l.Cube}, k+1, k+1)
			}
		}
		p.frames[k].lemmas = kept
		if len(kept) == 0 {
			for _, f := range p.frames[k+1:] {
				for _, l := range f.lemmas {
					p.proved = append(p.proved, l.Cube)
				}
			}
			p.frames = p.frames[:k+1]
			return true, nil
		}
	}
	return false, nil
}
