package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// A recursive stratum is first grounded without the literals of its own facts. The facts are then
// processed by strongly connected component (Tarjan, 1972), in topological order. In a cyclic
// component, Clark's completion ("a fact holds if and only if one of its firings does") would allow
// unfounded sets, so the literals are computed as the least solution instead (system.go).

// solve computes the conditions of a recursive stratum's facts, and removes the facts and firings
// whose condition is false.
func (m *machine) solve(s *stratum) {
	var facts []FactID
	first := map[int32]int{} // by table: the position of its facts
	for _, relation := range s.relations {
		t := m.table(relation, m.now)
		first[t.number] = len(facts)
		facts = append(facts, t.ids...)
	}
	datalog.Components(len(facts), func(v int, yield func(int)) {
		for i := m.facts[facts[v]].firings; i != none; i = m.firings[i].next {
			for _, p := range m.positives(int(i)) {
				if start, own := first[m.facts[p].table]; own {
					yield(start + int(m.facts[p].local))
				}
			}
		}
	}, func(members []int) {
		if len(members) == 1 {
			m.solveAlone(s, facts[members[0]])
			return
		}
		component := make([]FactID, len(members))
		for i, v := range members {
			component[i] = facts[v]
		}
		m.solveComponent(s, component)
	})
	if m.err != nil {
		return
	}
	for _, id := range facts {
		m.settleFirings(s, id)
	}
	for _, relation := range s.relations {
		m.dropFalse(m.table(relation, m.now))
	}
}

func (m *machine) positives(firing int) []FactID {
	f := &m.firings[firing]
	return m.premises[f.first : int(f.first)+len(m.rules[f.rule].positives)]
}

// aloneTicks is the work of a fact in solveAlone, apart from its derivations.
const aloneTicks = 2

// solveAlone is like solveComponent for a single fact. Most facts are on no cycle, and need no system of equations.
func (m *machine) solveAlone(s *stratum, id FactID) {
	if m.err == nil {
		m.facts[id].lit = m.circuit.Or(m.equation(s, id, 0, map[FactID]int{id: 0}).base...)
		m.tick(aloneTicks)
	}
}

// solveComponent computes the conditions of the facts in a strongly connected component. Those of
// premises outside it must be final.
func (m *machine) solveComponent(s *stratum, component []FactID) {
	if m.err != nil {
		return
	}
	// Sorting makes isomorphic components share circuit nodes. A transitive closure has one such
	// component per source.
	slices.SortFunc(component, func(a, b FactID) int {
		if c := int(m.facts[a].table - m.facts[b].table); c != 0 {
			return c
		}
		return slices.Compare(m.row(a), m.row(b))
	})
	sys := &system{machine: m, equations: make([]equation, len(component))}
	position := make(map[FactID]int, len(component))
	for i, id := range component {
		position[id] = i
	}
	for i, id := range component {
		sys.equations[i] = m.equation(s, id, i, position)
	}
	for i, lit := range sys.solve() {
		m.facts[component[i]].lit = lit
	}
}

// equation builds the Boolean equation that defines a fact in terms of the other facts of its
// component. Firings that depend on the fact itself add nothing and are omitted.
func (m *machine) equation(s *stratum, id FactID, number int, position map[FactID]int) equation {
	var e equation
	f := &m.facts[id]
	if f.given {
		lit, sometimes := m.baseConditions[id]
		if !sometimes {
			e.base = append(e.base, circuit.True)
			return e
		}
		e.base = append(e.base, lit)
	}
	for i := f.rows; i != none; i = m.rows[i].next {
		e.base = append(e.base, m.rows[i].lit)
	}
	for i := f.firings; i != none; i = m.firings[i].next {
		lits := append(m.lits[:0], m.firings[i].lit)
		var with []int
		for _, p := range m.positives(int(i)) {
			if n, own := position[p]; own {
				if !slices.Contains(with, n) {
					with = append(with, n)
				}
			} else if m.inStratum(s, p) {
				lits = append(lits, m.facts[p].lit)
			}
		}
		m.lits = lits
		guard := m.circuit.And(lits...)
		switch {
		case guard == circuit.False, slices.Contains(with, number):
		case len(with) == 0:
			e.base = append(e.base, guard)
		default:
			e.terms = append(e.terms, term{guard, with})
		}
		m.tick(1 + len(with))
	}
	return e
}

// fullLiteral returns a firing's condition, including those of its recursive premises.
func (m *machine) fullLiteral(s *stratum, firing int) circuit.Lit {
	lits := append(m.lits[:0], m.firings[firing].lit)
	for _, p := range m.positives(firing) {
		if m.inStratum(s, p) {
			lits = append(lits, m.facts[p].lit)
		}
	}
	m.lits = lits
	return m.circuit.And(lits...)
}

// settleFirings adds the conditions of recursive premises to a fact's firings, and unlinks the
// firings that become false.
func (m *machine) settleFirings(s *stratum, id FactID) {
	link := &m.facts[id].firings
	for *link != none {
		f := &m.firings[*link]
		f.lit = m.fullLiteral(s, int(*link))
		if f.lit == circuit.False {
			*link = f.next
		} else {
			link = &f.next
		}
	}
}

// dropFalse removes the facts whose literal is false from a table.
func (m *machine) dropFalse(t *table) {
	if !slices.ContainsFunc(t.ids, func(id FactID) bool { return m.facts[id].lit == circuit.False }) {
		return
	}
	ids, rows := slices.Clone(t.ids), slices.Clone(t.cols)
	t.reset()
	for i, id := range ids {
		if m.facts[id].lit == circuit.False {
			continue
		}
		local, _ := t.add(rows[i*t.arity : (i+1)*t.arity])
		m.facts[id].local = int32(local)
		t.ids = append(t.ids, id)
	}
}
