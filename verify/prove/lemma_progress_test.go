package prove

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/proof/portfolio"
	"molly/internal/spec/obstacle"
)

// eventuallyByLemmas returns the result of the search for lemmas alone, if crashes stop.
func eventuallyByLemmas(t *testing.T, p *dedalus.Program, caps Caps) *Result {
	t.Helper()
	o := optionsOfDirective(t, p)
	o.engines, o.Caps, o.Eventually, o.Settle = portfolio.OnlyLemmas, caps, true, true
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	return r
}

// A twin is a program that recovers, and a change after which it does not. Each depends on one step of the argument
// in package limit.
type twin struct{ name, source, old, flawed string }

var twins = []twin{
	{
		"an old message is not live", `// molly: nodes=a,b
		persistent got;  m("b")@async :- member("a", "a") every 3;  got(N)@next :- m(N);
		waits("b") :- member("b", "b"), notin got("b");  transient waits;`,
		`member("a", "a") every 3`, `boot("a")`,
	}, {
		"a crashed node reaches only itself", `// molly: nodes=a,b crashes=1 crashable=a
		persistent got;  m("a")@async :- member("a", "a");  got(N)@next :- m(N);
		waits("b") :- member("b", "b"), notin got(_);  transient waits;`,
		`m("a")@async`, `m("b")@async`,
	}, {
		"crashes are counted", `// molly: nodes=a,b,c crashes=1
		persistent got;  m("c")@async :- member(N, N), N != "c";  got(N)@next :- m(N);
		waits("c") :- member("c", "c"), notin got("c");  transient waits;`,
		"crashes=1", "crashes=2",
	}, {
		"only the tuples of a crashed node are exempt", `// molly: nodes=a,b crashes=1 crashable=a
		persistent got;  m("b")@async :- member("a", "a");  got(N)@next :- m(N);
		waits("a") :- member("a", "a"), notin got(_);  transient waits;`,
		`waits("a") :-`, `waits("b") :-`,
	}, {
		"may is unfair", `// molly: nodes=a
		persistent done;  done(N)@next :- member(N, N) after 2;
		waits(N) :- member(N, N), notin done(N);  transient waits;`,
		"  done(N)@next", "  may done(N)@next",
	}, {
		"choose is unfair", `// molly: nodes=a
		two("a", 0)@1..;  two("a", 1)@1..;  pick(N, choose<K>) :- two(N, K);
		persistent done;  done(N)@next :- pick(N, _);
		waits(N) :- member(N, N), notin done(N);  transient waits;`,
		"pick(N, _)", "pick(N, 0)",
	}, {
		"a queue is fair, but a busy one is slow", `// molly: nodes=a,b,c loss=no
		queue m;  m("a", N)@async :- member(N, N), N != "a";
		persistent lost;  lost(N)@next :- member(N, N), N == "a", notin m(N, "c"), notin boot(N) after 1;
		waits(N) :- member(N, N), N == "a", notin m(N, "c");  transient waits;`,
		`notin m(N, "c");  transient`, `lost(N);  transient`,
	}, {
		"a latch can vary forever", `// molly: nodes=a
		persistent step(N, K) key(N) default 0;  step(N, K + 1)@next :- step(N, K), K < 3;  step(N, 3)@next :- step(N, 2);
		step(N, 4)@next :- step(N, 3);  waits(N) :- step(N, K), K < 4;  transient waits;`,
		"step(N, 4)@next", "step(N, 1)@next",
	}, {
		"a message can circulate forever", `// molly: nodes=a,b loss=no
		queue m;  m("b", 0)@async :- boot("a");  m("a", 1)@async :- m("b", 0);  m("b", 1)@async :- m("a", 1);
		persistent quiet;  quiet(N)@next :- member(N, N), notin m(N, _) after 3;
		waits("b") :- member("b", "b"), notin quiet("b");  transient waits;`,
		`m("b", 1)@async`, `m("b", 0)@async`,
	}, {
		"a timer that is reset need not expire", `// molly: nodes=a
		tick(N) :- member(N, N) every 4;
		persistent done;  done(N)@next :- member(N, N), notin tick(N) after 2;
		waits(N) :- member(N, N), notin done(N);  transient waits;`,
		"after 2", "after 3",
	}, {
		"a heartbeat must beat the timeout", `// molly: nodes=a,b
		beat("b")@async :- member("a", "a") every 3;
		persistent up;  up(N)@next :- beat(N);  delete up(N)@next :- up(N), notin beat(N) after 2;
		steady(N) :- up(N) after 4;  waits("b") :- member("b", "b"), notin steady("b");  transient waits;`,
		"after 2", "after 1",
	}, {
		"a queued heartbeat can wait behind other messages", `// molly: nodes=a,b
		queue beat, noise;  beat("b")@async :- member("a", "a") every 3;  noise("a")@async :- member("a", "a") every 2;
		persistent up;  up(N)@next :- beat(N);  delete up(N)@next :- up(N), notin beat(N) after 2;
		steady(N) :- up(N) after 6;  waits("b") :- member("b", "b"), notin steady("b");  transient waits;`,
		`noise("a")@async`, `noise("b")@async`,
	}, {
		"a message that lemmas cannot model also takes its turn", `// molly: nodes=a,b
		queue beat, noise;  beat("b")@async :- member("a", "a") every 3;  noise("b")@async :- member("a", "a"), boot("a");
		persistent up;  up(N)@next :- beat(N);  delete up(N)@next :- up(N), notin beat(N) after 2;
		steady(N) :- up(N) after 6;  waits("b") :- member("b", "b"), notin steady("b");  transient waits;`,
		`, boot("a");`, `, member("a", "a")@1;`,
	}, {
		"two timers can be out of phase", `// molly: nodes=a,b crashes=1 restarts=1 crashable=b
		tick(N) :- member(N, N) every 2;  tock(N) :- member(N, N) every 3;
		waits("a") :- member("a", "a"), notin meets("a");  meets("a") :- tick("a"), tock("b");  transient waits;`,
		"every 3", "every 2",
	}, {
		"a duration can vary", `// molly: nodes=a
		tick(N) :- member(N, N) every 4;  patience("a", 9)@1..;
		persistent done;  done(N)@next :- patience(N, K) after K;
		waits(N) :- member(N, N), notin done(N);  transient waits;`,
		"patience(N, K) after", "patience(N, K), notin tick(N) after",
	}, {
		"an input can come just before the end", `// molly: nodes=a
		persistent asked, done;  may ask("a")@1..3;  asked(N)@next :- ask(N);  done(N)@next :- asked(N);
		pre(N) :- asked(N);  post(N) :- done(N);`,
		"@1..3", "@1..",
	}, {
		"post can hold despite late inputs", `// molly: nodes=a
		persistent asked, done;  may ask("a")@1..;  asked(N)@next, done(N)@next :- ask(N);
		pre(N) :- asked(N);  post(N) :- done(N);`,
		", done(N)@next :- ask(N)", " :- ask(N);  done(N)@next :- asked(N)",
	}, {
		"a crashed node can keep itself busy", `// molly: nodes=a,b crashes=1 crashable=a
		m("a")@async :- boot("a");
		waits("b") :- member("b", "b"), m("a"), crash(_, "a", _);  transient waits;`,
		`boot("a")`, `member("a", "a")`,
	}, {
		"post can fail again and again", `// molly: nodes=a
		tick(N) :- member(N, N) every 3;  persistent on;  on(N)@next :- tick(N);  delete on(N)@next :- boot(N);
		pre(N) :- member(N, N);  post(N) :- on(N);`,
		":- boot(N)", ":- on(N), notin tick(N)",
	},
}

