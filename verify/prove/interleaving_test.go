package prove

import (
	"errors"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/certify"
	"molly/internal/proof/trusted/serial"
	"molly/verify"
)

const anySpeed = "// molly: crashes=0 nodes=a,b async=reliable pauses=any\n"

// interleaved returns the result of the search of interleaved steps alone.
func interleaved(t *testing.T, p *dedalus.Program, caps Caps) *Result {
	t.Helper()
	o := optionsOfDirective(t, p)
	o.engines, o.Caps = portfolio.OnlySteps, caps
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	return r
}

func loadInterleaved(t *testing.T, name string, roles map[string][]string) *dedalus.Program {
	p, problems := dedalus.Loader{Roles: roles}.Load("../../internal/dev/bench/testdata/interleaved/" + name)
	if p == nil {
		t.Fatal(problems)
	}
	return p
}

// Each corner case has a counterexample that depends on one of the conditions.
func TestCornerCases(t *testing.T) {
	needs := map[string]serial.Condition{
		"batch": serial.CompleteSteps, "restless": serial.JointRounds, "clock": serial.NoGlobalTime, "events": serial.JointRounds,
		"ghost": serial.CommutingGhosts, "ghost2": serial.CommutingGhosts, "self": serial.LateSelfMessages,
	}
	foundAnyway := []string{"restless", "ghost2"}
	files, _ := filepath.Glob("testdata/corner/*.ded")
	if len(files) != len(needs) {
		t.Fatalf("there are %d corner cases, but %d conditions for them", len(files), len(needs))
	}
	for name, condition := range needs {
		t.Run(name, func(t *testing.T) {
			source, err := os.ReadFile("testdata/corner/" + name + ".ded")
			must(t, err)
			p := parse(t, string(source))
			o := optionsOfDirective(t, p)
			v, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: o.Bounded(6, 6), Nodes: o.Nodes})
			must(t, err)
			r, err := Prove(t.Context(), p.Datalog(), o)
			if v.Kind != verify.Counterexample || err != nil || r.Verdict != Counterexample {
				t.Errorf("verify: %v; prove: %v, %v", v.Kind, r.Verdict, err)
			}
			_, err = newInterleaving(p.Datalog(), o)
			violated, is := errors.AsType[*serial.ConditionError](err)
			if is != (condition == serial.NoGlobalTime || condition == serial.CommutingGhosts) || (is && violated.Condition != condition) {
				t.Errorf("the reduction returns %v", err)
			} else if !is && interleaved(t, p, nil).Verdict != Counterexample {
				t.Error("the search of interleaved steps has no counterexample")
			}
			o.waived, o.engines = condition, portfolio.OnlySteps
			if r, _ := Prove(t.Context(), p.Datalog(), o); r.Verdict != Proved && !slices.Contains(foundAnyway, name) {
				t.Errorf("without condition %d: %v, %s", condition, r.Verdict, r.Reason)
			}
		})
	}
}

func TestInterleavingLeavesOtherProgramsAlone(t *testing.T) {
	const safe = `m("b")@async :- boot("a"); never("x") :- m("a"), m("b");`
	for _, c := range []struct{ source, reason string }{
		{"// molly: nodes=a,b\n" + safe, "the network"},
		{"// molly: nodes=a,b async=reliable twice=yes\n" + safe, "twice=yes"},
		{"// molly: nodes=a,b async=reliable crashes=1 restarts=1 fifo=yes\n" + safe, "restarts"},
		{restarting + safe + `stable persistent log synced by m; log(N)@next :- boot(N);`, "synced by"},
		{restarting + `never("x") :- outage(_, "a", _, _), boot("b");`, "number of the round"},
		{restarting + `never("x") :- crash(_, "a", 2), boot("b");`, "number of the round"},
		{restarting + safe + `m(N)@async :- boot(N), crash(N, _, _);`, "crash"},
		{anySpeed + safe + `transient m within 2;`, "within"},
		{anySpeed + safe + `part e(N, _) of m(N); e("b", 1)@async :- boot("a");`, "parts"},
		{anySpeed + safe + `n("b", count<N>)@async :- boot(N);`, "aggregates"},
		{anySpeed + safe + `queue n; n("b", max<N, M>)@async :- member(N, M);`, "aggregates"},
		{anySpeed + `ghost g; g("a")@1; never("x") :- g("b");`, "at no node"},
		{anySpeed + `may p("a")@1..3; never("x") :- p("a"), p("b");`, "number of the round"},
		{anySpeed + `p(*)@1..3; never("x") :- p("a"), notin p("b");`, "number of the round"},
		{anySpeed + `never("x") :- localtime(N, 3), paused(N);`, "number of the round"},
		{anySpeed + `may p(*)@1..; q(0, choose<N>) :- p(N); never("x") :- q(_, "a"), q(_, "b");`, "belongs to no node"},
		{anySpeed + `may p(*)@1..; never("x") :- p("a"), p("b") after 2;`, "same round"},
	} {
		if r := interleaved(t, parse(t, c.source), nil); r.Verdict != Unknown || !strings.Contains(r.NoSteps, c.reason) {
			t.Errorf("%s\n%s: %s; want %q", c.source, r.Verdict, r.NoSteps, c.reason)
		}
	}
}

