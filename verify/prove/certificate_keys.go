package prove

import (
	"context"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/internal/proof/trusted/check"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/sentset"
)

// showsConflicts reports whether an abstract system has every conflict in the key of a relation. A cap hides runs that
// can have one. Two old times have one image, which hides their conflict.
func showsConflicts(abstract *sentset.Model, caps map[string]int64, id datalog.RelID) bool {
	return abstract.Tracks(id) && len(caps) == 0 && !abstract.Times.In(id)
}

// UniqueKeys returns [Result.UniqueKeys] for a proof by lemmas, which a certificate does not store. The lemmas are
// checked again, with each conflict as a further violation. After an error, the list can be incomplete.
func (c *Certificate) UniqueKeys(ctx context.Context, p *datalog.Program) (unique []datalog.RelID) {
	doubtful := p.DoubtfulKeys()
	if c.Abstraction == nil || len(doubtful) == 0 {
		return nil
	}
	subject, _, err := (*proofcheck.Proof)(c).GroundLemmas(ctx, p.WithOpenLimit(c.Open))
	if err != nil {
		return nil
	}
	system := subject.Abstract
	var keys []datalog.RelID
	var conflicts []circuit.Lit
	for _, id := range doubtful {
		if showsConflicts(system.Model, c.Caps, id) {
			keys = append(keys, id)
			conflicts = append(conflicts, keyConflict(system.Circuit, &system.Model.Program.Relations[id], system.Tuples(id)))
		}
	}
	inv := check.Invariant{Sets: c.Abstraction.Sets, Clauses: c.Clauses}
	if len(keys) > 1 && check.Check(ctx, system, inv, conflicts...) == nil { // the usual case needs only one check
		return keys
	}
	for i, id := range keys {
		if check.Check(ctx, system, inv, conflicts[i]) == nil {
			unique = append(unique, id)
		}
	}
	return unique
}