func TestLemmasProveOnlyTheTwinThatRecovers(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	for _, c := range twins {
		t.Run(c.name, func(t *testing.T) {
			p := parse(t, c.source)
			r := eventuallyByLemmas(t, p, nil)
			if r.Verdict != Proved || r.Recovery != UnknownRecovery || r.Vacuous() != nil {
				t.Fatalf("got %s (%s), vacuous %v; want a proof without a recovery time", r.Verdict, r.NoLemmas, r.Vacuous())
			}
			must(t, r.Certificate(p).Check(t.Context(), p))

			flawed := parse(t, strings.Replace(c.source, c.old, c.flawed, 1))
			o := optionsOfDirective(t, flawed)
			o.Settle, o.Eventually = true, true
			if exact, _ := decideWith(t, flawed, o, portfolio.OnlyCircuit); exact == nil || exact.Verdict != Counterexample {
				t.Fatalf("the circuit gives %v for the flawed twin, want a counterexample", exact)
			}
			if r := eventuallyByLemmas(t, flawed, nil); r.Verdict == Proved {
				t.Error("lemmas prove the flawed twin")
			}
		})
	}
}

// In this protocol a acknowledges ever higher numbers, so its latches settle only in one order.
const staircase = `// molly: nodes=a,b crashes=1
	queue m, ack;  persistent level(N, K) key(N) default 0;
	m("b", K)@async :- level("a", K), K < 3 every 2;
	ack("a", K)@async :- m("b", K);
	level(N, K + 1)@next :- ack(N, K), level(N, K);
	climbs("a") :- level("a", K), K < 3, notin crash(_, "b", _);  transient climbs;
	never("skips") :- m(_, J), level("a", K), J > K;`

