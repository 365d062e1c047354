package verification

import (
	"context"

	"molly"
	"molly/internal/decide"
)

// History gives a front end a preliminary result for a spec that is being edited. It is not safe for
// concurrent use.
type History struct {
	evidence decide.History
	current  decide.Problem
}

// Begin returns the preliminary result for a new version, or "". Its search is about to begin.
func (h *History) Begin(ctx context.Context, p *molly.Program, o molly.Options) string {
	problem, err := decide.ProblemOf(p.Program, o.Settings())
	if err != nil {
		return "" // the search reports it
	}
	problem.Outcomes, problem.MaxFacts = o.Outcomes, o.MaxFacts
	h.current = problem
	result := h.evidence.Recheck(ctx, problem)
	if result == "" || ctx.Err() != nil {
		return ""
	}
	return "preliminary: " + result
}

// End records the verdict of that search. If an edit or a timeout has ended it, only a counterexample counts.
func (h *History) End(ctx context.Context, q *molly.Question, v *molly.Verdict) {
	if len(v.Findings) > 0 || ctx.Err() == nil {
		h.evidence = h.evidence.After(h.current, v, q.Choice)
	}
}
