package tolerance

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"sync"
	"time"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/within"
	"molly/internal/implies"
	"molly/internal/obligation"
	"molly/verify"
	"molly/verify/prove"
)

// check decides one class of invariants under one failure model.
type check struct {
	program *datalog.Program // has only the invariants of the class
	options verify.Options
	effort  int
	// unprovable is why a smaller model has no proof, or "". This model would fare no better.
	unprovable string
	// postpone leaves the proof to a later check if the search finds no violation.
	postpone bool
	first    *searched // the result of firstSearch, once it is known
	ownEFF   int       // of the spec; a row can have a later one
	proved   bool      // by the proofs of other rows

	// unminimized is the latest counterexample that no search has minimized yet, or nil.
	unminimized *prove.Witness
}

// searched is the result of check.search.
type searched struct {
	Outcome
	err error
}

const (
	// asyncSearchWork limits the search that precedes a proof for an asynchronous network.
	asyncSearchWork = meter.Second / 2
	// lengthenings limits how often a search is repeated with a longer run.
	lengthenings = 3
	// grace is the time for confirming a counterexample after a limit has ended its minimization.
	grace = 300 * time.Millisecond
	// proofWork is the work that one unit of effort allows: lemmas × state bits.
	proofWork = 500_000
)

// errEndsEarly means that the smallest violation of pre and post ends if the run continues.
var errEndsEarly = errors.New("the smallest violation ends if the run continues")

// errLateInput is errEndsEarly for a violation that needs an input shortly before the end of the run.
var errLateInput = lateInputError{}

type lateInputError struct{}

func (lateInputError) Error() string {
	return "pre and post cannot wait for a late input; declare the waiting relation transient"
}

func (lateInputError) Unwrap() error { return errEndsEarly }

// decide returns the outcome. With an error, it holds the result of the search, if that finished.
// If only minimization exceeds a limit, the outcome is a break that may not be the smallest.
func (c *check) decide(ctx context.Context) (Outcome, error) {
	found, err := c.searchAndProve(ctx)
	if found.Verdict == Breaks && !invalidatesRow(err) {
		return found, nil // the proof could only have shown that the break is permanent
	}
	w := c.unminimized
	if err == nil || w == nil || invalidatesRow(err) {
		return found, err
	}
	late, cancel := context.WithTimeout(context.WithoutCancel(ctx), grace)
	defer cancel()
	if broken, unconfirmed := c.confirm(late, w.Spec, w.Scenario, w.Violated); unconfirmed == nil {
		return broken, nil
	}
	return found, err
}

// invalidatesRow reports whether an error is a finding itself, unlike an exceeded limit.
func invalidatesRow(err error) bool {
	_, internal := errors.AsType[*verify.InternalError](err)
	_, overflow := errors.AsType[*verify.ProgramError](err)
	return internal || overflow
}

// searchAndProve searches within the bounds, and then tries a proof. Without a proof, it lengthens
// runs that end too early.
func (c *check) searchAndProve(ctx context.Context) (Outcome, error) {
	spec := c.options.Spec
	attempt := sync.OnceValues(func() (*prove.Result, error) { return c.prove(ctx) })
	if spec.Async && c.first == nil { // a proof is then usually cheaper than the search
		if proof, err := attempt(); err == nil && proof.Verdict == prove.Proved {
			return proved(spec, proof), nil
		}
	}
	found, err := c.firstSearch(ctx)
	if found.Verdict == Certified && c.postpone && !spec.Async {
		found.postponed = true
		return found, nil
	}
	early := errors.Is(err, errEndsEarly)
	if err != nil && !early || found.Verdict == Breaks && found.Lasts == 0 {
		return found, err
	}
	proof, err := attempt()
	if err != nil {
		return found, err
	}
	switch proof.Verdict {
	case prove.Proved:
		return proved(spec, proof), nil
	case prove.Counterexample:
		broken := found
		if found.Verdict != Breaks {
			broken, err = c.minimize(ctx, proof.Witness)
		}
		if !errors.Is(err, errEndsEarly) {
			broken.Permanent = broken.Lasts > 0
			return broken, err
		}
		proof.Reason = "inputs or choices can postpone recovery without limit"
	}
	if early {
		found, err = c.searchLonger(ctx, lengthened(spec, spec.EOT))
	} else {
		err = nil
	}
	if found.Verdict == Certified {
		found.Reason = proof.Reason
	}
	return found, err
}

// begin runs the first search, unless that is unnecessary or likely to take longer than a proof.
func (c *check) begin(ctx context.Context) {
	if c.proved {
		return
	}
	if c.options.Spec.Async {
		limited, cancel := meter.WithLimit(ctx, asyncSearchWork)
		defer cancel()
		ctx = limited
	}
	found, err := c.firstSearch(ctx)
	if !c.options.Spec.Async || ctx.Err() == nil && (err == nil || errors.Is(err, errEndsEarly)) {
		c.first = &searched{found, err}
	}
}

