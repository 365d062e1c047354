package summary

import (
	"fmt"
	"slices"
	"strings"

	"molly/internal/base/intlist"
	"molly/verify/prove"
)

// This file words the doubt about an unstated network.

// showLateRun adds the run of that doubt, which may be nil.
func (s *Summary) showLateRun(run *prove.LateRun) {
	if run == nil {
		return
	}
	outcome := "an invariant is violated"
	if run.Err != nil {
		outcome = "the run has an error"
	}
	text := fmt.Sprintf("outside this failure model, %s if %s", outcome, FaultsOf(run.Scenario))
	s.AddCommand(NoteRow, text, s.witness(&run.Witness))
	switch delay := run.Spec.Delay; {
	case delay <= 1:
	case run.Shortest:
		s.Add(NoteRow, "delay=%d is the shortest delay that fails", delay)
	default:
		s.Add(NoteRow, "shorter delays than delay=%d are undecided", delay)
	}
}

// adviseOnNetwork adds the steps for an author whose messages can be late.
func (s *Summary) adviseOnNetwork(run *prove.LateRun) {
	s.Add(NextRow, "%s", strings.ReplaceAll(run.Advice(), "`", ""))
	// With delay=1, the table would only repeat this result.
	if delay := run.Spec.Delay; delay > 1 && s.subject.Variable != nil {
		delays := slices.Compact([]int{0, delay / 4, delay / 2, delay - 1, delay})
		s.Add(NextRow, "to find the safe delays, add --delay %s", intlist.Format(delays))
	}
}
