package engine

import (
	"context"
	"encoding/json"

	"molly"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/front/verification"
	"molly/viz/view"
)

// problem is a project whose bounds are given or chosen.
type problem struct {
	program  *molly.Program
	options  molly.Options
	effort   int
	question *molly.Question
	free     *stage // of the failure-free run; nil until it is needed
}

// stage has the bounds under which the page shows a run, and the verdict that its lineage states, if known.
type stage struct {
	*molly.Question
	conclusion *molly.Conclusion
}

// ask returns the project's verification problem, reusing the previous one if the project is
// unchanged. tell may be nil.
func (e *Engine) ask(ctx context.Context, p Project, tell Tell) (*problem, error) {
	asked, err := json.Marshal(p)
	if err != nil {
		return nil, err
	}
	if e.problem != nil && e.key == string(asked) {
		return e.problem, nil
	}
	program, err := p.load(ctx)
	if err != nil {
		return nil, err
	}
	program, o, err := p.configured(ctx, program)
	if err != nil {
		return nil, err
	}
	how := molly.ChooseOptions{Effort: p.effort(), Modest: true, Progress: steps(tell)}
	q, err := program.Choose(ctx, o, how)
	if err != nil {
		return nil, err
	}
	e.key, e.problem = string(asked), &problem{program: program, options: o, effort: p.effort(), question: q}
	return e.problem, nil
}

// stageOf returns the stage and the scenario of an execution. Its figures, tables and explanations all use
// them, so that a round means the same in each.
func (e *Engine) stageOf(ctx context.Context, x Execution) (*stage, failure.Scenario, error) {
	p, err := e.ask(ctx, x.Project, nil)
	if err != nil {
		return nil, nil, err
	}
	sc, err := p.question.Scenario(x.Scenario.Scenario()...)
	if err != nil || len(sc) > 0 {
		return &stage{Question: p.question}, sc, err
	}
	if p.free == nil {
		p.free, err = p.freeStage(ctx)
	}
	return p.free, sc, err
}

// freeStage gives a failure-free run that reaches post the bounds of molly draw --lineage post. The bounds
// of the verdict can be too small for a fault to hit each route.
func (p *problem) freeStage(ctx context.Context) (*stage, error) {
	s := &stage{Question: p.question}
	ran, err := s.Run(ctx, nil)
	if err != nil || len(ran.Violated) > 0 || view.Claims(ran.Run) != nil || !verification.HasPost(s.Datalog()) {
		return s, nil // the caller's own run reports the error
	}
	if s.conclude(ctx, p.effort) == nil {
		return s, nil
	}
	q, found, err := verification.Routes(ctx, p.program, p.options, s.conclusion)
	if err != nil {
		return nil, err
	}
	if found != nil && len(found.Routes[0].Run.Scenario) == 0 {
		s.Question = q
	}
	return s, nil
}

// conclude returns the verdict for a lineage. It is nil after an error, and the figure then has the cut
// of its run.
func (s *stage) conclude(ctx context.Context, effort int) *molly.Conclusion {
	if s.conclusion == nil {
		limited, cancel := meter.WithLimit(ctx, meter.Work(effort)*meter.Second)
		defer cancel()
		s.conclusion, _ = s.Conclude(limited)
	}
	return s.conclusion
}
