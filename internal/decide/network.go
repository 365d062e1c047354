package decide

import (
	"context"

	"molly/dedalus"
	"molly/internal/spec/implies"
	"molly/verify"
)

// KeepsReliable reports whether the reliable network of a directive must stay, although the given settings,
// which complete the bounds, replace it by async=yes. That raises EFF, which can hide every counterexample.
// The options supply Outcomes, Solver and MaxFacts.
func KeepsReliable(ctx context.Context, p *dedalus.Program, given dedalus.Settings, o verify.Options) bool {
	wide, err := p.UnlistedSetting(given)
	if err != nil || given.EFF != nil || p.Settings().EFF == nil {
		return false
	}
	raised := wide.Spec.EFF > *p.Settings().EFF
	if !raised || implies.For(p.Datalog(), wide.Nodes).LaterEFF() {
		return false
	}
	violated := func(s dedalus.Setting) bool {
		listed, err := p.Datalog().WithChoices(ctx, s.Nodes, s.Spec)
		if err != nil {
			return false
		}
		o.Spec = s.Spec
		o.Spec.Inputs = listed.Choices()
		o.Nodes = s.Nodes
		v, _ := verify.Verify(ctx, listed, o) // the caller's search reports an error
		return v != nil && v.Kind == verify.Counterexample
	}
	given.Async, given.Reliable = nil, nil
	own, err := p.UnlistedSetting(given)
	return err == nil && violated(own) && !violated(wide)
}
