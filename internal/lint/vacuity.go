package lint

import (
	"fmt"

	"molly/failure"
	"molly/verify"
	"molly/verify/expect"
)

// vacuity warns if the invariant is vacuous in every execution or whenever a node fails, or if no
// lost message can affect it.
func (l *linter) vacuity() error {
	p := l.datalog()
	if _, trivial := p.TrivialInvariants(); trivial || p.JudgesPersistence() || l.expectsVacuous() {
		return nil
	}
	about := p.Pre
	if !p.HasInvariant() {
		about = p.Never
	}
	switch {
	case l.vacuityFacts.Nothing():
		if p.StatesPrePost() {
			if excused, err := l.vacuousByExemption(); err != nil || excused {
				return err
			}
		}
		_, width := l.name(about)
		message := fmt.Sprintf("pre holds in no admissible execution under %v, so the invariant is vacuous", l.setting.Spec)
		hint := "use `molly explain` to see why a tuple of pre does not hold"
		if p.Transients != nil {
			message = fmt.Sprintf("the invariant is vacuous under %v: %s", l.setting.Spec, verify.AllRuns.DescribeVacuous(p))
			hint = ""
		}
		if about == p.Never {
			message = fmt.Sprintf("no admissible execution under %v satisfies the premises of a rule for never, so the invariant is vacuous", l.setting.Spec)
			hint = ""
		}
		d := l.warning(l.datalog().Defined(about), width, "vacuous", message)
		d.Hint = hint
		l.found = append(l.found, d)
		return nil
	case len(l.free.Violated) == 0 && l.messagesIrrelevant():
		_, width := l.name(about)
		d := l.warning(l.datalog().Defined(about), width, "vacuous",
			"the invariant does not depend on any message, so message loss cannot affect it")
		d.Hint = "make post or never depend on a relation derived from a message"
		if p.Transients != nil {
			d.Hint = "make a property depend on a relation derived from a message"
		}
		l.found = append(l.found, d)
		return nil
	}
	return l.vacuousAfterFailure()
}

// messagesIrrelevant reports whether messages are sent but none affects the invariant.
func (l *linter) messagesIrrelevant() bool {
	for _, m := range l.vacuityFacts.Messages {
		if m.Role != verify.RoleIdle {
			return false
		}
	}
	return len(l.vacuityFacts.Messages) > 0
}

// expectsVacuous reports whether the program expects a vacuous verdict.
func (l *linter) expectsVacuous() bool {
	for _, e := range l.expected {
		if e.Verdict == expect.Vacuous && e.Program(l.program) == l.program && sameModel(e.Spec, l.setting.Spec) {
			return true
		}
	}
	return false
}

// sameModel compares failure models without their inputs, which an expectation need not have listed.
func sameModel(a, b failure.Spec) bool {
	a.Inputs, b.Inputs = nil, nil
	return a == b
}
