package verification

import (
	"cmp"
	"context"
	"slices"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/routes"
	"molly/internal/spec/clock"
)

// HasPost reports whether the user's rules define post.
func HasPost(p *datalog.Program) bool { return p.HasInvariant() && p.Relations[p.Post].For == "" }

// Routes returns the routes of a tuple of post and the question that has their bounds, or nil. The figure of
// the conclusion then draws these routes.
func Routes(
	ctx context.Context, p *molly.Program, o molly.Options, c *molly.Conclusion,
) (*molly.Question, *routes.Result, error) {
	if !HasPost(p.Datalog()) {
		return nil, nil, nil
	}
	questions := map[*eval.Run]*molly.Question{}
	free := func(ctx context.Context, bounds failure.Spec) (*eval.Run, error) {
		bounded := o
		bounded.EOT, bounded.EFF, bounded.CrashUntil = &bounds.EOT, &bounds.EFF, &bounds.CrashUntil
		q, err := p.QuestionContext(ctx, bounded)
		if err != nil {
			return nil, err
		}
		x, err := q.Run(ctx, nil)
		if err != nil {
			return nil, err
		}
		q.Chosen = conclusion.ChoseBounds(c)
		questions[x.Run] = q
		return x.Run, nil
	}
	found, err := conclusion.FindRoutes(ctx, c, free)
	if least, widens := roomToLoseGoal(p.Datalog(), found); widens && conclusion.ChoseBounds(c) {
		conclusion.StartFrom(c, least)
		wider, err := conclusion.FindRoutes(ctx, c, free)
		if err != nil {
			return nil, nil, err
		}
		found = cmp.Or(wider, found)
	}
	if found == nil {
		return nil, nil, err
	}
	return questions[found.Run], found, nil
}

// roomToLoseGoal returns larger bounds if the goal holds from the start, and the faults end before a timeout could
// remove it. The lineage can then show how the protocol restores it.
func roomToLoseGoal(p *datalog.Program, found *routes.Result) (least failure.Spec, widens bool) {
	const slack = 3 // for a first message, the timeout itself, and its effect
	timeouts := clock.Timeouts(p)
	if found == nil || len(timeouts) == 0 || routes.HoldsSince(found.Routes[0].Run, found.Goal[0]) > 1 {
		return least, false
	}
	least.EFF = slices.Max(timeouts) + slack
	least.EOT = 2 * least.EFF
	return least, least.EFF > found.Run.Spec.EFF
}
