package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Slice returns an evaluator that fires only the rules that can affect some relations under a
// failure model. Its runs have the same tuples in those relations, but can lack all others, and
// the overflows of the other rules. A root may be [datalog.NoRelation].
func (e *Evaluator) Slice(spec failure.Spec, roots ...datalog.RelID) *Evaluator {
	// The network has two dependencies that no rule states: a part arrives with its header, and a
	// delayed message holds up all later messages on its FIFO link.
	roots = slices.Clone(roots)
	for i := range e.program.Parts {
		roots = append(roots, e.program.Leaving(&e.program.Parts[i]))
	}
	if spec.Async && spec.FIFO {
		for _, r := range e.async {
			roots = append(roots, r.Head.Relation)
		}
	}
	needed := e.program.Cone(roots, nil)
	keep := func(rules []*rule) []*rule {
		return slices.DeleteFunc(slices.Clone(rules), func(r *rule) bool { return !needed[r.Head.Relation] })
	}
	sliced := *e
	sliced.inductive = keep(e.inductive)
	sliced.async = keep(e.async)
	sliced.strata = slices.Clone(e.strata)
	for i, s := range e.strata {
		sliced.strata[i].once = keep(s.once)
		sliced.strata[i].loop = keep(s.loop)
	}
	return &sliced
}