// Without pauses both nodes count together, but a sequence of steps lets one fall behind.
func TestAnUnconfirmedSequenceDecidesNothing(t *testing.T) {
	const counting = `// molly: crashes=0 nodes=a,b async=reliable
		persistent ticks(N, K) key(N) default 0;
		ticks(N, K + 1)@next :- ticks(N, K), K < 3;
		apart(N) :- ticks(N, K), ticks(_, J), K < J;`
	for property, want := range map[string]string{
		`never("x") :- apart(_);`:                                "proved0 <nil>; xtrue false 0",
		`never("x") :- ticks(_, 4); sometimes("y") :- apart(_);`: "proved0 <nil>; xtrue false 0; yfalse false 0",
	} {
		p := parse(t, counting+property)
		if r := interleaved(t, p, nil); r.Verdict != Unknown {
			t.Errorf("%s: the search alone answers %s", property, r.Verdict)
		}
		if got := conclusions(Prove(t.Context(), p.Datalog(), optionsOfDirective(t, p))); got != want {
			t.Errorf("%s: got %q, want %q", property, got, want)
		}
	}
}

func TestInterleavingDecidesVacuityAndKeys(t *testing.T) {
	p := parse(t, anySpeed+`
		queue m;
		persistent outcome(N, V) key(N), last(N, V) key(N);
		two(*, 0)@1..;  two(*, 1)@1..;
		m("b", choose<V>)@async :- boot("a"), two("a", V);
		outcome(N, V)@next :- m(N, W), two(N, V), V + 1 == W + 1;
		last(N, V)@next :- m(N, _), two(N, V);
		never("apart") :- outcome(_, 0), outcome(_, 1);
		never("together") :- outcome(N, _), m(N, _);
		never("vacuous") :- outcome("a", _), last(_, _);
		sometimes("one") :- outcome(_, 1);
		sometimes("at a") :- outcome("a", _);`)
	r := interleaved(t, p, nil)
	want := "proved0 <nil>; aparttrue true 0; togethertrue false 0; vacuousfalse false 0; onetrue false 0; at afalse false 0"
	if got := conclusions(r, nil); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
	if got := r.Properties[3].Witness.Scenario; len(got) != 1 || got[0].Node != `a chooses m("b", 1)` {
		t.Errorf("the witness is %s", got)
	}
	outcome, _ := p.Datalog().Lookup("outcome")
	if len(p.Datalog().DoubtfulKeys()) != 2 || len(r.UniqueKeys) != 1 || r.UniqueKeys[0] != outcome {
		t.Errorf("the keys %v of %v are unique; want only %d", r.UniqueKeys, p.Datalog().DoubtfulKeys(), outcome)
	}
}

func TestInterleavingUnderACap(t *testing.T) {
	p := parse(t, anySpeed+`
		persistent ticks(N, K) key(N) default 0;
		ticks(N, K + 1)@next :- ticks(N, K);
		never("x") :- ticks(_, 6);
		sometimes("three") :- ticks(_, 3);`)
	for limit, want := range map[int64]string{
		0: "unknown0 <nil>",
		2: "proved0 <nil>; xtrue false 0; threefalse false 0",
		3: "proved0 <nil>; xtrue false 0; threetrue false 0",
		6: "violated",
	} {
		if got := conclusions(interleaved(t, p, Caps{"ticks": limit}), nil); got != want {
			t.Errorf("cap %d: got %q, want %q", limit, got, want)
		}
	}
}

