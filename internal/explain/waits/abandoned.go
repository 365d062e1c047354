package waits

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/waiver"
)

// A step is abandoned if its node has taken it before, and now only lacks a stored tuple that it has removed.
// An example is a recovery that consumes its request, and then fails.

// abandonedSteps returns the candidates that take such a step again, unless their guard is confirmed already.
func (q *inquiry) abandonedSteps(confirmed []recovery) (list []candidate) {
	for _, g := range q.failingGuards(q.storedPremises) {
		isConfirmed := slices.ContainsFunc(confirmed, func(r recovery) bool { return r.Lift.Premise == g.premise })
		g.instances = slices.DeleteFunc(g.instances, func(w Wait) bool { return !q.isAbandoned(w) })
		if !isConfirmed && len(g.instances) > 0 {
			list = append(list, q.waivers(g))
		}
	}
	return list
}

// storedPremises lists the premises of a rule that need a stored tuple. Unlike [inquiry.premisesOf], it
// includes a rule's only trigger.
func (q *inquiry) storedPremises(rule *datalog.Rule) (list []waiver.Premise) {
	for _, l := range rule.Body {
		isStored := l.Kind == datalog.Positive && q.History.Stored[l.Atom.Relation] && q.testsState(l)
		if isStored && q.isWaivable(waiver.PremiseOf(l)) {
			list = append(list, waiver.PremiseOf(l))
		}
	}
	return list
}

func (q *inquiry) isAbandoned(w Wait) bool {
	if !w.Guard.IsMissing() || w.Guard.Actual != nil || w.Guard.Keeps {
		return false
	}
	_, held := q.History.LastHeld(w.Guard.Tuple)
	return held && q.Derives(w.Node, w.Head, 1, q.Goal.Time)
}
