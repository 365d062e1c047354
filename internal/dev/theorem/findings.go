package theorem

import "strings"

// A pass of verify can be true for its short bounds although one of its searches has seen a longer
// violation. No run contradicts such a pass, so the law compares it with prove, which verify runs too.

// A finding is a violation that prove has reported without a cap.
type finding struct {
	command string
	work    float64
	settle  bool // crashes stop at EFF, so that it also refutes a proof that assumes this
	stuck   bool // the run is only known to wait for longer than any recovery takes
}

// findingShare is the part of its effort that verify can be relied on to give to the proof.
const findingShare = 1.0 / 3

// finding returns nil unless prove has a violation.
func (d proveDocument) finding(command string, patience int) *finding {
	f := &finding{command: command, settle: d.Settle || d.Spec.Crashes == 0}
	for _, s := range d.Searches {
		if s.Name == "proof" {
			f.work = s.Work
		}
	}
	w := d.Witness
	waits := d.Verdict != proved && w != nil && w.Spec.EOT-w.Spec.EFF > max(patience, longestReplay/2)
	// Release 0.12.0 has no witness of such a run, and mentions it only in this sentence.
	mentionsWait := strings.Contains(d.NoRanks, "has not recovered") && patience < longestReplay
	f.stuck = d.Verdict != counterexample && (waits || mentionsWait)
	if d.Caps != "" || (d.Verdict != counterexample && !f.stuck) {
		return nil
	}
	return f
}

// longestReplay is the number of rounds for which prove follows a run that keeps changing.
const longestReplay = 1024

// checkFindingsKept fails if verify has passed, at an effort that suffices for a finding.
func (t *trial) checkFindingsKept(command string, passes bool, effort int) {
	for _, f := range t.findings {
		if !f.settle || f.work > findingShare*float64(effort) {
			continue
		}
		t.count("findings compared")
		found := "a counterexample"
		if f.stuck {
			found = "a run that does not recover"
		}
		if passes {
			t.fail("%s passes, but %s finds %s within %.2f units of work", command, f.command, found, f.work)
		}
	}
}

// checkProofsAgainstFindings covers the loops that need inputs forever, which no replay continues.
func (t *trial) checkProofsAgainstFindings() {
	for _, c := range t.claims {
		coversAll := !c.bounded() && c.properties == nil && !c.onlyProgress && c.Caps == "" && c.variant() == nil
		sameModel := c.model.Bounds == t.model.Bounds && c.model.sameSystem(t.model) && !c.ifRestarted
		for _, f := range t.findings {
			if coversAll && sameModel && !f.stuck && (f.settle || !c.Settle) {
				t.fail("%v passes, but %s has a counterexample", c, f.command)
			}
		}
	}
}
