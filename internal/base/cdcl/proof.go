package cdcl

import (
	"slices"
	"strconv"

	"molly/internal/base/room"
)

// proof records each learned clause with the learned clauses that it was derived from. A nil proof
// records nothing.
type proof struct {
	literals    []lit
	antecedents []uint32
	variables   []uint32          // of each lemma's derivation
	seen        []uint32          // by variable: the latest lemma whose derivation has it
	ends        []lemmaEnd        // by lemma, from 1
	units       int               // how much of the level 0 trail has lemmas
	binaries    map[uint64]uint32 // by pair: the first lemma of each learned binary clause
	partners    []uint32          // by literal: a Bloom filter of its pairs in binaries, which saves most lookups
}

type lemmaEnd struct{ literals, antecedents, variables int }

// NewProving returns a solver that records a proof.
func NewProving() *Solver {
	s := New()
	s.proof = &proof{ends: make([]lemmaEnd, 1), binaries: map[uint64]uint32{}}
	return s
}

// use adds an antecedent to the next lemma.
func (p *proof) use(lemma uint32) {
	if p != nil && lemma != 0 {
		p.antecedents = append(p.antecedents, lemma)
	}
}

// noteBinary records the lemma of a binary clause, which has no header for it.
func (p *proof) noteBinary(a, b lit, lemma uint32) {
	if lemma != 0 && p.lemmaOf(a, b) == 0 {
		p.binaries[pair(a, b)] = lemma
		for len(p.partners) <= int(max(a, b)) {
			p.partners = append(room.For(p.partners, 1), 0)
		}
		p.partners[a] |= 1 << (b % 32)
		p.partners[b] |= 1 << (a % 32)
	}
}

func pair(a, b lit) uint64 { return uint64(min(a, b))<<32 | uint64(max(a, b)) }

// lemmaOf returns the lemma of a binary clause, or 0 for a problem clause.
func (p *proof) lemmaOf(a, b lit) uint32 {
	if p == nil || int(max(a, b)) >= len(p.partners) || p.partners[a]>>(b%32)&(p.partners[b]>>(a%32))&1 == 0 {
		return 0
	}
	return p.binaries[pair(a, b)]
}

// lemmaOfReason returns the lemma that forced the assignment of v, or 0.
func (s *Solver) lemmaOfReason(v uint32) uint32 {
	switch at := &s.vars[v]; at.reason {
	case 0:
		return 0
	case binary:
		return s.proof.lemmaOf(s.trail[at.position], at.other[0])
	default:
		return s.arena[at.reason+lemmaWord]
	}
}

// recordConflict records that the next lemma depends on a falsified clause.
func (s *Solver) recordConflict(c clause) {
	if s.proof != nil {
		s.record(s.arena[c+lemmaWord], s.literals(c))
	}
}

// recordReason records that the next lemma depends on the reason of v.
func (s *Solver) recordReason(v uint32) {
	if s.proof != nil {
		s.recordAntecedents(v)
	}
}

func (s *Solver) recordAntecedents(v uint32) {
	s.record(s.lemmaOfReason(v), s.antecedents(v))
	s.record(0, []lit{v << 1})
}

func (s *Solver) record(lemma uint32, lits []lit) {
	p := s.proof
	p.use(lemma)
	p.reserve(len(s.vars))
	for _, l := range lits {
		if v := l >> 1; s.vars[v].level > 0 {
			p.hint(v)
		}
	}
}

// reserve makes room for the hints about some number of variables.
func (p *proof) reserve(variables int) {
	if len(p.seen) < variables {
		p.seen = append(p.seen, make([]uint32, variables-len(p.seen))...)
	}
}

// hint adds a variable to the hint of the next lemma.
func (p *proof) hint(v uint32) {
	if next := uint32(len(p.ends)); p.seen[v] != next {
		p.seen[v], p.variables = next, append(room.For(p.variables, 1), v)
	}
}

// derive records a lemma and returns its number.
func (p *proof) derive(lits []lit) uint32 {
	if p == nil {
		return 0
	}
	p.literals = append(p.literals, lits...)
	p.ends = append(p.ends, lemmaEnd{len(p.literals), len(p.antecedents), len(p.variables)})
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
		if lemma := s.lemmaOfReason(s.trail[p.units] >> 1); lemma != 0 {
			p.use(lemma)
			p.derive(s.trail[p.units : p.units+1])
		}
	}
	if conflict != 0 {
		p.use(s.arena[conflict+lemmaWord])
	}
}

// Proof returns a DRUP refutation, after Solve has found the clauses unsatisfiable without
// assumptions. It omits the lemmas that the refutation does not use. For each step, hints has
// a line with the variables that unit propagation needs to check it.
func (s *Solver) Proof() (steps, hints string) {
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
	var text, hint []byte
	for i := uint32(1); i <= empty; i++ {
		if !used[i] {
			continue
		}
		hint = appendHint(hint, p.variables[p.ends[i-1].variables:p.ends[i].variables])
		lits, _ := p.lemma(i)
		for _, l := range lits {
			if l&1 == 1 {
				text = append(text, '-')
			}
			text = append(strconv.AppendUint(text, uint64(l>>1), 10), ' ')
		}
		text = append(text, "0\n"...)
	}
	return string(text), string(hint)
}

// appendHint writes a set of variables as the differences of its sorted members.
func appendHint(text []byte, variables []uint32) []byte {
	slices.Sort(variables)
	previous := uint32(0)
	for _, v := range variables {
		if previous > 0 {
			text = append(text, ' ')
		}
		text, previous = strconv.AppendUint(text, uint64(v-previous), 10), v
	}
	return append(text, '\n')
}