// firstSearch searches under the row's bounds. If the row has postponed EFF and that can hide a
// violation, it searches under each EFF from the spec's own, with enough rounds to exceed every bound.
func (c *check) firstSearch(ctx context.Context) (found Outcome, err error) {
	if c.first != nil {
		return c.first.Outcome, c.first.err
	}
	row := c.options.Spec
	if row.EFF <= c.ownEFF || implies.For(c.program, c.options.Nodes).LaterEFF() {
		return c.search(ctx, row)
	}
	for eff := max(c.ownEFF, 1); eff <= row.EFF && err == nil && found.Verdict != Breaks; eff++ {
		spec := row
		spec.EFF = eff
		for _, t := range c.program.Transients {
			spec.EOT = max(spec.EOT, eff+t.Within)
		}
		found, err = c.search(ctx, spec)
	}
	return found, err
}

// subject names the invariants of the check.
func (c *check) subject() string {
	var names []string
	for _, q := range c.program.Invariants() {
		names = append(names, q.Name)
	}
	return cmp.Or(quoted(names), "the default invariant")
}

func proved(spec failure.Spec, proof *prove.Result) Outcome {
	return Outcome{Verdict: Proved, Spec: spec, Recovery: proof.Recovery, Vacuous: proof.Vacuous()}
}

// search verifies one bounded model. The error is errEndsEarly if its counterexample is no break.
func (c *check) search(ctx context.Context, spec failure.Spec) (Outcome, error) {
	o := c.options
	o.Spec, o.Earliest, o.Properties = spec, true, true
	o.Spec.Inputs = nil
	v, err := verifyPromptly(ctx, c.program, o)
	if err != nil {
		if v != nil && len(v.Findings) > 0 {
			c.unminimized = &prove.Witness{Spec: o.Spec, Scenario: v.Findings[0].Scenario, Violated: v.Findings[0].Violated}
		}
		return Outcome{}, err
	}
	if v.Kind == verify.Certified {
		return Outcome{Verdict: Certified, Spec: o.Spec, Vacuous: vacuous(v)}, nil
	}
	broken, err := c.confirm(ctx, o.Spec, v.Findings[0].Scenario, v.Findings[0].Violated)
	broken.Minimal = err == nil && v.Complete
	return broken, err
}

