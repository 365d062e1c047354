package verification

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/decide/tolerance"
	"molly/internal/output/text"
	"molly/internal/spec/counter"
	"molly/verify"
	"molly/verify/prove"
)

func (r Result) problem() decide.Problem {
	q := r.Question
	o := verify.Options{Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes, MaxFacts: q.MaxFacts}
	return decide.Problem{Program: q.Source().Datalog(), Options: o}
}

// Lengthen adds to the explanation of a run that ends too early how long all runs need to be.
func (r Result) Lengthen(ctx context.Context, why *text.Explained) {
	if o := why.Outlook; r.Question != nil && r.Choice == nil && o.Clears > 0 && o.LateInput == nil {
		why.Longer = decide.Lengthen(ctx, r.problem(), o.Clears, r.work)
	}
}

// LookFurther searches beyond the given bounds of a certified verdict or, after a pass without bounds, with
// one more node. If the spec states its delay, longer delays share that work. It returns nil for any other result, and if
// the searches after a pass without bounds show nothing.
func (r Result) LookFurther(ctx context.Context, progress func(string)) *text.Further {
	if r.Kind != verify.Certified || r.OnlyClaims || r.Doubts.Mistake() != nil {
		return nil
	} else if r.Choice != nil {
		return r.beyondProof(ctx, progress)
	}
	var spent meter.Work
	ctx = meter.Counting(ctx, &spent)
	further := &text.Further{Answer: r.Question.ProvedBeyond()}
	further.Stored = further.Answer != nil
	if !further.Stored {
		further.Answer, further.Err = decide.Further(ctx, r.problem(), r.work, progress)
	}
	if proof := further.WholeProof(); proof != nil {
		doubt.Settle(ctx, r.Question.Source().Program, further.Answer)
		further.Doubt = proof.Doubts.Mistake()
		if further.Doubt != nil {
			further.Theorems = nil
		}
	}
	if !further.Fails() && r.Question.Spec.EFF > 1 {
		further.Margin = r.margin(ctx, r.problem(), further.Proves(), r.marginWork(spent, further.Proves()))
	}
	return further
}

// marginWork returns the work for longer delays, after the search beyond the bounds has spent some. If that could not
// decide the stated delay, longer ones get only what it has left of its usual work.
func (r Result) marginWork(spent meter.Work, proved bool) meter.Work {
	usual := max(r.work, meter.Second) / 2
	if proved {
		return max(usual-spent, usual/2)
	}
	return usual - spent
}

// beyondProof follows a pass without bounds.
func (r Result) beyondProof(ctx context.Context, progress func(string)) *text.Further {
	var spent meter.Work
	work := r.Choice.OneMoreNodeWork()
	margin := r.margin(meter.Counting(ctx, &spent), r.Choice.Asked, r.Choice.WholeProof() != nil, work/2)
	further := r.oneMoreNode(ctx, max(work-spent, work/2), progress)
	if margin != nil {
		further = cmp.Or(further, &text.Further{})
		further.Margin = margin
	}
	return further
}

func (r Result) margin(ctx context.Context, p decide.Problem, proved bool, work meter.Work) *prove.LateRun {
	if r.Question.Source().Stated().Delay == nil || !r.Grade().Passes() {
		return nil
	}
	return decide.Margin(ctx, p, proved, work)
}

func (r Result) oneMoreNode(ctx context.Context, work meter.Work, progress func(string)) *text.Further {
	asked := r.Choice.Asked
	row := tolerance.OneMoreNode(ctx, r.Question.Source().Program, asked.Spec, asked.Nodes)
	if row == nil || !r.Grade().Passes() {
		return nil
	}
	grown := row.Problem(asked.Options)
	grown.OpenEOT, grown.OpenEFF = asked.OpenEOT, asked.OpenEFF
	answer, err := decide.Briefly(ctx, grown, work, func(step string) { progress("with " + row.Assumption + "; " + step) })
	if err == nil && (answer.Verdict == nil || answer.Verdict.Kind != verify.Counterexample) {
		return nil
	}
	return &text.Further{Answer: answer, Err: err, Grown: row, Quorums: keptQuorums(asked.Program, grown.Program)}
}

// keptQuorums returns the quorums that have the same value with more nodes.
func keptQuorums(original, grown *datalog.Program) (kept []string) {
	before := counter.Quorums(original)
	for _, quorum := range counter.Quorums(grown) {
		if slices.Contains(before, quorum) && !slices.Contains(kept, quorum) {
			kept = append(kept, quorum)
		}
	}
	return kept
}
