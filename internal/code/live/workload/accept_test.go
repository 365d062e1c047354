package workload

import (
	"strings"
	"testing"
	"time"

	"molly/history"
	"molly/internal/code/live/check"
)

// Each final update makes every node current, which must not turn a finding into a pass.
func TestFinalUpdatesRepairNoFinding(t *testing.T) {
	for _, c := range []struct {
		answers, accept string
		repairs         string // the function that does
		want            string
	}{
		{"2 1", "stale-read", history.Write, check.Diverged},
		{"2 1", "stale-read", history.CAS, check.Diverged},
		{"1 1", "stale-read", history.Write, check.Diverged},
		{"1 1", "stale-read", history.CAS, check.LostWrite},
		{"1 1", "stale-read diverged", history.CAS, check.LostWrite},
		{"1 1", "stale-read diverged", history.Write, ""}, // the write was never lost
	} {
		audit := auditOf(c.answers + " | " + c.answers)
		r := audit.Subject.(*replicas)
		r.Invoke([]Request{{"n0", Op{history.CAS, encode(0), encode([]int{2, 2})}}})
		updates := 0
		r.update = func(op Op) bool {
			updates++
			if op.F == c.repairs {
				r.read = func(string, time.Duration) string { return "2" }
			}
			return true
		}
		accepted := &check.Acceptance{Kinds: strings.Fields(c.accept)}
		audit.Workload = audit.Workload.Accepting(accepted)
		got := ""
		if v := audit.RunAccepting(accepted); v.Anomaly != nil {
			got = v.Anomaly.Kind
		}
		if got != c.want || updates > 4 || (got == "" && accepted.Counts[check.Diverged] == 0) {
			t.Errorf("%+v: got %q after %d updates, and counted %v", c, got, updates, accepted.Counts)
		}
	}
}
