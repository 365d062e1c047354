package protocols_test

import (
	"errors"
	"testing"

	"molly/failure"
	"molly/internal/dev/volume"
	"molly/verify"
	"molly/verify/prove"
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

// Multi-Paxos is safe in an asynchronous network only with both changes that its description names.
func TestAsyncMultiPaxos(t *testing.T) {
	const name = "agreement/multi-paxos-parts"
	source := load(t, name).Program
	o := verify.Options{Spec: failure.Spec{EOT: 8, EFF: 8}.WithAsync(), Nodes: source.Settings().Nodes}
	repeats := changed(t, name, name, ", notin promised(N, R, P)", "")
	_, err := verify.Verify(t.Context(), repeats.Datalog(), o)
	if wrong, ok := errors.AsType[*verify.ProgramError](err); !ok || wrong.Code() != "part" {
		t.Errorf("a repeated promise gives %v", err)
	}
	if volume.Reduced() {
		return
	}
	separate := changed(t, name, name, "part report(P, R, _, _, _, _) of promise(P, R, _);", "")
	if v, err := verify.Verify(t.Context(), separate.Datalog(), o); err != nil || v.Kind != verify.Counterexample {
		t.Errorf("no violation without the part declaration (%v)", err)
	}
	r, err := prove.Prove(t.Context(), source.Datalog(), prove.Options{Spec: o.Spec, Nodes: o.Nodes})
	if err != nil || r.Verdict != prove.Proved {
		t.Errorf("not proved (%v)", err)
	}
}
