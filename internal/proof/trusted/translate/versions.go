package translate

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
)

// A key of a relation with `synced by` can return to any value that it has had since the last sync.
// If the values are times, the history of those values grows without bound. An outage brings back
// only one of them and clears the history, so a run loses nothing by remembering only the value that
// it will need. In each round, an input therefore decides whether a key's history keeps its old
// tuples or is replaced by the new ones.

// forgetful reports whether a helper serves a keyed relation and holds relative times.
func (m *Model) forgetful(id datalog.RelID) bool {
	p := m.Program
	served, _ := p.Lookup(p.Relations[id].For)
	if !m.RelativeTimes || p.Relations[served].Key == nil {
		return false
	}
	clock := m.TimerOf(Column{p.Now, 1})
	return slices.ContainsFunc(clock.Columns, func(c Column) bool { return c.Relation == id })
}

func (m *Model) isHistory(id datalog.RelID) bool {
	purpose := m.Program.Relations[id].Purpose
	return (purpose == datalog.VersionHelper || purpose == datalog.AloneHelper) && m.forgetful(id)
}

// revertsToRemembered reports whether the inputs of a relation bring back tuples of such a history.
func (m *Model) revertsToRemembered(id datalog.RelID) bool {
	return m.Program.Relations[id].Purpose == datalog.RevertsHelper && m.forgetful(id)
}

// forgetVersions returns the next state of a round, without the history that the run forgets.
func (s *System) forgetVersions(round *eval.Round) []eval.Conditional {
	c, p := s.Circuit, s.Program
	for i, f := range round.Next {
		if !s.isHistory(f.Relation) {
			continue
		}
		helper := p.Relations[f.Relation]
		served, _ := p.Lookup(helper.For)
		key := KeyOf(&p.Relations[served], f.Args)
		replaced := s.input(FreeInput, "replace "+datalog.FormatTuple(helper.Name, key))
		old := s.Get(datalog.FormatTuple(helper.Name, f.Args))
		round.Next[i].Lit = c.And(f.Lit, c.Or(c.And(replaced, old.Not()), c.And(replaced.Not(), old)))
	}
	// A revert to a forgotten value has no effect here, but it would have one in the concrete run.
	for id, r := range p.Relations {
		if !s.revertsToRemembered(datalog.RelID(id)) {
			continue
		}
		options, _ := p.Lookup(r.Choice.Options)
		revertible := round.Tuples(options)
		for _, f := range round.Tuples(datalog.RelID(id)) {
			f.Relation = options
			s.Enabled = c.And(s.Enabled, c.Or(f.Lit.Not(), f.In(revertible)))
		}
	}
	return round.Next
}

// couldRevert returns a necessary condition for a revert to be possible: its node is about to go
// down, and has the tuple. Without it, forgetVersions would end almost every random run.
func (s *System) couldRevert(env *eval.Environment, in datalog.Input) circuit.Lit {
	c, node := s.Circuit, slices.Index(s.Nodes, in.Args[0].Text())
	if node < 0 {
		return circuit.False
	}
	var stored []circuit.Lit
	for _, r := range s.Program.Relations {
		if r.For == s.Program.Relations[in.Relation].For {
			stored = append(stored, s.Get(datalog.FormatTuple(r.Name, in.Args)))
		}
	}
	return c.And(env.DownNext[node], env.Down[node].Not(), c.Or(stored...))
}

// KeyOf returns the values of the key columns of a tuple.
func KeyOf(r *datalog.Relation, tuple []datalog.Value) (key []datalog.Value) {
	for _, column := range r.Key {
		key = append(key, tuple[column])
	}
	return key
}
