package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
)

// indirect returns relations whose messages must arrive besides those of a derivation, for the goal
// to hold. A derivation has no reason for the absence of a timeout, or for the order of a queue, so
// only a rerun shows them. It costs one run, or one more for each relation if the derivation does not
// suffice.
func (b *builder) indirect(derivation []*Step, lost func(eval.Message) bool) (relations []datalog.RelID) {
	suffice := func(relations []datalog.RelID) bool {
		isOutside := b.outside(derivation, relations)
		run, err := b.Run.Restricted(b.ctx, func(m eval.Message) bool { return !lost(m) && !isOutside(m) })
		return err == nil && b.story.Outcome.Goal.Holds(run)
	}
	if suffice(nil) {
		return nil
	}
	isOutside := b.outside(derivation, nil)
	for _, m := range b.Run.Messages() {
		if r := b.Served[m.Relation]; isOutside(m) && !slices.Contains(relations, r) {
			relations = append(relations, r)
		}
	}
	for i := len(relations) - 1; i >= 0 && b.ctx.Err() == nil; i-- {
		if fewer := slices.Delete(slices.Clone(relations), i, i+1); suffice(fewer) {
			relations = fewer
		}
	}
	return relations
}

// outside returns a test for the messages between nodes that neither repeat a delivered message of a
// derivation nor belong to some relations.
func (x *Index) outside(derivation []*Step, relations []datalog.RelID) func(eval.Message) bool {
	isCopy := x.copiesOf(slices.DeleteFunc(slices.Clone(derivation), (*Step).Lost)...)
	return func(m eval.Message) bool {
		r := x.Served[m.Relation]
		return m.From != m.To && r != datalog.NoRelation && !slices.Contains(relations, r) && !isCopy(m)
	}
}
