package prove

import (
	"context"
	"strings"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/proof/portfolio"
)

const (
	terms = `persistent term(N, T) key(N); never("square") :- term(_, T), T * T == 2;`
	// mayTick leaves the term constant in the failure-free run.
	mayTick     = terms + `may tick(N) :- term(N, _); term(N, T + 1)@next :- tick(N), term(N, T);`
	alwaysTicks = terms + `term(N, T + 1)@next :- term(N, T);`
	bootsAtTen  = `term(N, 10)@next :- boot(N);`
	// backlog sends two messages for each write, and its receiver handles one in each round.
	backlog = `queue entry, commit; entry("b", I)@async, commit("b", I)@async :- write(_, I);
		never("zero") :- commit(_, I), I * I == 0;`
)

func TestLeastCap(t *testing.T) {
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	for _, test := range []struct {
		name, program, capped string
		want                  int64
	}{
		{"initial value", mayTick + `term("a", 32)@1;`, "term", 32},
		{"set at boot", mayTick + bootsAtTen, "term", 10},
		{"set later", mayTick + `term("a", 0)@1; go("a")@9; term(N, 10)@next :- go(N);`, "term", 10},
		{"reset at once", mayTick + `term("a", 32)@1;` + bootsAtTen, "term", 10},
		{"settles", terms + `term("a", 0)@1; term(N, T + 1)@next :- term(N, T), T < 5;`, "term", 1},
		{"grows", alwaysTicks + `term("a", 0)@1;`, "term", 1},
		{"grows after boot", alwaysTicks + bootsAtTen, "term", 11},
		{"late node", alwaysTicks + `term("a", 0)@1; go("b")@3; term(N, 10)@next :- go(N);`, "term", 11},
		{"overflows", terms + `term("a", 1)@1; term(N, T * 2)@next :- term(N, T);`, "term", 2},
		{"timer", mayTick + `term("a", 0)@1; term(N, T)@next :- term(N, T) after 9;`, "term", 0},
		{"overwritable", mayTick + `term("a", 32)@1; term(N, 10) :- now(N, 2);`, "term", 32},
		{"burst", backlog + `write("a", 1)@1; write("a", 2)@2; write("a", 3)@3; write("a", 4)@4;`, InFlight, 3},
		{"flood", backlog + `write("a", 1)@1..;`, InFlight, 1},
	} {
		p, o := problem(t, test.program, "nodes=a,b async=reliable fifo=yes pauses=any")
		// A timeout must not change the result.
		if got, err := leastCap(ended, p.Datalog(), o, test.capped); got != test.want || err != nil {
			t.Errorf("%s: got %d, %v; want %d", test.name, got, err, test.want)
		}
	}
}

// Each program violates never in a run whose counter obeys the cap, or else only beyond the cap.
func TestCapLimitsOnlyItsRelation(t *testing.T) {
	const (
		keyed     = `persistent term(N, T) key(N) default 0;`
		resets    = `may reset("a")@2..; term(N, 0) :- reset(N);`
		jumps     = `persistent moved; may term(N, T + 9)@next, moved(N)@next :- term(N, T);`
		neverHigh = `never("high") :- term(_, T), T > 20;`
	)
	for _, test := range []struct{ name, program, want string }{
		{"age of a timer", keyed + `term(N, T + 1)@next :- term(N, T) after 6; never(N) :- term(N, 1);`, "never"},
		{"key of a timer", keyed + `persistent ticket(N, T) key(N) default 0;
			may ticket(N, T + 1)@next :- ticket(N, T), T < 6;
			term(N, T - 5)@next, ticket(N, T)@next :- ticket(N, T), T > 5 after 1;
			may term(N, T + 1)@next :- term(N, T), T > 0; never(N) :- term(N, 1);`, "never"},
		{"overwritten value", keyed + resets + jumps + `never(N) :- moved(N), term(N, 0);`, "never"},
		{"beyond the cap", keyed + resets + jumps + neverHigh, "K=0"},
	} {
		p, o := problem(t, test.program, "nodes=a cap=term=3")
		o.NoSearch = true
		if got := summary(Prove(t.Context(), p.Datalog(), o)); got != test.want {
			t.Errorf("%s: Prove under the cap term=3 = %s, want %s", test.name, got, test.want)
		}
	}
}

// The timer of bump remembers the term, but a cap on bump would not limit it.
func TestSuggestedCapNamesTheCounter(t *testing.T) {
	p, o := problem(t, `bump(N, T + 1) :- term(N, T) after 2; term(N, T)@next :- bump(N, T);`+
		terms+`term("a", 0)@1;`, "nodes=a")
	o.NoSearch = true
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	if r.Cap != "term" {
		t.Errorf("Prove suggests a cap on %q (%s), want term", r.Cap, r.Reason)
	}
}

func TestLowCapIsNoProof(t *testing.T) {
	const progress = `pre(N) :- member(N, N); post(N) :- term(N, _);`
	for _, property := range []string{"", progress} {
		for _, only := range []portfolio.Selection{portfolio.OnlyCircuit, portfolio.OnlySteps} {
			p, o := problem(t, mayTick+bootsAtTen+property, "nodes=a async=reliable pauses=any cap=term=3")
			o.engines = only
			o.NoSearch = true
			r, err := Prove(t.Context(), p.Datalog(), o)
			must(t, err)
			explained := property != "" || strings.HasSuffix(r.Reason, "raise the cap to at least 10")
			if r.Verdict != Unknown || r.Safety != nil || !explained {
				t.Errorf("%q, engines %v: %s (%s), with safety %v", property, only, r.Verdict, r.Reason, r.Safety)
			}
		}
	}
}

func TestSuggestedCapIsAccepted(t *testing.T) {
	for program, want := range map[string]string{mayTick: "term=12", alwaysTicks: "term=13"} {
		p, o := problem(t, program+bootsAtTen, "nodes=a")
		o.NoSearch = true
		r, err := Prove(t.Context(), p.Datalog(), o)
		must(t, err)
		must(t, o.Caps.Set(r.SuggestedCap))
		if got := summary(Prove(t.Context(), p.Datalog(), o)); got != "K=0" || r.SuggestedCap != want {
			t.Errorf("got %s under %s, want K=0 under %s", got, r.SuggestedCap, want)
		}
	}
}

// A limit only weakens an answer: a violation that the audit has seen excludes a proof.
func TestAuditKeepsViolationAtAnyLimit(t *testing.T) {
	source, o := problem(t, mayTick+`term("a", 0)@1; never("five") :- term(_, 5);`, "nodes=a cap=term=3")
	p := source.Datalog()
	withValidation(t)
	forged := &Result{Verdict: Proved, Options: o, Invariant: &Invariant{}}
	var total meter.Work
	if r, err := forged.review(meter.Counting(t.Context(), &total), p, 0); r == nil || r.Verdict != Counterexample {
		t.Fatalf("no witness without a limit: %v", err)
	}
	for limit := meter.Work(0); limit < total; limit += total/20 + 1 {
		ctx, cancel := meter.WithLimit(t.Context(), limit)
		if r, _ := forged.review(ctx, p, 0); r == nil {
			t.Errorf("the proof stands at %d of %d units of work", limit, total)
		}
		cancel()
	}
}
