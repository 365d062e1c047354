package repair

import (
	"context"
	"slices"

	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/mutate"
	"molly/verify"
)

// editEffort is the effort for verifying one edit without bounds.
const editEffort = 2

// screeningWork limits the longer runs of an edit that has not been verified yet.
const screeningWork = meter.Second / 10

// problem returns the verification problem of an edited program, with the bounds that the user left open.
func (s *search) problem(c *candidate) decide.Problem {
	p := decide.Problem{Program: c.program.Datalog(), Options: s.original.Options, OpenEOT: s.OpenEOT, OpenEFF: s.OpenEFF}
	p.Spec.Inputs = nil
	if s.OpenCrashUntil {
		p.Spec.CrashUntil = 0
	}
	return p
}

// judge runs a scenario of another version of the program.
func (s *search) judge(m *mutate.Model, sc failure.Scenario) (*verify.Judged, error) {
	return m.Judge(s.ctx, translated(m, sc))
}

func translated(m *mutate.Model, sc failure.Scenario) failure.Scenario {
	var own []failure.Fault
	for _, f := range sc {
		if f, ok := m.Translate(f); ok {
			own = append(own, f)
		}
	}
	return failure.NewScenario(own...)
}

// replay is like judge. It reports false for a violation, unless that is only due to a chosen EOT.
func (s *search) replay(c *candidate, m *mutate.Model, sc failure.Scenario) (*eval.Run, bool, error) {
	run, err := s.judge(m, sc)
	if err != nil {
		return nil, false, err
	}
	if len(run.Violated) == 0 || !s.OpenEOT {
		return run.Run, len(run.Violated) == 0, nil
	}
	ctx, cancel := meter.WithLimit(s.ctx, screeningWork)
	defer cancel()
	return run.Run, s.passes(ctx, c, decide.Run{Spec: run.Run.Spec, Faults: run.Scenario}), nil
}

// passes reports whether an edited program passes a run, as far as that can be followed.
func (s *search) passes(ctx context.Context, c *candidate, run decide.Run) bool {
	_, fails, err := decide.Judge(ctx, s.problem(c), run)
	return !fails && (err == nil || decide.HoldsSoFar(err))
}

// postpones reports whether an edit only moves a known counterexample beyond the chosen bounds.
func (s *search) postpones(c *candidate, m *mutate.Model) bool {
	if !s.OpenEOT && !s.OpenEFF {
		return false
	}
	original := decide.Problem{Program: s.schema.Program.Datalog(), Options: s.original.Options}
	return slices.ContainsFunc(s.counterexamples, func(sc failure.Scenario) bool {
		run := decide.Run{Spec: m.Spec, Faults: translated(m, sc)}
		run, _ = decide.Perpetuate(s.ctx, original, run, s.problem(c))
		return !s.passes(s.ctx, c, run)
	})
}

// certify returns the verdict of an edited program if it is certified, and otherwise nil.
func (s *search) certify(c *candidate, m *mutate.Model) (*verify.Verdict, error) {
	if s.runsOnly {
		return s.certifyAlone(c)
	}
	v, err := m.Verify(s.ctx, verify.Options{Properties: true, Earliest: true, NoMinimize: true})
	if v != nil && v.Kind == verify.Counterexample {
		if _, recovers, _ := s.replay(c, m, v.Findings[0].Scenario); !recovers {
			s.counterexamples = append(s.counterexamples, v.Findings[0].Scenario)
			return nil, nil
		}
	}
	if err != nil || (!s.OpenEOT && !s.OpenEFF) {
		return v, err
	}
	// The original's bounds can end before this program fails, or before it recovers.
	how := decide.Options{Effort: editEffort}
	if v.Kind == verify.Certified {
		how.Recovery = decide.SkipRecovery // no other bounds are needed
	}
	answer, err := decide.Decide(s.ctx, s.problem(c), how)
	switch {
	case err != nil || answer.Verdict.Kind == verify.Counterexample || answer.Unresolved != nil:
		return nil, err
	case v.Kind == verify.Certified:
		return v, nil
	case answer.Uncertified() != nil:
		return nil, nil
	}
	return answer.Verdict, nil
}
