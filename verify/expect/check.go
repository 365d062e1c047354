package expect

import (
	"cmp"
	"context"
	"fmt"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/verify"
)

// Outcome is the result of a search. The zero value means no verdict.
type Outcome struct {
	Verdict Verdict
	Faults  failure.Scenario // the counterexample that is reported first
}

// String formats the outcome in the syntax of expectations.
func (o Outcome) String() string {
	switch {
	case o.Verdict == "":
		return "no verdict"
	case o.Verdict == Counterexample:
		return string(o.Verdict) + faultSuffix(o.Faults)
	}
	return string(o.Verdict)
}

// Check runs the expectation's search. It returns the outcome and a description of any mismatch, or
// "". Errors are runtime errors, internal errors or the context's; an exceeded size limit is
// reported as a mismatch.
func (e Expectation) Check(ctx context.Context, p *datalog.Program) (found Outcome, difference string, err error) {
	if e.variant != nil {
		p = e.variant.Datalog()
	}
	if e.Unbounded() {
		_, found, difference, err = e.prove(ctx, p)
	} else {
		_, found, difference, err = e.search(ctx, p)
	}
	return found, difference, err
}

// CheckSource is like Check, but a certified or proved outcome is also a mismatch if it is no
// pass, because the source has a doubt.
func (e Expectation) CheckSource(ctx context.Context, p *dedalus.Program) (found Outcome, difference string, err error) {
	if e.Unbounded() {
		_, found, difference, err = e.proveSource(ctx, p)
	} else {
		_, found, difference, err = e.keepingCounterexamples(ctx, p).searchSource(ctx, p)
	}
	return found, difference, err
}

// keepingCounterexamples returns the expectation with the network that verify would use.
func (e Expectation) keepingCounterexamples(ctx context.Context, p *dedalus.Program) Expectation {
	p, own := e.Program(p), e.given
	if e.openEOT || e.openEFF || !decide.KeepsReliable(ctx, p, own, verify.Options{}) {
		return e
	}
	own.Async, own.Reliable = nil, nil
	if s, err := p.UnlistedSetting(own); err == nil { // KeepsReliable has searched under it
		e.Spec = s.Spec
	}
	return e
}

// searchSource is like CheckSource but also returns the verdict, if any.
func (e Expectation) searchSource(ctx context.Context, p *dedalus.Program) (v *verify.Verdict, found Outcome, difference string, err error) {
	p = e.Program(p)
	e.source = p.WithGiven(e.given)
	v, found, difference, err = e.search(ctx, p.Datalog())
	if why := e.idleNodes(ctx, found); why != "" {
		return nil, Outcome{}, why, err
	}
	return v, found, difference, err
}

