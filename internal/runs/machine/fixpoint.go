package machine

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
)

// cachedPasses is the number of passes over a recursive stratum that apply whole rules. Most recursions in a
// protocol end by then, and the caches know their results from earlier steps.
const cachedPasses = 4

// maxPasses ends a recursion that computes ever new values.
const maxPasses = 2000

// close adds the least fixpoint of a stratum to a database. step returns the exact result of a rule.
func (m *Machine) close(t *stratum, db database, step func(*rule) *Set) {
	for range cachedPasses {
		if !m.pass(t, db, step) {
			return
		}
	}
	m.closeSemiNaively(t, db)
}

// closeNaively is like close for any monotone step.
func (m *Machine) closeNaively(t *stratum, db database, step func(*rule) *Set) {
	for passes := 0; m.pass(t, db, step); passes++ {
		m.checkPasses(t, passes)
	}
}

// pass applies each rule of a stratum once, and reports whether another pass is needed.
func (m *Machine) pass(t *stratum, db database, step func(*rule) *Set) (again bool) {
	if m.err != nil {
		return false
	}
	for _, r := range t.rules {
		before := db[r.head]
		db[r.head] = m.Union(before, step(r))
		again = again || (t.Recursive && db[r.head] != before)
	}
	return again && m.err == nil
}

func (m *Machine) checkPasses(t *stratum, passes int) {
	if passes == maxPasses {
		m.fail(fmt.Errorf("the recursion at %s does not end", t.rules[0].Pos.Short()))
	}
}

// growing is a relation during a semi-naive iteration. Its sets are not interned, because no other step would
// use them, and so they must not reach a cache.
type growing struct {
	all   Set
	delta []value // the rows that the latest pass has added, sorted
	found []value // those of the current pass, possibly repeated
	spare []value // the memory for the next value of all
}

// closeSemiNaively continues after a pass that has applied all rules. Each further pass joins only the tuples
// that the previous one has added.
func (m *Machine) closeSemiNaively(t *stratum, db database) {
	relations := map[datalog.RelID]*growing{}
	for _, r := range t.rules {
		if relations[r.head] == nil {
			g := &growing{all: Set{arity: len(r.Head.Args)}}
			if s := db[r.head]; s != nil {
				g.all.size, g.all.cells, g.delta = s.size, slices.Clone(s.cells), s.cells
			}
			relations[r.head], db[r.head] = g, &g.all
		}
	}
	for passes, grew := cachedPasses, true; grew && m.err == nil; passes++ {
		for _, r := range t.rules {
			m.joinDeltas(r, db, relations)
		}
		grew = false
		for _, id := range t.Relations {
			if g := relations[id]; g != nil {
				m.absorb(g)
				grew = grew || len(g.delta) > 0
			}
		}
		m.checkPasses(t, passes)
		m.checkEffort()
	}
	for _, id := range t.Relations {
		if g := relations[id]; g != nil {
			db[id] = m.sortedSet(g.all.arity, g.all.cells)
		}
	}
}

// joinDeltas finds the new tuples that a rule derives from the latest additions to one of its premises.
func (m *Machine) joinDeltas(r *rule, db database, relations map[datalog.RelID]*growing) {
	head, arity := relations[r.head], len(r.result)
	for i := range r.body {
		p := &r.body[i]
		read := relations[p.relation]
		if p.kind != datalog.Positive || read == nil || len(read.delta) == 0 {
			continue
		}
		j := m.newJoin(r, db, db, mode{})
		j.changed, j.delta = p, setOfRows(read.all.arity, read.delta)
		j.run(0)
		m.derived = j.cells
		if len(j.cells) > 0 {
			m.noteUse(r)
		}
		for row := range slices.Chunk(j.cells, arity) {
			m.setWork += seekWork
			if !head.all.has(row) {
				head.found = append(head.found, row...)
			}
		}
	}
	if head.all.size > maxRows {
		m.fail(r.tooManyTuples())
	}
}

// absorb ends a pass.
func (m *Machine) absorb(g *growing) {
	g.delta = slices.Clone(m.sorted(g.all.arity, g.found))
	g.found = g.found[:0]
	if len(g.delta) > 0 {
		if size := len(g.all.cells) + len(g.delta); cap(g.spare) < size {
			g.spare = make([]value, 0, 2*size)
		}
		merged := m.mergeInto(g.spare[:0], &g.all, setOfRows(g.all.arity, g.delta))
		g.spare, g.all = g.all.cells, *setOfRows(g.all.arity, merged)
	}
}

// setOfRows returns a set that is not interned.
func setOfRows(arity int, cells []value) *Set {
	return &Set{arity: arity, size: len(cells) / arity, cells: cells}
}