// verifyPromptly is verify.Verify, except that it does not wait for the enumeration of the inputs and
// message faults if the context ends. That step takes seconds for a large asynchronous model.
func verifyPromptly(ctx context.Context, p *datalog.Program, o verify.Options) (*verify.Verdict, error) {
	type prepared struct {
		world *verify.World
		err   error
	}
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	made, err := within.Context(ctx, func() prepared {
		world, err := verify.NewSearchWorld(p, o)
		return prepared{world, err}
	})
	err = cmp.Or(err, made.err)
	if err != nil {
		return nil, err
	}
	return made.world.Verify(ctx, o)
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

// searchLonger is search with more rounds after the faults for as long as the run ends too early.
func (c *check) searchLonger(ctx context.Context, spec failure.Spec) (Outcome, error) {
	for range lengthenings - 1 {
		found, err := c.search(ctx, spec)
		if !errors.Is(err, errEndsEarly) {
			return found, err
		}
		spec = lengthened(spec, c.options.Spec.EOT)
	}
	found, err := c.search(ctx, spec)
	if errors.Is(err, errEndsEarly) && !errors.Is(err, errLateInput) {
		err = fmt.Errorf("even with EOT %d, %w", spec.EOT, err)
	}
	return found, err
}

// minimize finds the smallest break under the bounds of a proof's counterexample.
func (c *check) minimize(ctx context.Context, w *prove.Witness) (Outcome, error) {
	found, err := c.searchLonger(ctx, w.Spec)
	if errors.Is(err, errEndsEarly) || found.Verdict == Certified {
		return c.confirm(ctx, w.Spec, w.Scenario, w.Violated)
	}
	return found, err
}

// lengthened appends rounds without faults to a model.
func lengthened(spec failure.Spec, rounds int) failure.Spec {
	if spec.Crashes > 0 {
		spec.CrashUntil = spec.LastCrash()
	}
	spec.EOT += rounds
	return spec
}

// confirm turns a counterexample into a break. A violation of pre and post must outlast a much longer
// run. The outcome shows it in a run that is twice as long, unless it comes and goes and is absent then.
func (c *check) confirm(ctx context.Context, spec failure.Spec, sc failure.Scenario, violated []verify.Violation) (Outcome, error) {
	broken := Outcome{Verdict: Breaks, Spec: spec, Scenario: sc, Violated: violated}
	broken.Spec.Inputs, broken.Spec.CrashUntil = nil, c.options.Spec.CrashUntil
	if slices.ContainsFunc(violated, func(v verify.Violation) bool { return v.Final(c.program) }) {
		return broken, nil
	}
	later, err := c.follow(ctx, broken.Spec, sc)
	if err != nil {
		return Outcome{}, err
	}
	if later.Clears > 0 {
		return Outcome{}, c.endsEarly(ctx, spec, sc, violated)
	}
	broken.Lasts = later.Lasts
	doubled := broken.Spec
	doubled.EOT *= 2
	run, err := c.replay(ctx, doubled, sc)
	if err != nil {
		return Outcome{}, err
	}
	if len(run.Violated) > 0 {
		broken.Spec, broken.Scenario, broken.Violated = doubled, run.Scenario, run.Violated
	}
	return broken, nil
}

// follow continues a counterexample beyond its EOT.
func (c *check) follow(ctx context.Context, spec failure.Spec, sc failure.Scenario) (obligation.Future, error) {
	p, o, sc, err := c.bind(spec, sc)
	if err != nil {
		return obligation.Future{}, err
	}
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	if err != nil {
		return obligation.Future{}, err
	}
	return obligation.Follow(ctx, ev, o.Spec, sc, o.Outcomes == verify.FailureFree)
}

// endsEarly returns the error for a counterexample that disappears in a longer run.
func (c *check) endsEarly(ctx context.Context, spec failure.Spec, sc failure.Scenario, violated []verify.Violation) error {
	if !slices.ContainsFunc(sc.Of(failure.Input), func(f failure.Fault) bool { return f.Time > spec.EFF }) {
		return errEndsEarly
	}
	o := c.options
	o.Spec = spec
	o.Spec.Inputs = nil
	world, err := verify.NewSearchWorld(c.program, o)
	if err == nil && world.Outlook(ctx, verify.Judged{Scenario: sc, Violated: violated}).LateInput != nil {
		return errLateInput
	}
	return errEndsEarly
}

// replay runs a scenario that was found under other bounds.
func (c *check) replay(ctx context.Context, spec failure.Spec, sc failure.Scenario) (*verify.Judged, error) {
	p, o, sc, err := c.bind(spec, sc)
	if err != nil {
		return nil, err
	}
	world, err := verify.NewSearchWorld(p, o)
	if err != nil {
		return nil, err
	}
	return world.Judge(ctx, sc)
}

// bind returns the program with its inputs for a failure model, and a scenario matched to those inputs.
func (c *check) bind(spec failure.Spec, sc failure.Scenario) (*datalog.Program, verify.Options, failure.Scenario, error) {
	o := c.options
	p, err := c.program.WithChoices(o.Nodes, spec)
	if err != nil {
		return nil, o, nil, err
	}
	o.Spec = spec
	o.Spec.Inputs = p.Choices()
	sc, err = o.Spec.Inputs.FindAll(sc)
	return p, o, sc, err
}

// prove attempts a proof in which crashes stop with the other faults. It limits the work instead of
// the time, so that the verdict is the same on every machine.
func (c *check) prove(ctx context.Context) (*prove.Result, error) {
	o := c.options
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	if c.unprovable != "" {
		return &prove.Result{Verdict: prove.Unknown, Reason: c.unprovable}, nil
	}
	if o.Spec.EFF <= 1 && NeedsEFF(c.program, o.Spec) {
		return &prove.Result{Verdict: prove.Unknown, Reason: "a proof covers every EFF, so it would add faults"}, nil
	}
	limited, stop := context.WithCancel(ctx)
	defer stop()
	left := int64(c.effort) * proofWork
	charge := func(p prove.Progress) {
		left -= int64(p.Latches)
		if left < 0 {
			stop()
		}
	}
	o.Spec.EOT, o.Spec.EFF = 1, 0
	proof, err := prove.Prove(limited, c.program, prove.Options{
		Spec: o.Spec, Nodes: o.Nodes, Outcomes: o.Outcomes, MaxFacts: o.MaxFacts, Settle: true, Progress: charge,
	})
	if left < 0 && ctx.Err() == nil {
		return &prove.Result{Verdict: prove.Unknown, Reason: fmt.Sprintf("the proof needs more than --effort %d", c.effort)}, nil
	}
	if proof.Verdict == prove.Counterexample {
		c.unminimized = proof.Witness
	}
	return proof, err
}

// NeedsEFF reports whether a program has faults that only an early EFF can disable.
func NeedsEFF(p *datalog.Program, spec failure.Spec) bool {
	return spec.Skew > 0 || declaresFaults(p) || p.KeepsCopies(spec)
}

func declaresFaults(p *datalog.Program) bool {
	return slices.ContainsFunc(p.Relations, func(r datalog.Relation) bool {
		return r.Choice != nil && r.Choice.Fault == failure.Declared
	})
}
