package eval

import (
	"slices"

	"molly/dedalus/datalog"
)

// The rules of choose reject an option X if some rival Y beats it:
//
//	p.rejected(G, X) :- p.option(G, X), p.option(G, Y), Y < X, notin p.choice(G, X);
//	p.rejected(G, X) :- p.option(G, X), p.option(G, Y), X < Y, p.choice(G, Y);
//
// In one run, only two rivals of a group matter: its smallest option, and the largest that an input names.
// Joining only those derives the same tuples in linear time.

// manyOptions is the number of options up to which the lineage has every rival.
const manyOptions = 64

// rivalPremise is the index of p.option(G, Y) among the positive atoms.
const rivalPremise = 1

// selectionOf returns the choice of one of the rules above, and nil for any other rule.
func (c *compiler) selectionOf(r *rule) *choicePoint {
	p := c.program
	if p.Relations[r.Head.Relation].Purpose != datalog.RejectedHelper {
		return nil
	}
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison || p.Relations[l.Atom.Relation].Choice == nil {
			continue
		}
		s := new(newChoicePoint(p, l.Atom.Relation))
		isOption := func(i int) bool { return r.Body[i].Atom.Relation == s.options }
		if len(r.positives) > rivalPremise && isOption(r.positives[0]) && isOption(r.positives[rivalPremise]) {
			return s
		}
	}
	return nil
}

// rivalsOf returns the options that can beat another in a run, or nil if all are to be joined.
func (m *machine) rivalsOf(s *choicePoint) *table {
	if s == nil || !m.constant || m.table(int(s.options), m.now).n <= manyOptions {
		return nil
	}
	options := m.table(int(s.options), m.now)
	less := func(a, b int) bool {
		return slices.CompareFunc(options.row(a), options.row(b), func(x, y valueID) int {
			return m.values.list[x].Compare(m.values.list[y])
		}) < 0
	}
	var smallest, named []int // by group; -1 if no input names an option
	groups := tupleSet{arity: len(s.group)}
	for i := range options.n {
		group, added := groups.add(m.columns(options.row(i), s.group))
		if added {
			smallest, named = append(smallest, i), append(named, -1)
		} else if less(i, smallest[group]) {
			smallest[group] = i
		}
		if m.table(int(s.input), m.now).find(options.row(i)) >= 0 && (named[group] < 0 || less(named[group], i)) {
			named[group] = i
		}
	}
	m.tick(options.n)
	rivals := &table{arity: options.arity}
	for _, i := range slices.Concat(smallest, named) {
		if i < 0 {
			continue
		}
		if _, added := rivals.add(options.row(i)); added {
			rivals.ids = append(rivals.ids, options.ids[i])
		}
	}
	return rivals
}

// columns projects a row. The result is valid until the next rule fires.
func (m *machine) columns(row []valueID, columns []int) []valueID {
	m.head = m.head[:0]
	for _, column := range columns {
		m.head = append(m.head, row[column])
	}
	return m.head
}

// choicePoint is a [datalog.ChoicePoint] with its relations.
type choicePoint struct {
	*datalog.ChoicePoint
	input, options datalog.RelID
	group          []int // the columns that competing options share
}

func newChoicePoint(p *datalog.Program, input datalog.RelID) choicePoint {
	c := choicePoint{ChoicePoint: p.Relations[input].Choice, input: input}
	c.options, _ = p.Lookup(c.Options)
	for column := range p.Relations[input].Types {
		if !slices.Contains(c.Columns, column) {
			c.group = append(c.group, column)
		}
	}
	return c
}
