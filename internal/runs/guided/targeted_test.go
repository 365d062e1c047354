package guided_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/flaws"
	"molly/internal/dev/pairs"
	"molly/internal/dev/volume"
	"molly/internal/runs/guided"
	"molly/verify"
)

// The ordinary runs miss these bugs with several times the work.
func TestFindsAFaultThatOutlastsATimeout(t *testing.T) {
	for name, limit := range map[string]meter.Work{
		"fencing":          meter.Second / 4,
		"forgotten_commit": meter.Second / 10,
		"frozen_countdown": meter.Second / 10,
	} {
		p := load(t, flaws.Flaw{File: "testdata/timeouts/" + name + ".ded"})
		found := newSearch(p).Next(limited(t, limit))
		if found == nil {
			t.Errorf("%s: Next = nil after the work %d, want a finding", name, limit)
			continue
		}
		confirm(t, p, found)
	}
}

// Each violation needs a fault at the step that the input causes. Most need it to last for over 50 rounds.
func TestEachFaultCanFollowAnEvent(t *testing.T) {
	const (
		sends = `persistent got, gone;
			may go("a") :- member("a", "a"), notin gone("a");
			gone(N)@next, m("b", T)@async :- go(N), now(N, T);
			got(N)@next :- m(N, _);
			late(N) :- m(N, S), now(N, T), T > S + 50;`
		delayed = sends + `never("late") :- late(_), notin got("b");`
		copied  = sends + `never("late copy") :- late(_), got("b");`
		silent  = `ghost sent; may go("a") :- member("a", "a"), notin sent("a");
			sent(N)@next :- go(N);
			beat("b")@async :- member("a", "a");
			suspects(N) :- member(N, N), N == "b", notin beat(N) after 50;
			never("suspected") :- suspects(_), sent(_);`
		unsynced = `stable persistent log synced by flush; persistent acked;
			may go("b") :- member("b", "b");
			m("a")@async :- go("b");
			log(N)@next, ack("b")@async :- m(N);
			flush(N) :- log(N);
			acked(N)@next :- ack(N);
			never("lost") :- acked("b"), boot("a"), notin log("a");`
		corrupts = `may go("a") :- member("a", "a");
			fault flips("a") :- member("a", "a");
			never("corrupt") :- go(N), flips(N);`
	)
	for _, c := range []struct {
		settings, rules string
		want            failure.Kind
	}{
		{"loss=no pauses=1 pausable=a", delayed, failure.Pause},
		{"loss=no delay=70", delayed, failure.Late},
		{"async=reliable", delayed, failure.Hold},
		{"async=yes", delayed, failure.Arrive},
		{"async=yes", copied, failure.Arrive},
		{"loss=no twice=yes delay=70", copied, failure.Twice},
		{"", silent, failure.Omission},
		{"loss=no crashes=1", silent, failure.Crash},
		{"loss=no crashes=1 restarts=1", unsynced, failure.LostWrite},
		{"loss=no", corrupts, failure.Declared},
	} {
		p := parse(t, "// molly: nodes=a,b "+c.settings+"\n"+c.rules)
		search, ctx := newSearch(p), limited(t, meter.Second/20)
		var run *guided.Finding
		found := false
		for !found && ctx.Err() == nil {
			run, found = search.TargetedRun(ctx)
		}
		if !found || len(run.Faults.Of(c.want)) == 0 {
			t.Errorf("under %q, the last TargetedRun = %v, %v; want a finding with --%s",
				c.settings, run, found, c.want.Flag())
			continue
		}
		confirm(t, p, run)
	}
}

func TestTargetedRunsLeaveTheOthersUnchanged(t *testing.T) {
	const count = 120
	p := load(t, flaws.Flaw{File: "testdata/raft.ded"})
	want, _ := newSearch(p).OrdinaryRuns(t.Context(), count, false)
	got, targeted := newSearch(p).OrdinaryRuns(t.Context(), count, true)
	if targeted == 0 {
		t.Errorf("no targeted run among %d ordinary ones, want some", count)
	}
	for i := range want {
		if !slices.Equal(got[i], want[i]) {
			t.Fatalf("ordinary run %d = %v between targeted runs, want %v", i, got[i], want[i])
		}
	}
}

func TestTargetedRunsReplayUnderEveryPairOfSettings(t *testing.T) {
	source, problems := dedalus.ParseString("spec.ded", `persistent got;
		m("b")@async :- member("a", "a") every 3;
		got(N)@next, ack("a")@async :- m(N);
		never("unanswered") :- now("a", 12), notin ack("a"), notin got("b");`)
	if source == nil {
		t.Fatal(problems)
	}
	for _, spec := range volume.Sample(8, pairs.Specs(t)) {
		spec.EOT, spec.EFF = 12, 11
		o := verify.Options{Spec: spec, Nodes: []string{"a", "b"}}
		search := must(guided.New(source.Datalog(), guided.Options{Options: o}))
		for range volume.Tiered(5, 20, 200) {
			run, found := search.TargetedRun(t.Context())
			if run == nil {
				break
			}
			judged, err := replay(t.Context(), source.Datalog(), o, run.Faults)
			if err != nil || (found && judged.Violated == nil) {
				t.Fatalf("under %v, Replay(%v) = %v, %v; want the run, with a violation if %v is true",
					spec, run.Faults, judged, err, found)
			}
		}
	}
}
