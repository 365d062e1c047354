package cdcl

import (
	"strconv"
)

// proof records each learned clause with the learned clauses that it was derived from. A nil proof
// records nothing.
type proof struct {
	literals    []lit
	antecedents []uint32
	ends        []lemmaEnd // by lemma, from 1
	units       int        // how much of the level 0 trail has lemmas
}

type lemmaEnd struct{ literals, antecedents int }

// NewProving returns a solver that records a proof.
func NewProving() *Solver {
	s := New()
	s.proof = &proof{ends: make([]lemmaEnd, 1)}
	return s
}

// use adds an antecedent to the next lemma.
func (p *proof) use(lemma uint32) {
	if p != nil && lemma != 0 {
		p.antecedents = append(p.antecedents, lemma)
	}
}

// derive records a lemma and returns its number.
func (p *proof) derive(lits []lit) uint32 {
	if p == nil {
		return 0
	}
	p.literals = append(p.literals, lits...)
	p.ends = append(p.ends, lemmaEnd{len(p.literals), len(p.antecedents)})
	return uint32(len(p.ends) - 1)
}

func (p *proof) lemma(i uint32) (lits []lit, antecedents []uint32) {
	from, to := p.ends[i-1], p.ends[i]
	return p.literals[from.literals:to.literals], p.antecedents[from.antecedents:to.antecedents]
}

// proveUnits records the level 0 assignments and conflict that depend on a learned clause. Units
// are never trimmed, so conflict analysis can ignore level 0.
func (s *Solver) proveUnits(conflict clause) {
	p := s.proof
	for ; p.units < len(s.trail); p.units++ {
		if c := s.vars[s.trail[p.units]>>1].reason; c != 0 && s.arena[c+lemmaWord] != 0 {
			p.use(s.arena[c+lemmaWord])
			p.derive(s.trail[p.units : p.units+1])
		}
	}
	if conflict != 0 {
		p.use(s.arena[conflict+lemmaWord])
	}
}

// Proof returns a DRUP refutation, after Solve has found the clauses unsatisfiable without
// assumptions. It omits the lemmas that the refutation does not use.
func (s *Solver) Proof() string {
	p := s.proof
	empty := p.derive(nil)
	used := make([]bool, empty+1)
	for i := empty; i > 0; i-- {
		if lits, antecedents := p.lemma(i); used[i] || len(lits) <= 1 {
			used[i] = true
			for _, a := range antecedents {
				used[a] = true
			}
		}
	}
	var text []byte
	for i := uint32(1); i <= empty; i++ {
		if !used[i] {
			continue
		}
		lits, _ := p.lemma(i)
		for _, l := range lits {
			if l&1 == 1 {
				text = append(text, '-')
			}
			text = append(strconv.AppendUint(text, uint64(l>>1), 10), ' ')
		}
		text = append(text, "0\n"...)
	}
	return string(text)
}
