package prove

import (
	"context"
	"fmt"
	"slices"

	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/proof/search/lead"
	"molly/internal/proof/search/lemmas"
	"molly/internal/proof/trusted/sentset"
	"molly/internal/spec/obstacle"
)

// spuriousError reports a violation of the abstract system that no admissible run has confirmed.
type spuriousError struct {
	lead     *lead.Lead
	work     meter.Work // for following it
	obstacle *obstacle.Obstacle
}

func (e *spuriousError) Error() string { return e.obstacle.Error() }
func (e *spuriousError) Unwrap() error { return e.obstacle }

// shownMessages limits the messages of an abstract run that its obstacle names. The last ones matter most.
const shownMessages = 6

// describeViolation names the invariant that a lead violates, and the messages that its nodes receive.
func (x *induction) describeViolation(ctx context.Context, l *lead.Lead) *obstacle.Obstacle {
	violation, holds := obstacle.RunFails.New(), l.LastRound(ctx)
	for _, f := range slices.Backward(x.sampler.System.Tuples(x.Source.Never)) {
		for _, q := range x.Source.Invariants() {
			if q.Relation == f.Relation && q.Has(f.Args) && holds(f.Lit) {
				violation = obstacle.InvariantFails.Named(q.Name)
			}
		}
	}
	for _, e := range x.sampler.System.PartErrors {
		if obstacle.RunFails.Has(violation) && holds(e.Lit) {
			return x.describePartError(e)
		}
	}
	if times := x.abstract.Times; times != nil && obstacle.RunFails.Has(violation) {
		isVague := func(f eval.Conditional) bool { return holds(f.Lit) }
		if slices.ContainsFunc(x.sampler.System.Tuples(times.Vague), isVague) {
			violation = obstacle.VagueTime.New()
		}
	}
	var messages []string
	for _, t := range l.Receipts(ctx) {
		p, sender := x.newLemmaPattern(lemmas.Form{Tuple: t}), len(t.Args)-1
		messages = append(messages, x.patternTuple(p, sender)+p.sender("from", sender))
	}
	if earlier := len(messages) - shownMessages; earlier > 1 {
		messages = slices.Insert(messages[earlier:], 0, fmt.Sprint(earlier, " earlier messages"))
	}
	if messages != nil {
		violation = &obstacle.Obstacle{Kind: obstacle.FailsAfter, Cause: violation, Relations: messages}
	}
	return obstacle.AbstractViolation.Because(violation)
}

// describePartError names the declaration of a part that the abstract system cannot use, and the edit that helps.
func (x *induction) describePartError(e sentset.PartError) *obstacle.Obstacle {
	kind := obstacle.ChangingParts
	hasOwnColumns := slices.Contains(e.Part.Shared, -1)
	switch {
	case e.Problem == sentset.Orphaned:
		kind = obstacle.OrphanedPart
	case e.Problem == sentset.Contested, hasOwnColumns && x.abstract.HasLooseParts(e.Part):
		kind = obstacle.UnsharedColumns
	}
	return &obstacle.Obstacle{
		Kind: kind, Pos: e.Part.Pos,
		Name: x.Source.SourceName(e.Part.Header), Relations: []string{x.Source.SourceName(e.Part.Relation)},
	}
}
