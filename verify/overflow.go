package verify

import (
	"fmt"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
)

// reachedOverflow is an integer overflow and the scenario that triggers it.
type reachedOverflow struct {
	scenario failure.Scenario
	overflow eval.Overflow
}

func (s *search) overflowAt(r reachedOverflow) error {
	return overflowError(s.eval.Program(), r, s.bits)
}

func overflowError(p *datalog.Program, r reachedOverflow, bits int) error {
	if rule := &p.Rules[r.overflow.Rule]; rule.Aborts {
		fix := p.AbortFix(rule)
		return &ProgramError{
			Text: r.overflow.Reason, Pos: rule.Pos, Scenario: r.scenario, Fix: fix, Resent: fix == datalog.ResentFix,
			abort: p.Relations[rule.Head.Relation].Abort,
		}
	}
	if r.overflow.ByZero {
		return &ProgramError{
			Text: fmt.Sprintf("division by zero in this rule at time %d", r.overflow.Time),
			Pos:  p.Rules[r.overflow.Rule].Pos, Scenario: r.scenario, Fix: datalog.DivisionFix,
		}
	}
	return &ProgramError{
		Text:     fmt.Sprintf("%d-bit integer overflow in this rule at time %d", bits, r.overflow.Time),
		Pos:      p.Rules[r.overflow.Rule].Pos,
		Scenario: r.scenario,
	}
}

// overflows returns the possible integer overflows in a run up to EOT. The symbolic evaluation may
// extend past EOT, but a run does not evaluate @next and @async rules at EOT.
func (s *search) overflows() []eval.Overflow {
	var out []eval.Overflow
	for _, o := range s.space.Overflows() {
		last := s.options.Spec.EOT
		if s.eval.Program().Rules[o.Rule].Timing != datalog.Deductive {
			last--
		}
		if o.Time <= last {
			out = append(out, o)
		}
	}
	return out
}

// checkOverflow returns an error for the first scenario that reaches an overflow, if any.
func (s *search) checkOverflow() error {
	overflows := s.overflows()
	if len(overflows) == 0 {
		return nil
	}
	lits := make([]circuit.Lit, len(overflows))
	for i, o := range overflows {
		lits[i] = o.Lit
	}
	if w := s.warmSweeper(); w != nil { // its lemmas make a refutation much faster
		if _, found, err := w.some(s.ctx, lits, solver.Unlimited); err != nil || !found {
			return err
		}
	}
	q := s.ask(s.space.Circuit.Or(lits...))
	sc, found, err := q.Best(s.ctx)
	if err != nil || !found {
		return err
	}
	v := s.space.Circuit.Evaluate(sc)
	for _, o := range overflows {
		if v.Holds(o.Lit) {
			return s.overflowAt(reachedOverflow{sc, o})
		}
	}
	return &InternalError{fmt.Sprintf("the solver predicted an overflow under %v, but the concrete run has none", sc)}
}
