package decide_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/flaws"
	"molly/internal/dev/tier"
	"molly/verify"
)

// flawed returns the problem of a deep flaw, with open bounds.
func flawed(t *testing.T, name string) decide.Problem {
	list := flaws.Read(t, "../runs/guided/testdata")
	p, err := decide.Open(list[slices.IndexFunc(list, func(f flaws.Flaw) bool { return f.Name == name })].Load(t))
	if err != nil {
		t.Fatal(err)
	}
	return *p
}

// The exact searches cannot reach this bug, with chosen bounds or under given ones.
func TestDecideUsesGuidedRuns(t *testing.T) {
	tier.Second(t, "a full-size spec")
	chosen := flawed(t, "raft-1")
	given := decide.Given(chosen.Program, chosen.Options)
	given.Spec.EOT, given.Spec.EFF, given.Spec.Inputs = 40, 38, nil
	given.Strategy = verify.Auto
	for _, p := range []decide.Problem{chosen, given} {
		answer, err := decide.Decide(t.Context(), p, decide.Options{})
		if err != nil {
			t.Fatal(err)
		}
		v := answer.Verdict
		keepsBounds := p.OpenEOT || (v.Spec.EOT == 40 && v.Spec.EFF == 38)
		if v.Kind != verify.Counterexample || !keepsBounds {
			t.Errorf("got %v under %v", v.Kind, v.Spec)
		}
	}
}

func TestInterruptedShrinkingKeepsTheViolation(t *testing.T) {
	tier.Second(t, "a full-size spec")
	p := flawed(t, "zab-3")
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	shrinking := false
	var spent meter.Work
	metered := meter.With(ctx, func(work meter.Work) {
		if shrinking {
			spent += work
		}
		if spent > meter.Second/10 {
			interrupt()
		}
	})
	answer, err := decide.Decide(metered, p, decide.Options{Progress: func(status string) {
		shrinking = strings.Contains(status, "minimizing")
	}})
	if err != nil {
		t.Fatal(err)
	}
	v := answer.Verdict
	if ctx.Err() == nil || len(v.Findings) == 0 || v.MinimizationExecutions == 0 {
		t.Fatalf("got %+v after %v; want a counterexample whose shrinking was interrupted", v, ctx.Err())
	}
	p.Spec.EOT, p.Spec.EFF = v.Spec.EOT, v.Spec.EFF
	if run, err := decide.Replay(t.Context(), p.Program, p.Options, v.Findings[0].Scenario); err != nil || run.Violated == nil {
		t.Errorf("%v is no counterexample: %v", v.Findings[0].Scenario, err)
	}
}
