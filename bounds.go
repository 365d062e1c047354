package molly

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/bounds"
	"molly/internal/implies"
	"molly/verify"
)

// The options and results of choosing bounds.
type (
	// ChooseOptions has the fields Effort, the work in about CPU seconds (default 20); Modest, which
	// prefers small bounds for a pass; Fix, a program for [Question.Against]; and Progress, a callback.
	ChooseOptions = bounds.Options
	// Choice is the result of a search without bounds. It has the Verdict under the chosen bounds and,
	// for a pass, a Proof for all bounds or the reason NoProof.
	Choice = bounds.Answer
	// BoundsError wraps an error, such as an overflow, with the Spec under which it occurs.
	BoundsError = bounds.Error
)

// Choose is like [Program.Question], but chooses EOT and EFF if they are not set. It tries a proof and
// growing bounds, and stores the result in the Question's Choice; [Question.Verify] then returns its
// verdict. If the context ends, the result is the best so far.
//
// It fails like Program.Question, or with a *BoundsError.
func (p *Program) Choose(ctx context.Context, o Options, how ChooseOptions) (*Question, error) {
	problem, err := p.openProblem(o)
	if err != nil {
		return nil, err
	}
	if problem == nil {
		return p.keepingCounterexamples(ctx, o)
	}
	choice, err := bounds.Decide(ctx, *problem, how)
	if err != nil {
		return nil, err
	}
	q, err := p.chosen(o, choice.Verdict.Spec)
	if err == nil {
		q.Choice, choice.Verdict.Spec = choice, q.Spec
	}
	return q, err
}

// ChooseForRun is like [Program.Question], but chooses EOT and EFF for one run if they are not set. They
// admit the faults, and the run lasts at least the given rounds and until it only repeats itself.
func (p *Program) ChooseForRun(ctx context.Context, o Options, rounds int, faults ...Fault) (*Question, error) {
	problem, err := p.openProblem(o)
	if err != nil {
		return nil, err
	}
	if problem == nil {
		return p.Question(o)
	}
	spec, _ := bounds.ForRun(ctx, *problem, faults, rounds) // the run itself reports invalid faults and limits
	return p.chosen(o, spec)
}

// openProblem returns nil if the options and the directive set both bounds.
func (p *Program) openProblem(o Options) (*bounds.Problem, error) {
	problem, err := bounds.Open(p.Program, o.Settings())
	if problem != nil {
		problem.Outcomes, problem.MaxFacts = o.Outcomes, o.MaxFacts
	}
	return problem, err
}

// chosen returns the Question for a failure model whose bounds Molly has chosen.
func (p *Program) chosen(o Options, spec Spec) (*Question, error) {
	excluded := p.excludedFaults(o, spec.EOT)
	o.EOT, o.EFF, o.CrashUntil = &spec.EOT, &spec.EFF, &spec.CrashUntil
	q, err := p.Question(o)
	if err != nil {
		return nil, err
	}
	spec.Inputs = q.Spec.Inputs
	if spec != q.Spec { // the faults that EFF 0 stands for are disabled
		q.Program = p
		if q, err = q.Under(spec); err != nil {
			return nil, err
		}
	}
	q.Chosen, q.excluded = true, excluded
	return q, nil
}

// excludedFaults returns the warnings about kinds of faults that are enabled, but that no choice of the
// open bounds admits, such as restarts under eff=0.
func (p *Program) excludedFaults(o Options, eot int) dedalus.Diagnostics {
	const leastEFF = 4 // it admits the shortest fault of every kind
	own := p.Settings()
	o.EOT = cmp.Or(o.EOT, own.EOT, new(max(eot, leastEFF)))
	o.EFF = cmp.Or(o.EFF, own.EFF, o.EOT)
	widest, err := p.Question(o)
	if err != nil {
		return nil // the caller resolves the same settings
	}
	return slices.DeleteFunc(widest.Warnings(), func(d dedalus.Diagnostic) bool { return !isInadmissible(d) })
}

func isInadmissible(d dedalus.Diagnostic) bool { return d.Code == "inadmissible" }

// keepingCounterexamples is Program.Question, except if async=yes replaces the directive's reliable
// network. That raises EFF, and if this hides all counterexamples, the reliable network stays.
func (p *Program) keepingCounterexamples(ctx context.Context, o Options) (*Question, error) {
	q, err := p.Question(o)
	if err != nil || o.EFF != nil || q.Spec.EFF <= *p.Settings().EFF || implies.For(p.Datalog(), q.Nodes).LaterEFF() {
		return q, err
	}
	violated := func(q *Question) bool {
		v, _ := verify.Verify(ctx, q.Datalog(), q.options()) // the caller's search reports an error
		return v != nil && v.Kind == verify.Counterexample
	}
	o.Async, o.Reliable = nil, nil
	own, err := p.Question(o)
	if err != nil || !violated(own) || violated(q) {
		return q, nil
	}
	note := q.Overridden[0]
	note.Message = "the directive's async=reliable stays, because it has a counterexample that the later EFF of async=yes would hide"
	note.Hint = ""
	own.Overridden = append(own.Overridden, note)
	return own, nil
}

// chosenVerdict returns the verdict of q.Choice with the warnings that do not depend on its bounds.
func (q *Question) chosenVerdict(ctx context.Context, w *verify.World) *Verdict {
	v := *q.Choice.Verdict
	v.Warnings = slices.DeleteFunc(slices.Clone(v.Warnings), func(w verify.Warning) bool {
		return w.Code == "silent-node" && !q.boundsMatter()
	})
	ctx, cancel := meter.WithLimit(ctx, meter.Work(q.Choice.Effort)*meter.Second/4)
	defer cancel()
	if proof := q.Choice.Proof; proof != nil {
		v.Warnings = append(v.Warnings, q.ProofWarnings(ctx, proof)...)
	} else if v.Kind == verify.Certified {
		v.Warnings = append(v.Warnings, q.searchedWarnings(ctx, w, verify.Symbolic)...)
	}
	v.CheckSource(q.Program.Program)
	return &v
}

// boundsMatter reports whether the user has set the bounds, or a pass depends on them.
func (q *Question) boundsMatter() bool {
	return !q.Chosen || q.Choice != nil && q.Choice.Proof == nil && q.Choice.Verdict.Kind == verify.Certified
}

// Source returns the program without the rules and inputs that the failure model adds.
func (q *Question) Source() *Program { return cmp.Or(q.source, q.Program) }
