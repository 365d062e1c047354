package random

import (
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/spec/obligation"
	"molly/verify"
)

// SubjectOf prepares the runs of some faults with the ordinary evaluator.
func SubjectOf(source *datalog.Program, o verify.Options, faults []failure.Fault) (obligation.Subject, error) {
	return new(Replayer).SubjectOf(source, o, faults)
}

// A Replayer prepares many scenarios with the same nodes and size limit. They share an evaluator unless their inputs
// change the program, because compiling a small program costs as much as running it.
type Replayer struct{ latest *eval.Evaluator }

// SubjectOf is like the function [SubjectOf].
func (r *Replayer) SubjectOf(source *datalog.Program, o verify.Options, faults []failure.Fault) (s obligation.Subject, _ error) {
	p, err := source.WithScenario(o.Nodes, o.Spec, faults)
	if err != nil {
		return s, err
	}
	s = obligation.Subject{Spec: o.Spec, OnlyExpected: o.Outcomes == verify.FailureFree}
	s.Spec.Inputs = p.Choices()
	if s.Scenario, err = s.Spec.Inputs.FindAll(faults); err != nil {
		return s, err
	}
	if r.latest == nil || r.latest.Program() != p {
		r.latest, err = eval.New(p, o.Nodes, eval.Options{MaxFacts: o.MaxFacts})
	}
	s.Evaluator = r.latest
	return s, err
}
