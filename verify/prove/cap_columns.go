package prove

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"molly/datalog"
)

// A cap names a relation of the source, but a transition system keeps the tuples of that relation in
// several helpers. The same helpers, and others with the same owner, also have columns of their own,
// such as the age of a timer or the stamp of a message. A cap on one of those would exclude runs in
// which the named relation stays within its cap. This file finds the columns that a cap may limit.

// origins maps each column that holds the values of a source relation to the column of that relation.
//
// It follows the rules backwards from the source relations, through the helpers that carry their
// tuples. So it need not know where each kind of helper keeps a sender, a header or a stamp.
func origins(p *datalog.Program) map[column]column {
	origin := map[column]column{}
	for id, r := range p.Relations {
		for i := range r.Types {
			if c := (column{datalog.RelID(id), i}); r.For == "" {
				origin[c] = c
			}
		}
	}
	var copies []flow
	for i := range p.Rules {
		r := &p.Rules[i]
		for _, f := range flows(r) {
			from, summed := p.Relations[f.from.relation], r.Head.Args[f.to.index].Aggregate == datalog.Sum
			sameOwner := from.For == p.SourceName(f.to.relation)
			if sameOwner && carriesTuples(from.Purpose) && !f.computes && !summed {
				copies = append(copies, f)
			}
		}
	}
	for known := -1; known < len(origin); {
		known = len(origin)
		for _, f := range copies {
			if source, holdsValues := origin[f.to]; holdsValues {
				origin[f.from] = source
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
func overwritable(p *datalog.Program, c column) bool {
	r := p.Relations[c.relation]
	hasHelper := func(purpose datalog.Purpose) bool {
		return slices.ContainsFunc(p.Relations, func(h datalog.Relation) bool {
			return h.For == r.Name && h.Purpose == purpose
		})
	}
	if slices.Contains(r.Key, c.index) || !hasHelper(datalog.StoredHelper) || !hasHelper(datalog.UpdateHelper) {
		return false
	}
	// Only a larger value replaces the first column of a maximum, and that exceeds the cap too.
	firstValue := 0
	for slices.Contains(r.Key, firstValue) {
		firstValue++
	}
	return r.Extreme != datalog.Max || c.index != firstValue
}

// cappable lists the growing columns that a cap on their relation limits, in their order.
type cappable struct {
	// stored has the columns that carry values into a later round. A round that would put a larger
	// value there has no successor.
	stored []column
	// held has the overwritable columns. A round in which one holds a larger value has no successor.
	held []column
}

func cappableColumns(p *datalog.Program, growing []column) (list cappable) {
	origin := origins(p)
	for _, c := range growing {
		source, holdsValues := origin[c]
		switch {
		case !holdsValues:
		case overwritable(p, source):
			if c == source {
				list.held = append(list.held, c)
			}
		case stored(p, c.relation):
			list.stored = append(list.stored, c)
		}
	}
	return list
}

// of returns the columns of one source relation.
func (list cappable) of(p *datalog.Program, name string) cappable {
	other := func(c column) bool { return p.SourceName(c.relation) != name }
	return cappable{
		stored: slices.DeleteFunc(slices.Clone(list.stored), other),
		held:   slices.DeleteFunc(slices.Clone(list.held), other),
	}
}

func (list cappable) all() []column { return slices.Concat(list.stored, list.held) }

// resolveCaps translates the caps of the options to the columns that they limit.
func (m *model) resolveCaps(growing []column) error {
	if len(m.Caps) == 0 {
		return nil
	}
	columns := cappableColumns(m.program, growing)
	for _, name := range slices.Sorted(maps.Keys(m.Caps)) {
		limited := columns.of(m.program, name)
		// A cap on a relation whose timer has the only growing column limits nothing. It is no error,
		// because commands and certificates of earlier releases have such caps.
		known := name == InFlight || len(limited.all()) > 0 || slices.Contains(m.storedNames(growing), name)
		if !known {
			return m.noCounterError(name, columns)
		}
		for _, c := range limited.all() {
			m.caps[c] = m.Caps[name]
		}
		m.heldCaps = append(m.heldCaps, limited.held...)
	}
	return m.checkInFlight()
}

func (m *model) noCounterError(name string, columns cappable) error {
	written := m.source.WithoutFaults()
	names := slices.DeleteFunc(m.sourceNames(columns.all()), func(name string) bool {
		id, declared := written.Lookup(name)
		return !declared || written.BuiltIn(id)
	})
	other := ""
	if m.ranksStamps() {
		other = "; to limit messages, cap " + InFlight
	}
	return fmt.Errorf("cannot cap %s: it does not store a counter (relations that do: %s)%s",
		name, cmp.Or(strings.Join(names, ", "), "none"), other)
}

func (m *model) capped(c column) bool {
	_, capped := m.caps[c]
	return capped
}

// missingCap returns a relation whose cap would limit some growing columns, or "".
func (m *model) missingCap(columns []column) string {
	growing := slices.DeleteFunc(slices.Concat(cycles(m.program)...), func(c column) bool {
		return !slices.Contains(columns, c) || m.capped(c)
	})
	if list := cappableColumns(m.program, growing).all(); len(list) > 0 {
		return m.program.SourceName(list[0].relation)
	}
	return ""
}
