package repair

import (
	"context"
	"slices"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// This file starts a search from a counterexample. One that a random run has found can have far more rounds
// than an exact search can cover, let alone once for each edit.

// trialWork limits an exact search under bounds that may be too large for it.
const trialWork = meter.Second

// firstVerdict returns the verdict of the original, and whether an exact search is possible under its bounds.
// known may be nil.
func firstVerdict(
	ctx context.Context, p *dedalus.Program, o verify.Options, known *verify.Verdict,
) (v *verify.Verdict, exact bool, err error) {
	if known == nil {
		v, err = mutate.Decide(ctx, p, o)
		return v, v != nil && v.Simulated == nil, err
	}
	if known.Complete && known.Size.Facts > 0 {
		return new(*known), true, nil
	}
	trial, cancel := meter.WithLimit(ctx, trialWork)
	defer cancel()
	v, err = mutate.Check(trial, p, mutate.Options{Options: o}, mutate.Minimal)
	if err == nil && v.Kind == verify.Counterexample {
		return v, true, nil
	}
	return new(*known), false, context.Cause(ctx)
}

// model prepares a version of the program under the bounds of the counterexample.
func (s *search) model(
	p *dedalus.Program, exact func(context.Context, *dedalus.Program, mutate.Options) (*mutate.Model, error),
) (*mutate.Model, error) {
	if !s.runsOnly {
		return exact(s.ctx, p, s.limited)
	}
	scenarios := slices.Concat(s.counterexamples, s.workloads)
	for _, b := range s.references {
		scenarios = append(scenarios, b.run.Scenario)
	}
	return mutate.NewRunModel(s.ctx, p, s.limited, slices.Concat[failure.Scenario](scenarios...))
}

// limit sets the size limits of the candidates, given the run of the counterexample.
func (s *search) limit(source *mutate.Source, run *eval.Run) (err error) {
	if s.runsOnly {
		s.limited = mutate.LimitFacts(s.limited.Options, verify.Size{Facts: run.Facts(), Firings: run.Firings()})
		return nil
	}
	s.limited, err = source.Limit(s.ctx, s.limited.Options, s.Verdict.Size)
	return err
}

// certifyAlone is certify without the bounds of the counterexample, unless the user has given them. The edit
// gets the searches and the effort of molly verify, because less might not have found that counterexample.
func (s *search) certifyAlone(c *candidate) (*verify.Verdict, error) {
	// A rejected edit matters only as a loophole, and a brief search rules out most of them.
	if c.objection != nil && !s.Unguarded {
		v, err := s.certifyWithin(c, editEffort)
		if v == nil || unexercised(v) != nil {
			return nil, err
		}
	}
	return s.certifyWithin(c, decide.DefaultEffort)
}

func (s *search) certifyWithin(c *candidate, effort int) (*verify.Verdict, error) {
	problem, ctx := s.problem(c), s.ctx
	if !s.OpenEOT && !s.OpenEFF {
		limited, cancel := meter.WithLimit(ctx, meter.Work(effort)*meter.Second)
		defer cancel()
		problem.Properties = true
		ctx = limited
	}
	how := decide.Options{Effort: effort, Modest: true, Recovery: decide.BriefRecovery}
	answer, err := decide.Decide(ctx, problem, how)
	if err != nil {
		return nil, err
	}
	v := answer.Verdict
	sufficient := answer.CoversFaults() // a guard reports that
	if v.Kind != verify.Certified || !v.HasBounds() || !sufficient {
		return nil, nil
	}
	return v, nil
}

// limitsOf returns the options for the further exact searches of a candidate with the given verdict.
func (s *search) limitsOf(v *verify.Verdict) (mutate.Options, error) {
	if !s.runsOnly {
		return s.limited, nil
	}
	o := s.original.Options
	o.Spec = v.Spec
	return s.schema.Limit(s.ctx, o, v.Size)
}

// limitGuard returns the context for a search beyond the certified bounds of a candidate. If the effort has
// chosen them, that search can be hopeless, and the random runs have already covered longer ones.
func (s *search) limitGuard() (context.Context, context.CancelFunc) {
	if s.runsOnly {
		return meter.WithLimit(s.ctx, trialWork)
	}
	return s.ctx, func() {}
}
