package story

import (
	"cmp"
	"maps"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// maxLikelyFaults limits the single faults that are tried against a derivation to find a route.
const maxLikelyFaults = 40

// crashesAgainst lists the crashes that can break the derivation, the latest first. A node that crashes
// as late as possible only takes its state out of an invariant. An earlier crash also loses its messages.
func (s *Story) crashesAgainst() (crashes []failure.Fault) {
	last := s.Run.Spec.LastCrash()
	for _, step := range s.Steps {
		if step.Travels() {
			crashes = append(crashes, failure.CrashAt(step.Node, min(step.Time, last)))
		}
		if step.Conflict && step.Node != "" {
			crashes = append(crashes, failure.CrashAt(step.Node, last))
		}
	}
	slices.SortFunc(crashes, func(f, g failure.Fault) int { return cmp.Or(g.Time-f.Time, f.Compare(g)) })
	crashes = slices.Compact(crashes)
	return crashes[:min(len(crashes), maxLikelyFaults)]
}

// faultsAgainst lists the single faults that can break the derivation, beginning with the crashes.
func (s *Story) faultsAgainst() []failure.Fault {
	faults := s.crashesAgainst()
	for _, step := range slices.Backward(s.Steps) {
		if m := step.Message().sent; step.Travels() {
			name := s.Run.Program().MessageName(m.Relation, m.From, m.Args)
			faults = append(faults, failure.Omit(step.Node, step.To, step.Time))
			faults = append(faults, failure.LoseMessage(name, step.Time))
		}
	}
	return faults
}

// findPurpose finds the faults after which the goal needs a route. No rerun can leave out a route
// that differs only in a rule or a timeout, so for such a route it finds a fault after which the run
// takes it.
func (x *router) findPurpose(index int) {
	r, earlier, first := x.routes[index], x.routes[:index], x.routes[0]
	r.Own = r.ownMessages(earlier)
	if r.OwnRelations() != nil {
		r.Need = x.adversary.Need(first.Context(), r.Own, first.faultsAgainst())
	}
	if r.Need.Never || r.Need.Faults != nil {
		return
	}
	likely := first.faultsAgainst()
	for i := 0; i < min(len(likely), maxLikelyFaults) && r.Taken == nil; i++ {
		run := x.adversary.With(first.Context(), likely[i])
		if run != nil && x.classify(x.derive(run, lossless)) == r {
			r.Taken = run
		}
	}
}

// moveToPurpose gives a route the derivation in the run whose faults its label names, so that the steps
// of its branch are those that follow these faults. It reports whether the derivation has changed.
func (x *router) moveToPurpose(r *Route) bool {
	run := cmp.Or(r.Need.Run, r.Taken)
	if run == nil || (r.Taken == r.Run && slices.Equal(run.Scenario, r.Run.Scenario)) {
		return false
	}
	derivation := x.derive(run, lossless)
	if x.classify(derivation) != r {
		return false
	}
	derivation.builder.arrangeGoal()
	r.Story, r.Loses, r.alternatives = derivation.Story, lossless, nil
	r.absorb(derivation)
	return true
}

// ownMessages returns a test for the messages on the links that no earlier route uses. If there are no such
// links, the route differs in the values that it sends, as an abort does from a commit.
func (r *Route) ownMessages(earlier []*Route) func(eval.Message) bool {
	own := maps.Clone(r.links)
	var known []*Step
	for _, other := range earlier {
		maps.DeleteFunc(own, func(link hop, _ bool) bool { return other.links[link] })
		known = append(known, other.Steps...)
	}
	if len(own) > 0 {
		return func(m eval.Message) bool { return own[r.Index.linkOf(m)] }
	}
	isSent, isKnown := r.Index.copiesOf(r.Steps...), r.Index.copiesOf(known...)
	return func(m eval.Message) bool { return m.From != m.To && isSent(m) && !isKnown(m) }
}

// OwnRelations returns the relations of the messages in a route's derivation that satisfy Own.
func (r *Route) OwnRelations() (relations []datalog.RelID) {
	for _, s := range r.Steps {
		if s.Travels() && r.Own(s.Message().sent) {
			relations = append(relations, s.Tuple.Relation)
		}
	}
	return relations
}

// OwnsAll reports whether all messages between nodes among some steps satisfy Own.
func (r *Route) OwnsAll(steps []*Step) bool {
	return !slices.ContainsFunc(steps, func(s *Step) bool { return s.Travels() && !r.Own(s.Message().sent) })
}

// FurtherFaults returns the faults that another run has besides those of a story's run.
func (s *Story) FurtherFaults(other *eval.Run) []failure.Fault {
	return slices.DeleteFunc(slices.Clone(other.Scenario), func(f failure.Fault) bool {
		return f.Kind == failure.Input || slices.ContainsFunc(s.Run.Scenario, func(g failure.Fault) bool {
			return f.String() == g.String() // the runs can number their faults differently
		})
	})
}
