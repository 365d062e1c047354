package eval

import (
	"slices"

	"molly/eval/circuit"
)

// closeStratum runs the deductive rules of one stratum to their least fixpoint and computes the
// condition under which each of its facts holds.
func (m *machine) closeStratum(number int) {
	s := &m.strata[number]
	for _, r := range s.once {
		if !m.skipped(int(r.Head.Relation)) {
			m.derive(r)
		}
	}
	switch {
	case len(s.loop) == 0 || m.skipped(s.relations[0]):
	case m.compact != nil:
		m.reuse(&m.compact.strata[number], m.now, 0, func() { m.ground(s) })
	default:
		m.ground(s)
	}
	if m.err != nil {
		return
	}
	switch {
	case m.constant: // in a concrete run, every derived fact holds, so there is nothing to compute
	case s.recursive:
		m.solve(s)
	default:
		for _, relation := range s.relations {
			m.settle(m.table(relation, m.now))
		}
	}
	m.reduceStratum(s)
	m.satSweepStratum(number)
	m.giveQueueInputs(s)
	m.inspectOverflows()
}

// ground finds all facts and firings of a recursive stratum by semi-naive iteration. A firing's
// condition omits its recursive premises until solve adds them.
func (m *machine) ground(s *stratum) {
	for _, relation := range s.relations {
		m.windows[relation] = windowBounds{}
	}
	for first := true; m.err == nil; first = false {
		grown := false
		for _, relation := range s.relations {
			w := &m.windows[relation]
			w.old, w.all = w.all, m.table(relation, m.now).n
			grown = grown || w.all > w.old
		}
		if !grown && !first {
			break
		}
		for _, r := range s.loop {
			m.round(r, first)
		}
	}
}

// round is one semi-naive iteration of a rule. Premises that read an earlier time (p@k) do not
// grow, so a rule whose recursive premises are all of that kind is applied only once.
func (m *machine) round(r *rule, first bool) {
	grows := false
	for _, d := range r.deltas {
		if d.at != 0 && d.at != m.now {
			continue
		}
		grows = true
		if w := m.windows[d.relation]; w.all > w.old {
			m.apply(d.plan)
		}
	}
	if !grows && first {
		m.apply(r.plan)
	}
}

// settle sets the condition of each fact in a complete table to the OR of its derivations.
func (m *machine) settle(t *table) {
	for _, id := range t.ids {
		m.facts[id].lit = m.support(id)
	}
}

// support returns the condition under which a fact holds: the OR of all its derivations.
func (m *machine) support(id FactID) circuit.Lit {
	f := &m.facts[id]
	lits := m.lits[:0]
	if f.given {
		lit, sometimes := m.baseConditions[id]
		if !sometimes {
			return circuit.True
		}
		lits = append(lits, lit)
	}
	for i := f.firings; i != none; i = m.firings[i].next {
		lits = append(lits, m.firings[i].lit)
	}
	for i := f.rows; i != none; i = m.rows[i].next {
		lits = append(lits, m.rows[i].lit)
	}
	m.lits = lits
	return m.circuit.Or(lits...)
}

// inStratum reports whether a fact belongs to the stratum in the current round.
func (m *machine) inStratum(s *stratum, id FactID) bool {
	f := &m.facts[id]
	relations := len(m.program.Relations)
	if int(f.table)/relations != m.now {
		return false
	}
	return slices.Contains(s.relations, int(f.table)%relations)
}
