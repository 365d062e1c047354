package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// initialized returns the state after a node's first round, if that round changes no view. A spec node
// stores its defaults only then, and an explanation omits steps that it does not need.
func (m *Machine) initialized(s *State) *State {
	if !s.boot {
		return s
	}
	outcomes, err := m.Step(s, nil)
	if err != nil {
		return s
	}
	next := outcomes[0].Next
	if _, err := m.View(next); err != nil || !slices.Equal(next.view, s.view) {
		return s
	}
	return next
}

// downView returns the relations that a spec node shows while it is down: its stable tuples, and the
// views that observer rules derive from them.
func (m *Machine) downView(s *State) []*Set {
	db := make(database, m.relations)
	db[m.self] = s.round.db[m.self]
	for id, r := range m.Program.Relations {
		if r.Purpose == datalog.RoleHelper {
			db[id] = s.round.db[id]
		}
	}
	for i, kept := range m.stable(s.carried, false) {
		db[m.carried[i]] = kept
	}
	for i := range m.viewStrata {
		if t := &m.viewStrata[i]; m.passive[t.Relations[0]] {
			m.close(t, db, func(r *rule) *Set { return m.derive(r, db) })
		}
	}
	return m.show(db)
}

// fate is the effect of a crash on a relation, for a node whose spec state is unknown.
type fate uint8

const (
	kept fate = 1 << iota
	erased
	mixed = kept | erased // the result depends on hidden tuples
)

// findFates classifies the observed relations that properties read.
func (s *Spec) findFates(read []bool) {
	s.observer.fates = slices.Repeat([]fate{erased}, len(s.Observed))
	for i, id := range s.Observed {
		if read[id] {
			s.observer.fates[i] = s.fateOf(id, map[datalog.RelID]fate{})
		}
	}
}

func (s *Spec) fateOf(id datalog.RelID, known map[datalog.RelID]fate) (all fate) {
	p := s.Program
	switch {
	case known[id] != 0:
		return known[id]
	case s.survives(id) || p.Relations[id].Purpose == datalog.RoleHelper:
		return kept
	case !s.passive[id]:
		return erased
	}
	known[id] = kept // recursion alone erases nothing
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Head.Relation == id {
			all |= s.fateOfRule(r, known)
		}
	}
	if all == 0 {
		all = erased
	}
	known[id] = all
	return all
}

func (s *Spec) fateOfRule(r *datalog.Rule, known map[datalog.RelID]fate) fate {
	if r.Timing != datalog.Deductive {
		return erased
	}
	all := kept
	for _, l := range r.Body {
		if l.Kind == datalog.Comparison {
			continue
		}
		premise := s.fateOf(l.Atom.Relation, known)
		if premise == erased && l.Kind == datalog.Positive {
			return erased
		}
		all |= premise
	}
	return all
}

func (s *Spec) survives(id datalog.RelID) bool {
	return slices.ContainsFunc(s.Program.Stable, func(stable datalog.RelID) bool {
		h := &s.Program.Relations[stable]
		return stable == id || (h.Purpose == datalog.StoredHelper && h.For == s.Program.Relations[id].Name)
	})
}
