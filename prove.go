package molly

import (
	"context"

	"molly/verify/prove"
)

// Prove decides the program's invariant for every EOT and EFF, ignoring those bounds in o. Of the
// parameter how, it uses Settle, Caps, MaxValues, Progress and the bounds for a bounded search,
// which default to those of the directive. It fails like [Program.Question] and [prove.Prove].
//
// To minimize and explain a counterexample, verify a Question under the result's Witness.Spec.
func (p *Program) Prove(ctx context.Context, o Options, how prove.Options) (*prove.Result, error) {
	o.EOT, o.EFF = new(1), new(0)
	s, err := p.Setting(o.Settings())
	if err != nil {
		return nil, err
	}
	how.Spec, how.Nodes, how.Outcomes, how.MaxFacts = s.Spec, s.Nodes, o.Outcomes, o.MaxFacts
	if how.SearchEOT == 0 {
		how.SearchEOT, how.SearchEFF = p.Settings().Bounds()
	}
	return prove.Prove(ctx, p.Datalog(), how)
}
