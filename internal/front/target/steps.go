package target

import (
	"context"

	"molly"
)

const (
	// reactionSteps follow the first time of an optional input, which the failure-free run lacks.
	reactionSteps = 5
	// choiceEffort limits the search for bounds, in about CPU seconds.
	choiceEffort = 2
)

// chooseSteps returns the number of steps that each node takes if a program has no EOT.
func chooseSteps(ctx context.Context, p *molly.Program, o *Options) (int, error) {
	free, err := p.ChooseForRun(ctx, molly.Options{EFF: new(int), Nodes: o.Nodes}, 1+reactionSteps)
	if err != nil {
		return 0, err
	}
	steps := free.Spec.EOT
	for _, in := range p.Datalog().Inputs {
		steps = max(steps, in.Times[0]+reactionSteps)
	}
	if o.Exhaustive { // each step multiplies the cost
		return steps, context.Cause(ctx)
	}
	// Faults last for half of the steps, and only a search knows how long recovery from them takes.
	how := molly.ChooseOptions{Modest: true, Effort: choiceEffort}
	if q, err := p.Choose(ctx, molly.Options{Nodes: o.Nodes}, how); err == nil {
		steps = max(steps, q.Spec.EFF, q.Spec.EOT-q.Spec.EFF)
	}
	return 2 * steps, context.Cause(ctx)
}
