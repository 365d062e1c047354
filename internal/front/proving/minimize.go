package proving

import (
	"context"
	"fmt"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/explain/focus"
	"molly/internal/front/cli"
	"molly/internal/front/process"
	"molly/internal/output/text"
	"molly/verify"
)

// minimizationWork limits the minimization of a counterexample that a search without a circuit has found.
const minimizationWork = 3 * meter.Second

// Search verifies the question of an attempt. A front end supplies it to show the progress.
type Search func(context.Context, verify.Options) (*verify.Verdict, error)

// Minimize passes the bounds of a counterexample to verify, and explains the result unless brief is
// set. The verdict stands if that runs out of time or memory.
func (a *Attempt) Minimize(ctx context.Context, search Search, brief bool) error {
	q, proof := a.Question, &a.Proof
	minimizing, stop := ctx, func() {}
	if proof.Latches == 0 { // no circuit was needed, so the solver may be hopeless
		minimizing, stop = meter.WithLimit(ctx, minimizationWork)
	}
	defer stop()
	traced, end := worktrace.Begin(minimizing, "minimization")
	v, err := search(worktrace.Untraced(traced), verify.Options{Spec: q.Spec, Nodes: q.Nodes})
	end()
	switch {
	case v == nil && !process.IsBound(err) && !decide.TooLarge(err) && minimizing.Err() == nil:
		return err
	case v != nil && v.Kind == verify.Certified:
		problem := fmt.Sprintf("verify certifies %v, but %v violates the invariant", q.Spec, proof.Witness.Scenario)
		return &verify.InternalError{Text: problem}
	}
	shown, cancel := process.Late(ctx)
	defer cancel()
	if v == nil || len(v.Findings) == 0 || !v.Complete {
		a.warn(q.ScenarioWarnings(shown, proof.Witness.Scenario))
		proof.Unminimized, proof.Why, err = a.explainWitness(shown, brief)
		return err
	}
	a.warn(v.Warnings)
	proof.Minimized = v
	// Under the witness's bounds, fewer faults may leave an obligation pending, which is not the reported bug.
	if focus.Outranks(q.Datalog(), proof.Witness.Violated, v.Findings[0].Violated) {
		proof.Unminimized, proof.Why, err = a.explainWitness(shown, brief)
		return err
	}
	proof.Why, err = a.explain(shown, v, brief)
	if err == nil && proof.Witness.Loop.To > 0 && proof.Why.Outlook.Clears > 0 {
		return a.explainLoop(shown)
	}
	return err
}

// explainWitness explains the execution that prove has found.
func (a *Attempt) explainWitness(ctx context.Context, brief bool) (*verify.Finding, text.Explained, error) {
	w := a.Proof.Witness
	q, faults, err := a.Question.Allowing(w.Scenario) // its search can have numbered the inputs differently
	if err != nil {
		return nil, text.Explained{}, err
	}
	a.Question = q
	run := verify.Judged{Scenario: failure.NewScenario(faults...), Violated: w.Violated}
	finding := verify.Finding{Judged: run, Alike: 1}
	verdict := &verify.Verdict{Kind: verify.Counterexample, Findings: []verify.Finding{finding}}
	why, err := a.explain(ctx, verdict, brief)
	return &finding, why, err
}

// explainLoop explains the witness instead of a minimal counterexample that only ends too early, because
// that counterexample would hide the defect. If both violate pre and post only briefly, the minimal one stays.
func (a *Attempt) explainLoop(ctx context.Context) error {
	looping, why, err := a.explainWitness(ctx, false)
	if err != nil {
		return err
	}
	q, witness := a.Question, a.Proof.Witness
	transient := q.Datalog().TransientOf(witness.Violated[0].Fact)
	problem := decide.Problem{
		Program: q.Source().Datalog(), Spec: q.Spec, Nodes: q.Nodes, Outcomes: q.Outcomes,
	}
	if why.Outlook.Clears == 0 || transient != nil || problem.LoopSustains(ctx, witness) {
		a.Proof.Looping, a.Proof.Why = looping, why
	}
	return nil
}

// explain explains the first counterexample of a verdict. If the context ends first, the result
// reports that instead.
func (a *Attempt) explain(ctx context.Context, v *verify.Verdict, brief bool) (text.Explained, error) {
	if brief {
		return text.Explained{Unexplained: "run molly explain for the cause"}, nil
	}
	ctx, end := worktrace.Begin(ctx, "explanation")
	defer end()
	why, err := a.Question.Summarized(ctx, v)
	if err != nil && ctx.Err() != nil {
		why.Unexplained = cli.Classify(context.Cause(ctx)).Text + " before the cause was found; run molly explain"
		return why, nil
	}
	return why, err
}
