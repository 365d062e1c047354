package text

import (
	"strings"

	"molly/verify/certify"
)

// legacyFaults describes [failure.Spec.Legacy].
const legacyFaults = "the earlier, weaker failure model, in which a node fails at most once, clocks start\n" +
	"equal, a pause holds back no sent message, and a lost write restores at most one value"

// LegacyScope returns a warning if a certificate covers the weaker model of an earlier release, or "".
func LegacyScope(scope certify.Scope) string {
	const advice = "\nVerify again to cover the current model; see molly help upgrading"
	var covered []string
	if scope.LegacyFaults {
		covered = append(covered, legacyFaults)
	}
	if scope.DueTimes {
		covered = append(covered, "an earlier model, in which p(…)@k reads the facts and messages that a pause\nholds back in round k")
	}
	if scope.LegacyDefaults {
		covered = append(covered, "an earlier model, in which a write can replace a better default of a\nmax or min column")
	}
	if scope.LegacyQueues {
		covered = append(covered, "the earlier kind of queue, which merges equal messages of different senders,\n"+
			"mixes the parts of waiting headers, and ignores FIFO order and fairness")
	}
	if scope.LegacyBranches {
		covered = append(covered, "an earlier model, in which a ghost rule with an aggregate and `or`\nalso fires during a pause")
	}
	if scope.LegacyDivision {
		covered = append(covered, "an earlier model, in which a division by zero discards the rule instance")
	}
	if scope.MergedCopies {
		covered = append(covered, "an earlier model, in which a queue merges equal messages of one sender\neven under async=reliable")
	}
	if scope.Release7 {
		covered = append(covered, "an earlier model, in which a pause holds back a ghost rule with a timer,\nand `per key` ignores the order between keys")
	}
	if covered == nil {
		return ""
	}
	return "the certificate covers " + strings.Join(covered, ",\nand ") + "." + advice
}

// LegacyJournal is the warning about a sweep that resumes under the failure model of an earlier release.
const LegacyJournal = "the journal and this sweep cover " + legacyFaults + ".\nUse a new journal to cover the current model"
