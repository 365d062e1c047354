package decide

import (
	"context"
	"errors"
	"fmt"

	"molly/internal/base/numeral"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// Largest returns the verdict under the largest certified bounds of a pass without a proof.
func Largest(a *Answer) *verify.Verdict {
	if !a.graded.passes() { // a caller has built the answer
		return a.Verdict
	}
	return a.graded.largest()
}

// AfterRecovery states the recovery time of a proof, as the end of a sentence.
func AfterRecovery(a *Answer) string {
	faults := "message faults"
	if a.Settled || ProofOf(a).Options.Spec.Crashes == 0 {
		faults = "faults"
	}
	switch {
	case a.Eventual != nil:
		return ", eventually: it recovers after " + faults + " stop, but the recovery time is unknown"
	case a.Proof.Recovery > 0:
		return fmt.Sprintf(", from %s after %s stop", numeral.Count(a.Proof.Recovery, "round"), faults)
	case a.Settled:
		return ", once faults stop"
	}
	return ""
}

// DescribeLimit phrases an error that ended a search.
func DescribeLimit(err error) string { return obstacle.OfLimit(err).Error() }

// Remedy advises how to get past the limit that has ended a search with some effort.
func Remedy(limit error, effort int) string {
	switch {
	case errors.Is(limit, context.DeadlineExceeded):
		return "raise --timeout"
	case TooLarge(limit):
		return "raise that limit, or check a smaller instance"
	}
	return fmt.Sprint("use molly verify with --effort ", min(5*effort, MaxEffort))
}
