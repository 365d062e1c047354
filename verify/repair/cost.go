package repair

import (
	"slices"

	"molly/failure"
	"molly/internal/decide/mutate"
)

// faultFree returns the inputs of the counterexample and of random scenarios, without their faults.
func (s *search) faultFree() (list []failure.Scenario) {
	for _, sc := range slices.Concat(s.counterexamples[:1], s.original.Samples()) {
		list = append(list, slices.DeleteFunc(slices.Clone(sc), isFault))
	}
	return list
}

// chooseWorkloads selects the runs with inputs on which messages are counted. The failure-free run
// has no inputs, so an edit can multiply the messages per request without changing that run.
func (s *search) chooseWorkloads() error {
	if !s.original.Spec.Inputs.HasOptional() {
		return nil
	}
	for _, sc := range s.faultFree() {
		repeated := slices.ContainsFunc(s.workloads, func(w failure.Scenario) bool { return w.Compare(sc) == 0 })
		if len(sc) > 0 && !repeated && len(s.workloads) < maxFaultFree {
			s.workloads = append(s.workloads, sc)
		}
	}
	var err error
	s.InputRuns = len(s.workloads)
	s.InputMessages, err = s.inputMessages(s.original)
	return err
}

// inputMessages returns the total number of messages in the runs of the workloads.
func (s *search) inputMessages(m *mutate.Model) (n int, err error) {
	for _, sc := range s.workloads {
		run, err := s.judge(m, sc)
		if err != nil {
			return 0, err
		}
		n += len(run.Run.Messages())
	}
	return n, nil
}
