package expect

import (
	"cmp"
	"context"
	"fmt"
	"strconv"
	"strings"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/internal/spec/offered"
	"molly/verify"
)

// Open reports which bounds neither the expectation nor the directive sets. Checking it chooses them.
func (e Expectation) Open() (eot, eff bool) { return e.openEOT, e.openEFF }

// choose decides an expectation with open bounds. It sets them so that they admit the expected faults.
func (e *Expectation) choose(ctx context.Context, p *datalog.Program) (answer *decide.Answer, difference string, err error) {
	problem := decide.Problem{Program: p, Spec: e.Spec, Nodes: e.Nodes, OpenEOT: e.openEOT, OpenEFF: e.openEFF}
	problem.Source = e.source
	how := decide.Options{Effort: e.effort}
	if !e.keepsRecovery {
		how.Recovery = decide.SkipRecovery
	}
	answer, err = decide.Decide(ctx, problem, how)
	if err := cmp.Or(context.Cause(ctx), err); err != nil {
		return nil, "", err
	}
	v := answer.Verdict
	if v.Kind == verify.Unknown {
		return nil, "no verdict: " + v.Reason + moreEffort(answer), nil
	}
	if v.Insufficient != "" {
		v.Insufficient += moreEffort(answer)
	}
	if e.Verdict == Vacuous && outcome(v).Verdict == Certified && answer.WholeProof().ByLemmas() {
		if e.outgrown, err = tooDeep(ctx, problem, answer.Effort); err != nil {
			return nil, "", err
		}
	}
	e.Spec = answer.RunBounds()
	if v.Kind != verify.Counterexample || len(e.Faults) == 0 {
		return answer, "", nil
	}
	admitting, _ := decide.ForRun(ctx, problem, e.Faults, 0)
	e.Faults = offered.Number(ctx, p, e.Nodes, admitting, e.Faults)
	// The expected faults can be later than those of the first counterexample.
	if e.openEOT {
		own, _ := decide.ForRun(ctx, problem, e.Faults, 0) // an invalid fault is reported below
		recovery := e.Spec.EOT - e.Spec.EFF
		e.Spec.EFF = max(e.Spec.EFF, own.EFF)
		for _, f := range e.Faults {
			if answer.Settled {
				e.Spec.CrashUntil = max(e.Spec.CrashUntil, f.Time)
			}
		}
		e.Spec.EOT = max(own.EOT, e.Spec.EFF) + recovery
	}
	return answer, "", nil
}

// boundedPart divides the effort to give about what bounded searches get beside a proof attempt.
const boundedPart = 4

// tooDeep reports whether bounded searches alone cannot exercise a spec. An expectation calls that
// vacuous, and it must not fail because lemmas prove the spec.
func tooDeep(ctx context.Context, problem decide.Problem, effort int) (bool, error) {
	how := decide.Options{Effort: max(effort/boundedPart, 1), NoProof: "it is known"}
	answer, err := decide.Decide(ctx, problem, how)
	if err := cmp.Or(context.Cause(ctx), err); err != nil {
		return false, err
	}
	return answer.Verdict.Kind == verify.Unknown || outcome(answer.Verdict).Verdict == Vacuous, nil
}

// moreEffort ends the description of a weak answer with the effort that could improve it, if there is one.
func moreEffort(a *decide.Answer) string {
	if a.SuggestedEffort == 0 {
		return ""
	}
	return fmt.Sprint("; to search further, use --effort ", a.SuggestedEffort)
}

// starred writes the failure model with a star for each bound that is not fixed.
func (e Expectation) starred() string {
	eot, eff := strconv.Itoa(e.Spec.EOT), strconv.Itoa(e.Spec.EFF)
	fixed := eot + "," + eff
	if e.openEOT || e.Unbounded() {
		eot = "*"
	}
	if e.openEFF || e.Unbounded() {
		eff = "*"
	}
	return strings.Replace(e.Spec.String(), fixed, eot+","+eff, 1)
}

// Settings returns the settings with which the expectation overrides the directive.
func (e Expectation) Settings() dedalus.Settings {
	s := e.given
	if e.Unbounded() {
		s.EOT, s.EFF = nil, nil
	}
	return s
}
