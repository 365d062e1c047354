package warn

import (
	"context"
	"math"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/verify"
)

const unlimited = meter.Work(math.MaxInt64 / 2)

// Expected is the problem of one of a file's expectations.
type Expected struct {
	Source *dedalus.Program // with its constants and roles
	dedalus.Setting
	Unbounded bool // it is about every EOT and EFF
	Vacuous   bool // it expects that verdict
}

// Lint is [Search] for a spec that may also have a violation. It has no limit, and adds the warnings that a bounded
// search gives itself, those about vacuity, and harmless ones. With an error, it returns the warnings so far.
//
// The tolerated warnings justify an ignore comment, because a search under other bounds can report them.
func Lint(ctx context.Context, p *dedalus.Program, s dedalus.Setting, expected []Expected) (found, tolerated []verify.Warning, err error) {
	runs := Runs{Source: p, Program: p.Datalog(), Spec: s.Spec, Nodes: s.Nodes, Strategy: verify.Symbolic}
	runs.World = func(ctx context.Context) (*verify.World, error) {
		return verify.NewWorld(ctx, runs.Program, runs.Options)
	}
	c := newChecker(ctx, runs)
	if c.worldErr != nil {
		return nil, nil, c.worldErr
	}
	c.lint, c.expected, c.shown = true, expected, c.world
	facts, err := c.world.Owing(ctx, true)
	if err != nil {
		return nil, nil, err
	}
	c.found = facts.Warnings
	_, err = c.mistakes(unlimited)
	vacuity := func(c *checker) error { return c.vacuity(facts) }
	for _, check := range append(slices.Clip(exhaustiveChecks), (*checker).expiredPostconditions, vacuity, (*checker).uncompared) {
		if err != nil {
			break
		}
		err = check(c)
	}
	return c.found, c.tolerated, err
}
