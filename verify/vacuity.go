package verify

import (
	"fmt"

	"molly/eval/circuit"
	"molly/failure"
)

// Owed describes the admissible executions in which the invariant is not vacuous. That requires:
//
//   - for pre and post, a tuple in pre; with failure-free outcomes, one that is in post in the
//     failure-free run;
//   - for the default invariant, a persistent tuple in the failure-free run;
//   - for a program with only never, a rule whose positive premises all match tuples.
//
// It is exact for a certified program. For other verdicts it covers the runs of the search.
type Owed struct {
	// FailureFree means that the failure-free run is not vacuous.
	FailureFree bool
	// UnderFaults means that some execution with a fault or an input is not vacuous.
	UnderFaults bool
	// First is the first scenario, by [failure.Scenario.Compare], in which the invariant is not
	// vacuous. It is set only if the program is certified and the failure-free run is vacuous.
	First failure.Scenario
	// Separately means that FailureFree and UnderFaults are false, but each positive premise of some
	// `never` rule matches a tuple in some execution: the protocol makes them mutually exclusive.
	Separately bool
}

// Nothing reports whether the invariant is vacuous.
func (o Owed) Nothing() bool { return !o.FailureFree && !o.UnderFaults && !o.Separately }

// OnlyUnderFaults reports whether only executions with a fault or an input are not vacuous.
func (o Owed) OnlyUnderFaults() bool { return !o.FailureFree && o.UnderFaults }

// checkVacuity uses the symbolic evaluation to decide whether the invariant is vacuous.
func (s *search) checkVacuity() error {
	if err := s.checkVacuityInOneExecution(); err != nil {
		return err
	}
	return s.checkVacuitySeparately()
}

func (s *search) checkVacuitySeparately() error {
	p, o := s.world.program, &s.verdict.Owed
	if !o.Nothing() || p.HasInvariant() || p.JudgesPersistence() {
		return nil
	}
	n, err := s.separately(false)
	o.Separately = n != nil && n.matched[p.Never] == circuit.True
	return err
}

func (s *search) checkVacuityInOneExecution() error {
	o := &s.verdict.Owed
	if !o.FailureFree {
		if s.query.pre() == circuit.False {
			return nil
		}
		w := s.options.witness(s.ctx, s.space.Circuit, s.query.pre(), true)
		first, found, err := w.scenario, w.found, w.err
		if err != nil {
			return err
		}
		if found && len(first) == 0 {
			return &InternalError{fmt.Sprintf("the failure-free run is vacuous at time %d, but symbolic evaluation disagrees", s.options.Spec.EOT)}
		}
		o.First, o.UnderFaults = first, found
		return nil
	}
	if o.UnderFaults {
		return nil // a concrete run has shown it
	}
	var err error
	o.UnderFaults, err = s.nonVacuousUnderFaults()
	return err
}

// nonVacuousUnderFaults reports whether some execution with a fault or an input is non-vacuous. A
// single fault almost always suffices; otherwise the solver decides.
func (s *search) nonVacuousUnderFaults() (bool, error) {
	c, spec := s.space.Circuit, s.options.Spec
	if !spec.AllowsFaults(len(s.options.Nodes)) && !spec.Inputs.HasOptional() {
		return false, nil
	}
	nonVacuous := s.query.pre()
	// The circuit's variables are much cheaper to list than all admissible faults.
	for node, tries := c.Len()-1, 3; node > 0 && tries > 0; node-- {
		if f, ok := c.Fault(circuit.Lit(2 * node)); ok && (failure.Scenario{f}).Admissible(spec, s.options.Nodes) == nil {
			tries--
			if c.Evaluate(failure.Scenario{f}).Holds(nonVacuous) {
				return true, nil
			}
		}
	}
	faults := spec.Faults(s.options.Nodes)
	some := make([]circuit.Lit, len(faults))
	for i, f := range faults {
		some[i] = c.Var(f)
	}
	q := s.ask(nonVacuous)
	q.Require(c.Or(some...))
	_, found, err := q.Any(s.ctx)
	return found, err
}