func TestInterleavedCounterexampleIsShort(t *testing.T) {
	p := loadInterleaved(t, "single.ded", map[string][]string{"server": {"s1", "s2"}})
	w := interleaved(t, p, nil).Witness
	o := optionsOfDirective(t, p)
	v, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: o.Bounded(w.Spec.EOT, w.Spec.EOT), Nodes: o.Nodes})
	must(t, err)
	faults := func(sc failure.Scenario) int { return len(sc) - len(sc.Of(failure.Input)) }
	// A write and a read take four messages in a row.
	if minimal := v.Findings[0].Scenario; w.Spec.EOT > 6 || faults(w.Scenario) != faults(minimal) {
		t.Errorf("the witness is %v under %v; the solver's is %v", w.Scenario, w.Spec, minimal)
	}
}

func TestInterleavingWinsTheRace(t *testing.T) {
	p := loadInterleaved(t, "srpaxos.ded", nil)
	var results []*Result
	var work [2]meter.Work
	for i := range work {
		r, err := Prove(meter.Counting(t.Context(), &work[i]), p.Datalog(), optionsOfDirective(t, p))
		must(t, err)
		results = append(results, r)
	}
	r := results[0]
	if r.Verdict != Proved || !r.Invariant.Interleaved || len(r.ExcludedWarnings) != 3 || r.Vacuous() != nil || r.Unreachable() != nil {
		t.Errorf("got %+v", r)
	}
	if work[0] != work[1] || work[0] > meter.Second/4 || !reflect.DeepEqual(r.Invariant, results[1].Invariant) ||
		!slices.Equal(r.Properties[1].Witness.Scenario, results[1].Properties[1].Witness.Scenario) {
		t.Errorf("two proofs differ, or take long: their work is %v", work)
	}
}

func TestStepsOutlastAGrowingCounter(t *testing.T) {
	tier.Slow(t, "a run of a thousand rounds")
	p := parse(t, `// molly: crashes=0 nodes=a,b async=reliable
		queue ping;
		ping("b", 0)@async :- boot("a");
		ping(M, K + 1)@async :- ping(N, K), member(N, M), M != N;
		never("late") :- ping(_, K), K * K == 1000000;`)
	r, err := Prove(t.Context(), p.Datalog(), optionsOfDirective(t, p))
	if err != nil || r.Verdict != Counterexample {
		t.Errorf("Prove = %+v, %v; want the violation, although the circuit gives up long before it", r, err)
	}
}

// The circuit gives up on the counter, but the search for safety has seen all its values.
func TestStepsFinishALongButFiniteCount(t *testing.T) {
	tier.Slow(t, "hundreds of values")
	p := parse(t, `// molly: crashes=0 nodes=c,s async=yes
		queue block, ack;
		persistent next(C, I) key(C) default 0, have(S, I) key(S) default 0;
		sending("c") :- next("c", I), I < 400;
		block("s", I)@async :- next("c", I), I < 400;
		have(S, I + 1)@next :- block(S, I), have(S, I);
		ack("c", I)@async :- have("s", I);
		next(C, J)@next :- ack(C, J), next(C, I), J > I;
		transient sending;`)
	o := optionsOfDirective(t, p)
	o.Eventually = true
	if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != Proved {
		t.Errorf("Prove = %+v, %v; want a proof of progress", r, err)
	}
}

func TestSafetyIsProvedWithoutProgress(t *testing.T) {
	// A crash can lose a message, so only the circuit finds the recovery time.
	p := parse(t, strings.Replace(anySpeed, "crashes=0", "crashes=1 crashable=b", 1)+`
		queue m;
		persistent waits, got;
		may asks("a")@1;
		m("b")@async, waits(N)@next :- asks(N);
		got(N)@next :- m(N);
		never("x") :- got(_), notin waits(_);
		pre(N) :- waits(N), notin crash(_, _, _);
		post(N) :- waits(N), got(_);`)
	o := optionsOfDirective(t, p)
	r, err := Prove(t.Context(), p.Datalog(), o)
	if err != nil || r.Verdict != Proved || r.Invariant.Interleaved || r.Safety != nil {
		t.Errorf("with all searches: %+v, %v", r, err)
	}
	if r := interleaved(t, p, nil); r.Verdict != Unknown || !slices.Equal(r.ProvedInvariants(), []string{"x"}) {
		t.Errorf("without the circuit: %+v", r)
	}
}

