package target

import (
	"fmt"
	"strconv"
	"strings"

	"molly/failure"
)

// describeRun returns the description in the header of a run's trace.
func describeRun(spec failure.Spec, sc failure.Scenario) string {
	return "under " + spec.String() + ": " + sc.String()
}

// parseRun is the inverse of describeRun, except that inputs lack their numbers. It rejects any other text.
func parseRun(about string) (spec failure.Spec, faults []failure.Fault, ok bool) {
	model, names, _ := strings.Cut(strings.TrimPrefix(about, "under ⟨"), "⟩: {")
	bounds, more, _ := strings.Cut(model, "; ")
	if _, err := fmt.Sscanf(bounds, "%d,%d,%d", &spec.EOT, &spec.EFF, &spec.Crashes); err != nil {
		return spec, nil, false
	}
	for phrase := range strings.SplitSeq(more, ", ") {
		applyPhrase(&spec, phrase)
	}
	pending := "" // a tuple has commas too
	for part := range strings.SplitSeq(strings.TrimSuffix(names, "}"), ", ") {
		if f, whole := failure.ParseNotation(pending + part); whole {
			faults, pending = append(faults, f), ""
		} else {
			pending += part + ", "
		}
	}
	return spec, faults, describeRun(spec, faults) == about
}

// applyPhrase applies one phrase of [failure.Spec.More]. The caller checks the result.
func applyPhrase(s *failure.Spec, phrase string) {
	key, value, _ := strings.Cut(phrase, " ")
	number, _ := strconv.Atoi(strings.TrimPrefix(value, "≤ "))
	switch key {
	case "async":
		s.Async, s.NoLoss, s.Reliable = true, true, value == "reliable"
	case "no", "omissions":
		s.NoLoss = key == "no"
	case "delay":
		s.Delay = number
	case "twice":
		s.Twice = true
	case "fifo":
		s.FIFO = true
	case "restarts":
		s.Restarts = number
	case "faults":
		s.MaxFaults = number
	case "lossy":
		s.Lossy = failure.Links(value)
	case "crashable":
		s.Crashable = failure.NodeSet(value)
	case "crash-until":
		s.CrashUntil = number
	case "pauses":
		s.Pauses = number
		if value == "any" {
			s.Pauses = failure.Unlimited
		}
	case "pausable":
		s.Pausable = failure.NodeSet(value)
	case "skew":
		s.Skew = number
	}
}
