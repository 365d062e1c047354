// Package switches turns single searches off, so that a test can measure what the default loses without them.
// No command sets a switch.
package switches

import "context"

// Off has the searches that must not run. It travels in the context, because searches start each other at any depth.
type Off struct {
	// The rivals of the symbolic search under given bounds.
	Classes, BoundedIC3 bool

	// The searches of package decide.
	Deepening, SafetyDeepening, LongRuns               bool
	RandomRuns, BorrowedRuns, GuidedRuns, TargetedRuns bool
	SafetyProof, Scopes, RecoveryScopes                bool

	// The searches of package prove.
	IC3, Enumeration, Steps, Lemmas, Leads, Ranks, EndingCaps bool
}

type key struct{}

// With returns a context in which some searches are off.
func With(ctx context.Context, off Off) context.Context { return context.WithValue(ctx, key{}, off) }

// Of returns the switches of a context.
func Of(ctx context.Context) Off {
	off, _ := ctx.Value(key{}).(Off)
	return off
}
