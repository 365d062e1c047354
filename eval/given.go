package eval

import (
	"iter"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// This file adds the base facts, which no rule derives: program facts, inputs, and the tuples of
// the built-in relations boot, member and now.

type givenFact struct {
	relation int
	tuple    []valueID
}

// lastingFact is a fact such as p(…)@3.., which holds from its time to the end of the run.
type lastingFact struct {
	givenFact
	from int
}

// inputFact is an optional input at one time. It holds only in scenarios that contain occurrence.
type inputFact struct {
	givenFact
	occurrence failure.Fault
}

// compileFacts interns the program's facts and inputs.
func (e *Evaluator) compileFacts(p *datalog.Program) {
	given := func(r datalog.RelID, args []datalog.Value) givenFact {
		g := givenFact{relation: int(r)}
		for _, v := range args {
			g.tuple = append(g.tuple, e.values.id(v))
		}
		return g
	}
	sizes := map[int]int{}
	for _, f := range p.Facts {
		sizes[f.Time] += 1 + len(f.Args)
	}
	for time, size := range sizes {
		e.given[time] = make([]int32, 0, size)
	}
	for _, f := range p.Facts {
		list := append(e.given[f.Time], int32(f.Relation))
		for _, v := range f.Args {
			list = append(list, e.values.id(v))
		}
		e.given[f.Time] = list
	}
	for _, f := range p.Lasting {
		e.lasting = append(e.lasting, lastingFact{given(f.Relation, f.Args), f.Time})
	}
	for i := range e.choices.List() {
		in := &p.Inputs[i]
		if in.Fault.Kind.OfMessage() && !p.Pooled() {
			continue // see asyncArrivals
		}
		for _, t := range in.Times {
			e.inputs[t] = append(e.inputs[t], inputFact{given(in.Relation, in.Args), e.choices.At(i, t)})
		}
	}
}

// givenAt yields the program's facts of a time.
func (e *Evaluator) givenAt(time int) iter.Seq[givenFact] {
	return func(yield func(givenFact) bool) {
		for rest := e.given[time]; len(rest) > 0; {
			end := 1 + e.program.Relations[rest[0]].Arity()
			if !yield(givenFact{int(rest[0]), rest[1:end]}) {
				return
			}
			rest = rest[end:]
		}
	}
}

// receive adds the base facts of the current time.
func (m *machine) receive() {
	if m.compact != nil {
		m.receiveCompact()
		return
	}
	m.receiveFacts()
	m.receiveLasting()
	m.receiveInputs()
	m.receiveBuiltins()
}

func (m *machine) receiveFacts() {
	count := 0
	for range m.givenAt(m.now) {
		count++
	}
	m.expectBaseFacts(count)
	for g := range m.givenAt(m.now) {
		m.give(g, m.isUp(g.tuple[0]))
	}
}

func (m *machine) receiveInputs() {
	for i := range m.inputs[m.now] {
		if in := &m.inputs[m.now][i]; !m.postpone(in) {
			m.giveInput(in)
		}
	}
}

func (m *machine) giveInput(in *inputFact) {
	lit := m.net.Occurs(in.occurrence)
	if !m.program.HoldsWhileDown(datalog.RelID(in.relation)) {
		lit = m.circuit.And(lit, m.isUp(in.tuple[0]))
	}
	m.give(in.givenFact, lit)
}

// The ticks of a round cover some base facts. Each further one costs factTicks, which includes its indexes.
const (
	coveredFacts = 128
	factTicks    = 2
)

// expectBaseFacts charges the work of adding some facts, and makes room for them.
func (m *machine) expectBaseFacts(count int) {
	if count > coveredFacts {
		m.tick(factTicks * (count - coveredFacts))
		m.facts = slices.Grow(m.facts, count+coveredFacts)
	}
}

func (m *machine) receiveLasting() {
	m.expectBaseFacts(len(m.lasting))
	for _, l := range m.lasting {
		if l.from <= m.now {
			m.give(l.givenFact, m.isUp(l.tuple[0]))
		}
	}
}

func (m *machine) receiveBuiltins() {
	p := m.program
	if p.Boot == datalog.NoRelation && p.Member == datalog.NoRelation && p.Now == datalog.NoRelation {
		return
	}
	for _, name := range m.nodes {
		m.tick(len(m.nodes))
		if m.err != nil {
			return
		}
		node := m.values.id(datalog.String(name))
		if p.Boot != datalog.NoRelation {
			m.give(givenFact{int(p.Boot), []valueID{node}}, m.net.Boots(name, m.now))
		}
		m.memberAndNow(node, m.now, m.isUp(node))
	}
}

// memberAndNow adds a node's member(Node, Other) and now(Node, Time) facts.
func (m *machine) memberAndNow(node valueID, time int, lit circuit.Lit) {
	if m.program.Member != datalog.NoRelation {
		for _, other := range m.nodes {
			m.give(givenFact{int(m.program.Member), []valueID{node, m.values.id(datalog.String(other))}}, lit)
		}
	}
	if m.program.Now != datalog.NoRelation {
		m.give(givenFact{int(m.program.Now), []valueID{node, m.values.number(int64(time))}}, lit)
	}
}

// give adds a base fact at the current time, under the condition lit.
func (m *machine) give(g givenFact, lit circuit.Lit) {
	if lit == circuit.False {
		return
	}
	id, _ := m.insert(m.table(g.relation, m.now), g.tuple)
	f := &m.facts[id]
	if f.given {
		return // program facts are added first and subsume inputs, and no two inputs are equal
	}
	f.given = true
	if lit != circuit.True {
		m.baseConditions[id] = lit
	}
}
