package certify

import (
	"cmp"
	"slices"
	"strings"

	"molly/datalog"
	"molly/failure"
)

// Answers checks that the certificate, assumed valid, covers another verification problem for the
// same program. A proof covers failure models with fewer faults and the same runs; a counterexample
// covers every model that admits it. The error is an *InvalidError or a *SizeError.
func (c *Certificate) Answers(q *Question) error {
	if err := cmp.Or(q.checkFields(), q.tooLarge()); err != nil {
		return err
	}
	certified := c.Verdict == Certified
	same := func(x, y []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(x)), slices.Sorted(slices.Values(y)))
	}
	missing, _ := c.Broken()
	switch strong := map[bool]string{true: AllOutcomes, false: FailureFree}[certified]; {
	case c.Spec.EOT != q.Spec.EOT:
		return invalid("the certificate covers %v: EOT is %d, but %d was requested", c.Spec, c.Spec.EOT, q.Spec.EOT)
	case !same(c.Nodes, q.Nodes):
		return invalid("the certificate covers nodes %s, but %s were requested", strings.Join(c.Nodes, ", "), strings.Join(q.Nodes, ", "))
	case c.Outcomes != q.Outcomes && c.Outcomes != strong:
		return invalid("the certificate's outcomes are %s, but %s was requested", c.Outcomes, q.Outcomes)
	case c.Inboxes && c.Spec.FIFO != q.Spec.FIFO:
		return invalid("the certificate covers %v, but %v was requested: only one has FIFO links", c.Spec, q.Spec)
	case c.Inboxes && !certified && len(missing) > 0 && len(c.Inputs) > 0 && max(q.Spec.EFF, 1) < c.Spec.EFF:
		return invalid("the certificate covers %v, and its order of a queue may be unfair under %v", c.Spec, q.Spec)
	case certified:
		return c.covers(q)
	}
	// The faults that a program declares cannot be listed without the program. Check validates them
	// under c.Spec, and they remain admissible under any failure model that includes it.
	if slices.ContainsFunc(c.Faults, declared) {
		if (&Certificate{Question: *q}).covers(&c.Question) != nil {
			return invalid("the certificate covers %v, which %v does not include", c.Spec, q.Spec)
		}
		return nil
	}
	s, err := q.scenario(c.Faults, nil)
	if err != nil {
		return invalid("the certificate covers %v, and under %v %v", c.Spec, q.Spec, err)
	}
	if len(s.Of(failure.Late)) > 0 && c.Spec.FIFO != q.Spec.FIFO {
		return invalid("the certificate covers %v, but %v was requested: only one has FIFO links", c.Spec, q.Spec)
	}
	return nil
}

// declared reports whether a fault's notation denotes neither a link fault, a crash nor an outage.
func declared(notation string) bool { return strings.IndexAny(notation, "LOTCD") != 0 }

// covers checks that every scenario of q, which has the same EOT and nodes, is admissible for c and
// has the same run.
func (c *Certificate) covers(q *Question) error {
	s, t := c.Spec, q.Spec
	if t.EFF == 1 {
		t.EFF = 0 // EFF 1 and 0 are equivalent
	}
	if t.Crashes == 0 {
		t.CrashUntil = 1 // irrelevant without crashes
	}
	for _, bound := range []struct {
		name        string
		here, asked int
	}{
		{"EFF", s.EFF, t.EFF}, {"Crashes", s.Crashes, t.Crashes}, {"delay", s.Delay, t.Delay},
		{"restarts", s.Restarts, t.Restarts}, {"crash-until", s.LastCrash(), t.LastCrash()},
		{"pauses", s.Pauses, t.Pauses}, {"skew", s.Skew, t.Skew},
	} {
		if bound.here < bound.asked {
			return invalid("the certificate covers %v: %s is %d, but %d was requested", s, bound.name, bound.here, bound.asked)
		}
	}
	switch {
	case s.Async != t.Async:
		return invalid("the certificate covers %v, but %v was requested: only one has an asynchronous network", s, q.Spec)
	case s.Reliable != t.Reliable:
		return invalid("the certificate covers %v, but %v was requested: only one network is reliable", s, q.Spec)
	case s.NoLoss && !t.NoLoss:
		return invalid("the certificate covers %v, but message loss was requested", s)
	case !s.Twice && t.Twice:
		return invalid("the certificate covers %v, but duplication was requested", s)
	case s.FIFO != t.FIFO && t.Delay > 0:
		return invalid("the certificate covers %v, but %v was requested: only one has FIFO links", s, q.Spec)
	case s.MaxFaults > 0 && (t.MaxFaults == 0 || s.MaxFaults < t.MaxFaults):
		return invalid("the certificate covers %v: at most %d faults, but more were requested", s, s.MaxFaults)
	}
	for _, from := range q.Nodes {
		if t.Crashes > 0 && t.Crashable.Has(from) && !s.Crashable.Has(from) {
			return invalid("the certificate covers %v, but crashes of %s were requested", s, failure.QuoteNode(from))
		}
		if t.Pauses > 0 && t.Pausable.Has(from) && !s.Pausable.Has(from) {
			return invalid("the certificate covers %v, but pauses of %s were requested", s, failure.QuoteNode(from))
		}
		for _, to := range q.Nodes {
			if from != to && t.Lossy.Has(from, to) && !s.Lossy.Has(from, to) && t.EFF > 1 {
				return invalid("the certificate covers %v, but faults on the link from %s to %s were requested", s, failure.QuoteNode(from), failure.QuoteNode(to))
			}
		}
	}
	return nil
}

// scenario parses faults and inputs, such as O(a,b,1), into an admissible scenario.
func (q *Question) scenario(faults, inputs []string) (failure.Scenario, error) {
	var s failure.Scenario
	for _, f := range q.Spec.Faults(q.Nodes) {
		list := &faults
		if f.Kind == failure.Input {
			list = &inputs
		}
		if len(*list) > 0 && f.String() == (*list)[0] {
			s, *list = append(s, f), (*list)[1:]
		}
	}
	if len(faults) > 0 || len(failure.NewScenario(s...)) < len(s) {
		return nil, invalid("its faults are not all admissible, in order and in normal form")
	}
	if len(inputs) > 0 {
		return nil, invalid("its inputs are not all those of the program, in order")
	}
	if err := s.Admissible(q.Spec, q.Nodes); err != nil {
		return nil, invalid("its faults are not admissible: %v", err)
	}
	return s, nil
}

// Scenario returns the counterexample's scenario. p must come from [datalog.Program.WithChoices].
func (c *Certificate) Scenario(p *datalog.Program) (failure.Scenario, error) {
	return c.of(p).scenario(c.Faults, c.Inputs)
}
