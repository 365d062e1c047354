package verify

import (
	"context"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard"
)

// Minimality is the result of checking whether a scenario is a minimal counterexample.
type Minimality struct {
	Judged
	// Minimal means that the scenario is a counterexample and no smaller admissible one is. For a
	// counterexample that is not minimal, Below is the first smaller one.
	Minimal bool
	Below   failure.Scenario
}

// Minimal runs one scenario and checks whether it is a minimal counterexample, without listing them
// all as Options.All does. It uses only o.Progress.
//
// It fails with a *ProgramError, an *InternalError, an *eval.LimitError or the context's error, or
// if the scenario is not admissible.
func (w *World) Minimal(ctx context.Context, o Options, sc failure.Scenario) (*Minimality, error) {
	s := w.begin(ctx, o)
	if err := sc.Admissible(s.options.Spec, s.options.Nodes); err != nil {
		return nil, err
	}
	judged, err := s.begin()
	if err != nil {
		return nil, err
	}
	if err := s.ground(judged); err != nil {
		return nil, err
	}
	if len(sc) > 0 {
		if judged, err = s.runCrossChecked(sc); err != nil {
			return nil, err
		}
	}
	m := &Minimality{Judged: judged.dropRun()}
	if len(m.Violated) == 0 {
		return m, nil
	}
	q := s.subsumedBy(sc)
	q.Exclude(sc)
	below, found, err := q.Best(s.ctx)
	if err != nil {
		return nil, err
	}
	m.Minimal, m.Below = !found, below
	return m, nil
}

// subsumedBy starts a query for counterexamples that sc contains (failure.Scenario.AtMost).
func (s *search) subsumedBy(sc failure.Scenario) *hazard.Search {
	q := s.ask(s.query.any)
	c, faults := s.space.Circuit, s.options.Spec.Faults(s.options.Nodes)
	for _, f := range faults {
		if !(failure.Scenario{f}).AtMost(sc) {
			q.Require(c.Var(f).Not())
		}
	}
	if !s.options.Spec.RepeatsFailures() {
		return q
	}
	for _, long := range sc.Of(failure.Crash, failure.Outage) { // each contains at most one failure
		earlier := circuit.False
		for _, f := range faults {
			if f.Kind.OfNode() && (failure.Scenario{f}).AtMost(failure.Scenario{long}) {
				q.Require(c.And(earlier, c.Var(f)).Not())
				earlier = c.Or(earlier, c.Var(f))
			}
		}
	}
	return q
}