func TestTheCheckOfProgressRejectsDamage(t *testing.T) {
	p := parse(t, staircase)
	proof := eventuallyByLemmas(t, p, nil)
	again := eventuallyByLemmas(t, p, nil)
	if proof.Verdict != Proved || !reflect.DeepEqual(again.Invariant, proof.Invariant) {
		t.Fatalf("got %s (%s), want the same proof twice", proof.Verdict, proof.NoLemmas)
	}
	file := proof.Certificate(p).Bytes()
	stored := func() *Certificate {
		c, err := ParseCertificate(file)
		must(t, err)
		return c
	}
	if _, err := ParseCertificate([]byte(strings.Replace(string(file), " 14\n", " 8\n", 1))); err == nil {
		t.Error("version 8 has the field progress")
	}
	for _, hint := range [][]int{nil, {-1, 0, 0, 1 << 30}} {
		c := stored()
		c.Abstraction.Progress.Witnesses = hint
		must(t, c.Check(t.Context(), p))
	}
	for reason, damage := range map[string]func(*Certificate){
		"do not imply":     func(c *Certificate) { c.Clauses = nil },
		"does not follow":  func(c *Certificate) { slices.Reverse(c.Abstraction.Progress.Settled) },
		"not listed":       func(c *Certificate) { c.Abstraction.Progress.Settled[0] = 0 },
		"the window must":  func(c *Certificate) { c.Abstraction.Progress.Window = 0 },
		"1 to 3000 rounds": func(c *Certificate) { c.Abstraction.Progress.Window = 1 << 30 },
		"only never":       func(c *Certificate) { c.Abstraction.Progress = nil },
		"no recovery time": func(c *Certificate) { c.Recovery = 20 },
		"--settle":         func(c *Certificate) { c.Settle = false },
	} {
		c := stored()
		damage(c)
		wantRejection(t, c.Check(t.Context(), p), reason)
	}
	for i := range proof.Invariant.Clauses {
		c := stored()
		c.Clauses = slices.Delete(c.Clauses, i, i+1)
		if err := c.Check(t.Context(), p); !isInvalid(err) {
			t.Errorf("without lemma %d: got %v, want a rejection", i+1, err)
		}
	}
	// A forger can state another program.
	unexcused := parse(t, strings.Replace(staircase, `, notin crash(_, "b", _)`, "", 1))
	wantRejection(t, proof.Certificate(unexcused).Check(t.Context(), unexcused), "never recovers")
	for old, changed := range map[string]string{
		" every 2": `, boot("a")`, "transient climbs": "transient climbs within 30",
		`ack("a", K)@async`: `may ack("a", K)@async`,
	} {
		other := parse(t, strings.Replace(staircase, old, changed, 1))
		if err := proof.Certificate(other).Check(t.Context(), other); !isInvalid(err) {
			t.Errorf("with %q instead of %q: got %v, want a rejection", changed, old, err)
		}
	}
	wantRejection(t, stored().CoversSettled(dedalus.Settings{EOT: new(200), EFF: new(2)}, 0), "no particular EOT")
}

func TestACapHidesNoLivelock(t *testing.T) {
	const source = `// molly: nodes=a
		persistent epoch(N, E) key(N) default 0, led;
		%s retries(N) :- epoch(N, _) %s;
		epoch(N, E + 1)@next :- retries(N), epoch(N, E);
		led(N, E)@next :- epoch(N, E) after 2;
		waits(N, E) :- epoch(N, E), notin led(N, E);  transient waits;`
	caps := Caps{"epoch": 2}
	byInput := parse(t, fmt.Sprintf(source, "may", ""))
	proof := eventuallyByLemmas(t, byInput, caps)
	if proof.Verdict != Proved {
		t.Fatalf("if an input raises the epoch: got %s (%s), want a proof", proof.Verdict, proof.NoLemmas)
	}
	byTimer := parse(t, fmt.Sprintf(source, "", "every 2"))
	if r := eventuallyByLemmas(t, byTimer, caps); r.Verdict != Unknown || !strings.Contains(r.NoLemmas, "exceed a cap") {
		t.Errorf("if a timer raises the epoch: got %s (%s), want unknown because of the cap", r.Verdict, r.NoLemmas)
	}
	wantRejection(t, proof.Certificate(byTimer).Check(t.Context(), byTimer), "exceed a cap")
}