// search is like Check but also returns the verdict, if any.
func (e Expectation) search(ctx context.Context, p *datalog.Program) (v *verify.Verdict, found Outcome, difference string, err error) {
	var answer *decide.Answer
	if e.openEOT || e.openEFF {
		answer, difference, err = e.choose(ctx, p)
		if answer == nil {
			return nil, found, difference, err
		}
		answer.Verdict = answer.Verdict.UnderItsBounds() // the expectation asks for no proof
	}
	problem := decide.Given(p, verify.Options{Spec: e.Spec, Nodes: e.Nodes, Solver: solver.CDCL})
	if answer == nil {
		problem.Properties = e.Verdict == Certified || (e.Verdict != Counterexample && len(p.Claims()) > 0)
		problem.Effort = e.effort
		problem.Earliest = len(e.Faults) == 0 && !e.allRounds
		answer = &decide.Answer{Asked: problem, Effort: e.effort}
		if answer.Verdict, err = decide.Verify(ctx, problem); err != nil {
			difference, err = tooLarge(err)
			return nil, found, difference, err
		}
	}
	v = answer.Verdict
	if e.source != nil && e.Verdict == Certified {
		doubt.Settle(ctx, e.source, answer)
	} else { // such an expectation states no pass
		v.Doubts = nil
	}
	if v.Kind == verify.Certified && ctx.Err() != nil { // the checks for doubts may be unfinished
		return nil, found, "", context.Cause(ctx)
	}
	found = outcome(v)
	if e.source != nil && e.Verdict == Certified && v.Grade().Passes() { // a comment can accept a vacuous invariant
		return v, Outcome{Verdict: Certified}, "", nil
	}
	if mistake := v.Doubts.Mistake(); mistake != nil {
		return v, found, mistake.Describe(), nil
	}
	if unreached := v.PropertiesWith(verify.StatusUnreached); len(unreached) > 0 && found.Verdict == Vacuous && e.Verdict == Certified {
		return v, found, unreached[0].Describe(), nil
	}
	if len(v.Trivial) > 0 && e.Verdict == Certified {
		q := v.Trivial[0]
		return v, found, fmt.Sprintf("%v (%s)", q, q.Reason.Pos.Short()), nil
	}
	if found.Verdict != e.Verdict && !e.outgrown {
		return v, found, fmt.Sprintf("expected %s, found %s", e.Verdict, found), nil
	}
	if found.Verdict == Certified {
		return v, found, v.Grounds().Describe(), nil
	}
	if len(e.Faults) == 0 {
		return v, found, "", nil
	}
	// Past a size or memory limit, a counterexample is not known to be minimal.
	unminimized := (v.Simulated != nil || ctx.Err() != nil) && !e.openEOT && !e.openEFF
	expected, err := v.Spec.Inputs.FindAll(e.Faults)
	if err == nil && !unminimized && found.Faults.Compare(expected) == 0 {
		return v, found, "", nil
	}
	if difference, err = e.checkFaults(ctx, problem, found.Faults); err != nil {
		difference, err = tooLarge(err)
	}
	return v, found, difference, err
}

// checkFaults returns why the expected faults are no minimal counterexample, unlike those that were found, or "".
func (e Expectation) checkFaults(ctx context.Context, problem decide.Problem, found failure.Scenario) (string, error) {
	problem, err := decide.Listed(ctx, problem)
	if err != nil {
		return "", cmp.Or(context.Cause(ctx), err)
	}
	expected, err := problem.Spec.Inputs.FindAll(e.Faults)
	if err := cmp.Or(err, expected.Admissible(problem.Spec, e.Nodes)); err != nil {
		if e.openEOT || e.openEFF {
			return fmt.Sprintf("under the chosen bounds %v, %v", problem.Spec, err), nil
		}
		return "", err // a mistake in the file, which Parse reports if it has listed all inputs
	}
	w, err := decide.SearchWorld(ctx, problem)
	if err != nil {
		return "", err
	}
	m, err := w.Minimal(ctx, problem.Options, expected)
	switch {
	case err != nil:
		return "", err
	case len(m.Violated) == 0:
		return "these faults do not violate the invariant; a minimal counterexample is" + faultSuffix(found), nil
	case !m.Minimal:
		return "these faults are not minimal; a smaller counterexample is" + faultSuffix(m.Below), nil
	}
	return "", nil
}

func outcome(v *verify.Verdict) Outcome {
	switch {
	case v.Kind == verify.Counterexample:
		return Outcome{Counterexample, v.Findings[0].Scenario}
	case v.Vacuous, len(v.Trivial) > 0, v.ClaimsFail():
		return Outcome{Verdict: Vacuous}
	}
	return Outcome{Verdict: Certified}
}

// faultSuffix formats faults with a leading space.
func faultSuffix(s failure.Scenario) string {
	if len(s) == 0 {
		return " without any fault"
	}
	return " " + Written(s)
}

// tooLarge converts a size limit error to a mismatch description.
func tooLarge(err error) (string, error) {
	if decide.TooLarge(err) {
		return "no verdict: " + err.Error(), nil
	}
	return "", err
}