func TestInterleavingBoundsTheCapacity(t *testing.T) {
	const sender = `queue inc;  persistent total(N, K) key(N) default 0;
		may go("a")@1.. up to 3 times;  inc("b")@async :- go("a");  never("x") :- total(_, 4);`
	const counts = `total(N, K + 1)@next :- inc(N), total(N, K);`
	for source, want := range map[string]int{
		anySpeed + sender + counts: 3,
		anySpeed + sender:          0, // the messages are dead
		strings.Replace(anySpeed, "reliable", "reliable fifo=yes", 1) + sender: 3,
	} {
		if got := interleaved(t, parse(t, source), nil).Invariant.Capacity; got != want {
			t.Errorf("%s\nthe capacity is %d, want %d", source, got, want)
		}
	}
}

func TestInterleavedCertificate(t *testing.T) {
	p := loadInterleaved(t, "single.ded", nil)
	file := interleaved(t, p, nil).Certificate(p).Bytes()
	c, err := ParseCertificate(file)
	must(t, err)
	must(t, c.Check(t.Context(), p))
	if !strings.HasPrefix(string(file), formatName+" 14\n") {
		t.Errorf("the certificate is %s", file)
	}
	if _, err := ParseCertificate([]byte(strings.Replace(string(file), " 14\n", " 4\n", 1))); err == nil {
		t.Error("version 4 has the field interleaved")
	}

	// A forger can state any problem.
	forged := func(p *dedalus.Program) *Certificate {
		r := &Result{Verdict: Proved, Options: optionsOfDirective(t, p), Invariant: &Invariant{States: 1, Interleaved: true}}
		return r.Certificate(p)
	}
	wrong := []*dedalus.Program{
		loadInterleaved(t, "single.ded", map[string][]string{"server": {"s1", "s2"}}),
		parse(t, anySpeed+`never("x") :- boot("c"); pre(N) :- member(N, N); post(N) :- boot(N);`),
		parse(t, anySpeed+`big(N, 9223372036854775807 + K) :- boot(N), K == 1; never("x") :- boot("c");`),
		parse(t, "// molly: nodes=a,b delay=1\n"+`never("x") :- boot("c");`),
	}
	files, _ := filepath.Glob("testdata/corner/*.ded")
	for _, name := range files {
		source, err := os.ReadFile(name)
		must(t, err)
		wrong = append(wrong, parse(t, string(source)))
	}
	for i, p := range wrong {
		if err := forged(p).Check(t.Context(), p); !errors.As(err, new(*certify.InvalidError)) {
			t.Errorf("forgery %d: got %v", i, err)
		}
	}
}

func TestInterleavingExcludesOnlyImpossibleWarnings(t *testing.T) {
	const counter = anySpeed + `
		persistent total(N, K) key(N) default 0;
		add("b", N)@async :- boot(N);
		total(N, K + 1)@next :- add(N, _), total(N, K);
		never("x") :- total(_, 3);`
	const register = anySpeed + `
		linearizable call, done as register from 0;
		call("a", 1, "write", 1), first("a")@next :- boot("a");
		done(N, 1, 0), second(N)@next :- first(N);
		call(N, 2, "read", 0), third(N)@next :- second(N);`
	const returns = `done(N, 2, 1), fourth(N)@next :- third(N);`
	for source, want := range map[string]string{
		counter:                "history no-return",
		counter + "queue add;": "history no-return racing-updates",
		register:               "history racing-updates",
		register + returns:     "history no-return racing-updates",
		register + returns + `call(N, 2, "read", 0) :- fourth(N);`: "no-return racing-updates",
	} {
		r := interleaved(t, parse(t, source), nil)
		if got := strings.Join(r.ExcludedWarnings, " "); r.Verdict != Proved || got != want {
			t.Errorf("%s\n%s; excluded: %q, want %q", source, r.Verdict, got, want)
		}
	}
}
