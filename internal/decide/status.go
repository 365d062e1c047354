package decide

import (
	"context"
	"fmt"
	"strings"

	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/base/numeral"
)

// status is the state of [Options.Progress].
type status struct {
	send    func(string) // may be nil
	step    string
	percent int // of the work that the engines may take
}

// announce reports a new step.
func (s *search) announce(step string) {
	s.status.step = step
	s.publish()
}

func (s *search) announceRung(spec failure.Spec) {
	switch {
	case s.found != nil:
		s.announce("minimizing it")
	case !s.prover.seeksRecovery():
		s.announce("trying " + numeral.Count(spec.EOT, "round"))
	}
}

// publishingShare returns a context whose work updates the share of the effort that is reported.
func (s *search) publishingShare(ctx context.Context) context.Context {
	if s.status.send == nil {
		return ctx
	}
	return meter.With(ctx, func(work meter.Work) {
		meter.Charge(ctx, work)
		allowed := max(s.work+s.work/extraPart, 1)
		percent := int(min(100*(s.exactWork+s.extraWork)/allowed, 100))
		if percent > s.status.percent {
			s.status.percent = percent
			s.publish()
		}
	})
}

// publish sends the clauses of the status, most important first. A narrow display omits the last ones.
func (s *search) publish() {
	if s.status.send == nil {
		return
	}
	clauses := []string{s.bestAnswer(), fmt.Sprintf("%d%% of the effort", s.status.percent)}
	if s.status.step != "" {
		clauses = append(clauses, s.status.step)
	}
	if s.Simulated.Growing != "" && !s.prover.recovers {
		clauses = append(clauses, "the largest relation is "+s.Simulated.Growing)
	}
	s.status.send(strings.Join(clauses, "; "))
}

// bestAnswer describes the strongest evidence so far.
func (s *search) bestAnswer() string {
	switch {
	case s.found != nil || s.simulated != nil:
		return "found a counterexample"
	case s.proof != nil:
		return "proved"
	case s.prover.recovers:
		return "proved (Ctrl-C keeps it)"
	case s.passes():
		return "certified for " + numeral.Count(s.largest().Spec.EOT, "round")
	case s.safeBounds.EOT > 0 && NeverNames(s.Program) != nil:
		return "safe for " + numeral.Count(s.safeBounds.EOT, "round")
	}
	return "no answer yet"
}
