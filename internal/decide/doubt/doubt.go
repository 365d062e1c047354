// Package doubt decides whether a result without a violation is a pass.
//
// A search answers for the spec as it is written. After a slip such as a misspelled relation, that spec often has
// no violation because part of the protocol never runs. So each warning that can hide a violation makes the result
// inconclusive, and so does a vacuous invariant. The table of codes in package dedalus classifies the warnings, and a
// lint:ignore comment states that the spec is meant as written.
//
// Each answer of package decide has the doubt [verify.Pending], which only [Settle] removes. So every pass comes from
// there, and its doubts were sought under the faults, caps and run length of that very answer. A command without a
// search of all runs uses only the warnings that need no evaluation.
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

// Decide is [decide.Decide] followed by [Settle].
func Decide(ctx context.Context, source *dedalus.Program, p decide.Problem, o decide.Options) (*decide.Answer, error) {
	a, err := decide.Decide(ctx, p, o)
	if a != nil {
		Settle(ctx, source, a)
	}
	return a, err
}

// Verify is [decide.Verify] followed by [Settle].
func Verify(ctx context.Context, source *dedalus.Program, p decide.Problem) (*verify.Verdict, error) {
	v, err := decide.Verify(ctx, p)
	if v != nil {
		Settle(ctx, source, &decide.Answer{Asked: p, Verdict: v, Effort: p.Effort})
	}
	return v, err
}

// Settle sets the doubts of the verdict and of the proof of an answer, and adds the warnings that need searches of their
// own. The program of the answer is that of the source, but may have fewer invariants or shifted facts. Under given
// bounds, its problem must be from [decide.Given].
func Settle(ctx context.Context, source *dedalus.Program, a *decide.Answer) {
	v, proof := a.Verdict, cmp.Or(a.Attempt, a.WholeProof())
	isRefuted := (v != nil && v.Kind == verify.Counterexample) || (proof != nil && proof.Verdict == prove.Counterexample)
	// An unfinished search without bounds can still have proofs of some invariants.
	if a.Warnings != nil || isRefuted || (!a.Asked.IsOpen() && v.Kind != verify.Certified) {
		return
	}
	static, found := staticWarnings(ctx, source, a), search(ctx, source, a, proof)
	found = slices.DeleteFunc(found, func(w verify.Warning) bool { return w.Code == "silent-node" && isLeftOut(source, w.Node) })
	found = append(found, unstatedNetwork(ctx, source, a, proof)...)
	a.Warnings = append(dedalus.Diagnostics{}, source.Unignored(static)...)
	for _, w := range found {
		a.Warnings = append(a.Warnings, source.Unignored(dedalus.Diagnostics{w.Diagnostic(source)})...)
	}
	doubts := verify.DoubtsIn(source, a.Warnings)
	if proof != nil {
		proof.Doubts = slices.Concat(doubts, vacuityOfProof(source, a.Asked.Program, proof))
	}
	if v != nil {
		v.Warnings, v.Doubts = found, doubts
		if v.Kind == verify.Certified {
			v.Doubts = slices.Concat(doubts, vacuityOfVerdict(source, a.Asked.Program, v))
		}
	}
}

// isLeftOut reports whether a node has no role although the user has resized one. A smaller instance keeps such nodes.
func isLeftOut(source *dedalus.Program, node string) bool {
	isGiven := func(r dedalus.Role) bool { return r.Given }
	hasNode := func(r dedalus.Role) bool { return slices.Contains(r.Nodes, node) }
	return slices.ContainsFunc(source.Roles(), isGiven) && !slices.ContainsFunc(source.Roles(), hasNode)
}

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
	limited, cancel := a.LimitDoubts(ctx)
	defer cancel()
	r := warn.Search(limited, runs, decide.WarningsWork(a.Effort))
	if runs.Proof != nil && runs.DeadRules {
		a.OutOfReach, proof.DeadRules = r.DeadRules, r.DeadRules
	}
	unfinished := r.Warning(func(limit error) string { return "to search longer, " + a.Remedy(limit) })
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
	return append(facts.Warnings, warn.Search(ctx, runs, previewWork).Warnings...)
}