func TestAStuckStateIsALead(t *testing.T) {
	r := eventuallyByLemmas(t, parse(t, strings.Replace(staircase, `, notin crash(_, "b", _)`, "", 1)), nil)
	if r.Verdict != Counterexample || r.Witness.Loop.To == 0 || len(r.Witness.Scenario.Of(failure.Crash)) != 1 {
		t.Errorf("got %s (%s) with %+v, want a loop after a crash", r.Verdict, r.NoLemmas, r.Witness)
	}
	heartbeat := slices.IndexFunc(twins, func(c twin) bool { return strings.HasPrefix(c.name, "a heartbeat") })
	// In a run, the backlog of the queue drains, but lemmas do not count its copies.
	r = eventuallyByLemmas(t, parse(t, strings.Replace(twins[heartbeat].source, "\n", " async=reliable\nqueue beat;", 1)), nil)
	const want = `waits("b") can hold forever, while the nodes send only beat`
	if r.Verdict != Unknown || !strings.Contains(r.NoLemmas, want) {
		t.Errorf("got %s (%s), want unknown because %s", r.Verdict, r.NoLemmas, want)
	}
}

func TestProgressNeedsSomethingToWaitFor(t *testing.T) {
	const base = "// molly: nodes=a\nrings(N) :- member(N, N) after 3;\n"
	for source, want := range map[string]string{
		`w(N) :- rings(N), notin rings(N);  transient w;`:              "vacuous",
		`w(N) :- rings(N), boot(N);  transient w;`:                     "unknown", // only an abstract timer is that early
		`pre(N) :- boot(N);  post(N) :- member(N, N), notin rings(N);`: "unknown", // pre holds only before recovery
	} {
		r := eventuallyByLemmas(t, parse(t, base+source), nil)
		got := string(r.Verdict)
		if r.Vacuous() != nil {
			got = "vacuous"
		}
		if got != want {
			t.Errorf("%s: got %s (%s), want %s", source, got, r.NoLemmas, want)
		}
	}
}

// Progress that lemmas cannot model must not cost the proof of safety.
func TestLemmasFallBackOnSafety(t *testing.T) {
	for addition, reason := range map[string]string{
		`late(N) :- level(N, _)@2, boot(N);  transient late;`: "number of the round",
		`late(N) :- ack(N, _);  transient late within 3;`:     "has a bound",
	} {
		r := eventuallyByLemmas(t, parse(t, staircase+addition), nil)
		if !slices.Equal(r.ProvedInvariants(), []string{"skips"}) || !strings.Contains(r.NoLemmas, reason) {
			t.Errorf("%s: proved %v (%s), want only safety because of %q", addition, r.ProvedInvariants(), r.NoLemmas, reason)
		}
	}
}

func TestTheExactSearchStillGivesTheRecoveryTime(t *testing.T) {
	p := parse(t, staircase)
	o := optionsOfDirective(t, p)
	o.Eventually, o.Settle, o.PreferLemmas = true, true, true
	if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != Proved || r.Recovery == UnknownRecovery {
		t.Errorf("got %s with the recovery time %d and the error %v, want a known one", r.Verdict, r.Recovery, err)
	}
}

// Only a run with late inputs shows that they are to blame.
func TestLemmasNameALateInput(t *testing.T) {
	const service = `// molly: async=yes nodes=c,s crashes=0
		persistent asked, answered;
		asked(C) :- ask(C);
		reply(C)@async :- request(_S, C);
		answered(C) :- reply(C);
		pre("answer", C) :- asked(C);
		post("answer", C) :- answered(C);`
	const retries = `request("s", C)@async :- asked(C), notin answered(C) every 2;`
	const once = `request("s", C)@async :- ask(C);`
	for addition, want := range map[string]bool{
		retries + `may ask("c")@1..;`:  true,
		retries + `may ask("c")@1..5;`: false,
		once + `may ask("c")@1..5;`:    false,
	} {
		r := eventuallyByLemmas(t, parse(t, service+addition), nil)
		if got := obstacle.Equal(r.obstacles.Lemmas, obstacle.LateInput.New()); got != want {
			t.Errorf("%s: %s (%s); a late input is blamed: %t, want %t", addition, r.Verdict, r.NoLemmas, got, want)
		}
	}
}
