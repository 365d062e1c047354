package warn

import (
	"fmt"

	"molly/failure"
	"molly/verify"
)

// vacuity warns if the invariant is vacuous in every execution, or if no lost message can affect it.
func (c *checker) vacuity(facts *verify.Owing) error {
	p := c.Program
	if _, trivial := p.TrivialInvariants(); trivial || p.JudgesPersistence() || c.expectsVacuous() {
		return nil
	}
	about := p.Pre
	if !p.HasInvariant() {
		about = p.Never
	}
	free, err := c.failureFree()
	if err != nil {
		return err
	}
	switch {
	case facts.Nothing():
		if p.StatesPrePost() {
			if excused, err := c.vacuousByExemption(); err != nil || excused {
				return err
			}
		}
		_, width := c.name(about)
		message := fmt.Sprintf("pre holds in no admissible execution under %v, so the invariant is vacuous", c.Spec)
		hint := "use `molly explain` to see why a tuple of pre does not hold"
		if p.Transients != nil {
			message = fmt.Sprintf("the invariant is vacuous under %v: %s", c.Spec, verify.AllRuns.DescribeVacuous(p))
			hint = ""
		}
		if about == p.Never {
			message = fmt.Sprintf("no admissible execution under %v satisfies the premises of a rule for never, so the invariant is vacuous", c.Spec)
			hint = ""
		}
		d := warning(c.Program.Defined(about), width, "vacuous", message)
		d.Hint = hint
		c.add(d)
	case len(free.Violated) == 0 && messagesIrrelevant(facts):
		_, width := c.name(about)
		d := warning(c.Program.Defined(about), width, "vacuous",
			"the invariant does not depend on any message, so message loss cannot affect it")
		d.Hint = "make post or never depend on a relation derived from a message"
		if p.Transients != nil {
			d.Hint = "make a property depend on a relation derived from a message"
		}
		c.addUnless(true, d) // the invariant can still fail, so a pass means what it states
	}
	return nil
}

// messagesIrrelevant reports whether messages are sent but none affects the invariant.
func messagesIrrelevant(facts *verify.Owing) bool {
	for _, m := range facts.Messages {
		if m.Role != verify.RoleIdle {
			return false
		}
	}
	return len(facts.Messages) > 0
}

// expectsVacuous reports whether the program expects a vacuous verdict.
func (c *checker) expectsVacuous() bool {
	for _, e := range c.expected {
		if e.Vacuous && e.Source == c.Source && sameModel(e.Spec, c.Spec) {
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
