package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// Projection before joins: if a rule ignores some columns of an atom, facts that agree on the
// other columns derive the same heads. The join then visits only the first of them, with the OR of
// their conditions.

// A join projects away an atom's unused columns if the atom has more than projectAbove facts and
// the evaluation has more than projectAfter firings. A small evaluation keeps its complete lineage,
// so explanations can reuse it.
const (
	projectAbove = 24
	projectAfter = 3000
)

// A negated atom that matches more than sharedAbove facts gets one gate, which all firings share.
const sharedAbove = 3

// readColumns returns the columns of a positive atom that matter to its rule, or nil if the atom
// cannot be projected.
func readColumns(r *rule, atom *datalog.Atom) []int {
	sums := func(a datalog.HeadTerm) bool { return a.Aggregate == datalog.Sum }
	if len(r.positives) < 2 || slices.ContainsFunc(r.Head.Args, sums) { // merging facts would change a sum, which counts each binding
		return nil
	}
	uses := make([]int, len(r.Vars))
	r.EachVariable(func(v datalog.VarID) { uses[v]++ })
	columns := []int{}
	for c, a := range atom.Args {
		unread := a.Kind == datalog.Wildcard || (a.Kind == datalog.Variable && uses[a.Var] == 1)
		// Keep column 0, the location: it determines the sender and whether the node is down.
		if !unread || (c == 0 && !r.outage.observer) {
			columns = append(columns, c)
		}
	}
	if len(columns) == len(atom.Args) {
		return nil
	}
	return columns
}

// project prepares a join: in each large atom, it merges the facts that differ only in unused
// columns, and stores the resulting conditions in m.projections.
func (m *machine) project(p *plan) {
	m.projections = m.projections[:0]
	if !m.build.Project || p.forOverflow || len(p.rule.deltas) > 0 { // in a recursive stratum, the facts' conditions are not final yet
		return
	}
	for i := range p.steps {
		s := &p.steps[i]
		var lits []circuit.Lit
		if s.read != nil {
			t := m.tableFor(s.relation, s.at)
			large := t != nil && t.n > projectAbove && len(m.firings) > projectAfter
			if large || (t != nil && t.n > 1 && m.projectSmall) {
				lits = m.projection(t, s.read)
			}
		}
		m.projections = append(m.projections, lits)
	}
}

// projection groups a table's facts by some columns and returns a condition for each fact: the OR
// of its group for the first, and False for the others. It returns nil unless that halves the
// table.
func (m *machine) projection(t *table, columns []int) []circuit.Lit {
	keys, key := tupleSet{arity: len(columns)}, make([]valueID, len(columns))
	var first []int
	var groups [][]circuit.Lit
	for local, id := range t.ids {
		for k, c := range columns {
			key[k] = t.row(local)[c]
		}
		group, added := keys.add(key)
		if added {
			first, groups = append(first, local), append(groups, nil)
		}
		groups[group] = append(groups[group], m.facts[id].lit)
	}
	m.tick(t.n)
	if t.n == 0 || 2*len(groups) > t.n {
		return nil
	}
	m.projected = true
	lits := slices.Repeat([]circuit.Lit{circuit.False}, t.n)
	for group, local := range first {
		lits[local] = m.circuit.Or(groups[group]...)
	}
	return lits
}
