package decide

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/verify"
)

// replay runs a scenario on the whole problem. The verdict is nil unless the scenario is admissible
// under these bounds and violates an invariant. The context limits only the listing of the inputs,
// because its end must not discard a finding.
func (s *setup) replay(ctx context.Context, spec failure.Spec, sc failure.Scenario) (v *verify.Verdict, err error) {
	if err := spec.Validate(len(s.Nodes)); err != nil {
		return nil, err
	}
	p, err := s.forRuns(ctx, spec, sc)
	if err != nil {
		return nil, err
	}
	return s.replayOn(ctx, p, spec, sc)
}

// forRuns is [datalog.Program.ForRuns], but does not repeat a listing that has failed.
func (s *setup) forRuns(ctx context.Context, spec failure.Spec, sc failure.Scenario) (*datalog.Program, error) {
	if s.slowToList(spec) {
		return s.Program.WithScenario(s.Nodes, spec, sc)
	}
	p, err := s.Program.ForRuns(ctx, s.Nodes, spec, sc)
	if err == nil && p.Unlisted() && ctx.Err() == nil {
		s.unlisted = append(s.unlisted, spec)
	}
	return p, err
}

// slowToList reports whether a brief listing of the inputs has failed under the same or smaller bounds.
func (s *setup) slowToList(spec failure.Spec) bool {
	return slices.ContainsFunc(s.unlisted, func(failed failure.Spec) bool {
		return failed.EOT <= spec.EOT && failed.EFF <= spec.EFF
	})
}

// replayOn is replay for a program that has the inputs of the scenario.
func (s *setup) replayOn(
	ctx context.Context, p *datalog.Program, spec failure.Spec, sc failure.Scenario,
) (v *verify.Verdict, err error) {
	o := s.options(spec)
	o.Spec.Inputs = p.Choices()
	// A random run can name the default of a choice, which the whole list leaves out.
	sc, err = o.Spec.Inputs.FindAll(slices.DeleteFunc(slices.Clone(sc), func(f failure.Fault) bool {
		_, err := o.Spec.Inputs.Find(f)
		return err != nil && f.IsChoice()
	}))
	if err != nil || sc.Admissible(o.Spec, s.Nodes) != nil {
		return nil, nil
	}
	run, err := verify.Judge(context.WithoutCancel(ctx), p, o, sc)
	if err != nil || len(run.Violated) == 0 {
		return nil, err
	}
	run.Run = nil
	v = s.newVerdict(ctx, verify.Counterexample, spec, p)
	v.Findings = []verify.Finding{{Judged: *run, Alike: 1}}
	v.Executions = 1
	return v, nil
}

// newVerdict returns a verdict that does not come from a bounded search. p has the inputs of spec.
func (s *setup) newVerdict(
	ctx context.Context, kind verify.Kind, spec failure.Spec, p *datalog.Program,
) *verify.Verdict {
	spec.Inputs = p.Choices()
	v := &verify.Verdict{Kind: kind, Spec: spec, Nodes: s.Nodes, Strategy: verify.IC3, OnlyClaims: p.OnlyClaims()}
	v.Combinations = spec.CombinationsForVerdict(ctx, len(s.Nodes))
	if !p.Unlisted() {
		v.Scenarios = spec.CountForVerdict(ctx, s.Nodes)
	}
	s.bound[v] = p
	return v
}
