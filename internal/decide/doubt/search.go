package doubt

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/warn"
	"molly/verify"
	"molly/verify/prove"
)

// search returns the warnings that depend on the runs that an answer covers. The proof may be nil, or unfinished.
func search(ctx context.Context, source *dedalus.Program, a *decide.Answer, proof *prove.Result) []verify.Warning {
	v := cmp.Or(a.Verdict, &verify.Verdict{})
	known := slices.Clone(v.Warnings)
	if a.Asked.OpenEOT || proof != nil { // a longer run may reach the node
		known = slices.DeleteFunc(known, func(w verify.Warning) bool { return w.Code == "silent-node" })
	}
	runs := warn.Runs{Source: source, Program: a.Asked.Program, Options: a.Asked.Options}
	runs.Work, runs.DeadRules = a.DeadRulesWork()
	switch {
	case proof != nil && proof.Verdict == prove.Proved:
		runs.Proof = proof
	case proof != nil && proof.Safety != nil:
		runs.Program, _ = runs.Program.Select(decide.NeverNames(runs.Program)...) // the names are its own
		runs.Proof, runs.DeadRules = cmp.Or(proof.OnlySafety, proof), false
	case v.Kind == verify.Certified:
		bounded := a.Bounded()
		runs.Options = bounded.Options
		runs.World = func(ctx context.Context) (*verify.World, error) { return decide.SearchWorld(ctx, bounded) }
	default:
		return known
	}
	var work warn.Limits
	work.Mistakes, work.Others = a.DoubtsWork()
	r := warn.Search(ctx, runs, work)
	v.SampledDoubts = r.Sampled
	if proof != nil {
		proof.SampledDoubts = r.Sampled
	}
	if r.OnlyWithDelay {
		a.LimitToAsked(runs.Proof)
	}
	if runs.Proof != nil && runs.DeadRules {
		a.OutOfReach, proof.DeadRules = r.DeadRules, r.DeadRules
	}
	unfinished := r.Unfinished()
	for i := range unfinished {
		unfinished[i].Harmless = v.Unproved // there is no pass to withhold
	}
	found := slices.DeleteFunc(r.Warnings, func(w verify.Warning) bool {
		return slices.ContainsFunc(known, func(k verify.Warning) bool { return w.Code == "no-node" && k.Code == w.Code && k.Pos == w.Pos })
	})
	return slices.Concat(known, found, unfinished)
}

// previewWork limits [Preview].
const previewWork = meter.Second / 2

// Preview returns the warnings that a brief search finds under some bounds. It suits a command that prints results for
// smaller bounds before it can settle their doubts.
func Preview(ctx context.Context, source *dedalus.Program, o verify.Options) []verify.Warning {
	ctx, cancel := meter.WithLimit(ctx, previewWork)
	defer cancel()
	o.Spec.Inputs = nil
	bounded := decide.Given(source.Datalog(), o)
	w, err := decide.SearchWorld(ctx, bounded)
	if err != nil {
		return nil
	}
	facts, err := w.Owing(ctx, false)
	if err != nil {
		return nil
	}
	runs := warn.Runs{Source: source, Program: bounded.Program, Options: bounded.Options}
	runs.World = func(context.Context) (*verify.World, error) { return w, nil }
	return append(facts.Warnings, warn.Search(ctx, runs, warn.Limits{Mistakes: previewWork, Others: previewWork}).Warnings...)
}
