package molly

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/decide"
	"molly/internal/decide/doubt"
	"molly/internal/spec/offered"
	"molly/verify"
)

// The options and results of choosing bounds.
type (
	// ChooseOptions has the fields Effort, the work in about CPU seconds (default 20); Modest, which
	// prefers small bounds for a pass; Fix, a program for [Question.Against]; Seed, which selects
	// the guided runs; and Progress, a callback.
	ChooseOptions = decide.Options
	// Choice is the result of a search without bounds. It has the Verdict under the chosen bounds, and the
	// Theorems about runs of any length. Its method WholeProof returns the proof of the whole spec, or nil.
	Choice = decide.Answer
	// BoundsError wraps an error, such as an overflow, with the Spec under which it occurs.
	BoundsError = decide.Error
)

// Choose is like [Program.Question], but chooses EOT and EFF if they are not set. It tries a proof and
// growing bounds, and stores the result in the Question's Choice; [Question.Verify] then returns its
// verdict. If the context ends, the result is the best so far.
//
// It fails like Program.Question, or with a *BoundsError.
func (p *Program) Choose(ctx context.Context, o Options, how ChooseOptions) (*Question, error) {
	start := time.Now()
	q, err := p.choose(ctx, o, how)
	if err != nil {
		return nil, err
	}
	q.Elapsed, q.effort, q.observer = time.Since(start), how.Effort, how.Observer
	q.stored = how.Stored
	return q, nil
}

func (p *Program) choose(ctx context.Context, o Options, how ChooseOptions) (*Question, error) {
	problem, err := p.openProblem(o)
	if err != nil {
		return nil, err
	}
	if problem == nil {
		return p.underGivenBounds(ctx, o, how)
	}
	choice, err := decide.Decide(ctx, *problem, how)
	if err != nil {
		return nil, err
	}
	q, err := p.chosen(problem, o, choice.RunBounds(), known(choice.Bound))
	if err != nil {
		return nil, err
	}
	q.Choice = choice
	if choice.Verdict.HasBounds() {
		choice.Verdict.Spec = q.Spec
	}
	return q, nil
}

// ChooseForRun is like [Program.Question], but chooses EOT and EFF for one run if they are not set. They
// admit the faults, and the run lasts at least the given rounds and until it only repeats itself.
func (p *Program) ChooseForRun(ctx context.Context, o Options, rounds int, faults ...Fault) (*Question, error) {
	problem, err := p.openProblem(o)
	if err != nil {
		return nil, err
	}
	if problem == nil {
		q, err := p.question(o, inputsForRuns(ctx, faults))
		if err == nil {
			q.singleRun = true
		}
		return q, err
	}
	spec, err := decide.ForRun(ctx, *problem, faults, rounds)
	numbered := offered.Number(ctx, problem.Program, problem.Nodes, spec, faults)
	if !slices.Equal(numbered, faults) {
		return p.ChooseForRun(ctx, o, rounds, numbered...)
	}
	undecided, slow := errors.AsType[*decide.UndecidedError](err) // the run itself reports other errors
	q, err := p.chosen(problem, o, spec, inputsForRuns(ctx, faults))
	if err != nil {
		return nil, err
	}
	q.effOfRun = problem.OpenEFF
	if slow && undecided.Holds {
		q.Unfinished = undecided
	} else if slow {
		q.Undecided = fmt.Errorf("unknown: the run may be slow rather than stuck; set EOT to see its first rounds\n%w", undecided)
	}
	return q, nil
}

// openProblem returns nil if the options and the directive set both bounds.
func (p *Program) openProblem(o Options) (*decide.Problem, error) {
	problem, err := decide.Open(p.Program, o.Settings())
	if problem != nil {
		problem.Outcomes, problem.MaxFacts = o.Outcomes, o.MaxFacts
	}
	return problem, err
}

// known is the lister for a program that a search has prepared.
func known(bound *datalog.Program) lister {
	return func(*datalog.Program, dedalus.Setting) (*datalog.Program, error) { return bound, nil }
}

// chosen returns the Question for a failure model whose bounds Molly has chosen for an open problem.
func (p *Program) chosen(open *decide.Problem, o Options, spec Spec, list lister) (*Question, error) {
	o.EOT, o.EFF, o.CrashUntil = &spec.EOT, &spec.EFF, &spec.CrashUntil
	q, err := p.unboundQuestion(o)
	if err != nil {
		return nil, err
	}
	// The settings do not show that spec disables the faults that EFF 0 stands for.
	if q, err = q.under(spec, list); err != nil {
		return nil, &dedalus.SpecError{Problem: err}
	}
	q.Chosen, q.open = true, open
	return q, nil
}

// underGivenBounds is Program.Question for a search. If the inputs are too many to list, random runs
// replace that search, and the Question holds their result.
func (p *Program) underGivenBounds(ctx context.Context, o Options, how ChooseOptions) (*Question, error) {
	q, err := p.keepingCounterexamples(ctx, o)
	if err != nil {
		return nil, err
	}
	problem := decide.Given(p.Datalog(), q.options())
	problem.Seed, problem.Effort = how.Seed, how.Effort
	var listed *Choice
	q, err = q.under(q.Spec, func(*datalog.Program, dedalus.Setting) (_ *datalog.Program, err error) {
		observed := problem
		observed.Observer = how.Observer
		if listed, err = decide.List(ctx, observed); err != nil {
			return nil, err
		}
		return listed.Bound, nil
	})
	if err != nil {
		return nil, settingError(err)
	}
	if listed != nil && listed.Verdict != nil {
		q.given = &problem
		listed.Verdict.Spec = q.Spec
	}
	return q, nil
}

// settingError blames the failure model for an error of the listing, but not for one of a random run.
func settingError(err error) error {
	if errors.As(err, new(*BoundsError)) || errors.As(err, new(*verify.InternalError)) {
		return err
	}
	return &dedalus.SpecError{Problem: err}
}

// problem returns the verification problem of q, whose bounds are set.
func (q *Question) problem() decide.Problem {
	return decide.Problem{Program: q.Source().Datalog(), Options: q.options()}
}

// keepingCounterexamples is unboundQuestion, but keeps the directive's network if [decide.KeepsReliable].
func (p *Program) keepingCounterexamples(ctx context.Context, o Options) (*Question, error) {
	q, err := p.unboundQuestion(o)
	if err != nil || !decide.KeepsReliable(ctx, p.Program, o.Settings(), q.options()) {
		return q, err
	}
	o.Async, o.Reliable = nil, nil
	own, err := p.unboundQuestion(o)
	if err != nil {
		return nil, err
	}
	note := q.Overridden[0]
	note.Message = "the directive's async=reliable stays, because it has a counterexample that the later EFF of async=yes would hide"
	note.Hint = ""
	own.Overridden = append(own.Overridden, note)
	return own, nil
}

// chosenVerdict returns a copy of the verdict of q.Choice, with its doubts.
func (q *Question) chosenVerdict(ctx context.Context) *Verdict {
	doubt.Settle(ctx, q.Source().Program, q.Choice)
	return new(*q.Choice.Verdict)
}

// boundsMatter reports whether the user has set the bounds, or a pass depends on them.
func (q *Question) boundsMatter() bool {
	return !q.Chosen || (q.Choice != nil && q.Choice.WholeProof() == nil && q.Choice.Verdict.Kind == verify.Certified)
}

// Source returns the program without the rules and inputs that the failure model adds.
func (q *Question) Source() *Program { return cmp.Or(q.source, q.Program) }
