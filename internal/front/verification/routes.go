package verification

import (
	"context"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/routes"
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
	found, err := conclusion.FindRoutes(ctx, c, func(ctx context.Context, bounds failure.Spec) (*eval.Run, error) {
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
	})
	if found == nil {
		return nil, nil, err
	}
	return questions[found.Run], found, nil
}
