package translate

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/dedalus/datalog"
)

// A cap names a relation of the source, but a transition system keeps the tuples of that relation in
// several helpers. The same helpers, and others with the same owner, also have columns of their own,
// such as the age of a timer or the stamp of a message. A cap on one of those would exclude runs in
// which the named relation stays within its cap. This file finds the columns that a cap may limit.

// Origins maps each column that holds the values of a source relation to the column of that relation.
//
// It follows the rules backwards from the source relations, through the helpers that carry their
// tuples. So it need not know where each kind of helper keeps a sender, a header or a stamp.
func Origins(p *datalog.Program) map[Column]Column {
	origin := map[Column]Column{}
	for id, r := range p.Relations {
		for i := range r.Types {
			if c := (Column{datalog.RelID(id), i}); r.For == "" {
				origin[c] = c
			}
		}
	}
	var copies []Flow
	for i := range p.Rules {
		r := &p.Rules[i]
		for _, f := range Flows(r) {
			from, summed := p.Relations[f.From.Relation], r.Head.Args[f.To.Index].Aggregate == datalog.Sum
			sameOwner := from.For == p.SourceName(f.To.Relation)
			if sameOwner && carriesTuples(from.Purpose) && !f.computes && !summed {
				copies = append(copies, f)
			}
		}
	}
	for known := -1; known < len(origin); {
		known = len(origin)
		for _, f := range copies {
			if source, holdsValues := origin[f.To]; holdsValues {
				origin[f.From] = source
			}
		}
	}
	return origin
}

// carriesTuples reports whether a helper has tuples of the relation that it serves. Those of a delayed
// message have a number after them.
func carriesTuples(purpose datalog.Purpose) bool {
	return purpose.HasTuples() || purpose == datalog.TransitHelper || purpose == datalog.CopiesHelper
}

// overwritable reports whether a value that an @next rule writes to a column of a source relation can
// fail to appear in it, because a write of the next round replaces that value at once.
func overwritable(p *datalog.Program, c Column) bool {
	r := p.Relations[c.Relation]
	hasHelper := func(purpose datalog.Purpose) bool {
		return slices.ContainsFunc(p.Relations, func(h datalog.Relation) bool {
			return h.For == r.Name && h.Purpose == purpose
		})
	}
	if slices.Contains(r.Key, c.Index) || !hasHelper(datalog.StoredHelper) || !hasHelper(datalog.UpdateHelper) {
		return false
	}
	// Only a larger value replaces the first column of a maximum, and that exceeds the cap too.
	firstValue := 0
	for slices.Contains(r.Key, firstValue) {
		firstValue++
	}
	return r.Extreme != datalog.Max || c.Index != firstValue
}

// Cappable lists the growing columns that a cap on their relation limits, in their order.
type Cappable struct {
	// stored has the columns that carry values into a later round. A round that would put a larger
	// value there has no successor.
	stored []Column
	// held has the overwritable columns. A round in which one holds a larger value has no successor.
	Held []Column
}

// CappableColumns selects those of some growing columns that a cap can limit.
func CappableColumns(p *datalog.Program, growing []Column) (list Cappable) {
	origin := Origins(p)
	for _, c := range growing {
		source, holdsValues := origin[c]
		switch {
		case !holdsValues:
		case overwritable(p, source):
			if c == source {
				list.Held = append(list.Held, c)
			}
		case stored(p, c.Relation):
			list.stored = append(list.stored, c)
		}
	}
	return list
}

// Of returns the columns of one source relation.
func (list Cappable) Of(p *datalog.Program, name string) Cappable {
	other := func(c Column) bool { return p.SourceName(c.Relation) != name }
	return Cappable{
		stored: slices.DeleteFunc(slices.Clone(list.stored), other),
		Held:   slices.DeleteFunc(slices.Clone(list.Held), other),
	}
}

// All returns both kinds of columns.
func (list Cappable) All() []Column { return slices.Concat(list.stored, list.Held) }

// resolveCaps translates the caps of the options to the columns that they limit.
func (m *Model) resolveCaps(growing []Column) error {
	if len(m.Caps) == 0 {
		return nil
	}
	columns := CappableColumns(m.Program, growing)
	for _, name := range slices.Sorted(maps.Keys(m.Caps)) {
		limited := columns.Of(m.Program, name)
		// A cap on a relation whose timer has the only growing column limits nothing. It is no error,
		// because commands and certificates of earlier releases have such caps.
		known := name == InFlight || len(limited.All()) > 0 || slices.Contains(m.StoredNames(growing), name)
		if !known {
			return m.noCounterError(name, columns)
		}
		for _, c := range limited.All() {
			m.CappedColumns[c] = m.Caps[name]
		}
		m.HeldCaps = append(m.HeldCaps, limited.Held...)
	}
	return m.checkInFlight()
}

func (m *Model) noCounterError(name string, columns Cappable) error {
	written := m.Source.WithoutFaults()
	names := slices.DeleteFunc(m.sourceNames(columns.All()), func(name string) bool {
		id, declared := written.Lookup(name)
		return !declared || written.BuiltIn(id)
	})
	other := ""
	if m.RanksStamps() {
		other = "; to limit messages, cap " + InFlight
	}
	return fmt.Errorf("cannot cap %s: it does not store a counter (relations that do: %s)%s",
		name, cmp.Or(strings.Join(names, ", "), "none"), other)
}

// Capped reports whether a cap limits a column.
func (m *Model) Capped(c Column) bool {
	_, capped := m.CappedColumns[c]
	return capped
}
