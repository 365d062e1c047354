package main

import (
	"context"
	"fmt"

	"molly"
	"molly/internal/decide"
	"molly/internal/decide/conclusion"
	"molly/internal/front/verification"
)

// figureEffort is the default effort for the verdict of a figure. An author redraws a figure often, and
// verifies its spec once.
const figureEffort = 2

// conclude verifies the spec and its fix, so that the figure of a goal states those verdicts instead of a cut.
func (f *drawFlags) conclude(t *tool, p *molly.Program, o molly.Options) (err error) {
	if err := f.against.load(t, f.sources, p); err != nil {
		return err
	}
	stored, err := f.proof.load(t, f.sources, p, o, allInvariants)
	if err != nil {
		return err
	}
	f.verified, f.conclusion, err = f.conclusionOf(t, p, o, stored)
	if err == nil && f.against.program != nil {
		_, f.fixConclusion, err = f.conclusionOf(t, f.against.program, o, nil)
	}
	return err
}

// checkSearchFlags rejects --proof and --effort for a figure that they cannot affect.
func (f *drawFlags) checkSearchFlags(p *molly.Program) error {
	const withVerdict = "a figure that states a verdict: --lineage post, or --lineage with a transient relation"
	statesVerdict := f.lineage.goal == anyPost || f.lineage.isWait(p)
	switch {
	case f.effort < 0 || f.effort > decide.MaxEffort:
		return usageError("--effort %d: must be between 1 and %d", f.effort, decide.MaxEffort)
	case f.effort > 0 && !statesVerdict && !f.counterexample:
		return usageError("--effort requires --counterexample or %s", withVerdict)
	case f.proof.file == "":
	case f.counterexample:
		return usageError("--proof cannot be combined with --counterexample")
	case !statesVerdict:
		return usageError("--proof requires %s", withVerdict)
	}
	return nil
}

func (f *drawFlags) conclusionOf(
	t *tool, p *molly.Program, o molly.Options, stored *decide.Stored,
) (*molly.Question, *molly.Conclusion, error) {
	how := molly.ChooseOptions{Effort: f.effort, Recovery: decide.BriefRecovery, Stored: stored}
	brief := f.effort == 0 && stored == nil && !f.counterexample
	if brief {
		how.Effort = figureEffort
	}
	q, err := byVerifying(how)(t, p, o)
	if err != nil {
		return nil, nil, err
	}
	ctx := t.Context()
	r := verification.Run(ctx, q, nil, verification.Default())
	if r.Verdict == nil {
		return nil, nil, r.Err
	}
	search := conclusion.Search{
		Program: q.Datalog(), Outcomes: q.Outcomes, Verdict: r.Verdict, Answer: q.Choice, Run: q.Run,
		Beyond: q.ProvedBeyond(), Brief: brief,
	}
	if q.Choice == nil {
		further := r.LookFurther(ctx, func(string) {})
		search.FailsBeyond = further.Fails() && further.Err == nil
	}
	c, err := conclusion.Of(context.WithoutCancel(ctx), search)
	if err != nil {
		return nil, nil, err
	}
	if ctx.Err() == nil {
		f.noteVerdict(t, q, c, brief)
	}
	return q, c, nil
}

// noteVerdict explains why a figure states neither a pass nor a counterexample.
func (f *drawFlags) noteVerdict(t *tool, q *molly.Question, c *molly.Conclusion, brief bool) {
	subject := q.Program.Name()
	if f.conclusion != nil {
		subject = "the fix"
	}
	switch v := conclusion.VerdictOf(c); {
	case v.Pass != "", v.Counterexample != nil:
	case v.FailsBeyond:
		t.Complain(fmt.Sprintf("note: %s has a counterexample beyond the given bounds; molly verify prints it", subject))
	case brief && q.Choice != nil && q.Choice.WholeProof() == nil:
		remedy := fmt.Sprintf("--effort %d searches as molly verify does", decide.DefaultEffort)
		if f.conclusion == nil { // a certificate is never used for the fix
			remedy += ", and --proof FILE reuses a certificate"
		}
		t.Complain(fmt.Sprintf("note: the figure states no verdict, because a short search did not decide %s; %s", subject, remedy))
	default:
		t.Complain(fmt.Sprintf("note: the figure states no verdict, because the result for %s is inconclusive; "+
			"molly verify prints the reason", subject))
	}
}
