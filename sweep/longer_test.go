package sweep_test

import (
	"context"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/sweep"
	"molly/verify"
)

// If a crashes before it has sent the message, b sends it at time 10.
const slowBackup = `persistent up, got;
	up("a")@1; up("b")@1; up("c")@1;
	mail("c")@async :- up("a"), now("a", 1);
	mail("c")@async :- up("b"), now("b", 10);
	got(N) :- mail(N);
	pre("c") :- up("c");
`

func pathOf(t *testing.T, ctx context.Context, source string, maxFacts int) *sweep.Path {
	t.Helper()
	p, diagnostics := dedalus.ParseString("test.ded", source)
	if diagnostics.HasErrors() {
		t.Fatal(diagnostics)
	}
	o := sweep.Options{MaxEOT: 4, MaxCrashes: 1}
	o.Verify = verify.Options{Nodes: []string{"a", "b", "c"}, Spec: failure.Spec{Crashable: "a"}}
	o.Verify.MaxFacts = maxFacts
	s, err := sweep.New(p.Datalog(), o)
	if err != nil {
		t.Fatal(err)
	}
	return s.Path(ctx, 1, nil)
}

func TestASlowRecoveryIsNotBroken(t *testing.T) {
	path := pathOf(t, t.Context(), slowBackup+`post(N) :- got(N);`, 0)
	if path.Ending != sweep.Inconclusive || path.Minimal != nil || path.Unresolved != nil {
		t.Fatalf("got %+v, want an inconclusive path", path)
	}
	if got := path.ResolvedUnder[0]; got.EOT != 11 || got.CrashUntil != 0 {
		t.Errorf("the violation is resolved under %v, want EOT 11", got)
	}
}

// The counterexamples of the path recover, but a crash after the largest EOT does not.
func TestALongerRunCanBreakAPath(t *testing.T) {
	path := pathOf(t, t.Context(), slowBackup+`post(N) :- got(N), notin crash(N, "a", 7);`, 0)
	if path.Ending != sweep.Broken || path.Witness() != path.Lasting {
		t.Fatalf("got %+v, want a broken path with a longer witness", path)
	}
	if got := path.Lasting.Scenario.String(); got != "{C(a,7)}" {
		t.Errorf("the lasting scenario is %s, want {C(a,7)}", got)
	}
}

func TestALimitNeverBreaksAPath(t *testing.T) {
	for work := meter.Work(1); work < meter.Second; work *= 2 {
		ctx, cancel := meter.WithLimit(t.Context(), work)
		path := pathOf(t, ctx, slowBackup+`post(N) :- got(N);`, 0)
		cancel()
		if path.Ending != sweep.Stopped && path.Ending != sweep.Inconclusive {
			t.Errorf("with the work %d, the path is %s", work, path.Ending)
		}
	}
}

// The runs up to the largest EOT fit the size limit, but those that recover do not.
func TestASizeLimitLeavesAViolationUnresolved(t *testing.T) {
	source := slowBackup + `post(N) :- got(N); persistent seen; seen(N, T) :- up(N), now(N, T);`
	path := pathOf(t, t.Context(), source, 80)
	if path.Ending != sweep.Inconclusive || path.Unresolved == nil {
		t.Errorf("got %+v, want an unresolved violation", path)
	}
}
