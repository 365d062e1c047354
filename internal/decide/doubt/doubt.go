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
	"molly/internal/decide"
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
	found = append(found, unstatedNetwork(ctx, source, a)...)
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
