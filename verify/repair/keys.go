package repair

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/decide/mutate"
)

// This file rejects edits that give a keyed relation several values for one key.

// sharedKeys returns, by relation name, the groups of tuples that have the same key at one time.
func sharedKeys(l *eval.Lineage) map[string][][]eval.FactID {
	shared := map[string][][]eval.FactID{}
	for id, r := range l.Program().Relations {
		for t := 1; r.Key != nil && r.For == "" && t <= l.EOT(); t++ {
			groups := map[string][]eval.FactID{}
			for _, f := range l.At(datalog.RelID(id), t) {
				var key []datalog.Value
				for _, column := range r.Key {
					key = append(key, l.Args(f)[column])
				}
				text := datalog.FormatArgs(key)
				groups[text] = append(groups[text], f)
			}
			for _, key := range slices.Sorted(maps.Keys(groups)) {
				if len(groups[key]) > 1 {
					shared[r.Name] = append(shared[r.Name], groups[key])
				}
			}
		}
	}
	return shared
}

func brokenKey(relation string) *Objection {
	return &Objection{BreaksKey, fmt.Sprintf("%s can have several values for one key", relation)}
}

// newConflict compares runs under the same scenarios. It rejects an edit if one of its runs has a
// key conflict that the original's run lacks.
func newConflict(want, got []behavior) *Objection {
	for i := range want {
		known := sharedKeys(want[i].run.Lineage)
		for _, name := range slices.Sorted(maps.Keys(sharedKeys(got[i].run.Lineage))) {
			if known[name] == nil {
				return brokenKey(name)
			}
		}
	}
	return nil
}

// possibleConflict rejects an edit if any admissible execution has a conflict in a relation that
// has none in the original.
func (s *search) possibleConflict(c *candidate) (*Objection, error) {
	edited, err := s.conflicting(c.program, c.limited)
	if len(edited) == 0 || err != nil {
		return nil, err
	}
	known, err := s.conflicting(s.schema.Program, c.limited)
	if err != nil {
		return nil, err
	}
	for _, name := range edited {
		if !slices.Contains(known, name) {
			return brokenKey(name), nil
		}
	}
	return nil, nil
}

// conflicting lists the relations for which a query with a budget finds a key conflict.
func (s *search) conflicting(p *dedalus.Program, o mutate.Options) (names []string, err error) {
	if !slices.ContainsFunc(p.Datalog().Relations, func(r datalog.Relation) bool { return r.Key != nil }) {
		return nil, nil
	}
	m, err := mutate.NewModel(s.ctx, p, o)
	if err != nil {
		return nil, err
	}
	space, err := m.Space(s.ctx)
	if space == nil {
		return nil, err
	}
	c, shared := space.Circuit, sharedKeys(&space.Lineage)
	for _, name := range slices.Sorted(maps.Keys(shared)) {
		conflict := circuit.False
		for _, group := range shared[name] {
			earlier := circuit.False
			for _, f := range group {
				conflict = c.Or(conflict, c.And(earlier, space.Lit(f)))
				earlier = c.Or(earlier, space.Lit(f))
			}
		}
		_, answer, err := m.Solve(s.ctx, c, conflict)
		if err != nil {
			return nil, err
		}
		if answer == mutate.Satisfiable {
			names = append(names, name)
		}
	}
	return names, nil
}
