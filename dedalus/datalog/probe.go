package datalog

import "slices"

// A Probe adds the rules that detect one mistake in a run, such as a conflict of keys. They derive never, so any
// search for a violation can find the mistake. A probe changes no tuple of the program, and adds no input.
type Probe func(*probing)

// probing is a copy of a program to which one probe after another adds its rules.
type probing struct {
	w      *rewriter
	number int // of the current probe
}

// ProbeColumn is the column of never in which [Program.WithProbes] has the index of the probe.
const ProbeColumn = 1

// WithProbes returns a program whose only invariant is that none of some probes fires.
func (p *Program) WithProbes(probes ...Probe) *Program {
	x := &probing{w: p.withSameInputs()}
	x.w.Pre, x.w.Post = NoRelation, NoRelation
	x.w.Never = x.w.relation(Relation{Name: "mistake.probe", Types: []Type{Text, Integer}})
	for i, probe := range probes {
		x.number = i
		probe(x)
	}
	return x.w.finish()
}

// forbid lets the probe fire if some premises hold. If the first is at a node, so is the violation, because the
// search of interleaved steps can watch only the relations of single nodes.
func (x *probing) forbid(body ...Literal) {
	node := body[0].Atom.Args[0]
	if x.w.Relations[body[0].Atom.Relation].Types[0] != Text {
		node = stringTerm("")
	}
	x.w.add(Deductive, holds(x.w.Never, node, integerTerm(x.number)), body...)
}

// detector adds a relation whose tuples let the probe fire. It is no helper, because its columns are not those of
// another relation.
func (x *probing) detector(name string, types ...Type) RelID {
	found := x.w.relation(Relation{Name: name, Types: types})
	x.forbid(holds(found, x.w.tuple(found)...))
	return found
}

// probing returns a rewriter for a copy of p whose only invariant is a new never relation. Its column is
// the location of the given relation. The caller must add no inputs.
func (p *Program) probing(of RelID) *rewriter {
	w := p.withSameInputs()
	w.Pre, w.Post = NoRelation, NoRelation
	w.Never = w.relation(Relation{Name: p.Relations[of].Name + ".probe", Types: p.Relations[of].Types[:1]})
	return w
}

// withSameInputs returns a rewriter for a copy of p that keeps the inputs of [Program.WithChoices].
func (p *Program) withSameInputs() *rewriter {
	q := *p
	q.Relations, q.Rules, q.Stable = slices.Clone(p.Relations), slices.Clone(p.Rules), slices.Clone(p.Stable)
	if p.choicesFor.program == p {
		q.choicesFor.program = &q
	}
	return &rewriter{Program: &q}
}
