package attack

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/verify"
)

var errFailsToo = errors.New("the spec as written fails in the same run")

// followWork limits how far the spec as written is followed beyond the end of an attack.
const followWork = meter.Second / 8

// replay returns the run of a scenario under some bounds if it has a violation, and otherwise nil. It also runs after
// an interrupt, which must discard no finding.
func (s *Search) replay(ctx context.Context, p *datalog.Program, spec failure.Spec, faults failure.Scenario) (*verify.Judged, error) {
	o := s.Written.Asked.Options
	o.Spec = spec
	run, err := decide.Replay(context.WithoutCancel(ctx), p, o, faults)
	if err != nil || len(run.Violated) == 0 {
		return nil, err
	}
	return run, nil
}

// checkOnWritten withdraws an attack unless the spec as written survives it. If that spec fails, it returns the run.
func (s *Search) checkOnWritten(ctx context.Context, t *Target) *verify.Judged {
	if s.Written.Whole() != nil {
		return nil
	}
	refutation, err := s.runWritten(ctx, t)
	if refutation != nil {
		t.Attack, t.Err = nil, errFailsToo
	} else if err != nil {
		t.Attack, t.Err = nil, fmt.Errorf("the spec as written may fail in the same run: %w", err)
	}
	return refutation
}

// runWritten returns the failing run of the spec as written in the scenario of an attack, or nil. It fails if a limit
// leaves open whether that spec has the attack's violation too.
func (s *Search) runWritten(ctx context.Context, t *Target) (*verify.Judged, error) {
	written, attack := s.Written.Asked, t.Attack.Run
	run := decide.Run{Spec: attack.Spec, Faults: t.Attack.Scenario}
	isNever := func(v verify.Violation) bool { return v.Relation == attack.Program().Never }
	ofSafety := !slices.ContainsFunc(t.Attack.Violated, func(v verify.Violation) bool { return !isNever(v) })
	if ofSafety {
		// The spec may not offer an input of the attack, which is no failure.
		refutation, _ := s.replay(ctx, safetyOf(written.Source).Datalog(), run.Spec, run.Faults)
		if refutation != nil || s.Large {
			return refutation, nil
		}
	}
	limited, end := meter.WithLimit(context.WithoutCancel(ctx), followWork)
	defer end()
	if t.loops {
		run, _ = decide.Perpetuate(limited, s.problem(t.Source), run, written)
	}
	shown, fails, err := decide.Judge(limited, written, run)
	switch {
	case fails:
		return s.replay(ctx, written.Program, shown.Spec, shown.Faults)
	case ofSafety, decide.HoldsSoFar(err):
		return nil, nil
	}
	return nil, err
}
