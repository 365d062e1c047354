package waits

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/waiver"
)

// options returns the candidates that take an option which some attempts pass over.
func (q *inquiry) options(attempts []Wait) (list []candidate) {
	for _, w := range attempts {
		if w.Guard.Option == nil {
			continue
		}
		input := w.Guard.Attempt.Atom(w.Guard.Literal)
		input.Relation = q.inputFor(input.Relation)
		if input.Relation != datalog.NoRelation {
			lift := waiver.Lift{Time: q.loop.inLoop(input.Time), Supplies: []datalog.Fact{input}}
			list = append(list, candidate{{Taken, lift, []Wait{w}}})
		}
	}
	return list
}

// inputFor returns the input behind the helper that decides a may or choose rule, or NoRelation.
func (q *inquiry) inputFor(decider datalog.RelID) datalog.RelID {
	h := q.History
	for r := range datalog.RelID(len(h.Program.Relations)) {
		readsInput := func(rule *datalog.Rule) bool { return reads(rule, r) }
		decides := r == decider || slices.ContainsFunc(h.Rules[decider], readsInput)
		if decides && h.Program.Relations[r].Choice != nil {
			return r
		}
	}
	return datalog.NoRelation
}
