package cdcl

import "slices"

// This file gives the solver of a [Prover] its gates. Each input is replaced by the oldest literal that is
// known to equal it. A gate that is then a constant, a copy of its input or a duplicate is omitted.

// node is the state of a variable.
type node struct {
	definition int32     // 1 + the index of the long clause of its gate, or 0
	from, to   uint32    // its inputs in loader.inputs
	age        uint32    // its position in the order of loading; 0 before that, and loading meanwhile
	equal      lit       // the replacement of its positive literal, or 0
	steps      [2]uint32 // the lemmas that prove the replacement
	cyclic     bool      // it was read while it was being loaded, so it cannot be omitted
}

const loading = ^uint32(0)

// pairInputs limits the width of the gates that are searched for two inputs that make them constant.
const pairInputs = 16

type loader struct {
	twins  map[uint64]uint32 // a loaded gate, by the hash of its inputs
	inputs []lit             // of all loaded gates
	loaded uint32
	buffer []lit
}

func (x *loader) inputsOf(n *node) []lit { return x.inputs[n.from:n.to] }

// find returns the replacement of a literal.
func (p *Prover) find(l lit) lit {
	for p.nodes[l>>1].equal != 0 {
		l = p.nodes[l>>1].equal ^ l&1
	}
	return l
}

// replaced returns the replacements of some literals, in a buffer that the next call overwrites.
func (p *Prover) replaced(clause []int) []lit {
	p.buffer = p.buffer[:0]
	for _, l := range clause {
		p.buffer = append(p.buffer, p.find(literalOf(l)))
	}
	return p.buffer
}

// simplify sorts a clause in place, and removes its false and repeated literals.
func (p *Prover) simplify(lits []lit) (open []lit, satisfied bool) {
	value := p.solver.value
	slices.Sort(lits)
	open = slices.DeleteFunc(slices.Compact(lits), func(l lit) bool { return value[l] < 0 })
	for i, l := range open {
		satisfied = satisfied || value[l] > 0 || (i > 0 && l == open[i-1]^1)
	}
	return open, satisfied
}

// explain makes the next step of the proof depend on the literals of a clause and on their replacements.
func (p *Prover) explain(clause []int) {
	proof := p.solver.proof
	for _, l := range clause {
		v := variableOf(l)
		for ; p.nodes[v].equal != 0; v = p.nodes[v].equal >> 1 {
			proof.hint(v)
			proof.use(p.nodes[v].steps[0])
			proof.use(p.nodes[v].steps[1])
		}
		proof.hint(v)
	}
}

// add gives the solver a clause and the gates that it depends on.
func (p *Prover) add(clause []int) {
	for _, l := range clause {
		p.load(variableOf(l))
	}
	p.rewrite(clause)
}

// rewrite gives the solver a clause with its literals replaced.
func (p *Prover) rewrite(clause []int) {
	s := p.solver
	lits, satisfied := p.simplify(p.replaced(clause))
	if satisfied || s.refuted {
		return
	}
	changed := slices.ContainsFunc(clause, func(l int) bool { return p.nodes[variableOf(l)].equal != 0 })
	if changed {
		p.explain(clause)
	}
	if len(lits) == 0 {
		s.refuted = true // the next step is the last one
		return
	}
	var lemma uint32
	if changed {
		lemma = s.proof.derive(lits)
	}
	if len(lits) == 1 {
		s.assign(lits[0], 0, 0)
	} else {
		s.store(lits, 0, lemma)
	}
}

// load gives the solver the definition of a variable, after those of its inputs.
func (p *Prover) load(v uint32) {
	n := &p.nodes[v]
	if n.age != 0 {
		n.cyclic = n.cyclic || n.age == loading
		return
	}
	n.age = loading
	if n.definition != 0 {
		p.loadGate(v)
	} else {
		p.loadPartial(v)
	}
	p.loaded++
	n.age = p.loaded
}

func (p *Prover) loadPartial(v uint32) {
	var inputs []lit
	for _, i := range p.partial[v] {
		p.add(p.clauses[i])
		inputs = append(inputs, p.find(literalOf(p.clauses[i][0])))
	}
	p.setInputs(v, inputs)
}

