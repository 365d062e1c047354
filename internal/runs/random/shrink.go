package random

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/spec/obligation"
	"molly/internal/spec/offered"
	"molly/verify"
)

// Counterexample is a scenario that the ordinary evaluator has confirmed.
type Counterexample struct {
	Spec     failure.Spec
	Scenario failure.Scenario
	Runs     int // those that confirmed and shrank it
}

// Fit selects the bounds that [Shrink] may lower to what a final failure needs.
type Fit struct{ EOT, EFF bool }

// shrinker holds the smallest counterexample so far, with an evaluator for its bounds.
type shrinker struct {
	Counterexample
	source  *datalog.Program
	options verify.Options
	fit     Fit
	// open means that the bounds are not given, so a run that only ends too early is no counterexample.
	open  bool
	final bool // no longer run can undo the failure of Scenario
	// offered is Scenario without the options that its run does not offer.
	offered failure.Scenario

	evaluator *eval.Evaluator
	terms     obligation.Terms
	previous  *eval.Run // lends its memory to the next run; may be nil
}

// Shrink confirms the faults of a failing [Run], and then deletes faults and inputs for as long as the
// run still fails. If it may fit the bounds, a final failure stays final. If the context ends meanwhile, it
// returns the smallest scenario so far.
//
// It fails with a *verify.InternalError if the ordinary evaluator disagrees with the run.
func Shrink(ctx context.Context, source *datalog.Program, o verify.Options, faults []failure.Fault, fit Fit) (Counterexample, error) {
	s := &shrinker{source: source, options: o, fit: fit, open: fit != Fit{}}
	confirming := context.WithoutCancel(ctx) // it costs no more than the run that is being confirmed
	if err := s.prepare(confirming, o.Spec, faults); err != nil {
		return Counterexample{}, err
	}
	if fails, err := s.try(confirming, s.Scenario); err != nil {
		return Counterexample{}, err
	} else if !fails {
		return Counterexample{}, &verify.InternalError{Text: "the random run of " + s.Scenario.String() + " does not replay"}
	}
	for size := len(s.Scenario); size > 0 && ctx.Err() == nil; {
		deleted := s.deleteChunks(ctx, size)
		if size > 1 || !deleted {
			size = min(size, len(s.Scenario)+1) / 2
		}
	}
	// An unfinished deletion can leave inputs that no run under the fitted bounds offers.
	if len(s.offered) < len(s.Scenario) {
		_, _ = s.try(confirming, s.offered) // as in deleteChunks
	}
	return s.Counterexample, nil
}

// deleteChunks tries to delete each chunk of the scenario, and reports whether it could. It begins with the
// last, because a late change disturbs less of the run.
func (s *shrinker) deleteChunks(ctx context.Context, size int) (deleted bool) {
	for end := len(s.Scenario); end > 0 && ctx.Err() == nil; end = min(end-size, len(s.Scenario)) {
		rest := slices.Delete(slices.Clone(s.Scenario), max(end-size, 0), end)
		fails, _ := s.try(ctx, rest) // a run that exceeds a limit is no improvement
		deleted = deleted || fails
	}
	return deleted
}

// prepare numbers some faults, and makes them the current scenario.
func (s *shrinker) prepare(ctx context.Context, spec failure.Spec, faults []failure.Fault) error {
	o := s.options
	p, err := s.source.WithScenario(o.Nodes, spec, faults)
	if err != nil {
		return err
	}
	o.Spec, o.Spec.Inputs = spec, p.Choices()
	sc, err := o.Spec.Inputs.FindAll(faults)
	if err == nil {
		err = sc.Admissible(o.Spec, o.Nodes)
	}
	if err != nil {
		return &verify.InternalError{Text: "a random run exceeds the failure model: " + err.Error()}
	}
	ev, err := eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts, SkipObservers: true})
	if err != nil {
		return err
	}
	terms, err := termsOf(ctx, ev, o)
	if err == nil {
		s.Spec, s.Scenario, s.evaluator, s.terms, s.previous = o.Spec, sc, ev, terms, nil
	}
	return err
}

// try runs a scenario, and adopts it if its run fails.
func (s *shrinker) try(ctx context.Context, sc failure.Scenario) (fails bool, err error) {
	s.Runs++
	if s.previous == nil {
		s.previous, err = s.evaluator.Run(ctx, s.Spec, sc)
	} else {
		s.previous, err = s.evaluator.Resume(ctx, s.previous, sc)
	}
	if err != nil {
		return false, err
	}
	time, final := failureTime(s.previous.Lineage, s.terms, s.Spec.EOT)
	if time == 0 || (s.open && s.final && !final) {
		return false, nil
	}
	s.Scenario, s.final = sc, final
	s.offered = offered.WithoutUnoffered(s.previous)
	if final {
		s.shorten(ctx, time)
	}
	return true, nil
}

// shorten fits the bounds to a final failure, so that the following runs are cheaper.
func (s *shrinker) shorten(ctx context.Context, time int) {
	spec := s.Spec
	if needed := NeedsEFF(s.Scenario); s.fit.EFF {
		spec.EFF = max(needed, 1)
	}
	if s.fit.EOT {
		spec.EOT = max(time, spec.EFF)
		if len(s.previous.Overflows()) > 0 { // the last round does not apply the @next and @async rules
			spec.EOT = min(spec.EOT+1, s.Spec.EOT)
		}
		for _, f := range s.Scenario { // rules can read a crash before it happens
			spec.EOT = max(spec.EOT, f.Time)
		}
		spec.CrashUntil = min(spec.CrashUntil, spec.EOT)
	}
	if spec == s.Spec {
		return
	}
	shorter := *s
	shorter.fit = Fit{}
	if shorter.prepare(ctx, spec, s.Scenario) != nil {
		return
	}
	if fails, _ := shorter.try(ctx, shorter.Scenario); fails { // a transient relation counts from EFF
		shorter.fit = s.fit
		*s = shorter
	}
}
