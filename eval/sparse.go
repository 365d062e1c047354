package eval

// In a long compact run, most tables are empty or equal to those of the round before, and their headers would
// be most of its memory. Such a run therefore has pointers to its tables, and keeps only the distinct ones.

// numbered returns a table by its number.
func (l *Lineage) numbered(i int) *table {
	if l.sparse == nil {
		return &l.tables[i]
	}
	return l.sparseTable(i)
}

// sparseTable creates a table on its first use. A finished run has used all.
func (l *Lineage) sparseTable(i int) *table {
	if l.sparse[i] == nil {
		arity := l.program.Relations[i%len(l.program.Relations)].Arity()
		l.sparse[i] = &table{number: int32(i), arity: arity}
	}
	return l.sparse[i]
}

// retire replaces the tables of a finished round by equal earlier ones. No fact refers to them, because a
// table in which a fact was created has a version of its own. A table that was not passed on loses its hash tables,
// which are most of its memory; a later lookup builds them again.
func (m *machine) retire(time int) {
	relations := len(m.program.Relations)
	for relation := range relations {
		i := time*relations + relation
		version := m.sparse[i].version()
		before := m.table(relation, time-1)
		if version == none || !m.sparse[i].extends(before) {
			before.slots, before.indexes = nil, nil
		}
		if before.version() == version {
			m.sparse[i] = before
		} else if first := m.table(relation, 0); first.version() == version { // usually empty
			m.sparse[i] = first
		}
	}
}
