package prove

import (
	"context"
	"errors"
	"strings"
	"testing"

	"molly/internal/dev/tier"
	"molly/verify"
)

// wraps numbers its requests up to Last. The seventh is never answered.
const wraps = `const Last = 8;
	persistent seq(C, K) key(C) default 0, pending;
	seq("a", K + 1)@next, pending("a")@next :- seq("a", K), notin pending("a"), K < Last;
	ask("b", K)@async :- pending("a"), seq("a", K);
	answer("a", K % 7)@async :- ask(_, K);
	delete pending(C)@next :- answer(C, K), seq(C, K);
	transient pending;`

// wrapsLate has that flaw beyond the values that a proof enumerates.
var wrapsLate = strings.NewReplacer("Last = 8", "Last = 999", "% 7", "% 500").Replace(wraps)

// A wait that begins beyond the cap counts, if the faults have stopped within it.
func TestCapsUntilEFFCoverLaterWaits(t *testing.T) {
	const withPost = `pre("numbered", C) :- seq(C, _); post("numbered", C) :- seq(C, _);`
	for _, c := range []struct{ name, source, want string }{
		{"stuck beyond the cap", wraps, "no K"},
		{"beside pre and post", wraps + withPost, "no K"},
		{"stops before the flaw", strings.Replace(wraps, "Last = 8", "Last = 6", 1), "K=3"},
		{"grows until the flaw", wrapsLate, "unknown"},
	} {
		p, o := problem(t, c.source, "nodes=a,b cap=seq=2")
		o.NoSearch = true
		r, err := Prove(t.Context(), p.Datalog(), o)
		if got := summary(r, err); got != c.want {
			t.Errorf("%s: got %s, want %s", c.name, got, c.want)
		}
		if r.Verdict == Proved {
			must(t, r.Certificate(p).Check(t.Context(), p))
		}
	}
}

func TestFindingsOverrideTheResult(t *testing.T) {
	source, o := problem(t, `term("a", 0)@1; never("zero") :- term(_, 0);`, "nodes=a")
	p := source.Datalog()
	refuted, err := Prove(t.Context(), p, o)
	must(t, err)
	found := &findings{program: p}
	found.report(refuted.Witness)
	capped := o
	capped.Caps = Caps{"term": 2}
	for name, r := range map[string]*Result{
		"no verdict": {Verdict: Unknown, Options: o}, "a proof under a cap": {Verdict: Proved, Options: capped},
	} {
		if got, err := found.apply(t.Context(), r, context.Canceled); got.Verdict != Counterexample || err != nil {
			t.Errorf("after %s: got %s, %v; want the counterexample", name, got.Verdict, err)
		}
	}
	got, err := found.apply(t.Context(), &Result{Verdict: Proved, Options: o}, nil)
	if got.Verdict != Unknown || !errors.As(err, new(*verify.InternalError)) {
		t.Errorf("after a proof of all runs: got %s, %v; want an internal error", got.Verdict, err)
	}
}

// The history keeps the whole program from having ranks, so only the search of its progress finds the loop.
func TestAPartKeepsItsCounterexample(t *testing.T) {
	tier.Slow(t, "several attempts with ranks")
	const source = `persistent attempt(C, K) key(C) default 1, failures(C, K) key(C) default 0, served;
		may submit("a") :- served("a");
		delete served(C)@next :- submit(C);
		timeout("a") :- failures("a", F), notin served("a"), F < 30 every 4;
		attempt(C, K + 1)@next, ask("b", K + 1)@async :- timeout(C), attempt(C, K);
		failures(C, F + 1)@next :- timeout(C), failures(C, F);
		answer("a", K)@async :- ask(_, K);
		served(C)@next, failures(C, 0)@next :- answer(C, K), attempt(C, K);
		waits("a") :- attempt("a", _), notin served("a");
		transient waits;
		ghost used;
		used(C, K) :- attempt(C, K);
		never("reused") :- used(C, K), attempt(C, J), K > J;`
	p, o := problem(t, source, "nodes=a,b")
	o.NoSearch = true
	if got := summary(Prove(t.Context(), p.Datalog(), o)); got != "no K" {
		t.Errorf("got %s, want a loop", got)
	}
}

// A livelock that raises a counter repeats no state, so it is no counterexample. Its run must not be lost.
func TestAWaitingRunIsKept(t *testing.T) {
	livelock := strings.Replace(attempts, "every 3", "every 1", 1)
	const history = `ghost tried; tried(C, K) :- attempt(C, K); never("reused") :- tried(C, K), attempt(C, J), K > J;`
	for _, c := range []struct {
		name, source, settings string
		stuck                  bool
	}{
		{"ranks", livelock, "nodes=a,b", true},
		{"a cap", livelock + history, "nodes=a,b cap=attempt=2", true},
		{"a run that recovers", wrapsLate, "nodes=a,b", false},
	} {
		p, o := problem(t, c.source, c.settings)
		o.NoSearch = true
		r, err := Prove(t.Context(), p.Datalog(), o)
		if err != nil || r.Verdict != Unknown || (r.Witness != nil) != c.stuck {
			t.Errorf("%s: got %s with the witness %v, %v", c.name, r.Verdict, r.Witness, err)
		}
	}
}

func TestTheAuditOfACapFollowsAStuckRun(t *testing.T) {
	for last, stuck := range map[string]bool{"Last = 4": false, "Last = 8": true} {
		early := strings.NewReplacer("Last = 8", last, "% 7", "% 5").Replace(wraps)
		source, o := problem(t, early, "nodes=a,b cap=seq=2")
		withValidation(t)
		o.found = &findings{program: source.Datalog()}
		forged := &Result{Verdict: Proved, Options: o, Recovery: UnknownRecovery, Invariant: &Invariant{}}
		if replaced, err := forged.review(t.Context(), source.Datalog(), 0); replaced != nil {
			t.Fatalf("with %s: got %s, %v", last, replaced.Verdict, err)
		}
		r, err := o.found.apply(t.Context(), forged, nil)
		if err != nil || (r.Verdict == Unknown) != stuck || (r.Witness != nil) != stuck {
			t.Errorf("with %s: got %s with the witness %v, %v", last, r.Verdict, r.Witness, err)
		}
	}
}

func TestFailureFreeRounds(t *testing.T) {
	const beats = `persistent round(N, K) key(N) default 0;
		round(N, K + 1)@next :- round(N, K), tick(N);
		never("negative") :- round(_, K), K < 0;`
	for tick, want := range map[string]int{
		`tick(N) :- member(N, N) every 3;`: 7, // it ticks at times 1, 4 and 7
		`may tick(N) :- member(N, N);`:     0,
	} {
		p, o := problem(t, beats+tick, "nodes=a cap=round=2")
		r, err := Prove(t.Context(), p.Datalog(), o)
		if err != nil || r.Verdict != Proved || r.FailureFreeRounds != want {
			t.Errorf("with %s: got %s for %d rounds, %v; want a proof for %d",
				tick, r.Verdict, r.FailureFreeRounds, err, want)
		}
	}
}
