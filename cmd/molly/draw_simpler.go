package main

import (
	"context"
	"fmt"

	"molly"

	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/output/text"
	"molly/verify"
)

// simplest returns the scenario to draw for a counterexample. That is another one if it is much easier to read, and
// the fix, which may be nil, has a deciding step in it.
func (e *session) simplest(ctx context.Context, v *verify.Verdict, fix *molly.Program) (failure.Scenario, error) {
	found := v.Findings[0].Judged
	p := decide.Given(e.Source().Datalog(), verify.Options{Spec: e.Spec, Nodes: e.Nodes, Outcomes: e.Outcomes, MaxFacts: e.MaxFacts})
	if e.Choice != nil {
		p.OpenEOT, p.OpenEFF = e.Choice.Asked.OpenEOT, e.Choice.Asked.OpenEFF
	}
	var afterCrash string
	if len(found.Scenario.Crashes()) > 0 {
		why, err := e.summarized(ctx, v)
		if err != nil {
			return nil, err
		}
		afterCrash = text.AfterCrash(why.Cause)
	}
	simpler, how := decide.Simpler(ctx, p, found, afterCrash != "")
	if simpler == nil {
		if afterCrash != "" {
			e.Complain("note: " + afterCrash)
		}
		return found.Scenario, nil
	}
	spec := simpler.Run.Spec
	spec.Inputs = nil
	q, err := e.UnderForRun(ctx, spec, simpler.Scenario...)
	if err != nil {
		return nil, err
	}
	scenario, err := q.Spec.Inputs.FindAll(simpler.Scenario)
	if err != nil {
		return nil, err
	}
	if fix != nil {
		if result, err := q.Against(ctx, scenario, fix); err != nil || result.Problem() != "" {
			return found.Scenario, err
		}
	}
	e.Question = q
	because := map[decide.Simplification]string{
		decide.FewerInputs:   "it has fewer inputs",
		decide.FewerRounds:   "it is much shorter",
		decide.NoCrashedNode: "no node acts after its crash",
	}
	e.Complain(fmt.Sprintf("note: the figure shows a run with %s, because %s; the counterexample of molly verify has %d",
		numeral.Count(simpler.Scenario.Size(), "fault"), because[how], found.Scenario.Size()))
	return scenario, nil
}
