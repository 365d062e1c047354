package text

import "molly/verify/certify"

// legacyFaults describes [failure.Spec.Legacy].
const legacyFaults = "the earlier, weaker failure model, in which a node fails at most once, clocks start\n" +
	"equal, a pause holds back no sent message, and a lost write restores at most one value"

// LegacyScope returns a warning if a certificate covers the weaker model of an earlier release, or "".
func LegacyScope(scope certify.Scope) string {
	const advice = "\nVerify again to cover the current model; see molly help upgrading"
	switch {
	case scope.LegacyFaults:
		return "the certificate covers " + legacyFaults + "." + advice
	case scope.DueTimes:
		return "the certificate covers an earlier model, in which p(…)@k reads the facts and messages that a pause\nholds back in round k." + advice
	case scope.LegacyDefaults:
		return "the certificate covers an earlier model, in which a write can replace a better default of a\nmax or min column." + advice
	}
	return ""
}

// LegacyJournal is the warning about a sweep that resumes under the failure model of an earlier release.
const LegacyJournal = "the journal and this sweep cover " + legacyFaults + ".\nUse a new journal to cover the current model"
