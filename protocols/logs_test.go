package protocols_test

import (
	"testing"

	"molly/failure"
	"molly/internal/dev/volume"
	"molly/verify"
)

// Each invariant of the replicated logs detects a known mistake within the expected bounds.
func TestReplicatedLogMistakes(t *testing.T) {
	losses, restart := failure.Spec{EOT: 8, EFF: 7}, failure.Spec{EOT: 8, EFF: 6, Crashes: 1, Restarts: 1}
	for _, c := range volume.Every(4, []struct {
		protocol, invariant string
		spec                failure.Spec
		right, wrong        string
	}{
		{"raft", "leader completeness", losses, "(U, I) >= (W, J)", "(U, I) >= (0, 0)"},
		{"raft", "election safety", losses, "choose<C>", "C"},
		{"raft", "election safety", restart, "stable persistent voted", "persistent voted"},
		{"raft", "log matching", losses, ", notin truncates(N, I)", ""},
		{"multi-paxos", "agreement", losses, "(R, P) < (Q, O)", "R < Q, P == O"},
		{"raft", "state machine safety", losses, "copies(N, T, I, K), size(N, Z), 2 * K > Z", "copies(N, T, I, _)"},
		{"multi-paxos", "agreement", restart, "stable persistent started, ", "stable persistent started; persistent "},
		{"multi-paxos", "one value per ballot", losses, "choose<V>", "V"},
		{"multi-paxos", "validity", losses, "accept(M, S, R, N, V)@async", `accept(M, S, R, N, "")@async`},
	}) {
		name := "agreement/" + c.protocol
		p, err := changed(t, name, name, c.right, c.wrong).Select(c.invariant)
		if err != nil {
			t.Fatal(err)
		}
		v, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: c.spec, Nodes: p.Settings().Nodes})
		if err != nil || v.Kind != verify.Counterexample {
			t.Errorf("%s with %q: no violation of %s (%v)", name, c.wrong, c.invariant, err)
		}
	}
}
