package decide

import (
	"cmp"
	"context"
	"errors"

	"molly/internal/base/meter"
	"molly/internal/spec/obstacle"
	"molly/verify"
	"molly/verify/prove"
)

// No answer of this package is a pass before package doubt has settled it. This file has what that needs.

// withheld marks the doubts of an answer, which may be nil, as pending.
func withheld(a *Answer) *Answer {
	if a == nil {
		return nil
	}
	if a.Verdict != nil && a.Verdict.Kind == verify.Certified {
		a.Verdict.Doubts = verify.Pending()
	}
	if proof := cmp.Or(a.Attempt, a.WholeProof()); proof != nil && proof.Verdict == prove.Proved {
		proof.Doubts = verify.Pending()
	}
	return a
}

// Bounded returns the problem under the bounds of the verdict, as from [Given].
func (a *Answer) Bounded() Problem {
	p := a.Asked
	if p.IsOpen() {
		spec := a.RunBounds()
		spec.Inputs = nil
		p = Given(p.Program, p.options(spec))
		p.Strategy = verify.Symbolic
	}
	if a.Verdict.Strategy == verify.Classes { // the symbolic search has lost the race
		p.Strategy = verify.Classes
	}
	return p
}

// doubtsPerProof is the multiple of its own work that a proof without a limit allows for its doubts.
const doubtsPerProof = 4

// LimitDoubts limits the search for the doubts of an answer like the search that has found it.
func (a *Answer) LimitDoubts(ctx context.Context) (context.Context, context.CancelFunc) {
	left := (&budget{effort: workOf(a.Effort), spent: a.spent}).left()
	switch {
	case !a.Asked.IsOpen(), a.Attempt != nil && a.Attempt.Options.SearchLonger:
		return context.WithCancel(ctx)
	case a.Attempt != nil:
		return meter.WithLimit(ctx, max(workOf(a.Effort), doubtsPerProof*a.spent))
	case a.Verdict != nil && a.Verdict.Unproved:
		return meter.WithLimit(ctx, min(WarningsWork(a.Effort), left))
	}
	return meter.WithLimit(ctx, max(left, WarningsWork(a.Effort)))
}

// DeadRulesWork returns the work of the proof, and whether the caller shows the rules that it never fires.
func (a *Answer) DeadRulesWork() (proof meter.Work, shown bool) { return a.proofWork, a.seeksDeadRules }

// Remedy advises how to get past the limit that has ended the search for the doubts of an answer.
func (a *Answer) Remedy(limit error) string {
	_, unsupported := errors.AsType[*prove.UnsupportedError](limit)
	switch {
	case unsupported || errors.As(limit, new(*obstacle.Obstacle)) || fatal(limit):
		return "verify under given bounds"
	case a.Attempt != nil && errors.Is(limit, meter.ErrExhausted):
		return "set --timeout"
	}
	return Remedy(limit, cmp.Or(a.Effort, DefaultEffort))
}
