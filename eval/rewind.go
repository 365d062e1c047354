package eval

import "slices"

// rewind undoes everything after the deductive rules of time t and re-evaluates from there.
// Messages sent earlier that arrive after t stay in flight.
func (m *machine) rewind(t int) {
	k := m.marks[t]
	ahead := m.ahead(t, k)
	m.facts, m.firings, m.premises = m.facts[:k.facts], m.firings[:k.firings], m.premises[:k.premises]
	m.groups, m.bindings, m.rows = m.groups[:k.groups], m.bindings[:k.bindings], m.rows[:k.rows]
	m.aggregateHeads = m.aggregateHeads[:k.aggregateHeads]
	m.lost, m.overflows = m.lost[:k.lost], m.overflows[:k.overflows]
	m.values.forget(k.values)
	m.ticks = k.ticks
	for _, u := range ahead {
		u.table.add(u.tuple)
		u.table.ids = append(u.table.ids, u.fact)
	}
	for w, list := range m.waiting {
		first, _ := slices.BinarySearch(list, FiringID(k.firings))
		m.waiting[w] = list[:first]
	}
	clear(m.links)
	m.begin(t)
	m.deriveNextRound()
	for t++; t <= m.eot && m.err == nil; t++ {
		m.step(t)
	}
	m.charge()
}

// recycle takes over the memory of a machine for the same program and EOT. Growing the tables would
// take a third of the time of a run.
func (m *machine) recycle(old *machine) {
	m.tables, m.values = old.tables, old.values
	m.values.forget(len(m.values.constants.list))
	for i := range m.tables {
		m.tables[i].reset()
	}
	m.facts, m.firings, m.premises = old.facts[:0], old.firings[:0], old.premises[:0]
}

// aheadFact is a fact that was derived for a later time.
type aheadFact struct {
	table *table
	tuple []valueID
	fact  FactID
}

// ahead clears the tables after time t. It returns the facts that they held at checkpoint k, such
// as delayed messages, in order and without the derivations recorded since.
func (m *machine) ahead(t int, k mark) []aheadFact {
	var list []aheadFact
	for i := (t + 1) * len(m.program.Relations); i < len(m.tables); i++ {
		table := &m.tables[i]
		for local, id := range table.ids {
			if int(id) >= k.facts {
				break
			}
			f := &m.facts[id]
			f.given = false
			for int(f.firings) >= k.firings {
				f.firings = m.firings[f.firings].next
			}
			for int(f.rows) >= k.rows {
				f.rows = m.rows[f.rows].next
			}
			list = append(list, aheadFact{table, slices.Clone(table.row(local)), id})
		}
		table.reset()
	}
	return list
}
