package tolerance

import (
	"cmp"
	"context"
	"errors"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/numeral"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/proof/trusted/extent"
	"molly/verify"
	"molly/verify/prove"
)

// effortUnit is the effort of verify that one unit of Options.Effort stands for.
const effortUnit = 10

// proofShare divides that effort if no proof is tried, which would take most of it.
const proofShare = 4

const lateInput = "pre and post cannot wait for a late input; declare the waiting relation transient"

// check decides one class of invariants in a row, as verify does without bounds.
type check struct {
	decide.Problem
	how    decide.Options
	source *dedalus.Program // for its lint:ignore comments
}

// newCheck prepares the check of the named invariants, or without names of all.
func (a *analysis) newCheck(row *Row, names []string, smaller *Outcome) (*check, error) {
	source, err := cmp.Or(row.source, a.source).Select(names...)
	if err != nil {
		return nil, err
	}
	c := &check{Problem: row.Problem(a.search), source: source}
	c.Program = source.Datalog()
	c.how = decide.Options{Effort: effortUnit * max(a.Effort, 1), Least: &row.Spec}
	if smaller != nil && smaller.Verdict == Certified {
		c.how.NoProof = smaller.Reason // a wider model would fare no better
		c.how.Effort /= proofShare
	}
	if a.large {
		c.how = decide.OnlyRuns(a.samplingEffort(row))
	}
	if row.Roles == nil { // other roles make another program
		c.how.Stored = a.stored
	}
	return c, nil
}

// Problem returns the row without its bounds. The options supply Outcomes and MaxFacts.
func (r *Row) Problem(o verify.Options) decide.Problem {
	o.Spec, o.Nodes = r.Spec, r.Nodes
	return decide.Problem{Program: r.program, Options: o, OpenEOT: true, OpenEFF: r.Spec.EFF > 1}
}

// decide returns an outcome also with an error, which then is its reason.
func (c *check) decide(ctx context.Context) (*Outcome, error) {
	answer, err := decide.Decide(ctx, c.Problem, c.how)
	if err != nil {
		o := endedEarly(ctx, c.Spec, err)
		o.unresolved = failingRun(err)
		return o, err
	}
	return c.outcomeOf(ctx, answer), nil
}

// failingRun returns the run in which a program has an error, such as an overflow, or nil.
func failingRun(err error) *decide.Run {
	bounded, hasBounds := errors.AsType[*decide.Error](err)
	wrong, inProgram := errors.AsType[*verify.ProgramError](err)
	if !hasBounds || !inProgram {
		return nil
	}
	return &decide.Run{Spec: bounded.Spec, Faults: wrong.Scenario}
}

func (c *check) outcomeOf(ctx context.Context, answer *decide.Answer) *Outcome {
	v := answer.Verdict
	o := &Outcome{Spec: v.Spec, Vacuous: vacuous(v)}
	o.Spec.Inputs = nil
	switch proof := answer.WholeProof(); {
	case v.Kind == verify.Counterexample:
		found := v.Findings[0]
		o.Verdict, o.Vacuous, o.Scenario, o.Violated, o.Minimal = Breaks, nil, found.Scenario, found.Violated, v.Complete
		o.Lasts, o.loops = answer.Lasts, answer.Loops
		o.Permanent = answer.Loops || answer.Repeats ||
			(o.Lasts > 0 && c.how.NoProof == "" && decide.Refuted(ctx, c.Problem, c.how.Effort/2))
	case proof != nil:
		o.Verdict, o.Spec, o.Recovery, o.Vacuous = Proved, c.Spec, proof.Recovery, proof.Vacuous()
		o.lemmas, o.proof = c.extentOfLemmas(proof), proof
	case answer.Unresolved != nil:
		o = &Outcome{Verdict: Undecided, Spec: c.Spec, Reason: v.Reason}
		o.unresolved = &decide.Run{Spec: answer.Unresolved.Spec, Faults: answer.Unresolved.Scenario}
	case ctx.Err() != nil, v.Kind == verify.Unknown && decide.TooLarge(answer.Limit):
		o = endedEarly(ctx, c.Spec, answer.Limit)
	case answer.SkippedDeepening() && answer.Simulated.Runs > 0:
		o = &Outcome{Verdict: Undecided, Spec: c.Spec, Runs: answer.Simulated.Runs}
		o.Reason = "no violation in " + numeral.Count(o.Runs, "run")
	case v.Kind == verify.Certified && answer.CoversFaults():
		o.Verdict, o.Reason = Certified, answer.NoProof
	case answer.Shortfall() == decide.Postponed: // a table needs a shorter text
		o = &Outcome{Verdict: Undecided, Spec: c.Spec, Reason: lateInput}
	default:
		o = &Outcome{Verdict: Undecided, Spec: c.Spec, Reason: cmp.Or(v.Insufficient, v.Reason)}
	}
	if o.Verdict.Holds() {
		answer.Verdict = v.UnderItsBounds() // the row itself shows whether it has a proof
		doubt.Settle(ctx, c.source, answer)
		o.doubts, o.network = answer.Verdict.Doubts, answer.Network()
	}
	return o
}

// extended returns the outcome of a check to which the proof of a smaller row extends. Its further faults can bring
// doubts of their own.
func (c *check) extended(ctx context.Context, smaller *prove.Result) *Outcome {
	proof := *smaller
	proof.Options.Spec = decide.ProofOptions(c.Problem).Spec
	doubt.Settle(ctx, c.source, &decide.Answer{Asked: c.Problem, Effort: c.how.Effort, Attempt: &proof})
	return &Outcome{Verdict: Proved, Spec: c.Spec, doubts: proof.Doubts, network: proof.Network}
}

// endedEarly returns the outcome of a check that an error or the context has ended.
func endedEarly(ctx context.Context, spec failure.Spec, err error) *Outcome {
	return &Outcome{Verdict: Undecided, Spec: spec, Reason: describeError(ctx, err), stopped: ctx.Err() != nil}
}

// extentOfLemmas returns nil for other proofs.
func (c *check) extentOfLemmas(proof *prove.Result) *extent.Extent {
	if !proof.ByLemmas() {
		return nil
	}
	return new(proof.Extent(c.Program))
}

func vacuous(v *verify.Verdict) (names []string) {
	for _, q := range v.PropertiesWith(verify.StatusVacuous) {
		names = append(names, q.Name)
	}
	if v.Vacuous && names == nil {
		return []string{"default"}
	}
	return names
}

// fatal returns err if it invalidates the whole table instead of leaving one row undecided.
func fatal(err error, row *Row) error {
	_, internal := errors.AsType[*verify.InternalError](err)
	_, overflow := errors.AsType[*verify.ProgramError](err)
	if internal || (overflow && row.Name == OwnRow) {
		return err
	}
	return nil
}

// replay runs the scenario of a break.
func replay(ctx context.Context, source *datalog.Program, o verify.Options, broken *Outcome) (*verify.Judged, error) {
	o.Spec = broken.Spec
	return decide.Replay(ctx, source, o, broken.Scenario)
}
