package decide

import (
	"cmp"
	"context"
	"fmt"
	"strings"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
	"molly/verify"
)

// status is the state of [Options.Progress], and of the [Observer].
type status struct {
	known   *findings
	send    func(string) // may be nil
	step    string
	percent int // of the work that the turns may take

	observer Observer // may be nil
	given    givenProgress
	shortest *violation      // the latest result of shortening the counterexample, or nil
	final    *verify.Verdict // the counterexample of the answer, once there is one
}

// unheard reports whether nothing receives the status.
func (s *status) unheard() bool { return s.send == nil && s.observer == nil }

// conclude reports the verdict of the answer if it is a counterexample, which has been minimized.
func (s *status) conclude(v *verify.Verdict) {
	if v != nil && v.Kind == verify.Counterexample {
		s.final = v
	}
	s.report()
}

// shorten reports a confirmed run that replaces the counterexample of the searches.
func (s *status) shorten(run *violation) {
	s.shortest = run
	s.publish()
}

// announce reports a new step.
func (s *status) announce(step string) {
	s.step = step
	s.publish()
}

func (s *status) announceBounds(spec failure.Spec) {
	if !s.unheard() && !s.known.seeksRecovery() {
		s.announce("checking runs of " + numeral.Count(spec.EOT, "round"))
	}
}

// publishingShare returns a context whose work updates the share of the effort that is reported.
func (s *status) publishingShare(ctx context.Context, b *budget) context.Context {
	if s.unheard() {
		return ctx
	}
	return meter.With(ctx, func(work meter.Work) {
		meter.Charge(ctx, work)
		allowed := max(b.turnsWork(), 1)
		percent := int(min(100*(b.exact+b.sampled)/allowed, 100))
		if percent > s.percent {
			s.percent = percent
			s.publish()
		}
	})
}

// publish sends the clauses of the status, most important first. A narrow display omits the last ones.
func (s *status) publish() {
	s.report()
	if s.send == nil {
		return
	}
	if found := s.refutation(); found != "" {
		s.send(found)
		return
	}
	clauses := []string{s.bestAnswer(), fmt.Sprintf("%d%% of the effort", s.percent)}
	if s.step != "" {
		clauses = append(clauses, s.step)
	}
	if s.known.random.Growing != "" && !s.known.recovers {
		clauses = append(clauses, "the largest relation is "+s.known.random.Growing)
	}
	s.send(strings.Join(clauses, "; "))
}

// refutation is the status once there is a counterexample, and otherwise "".
func (s *status) refutation() string {
	p, found := s.known.problem.Program, s.known.found
	switch run := cmp.Or(s.shortest, s.known.simulated); {
	case s.given.confirmed != nil:
		return Refutation(p, s.known.problem.Spec, s.given.confirmed[0].Violated)
	case found != nil && s.shortest == nil:
		return Refutation(p, found.Spec, found.Findings[0].Violated)
	case run != nil && s.known.proof == nil:
		return Refutation(p, run.spec, run.violated)
	}
	return ""
}

// bestAnswer describes the strongest evidence so far, other than a counterexample.
func (s *status) bestAnswer() string {
	switch {
	case s.known.proof != nil:
		return "proved"
	case s.known.recovers:
		return "proved (Ctrl-C keeps it)"
	case s.known.provesSafety():
		return "safety is proved"
	case s.known.passes():
		return "no violation in " + numeral.Count(s.known.largest().Spec.EOT, "round")
	case s.known.safeBounds.EOT > 0 && NeverNames(s.known.problem.Program) != nil:
		return "no safety violation in " + numeral.Count(s.known.safeBounds.EOT, "round")
	}
	return "no answer yet"
}
