package verification

import (
	"context"

	"molly/export/text"
	"molly/internal/bounds"
	"molly/verify"
)

func (r Result) problem() bounds.Problem {
	q := r.Question
	o := verify.Options{Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes, MaxFacts: q.MaxFacts}
	return bounds.Problem{Program: q.Source().Datalog(), Options: o}
}

// Lengthen adds to the explanation of a run that ends too early how long all runs need to be.
func (r Result) Lengthen(ctx context.Context, why *text.Explained) {
	if o := why.Outlook; r.Question != nil && r.Choice == nil && o.Clears > 0 && o.LateInput == nil {
		why.Longer = bounds.Lengthen(ctx, r.problem(), o.Clears, r.work)
	}
}

// LookFurther searches beyond the given bounds of a certified verdict. It returns nil for any other result.
func (r Result) LookFurther(ctx context.Context, progress func(string)) *text.Further {
	if r.Choice != nil || r.Kind != verify.Certified || r.OnlyClaims || r.Unchecked != "" {
		return nil
	}
	answer, err := bounds.Further(ctx, r.problem(), r.work, progress)
	return &text.Further{Answer: answer, Err: err}
}
