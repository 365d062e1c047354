package prove

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/base/meter"
	"molly/internal/proof/trusted/translate"
)

// A pass warns if a key can hold two values. A search of its own for that can take longer than the
// proof, whereas the proof's lemmas or states usually exclude it at once.

// omitsTuples reports whether the rounds of a model lack tuples that a relation has in some run.
func (m *model) omitsTuples(relation datalog.RelID) bool {
	return len(m.Caps) > 0 || m.dropsDead(relation)
}

// dropsDead reports whether ranks drop tuples of a relation.
func (m *model) dropsDead(relation datalog.RelID) bool {
	_, dropsOld := m.OldSet(relation)
	return dropsOld || (m.Ranked != nil && !m.Relevant[relation])
}

// watchKeys builds the condition that a key has two values, for each doubtful relation.
func (s *system) watchKeys(run *eval.Round) {
	for _, keyed := range s.model.doubtfulKeys {
		s.conflicts = append(s.conflicts, keyConflict(s.Circuit, &s.Program.Relations[keyed], run.Tuples(keyed)))
	}
}

func keyConflict(c *circuit.Circuit, relation *datalog.Relation, tuples []eval.Conditional) circuit.Lit {
	var conflicts []circuit.Lit
	taken := map[string]circuit.Lit{} // by key: one of the earlier tuples holds
	for _, f := range tuples {
		key := datalog.FormatTuple(relation.Name, translate.KeyOf(relation, f.Args))
		if earlier, exists := taken[key]; exists {
			conflicts = append(conflicts, c.And(earlier, f.Lit))
			f.Lit = c.Or(earlier, f.Lit)
		}
		taken[key] = f.Lit
	}
	return c.Or(conflicts...)
}

// uniqueKeys returns the relations whose conflicts a fraction of the proof's work excludes. It can
// interrupt the race, which is then useless.
func (r *race) uniqueKeys(ctx context.Context) (unique []datalog.RelID) {
	const fraction = 8
	ctx, cancel := meter.WithLimit(ctx, (headStart+r.proving+r.enumerating)/fraction)
	defer cancel()
	for i, conflict := range r.system.conflicts {
		if r.enumerated() && !r.states.Covers(conflict) {
			continue
		}
		trace, err := r.reach(ctx, conflict, "checking keys")
		if err != nil {
			break
		}
		if trace == nil {
			unique = append(unique, r.system.model.doubtfulKeys[i])
		}
	}
	return unique
}