func (p *Prover) setInputs(v uint32, inputs []lit) {
	n := &p.nodes[v]
	n.from = uint32(len(p.inputs))
	p.inputs = append(p.inputs, inputs...)
	n.to = uint32(len(p.inputs))
}

func (p *Prover) definitionOf(v uint32) []int { return p.clauses[p.nodes[v].definition-1] }

func (p *Prover) loadGate(v uint32) {
	n, definition := &p.nodes[v], p.definitionOf(v)
	for _, l := range definition[1:] {
		p.load(variableOf(l))
	}
	inputs, satisfied := p.simplify(p.replaced(definition[1:]))
	if p.solver.refuted || (!n.cyclic && p.omit(v, inputs, satisfied)) {
		return
	}
	if !satisfied {
		p.twins[hashOf(inputs)] = v
	}
	p.setInputs(v, inputs)
	for _, c := range p.clauses[int(n.definition)-len(definition) : n.definition] {
		p.rewrite(c)
	}
}

// omit fixes or replaces the output of a gate, if its simplified inputs allow that.
func (p *Prover) omit(v uint32, inputs []lit, satisfied bool) bool {
	definition := p.definitionOf(v)
	or := literalOf(-definition[0])
	switch {
	case satisfied:
		p.fix(or, definition)
	case len(inputs) == 0:
		p.fix(or^1, definition)
	case len(inputs) == 1:
		p.replace(or, inputs[0], definition, nil)
	default:
		if lemma := p.lemmaAbout(inputs); lemma != 0 {
			p.solver.proof.use(lemma)
			p.fix(or, definition)
			return true
		}
		twin := p.twins[hashOf(inputs)]
		if twin == 0 || !slices.Equal(inputs, p.inputsOf(&p.nodes[twin])) {
			return false
		}
		other := p.definitionOf(twin)
		p.replace(or, literalOf(-other[0]), definition, other)
	}
	return true
}

// lemmaAbout returns a lemma that consists of two of the literals, or 0.
func (p *Prover) lemmaAbout(lits []lit) uint32 {
	if len(lits) > pairInputs {
		return 0
	}
	for i, a := range lits {
		for _, b := range lits[:i] {
			if lemma := p.solver.proof.lemmaOf(a, b); lemma != 0 {
				return lemma
			}
		}
	}
	return 0
}

func hashOf(lits []lit) uint64 {
	const multiplier = 0x9e3779b97f4a7c15
	hash := uint64(multiplier)
	for _, l := range lits {
		hash = (hash ^ hash>>29 ^ uint64(l)) * multiplier
	}
	return hash
}

// fix assigns the output of a gate, which follows from its definition.
func (p *Prover) fix(l lit, definition []int) {
	p.explain(definition)
	p.solver.proof.derive([]lit{l})
	p.solver.assign(l, 0, 0)
}

// replace records that l equals another literal, which follows from one or two definitions.
func (p *Prover) replace(l, by lit, definition, other []int) {
	n := &p.nodes[l>>1]
	if stated := other == nil && len(definition) == 2 && literalOf(definition[1]) == by; !stated {
		for sign := range lit(2) {
			p.explain(definition)
			p.explain(other)
			n.steps[sign] = p.solver.proof.derive([]lit{l ^ sign, by ^ sign ^ 1})
		}
	}
	n.equal = by ^ l&1
}

// mergeIfEquivalent replaces the newer variable of the lemma (a, b) from now on, if (¬a, ¬b) is a lemma too.
func (p *Prover) mergeIfEquivalent(a, b lit) {
	if p.nodes[a>>1].age < p.nodes[b>>1].age {
		a, b = b, a
	}
	proof := p.solver.proof
	if steps := [2]uint32{proof.lemmaOf(a, b), proof.lemmaOf(a^1, b^1)}; steps[0] != 0 && steps[1] != 0 {
		n := &p.nodes[a>>1]
		n.equal, n.steps = b^1^a&1, steps
	}
}
