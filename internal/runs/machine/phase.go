package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// Phase is like [Block], but its caller makes each choice, so it has one result.
type Phase struct {
	layers []layer // each reads only itself and earlier ones
	// By relation.
	writers []int // the layer that has it as an output, or -1
	readers [][]reader
}

// layer is a stratum with the decisions whose options are known when it is reached, or else has the
// temporal rules with one head and timing.
type layer struct {
	stratum
	ids       []uint32      // of the rules
	head      datalog.RelID // of the first rule
	timing    datalog.Timing
	decisions [][]datalog.RelID // the inputs of a may rule, a choose rule, or all relations of a queue
	outputs   []datalog.RelID   // those inputs, and the relations of the stratum
}

// reader is a rule with the index of its layer.
type reader struct{ rule, layer uint32 }

func (p *Phase) add(l layer) {
	if l.rules != nil {
		l.head, l.timing = l.rules[0].head, l.rules[0].Timing
	} else if l.decisions == nil {
		return
	}
	l.outputs = slices.Concat(l.Relations, slices.Concat(l.decisions...))
	slices.Sort(l.outputs)
	l.outputs = slices.Compact(l.outputs)
	for _, id := range l.outputs {
		p.writers[id] = len(p.layers)
	}
	for _, r := range l.rules {
		l.ids = append(l.ids, r.id)
		for _, o := range r.operands {
			p.readers[o.relation] = append(p.readers[o.relation], reader{r.id, uint32(len(p.layers))})
		}
	}
	p.layers = append(p.layers, l)
}

// Self returns the relation that follows those of the program in the database of a phase. It has the
// locations that take the step.
func (s *Spec) Self() datalog.RelID { return s.self }

// CompilePhases prepares the rules that each node evaluates alone, and those that observe all nodes. It
// can edit the former. The error is an *UnsupportedError.
func CompilePhases(p *datalog.Program, local, global []*datalog.Rule) (m *Machine, node, observer *Phase, err error) {
	s := &Spec{
		Program: p, constants: values{ids: map[datalog.Value]value{}},
		relations: len(p.Relations) + 1, self: datalog.RelID(len(p.Relations)),
	}
	local = withLinearRejections(p, local)
	global = withLinearRejections(p, global)
	for _, r := range local {
		if err := s.localize(r); err != nil {
			return nil, nil, nil, err
		}
	}
	decided := make([]bool, s.relations)
	node = s.compilePhase(local, decided)
	observer = s.compilePhase(global, decided)
	m = New(s)
	m.hashed = new(hashedCache)
	return m, node, observer, nil
}

// compilePhase gives the phase the choices that its rules read and that are not decided yet.
func (s *Spec) compilePhase(rules []*datalog.Rule, decided []bool) *Phase {
	phase := &Phase{writers: slices.Repeat([]int{-1}, s.relations), readers: make([][]reader, s.relations)}
	type target struct {
		head   datalog.RelID
		timing datalog.Timing
	}
	byTarget := map[target][]*rule{}
	for _, r := range rules {
		t := target{r.Head.Relation, r.Timing}
		byTarget[t] = append(byTarget[t], s.compile(r))
	}
	edges := s.Program.Dependencies()
	for id := range s.self {
		for _, rival := range s.decidedWith(id) {
			options, _ := s.Program.Lookup(s.Program.Relations[rival].Choice.Options)
			edges = append(edges, datalog.Dependency{Head: id, Body: options})
		}
	}
	components, _ := datalog.Stratify(int(s.self), edges) // the loader has rejected strict cycles
	for _, component := range components {
		l := layer{Stratum: component}
		for _, id := range component.Relations {
			l.rules = append(l.rules, byTarget[target{id, datalog.Deductive}]...)
			inputs := s.decidedWith(id)
			readsInput := func(r *datalog.Rule) bool { return reads(r, id) }
			if inputs != nil && !decided[inputs[0]] && slices.ContainsFunc(rules, readsInput) {
				decided[inputs[0]] = true
				l.decisions = append(l.decisions, inputs)
			}
		}
		phase.add(l)
	}
	for id := range s.self {
		for _, timing := range []datalog.Timing{datalog.Inductive, datalog.Asynchronous} {
			phase.add(layer{rules: byTarget[target{id, timing}]})
		}
	}
	return phase
}

// decidedWith returns the inputs of the decision that includes a relation, or nil.
func (s *Spec) decidedWith(input datalog.RelID) (inputs []datalog.RelID) {
	own := &s.Program.Relations[input]
	if own.Choice == nil {
		return nil
	}
	for id := range s.self {
		r := &s.Program.Relations[id]
		sameQueue := r.Choice != nil && r.Queue > 0 && r.Queue == own.Queue
		if id == input || sameQueue {
			inputs = append(inputs, id)
		}
	}
	return inputs
}

// Forget frees the interned sets. Those that the caller keeps stay valid, but an equal set can
// then be another pointer, with another ID.
func (m *Machine) Forget() {
	m.forgotten += m.sets.count
	m.sets = table[Set]{}
	m.cells = 0
	clear(m.cache[:])
	clear(m.latest)
	if m.hashed != nil {
		clear(m.hashed[:])
	}
}

// Values returns the number of interned strings and integers, which [Machine.Forget] does not free.
func (m *Machine) Values() int { return len(m.values.list) }

// UsedRules returns the number of rules that have derived a tuple.
func (m *Machine) UsedRules() int { return m.usedRules }
