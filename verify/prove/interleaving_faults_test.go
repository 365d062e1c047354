package prove

import (
	"context"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/serial"
	"molly/verify"
)

const (
	lossy      = "// molly: crashes=0 nodes=a,b async=yes pauses=any\n"
	restarting = "// molly: crashes=1 restarts=1 nodes=a,b async=yes pauses=any\n"
)

// request has a ask b until it gets an answer.
const request = `queue ask, ok;  stable persistent open, served;
	go("a")@1;  open(N)@next :- go(N);  ask("b")@async :- open("a");
	served(N)@next :- ask(N);  delete open(N)@next :- ok(N);`

const answers = `ok("a")@async :- ask("b");`

func eventually(t *testing.T, p *dedalus.Program) *Result {
	t.Helper()
	o := optionsOfDirective(t, p)
	o.engines, o.Eventually = portfolio.OnlySteps, true
	r, err := Prove(t.Context(), p.Datalog(), o)
	must(t, err)
	return r
}

// Each bug needs one kind of fault. Its fix is proved, and that certificate is rejected for the bug.
func TestInterleavingUnderFaults(t *testing.T) {
	const counter = `queue inc;  persistent total(N, K) key(N) default 0;  never("x") :- total(_, 2);
		total(N, K + 1)@next :- inc(N), total(N, K), K < 2;`
	const copies = `ghost acked;  persistent copy;  copy(*)@1;  acked(N) :- copy(N);`
	for name, c := range map[string]struct {
		bug, wrong, right string
		needs             failure.Kind
	}{
		"duplicate": {lossy + counter + `inc("b")@async :- boot("a");`, `inc("b")`, `inc("a")`, failure.Arrive},
		"restart":   {restarting + copies + `never("x") :- acked(N), notin copy(N);`, "notin copy(N)", "notin copy(_)", failure.Outage},
		"crash": {restarting + copies + `live(N) :- copy(N), notin crash(_, N, _);  never("x") :- acked(N), copy(N), notin live(N);`,
			"notin live(N)", "notin live(_)", failure.Crash},
		"budget": {lossy + counter + `fault f(N) :- member(N, N) up to 2 times;  inc(N)@async :- f(N);`, " up to 2 times", "", failure.Declared},
		"fair cycle": {lossy + request + `ok("a")@async :- ask("b"), notin served("b");  transient open;`,
			`, notin served("b")`, "", failure.Lose},
		"wait for a crashed node": {restarting + request + answers + `waits(N) :- open(N), notin crash(_, "a", _);  transient waits;`,
			`crash(_, "a"`, `crash(_, "b"`, failure.Crash},
	} {
		t.Run(name, func(t *testing.T) {
			bug, fix := parse(t, c.bug), parse(t, strings.Replace(c.bug, c.wrong, c.right, 1))
			if r := eventually(t, bug); r.Verdict != Counterexample || len(r.Witness.Scenario.Of(c.needs)) == 0 {
				t.Errorf("the bug has the verdict %s (%s), with %v", r.Verdict, r.NoSteps, r.Witness)
			}
			proof := eventually(t, fix)
			if proof.Verdict != Proved || proof.Vacuous() != nil {
				t.Fatalf("the fix has the verdict %s (%s), and %q is vacuous", proof.Verdict, proof.NoSteps, proof.Vacuous())
			}
			must(t, proof.Certificate(fix).Check(t.Context(), fix))
			wantRejection(t, proof.Certificate(bug).Check(t.Context(), bug), "of steps violates")
		})
	}
}

// A pause holds the second m while the first one waits in the queue, so they do not merge.
func TestAHeldMessageToOneselfIsASecondCopy(t *testing.T) {
	p := parse(t, lossy+`queue n, m;  persistent total(N, K) key(N) default 0;
		m(N)@async, n(N)@async :- boot(N), N == "a";
		m(N)@async :- n(N), total(N, 0);
		total(N, K + 1)@next :- m(N), total(N, K);
		never("x") :- total(_, 2);`)
	if r, _ := decideWith(t, p, optionsOfDirective(t, p), portfolio.OnlyCircuit); r == nil || r.Verdict != Counterexample {
		t.Fatalf("the circuit has the result %+v", r)
	}
	if eventually(t, p).Verdict == Proved {
		t.Error("interleaved steps prove the program")
	}
}

// The step that sends m writes a value above the cap, but an outage can lose that write.
func TestAnOutageCanKeepARunUnderItsCap(t *testing.T) {
	p := parse(t, restarting+`persistent ticks(N, K) key(N) default 0;
		ticks("a", K + 1)@next :- ticks("a", K), K < 5;
		m("b")@async :- ticks("a", 1);
		never("x") :- m(_);`)
	o := optionsOfDirective(t, p)
	o.Caps = Caps{"ticks": 1}
	if r, _ := decideWith(t, p, o, portfolio.OnlyCircuit); r == nil || r.Verdict != Counterexample {
		t.Fatalf("the circuit has the result %+v", r)
	}
	if r := interleaved(t, p, o.Caps); r.Verdict != Unknown || !strings.Contains(r.NoSteps, "ticks has a cap") {
		t.Errorf("the verdict is %s (%s)", r.Verdict, r.NoSteps)
	}
}

// Delayed heartbeats pile up in front of the request, so a later EFF needs a longer recovery.
func TestABacklogPreventsTheProof(t *testing.T) {
	p := parse(t, `// molly: crashes=0 nodes=a,b async=reliable
		queue beat, ask;  persistent served;
		beat("b")@async :- member("a", "a");  ask("b")@async :- boot("a");  served(N) :- ask(N);
		pre("b") :- member("b", "b");  post(N) :- served(N);`)
	o := optionsOfDirective(t, p)
	for _, recovery := range []int{3, 6} {
		eff := recovery + 3
		v, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: o.Bounded(eff+recovery, eff), Nodes: o.Nodes, NoMinimize: true})
		if err != nil || v.Kind != verify.Counterexample {
			t.Errorf("%d rounds are enough to recover: %v", recovery, err)
		}
	}
	if r := eventually(t, p); r.Verdict != Unknown {
		t.Errorf("the verdict is %s", r.Verdict)
	}
	o.Eventually = true
	o.engines, o.waived = portfolio.OnlySteps, serial.BoundedBacklog
	if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != Proved {
		t.Errorf("without the condition: %s (%s), %v", r.Verdict, r.NoSteps, err)
	}
}

func TestAnUnknownRecoveryTimeIsTheLastResort(t *testing.T) {
	p := parse(t, lossy+request+answers+`transient open;`)
	if r := interleaved(t, p, nil); r.Verdict != Unknown {
		t.Errorf("without opting in, the verdict is %s", r.Verdict)
	}
	o := optionsOfDirective(t, p)
	o.Eventually = true
	if r, err := Prove(t.Context(), p.Datalog(), o); err != nil || r.Verdict != Proved || r.Recovery != 3 {
		t.Errorf("with the circuit: %s with recovery time %d, %v; want 3: the request, the answer and the deletion", r.Verdict, r.Recovery, err)
	}

	p = loadInterleaved(t, "register.ded", map[string][]string{"client": {"c1", "c2"}})
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	o = optionsOfDirective(t, p)
	o.Eventually = true
	o.Progress = func(p Progress) {
		if p.Proved {
			cancel()
		}
	}
	r, err := Prove(ctx, p.Datalog(), o)
	if err != nil || r.Verdict != Proved || r.Recovery != UnknownRecovery {
		t.Fatalf("after an interruption: %s with recovery time %d, %v", r.Verdict, r.Recovery, err)
	}
	c := r.Certificate(p)
	must(t, c.Covers(dedalus.Settings{}, verify.AllRuns))
	wantRejection(t, c.Covers(dedalus.Settings{EOT: new(1000), EFF: new(2)}, verify.AllRuns), "no recovery time")
	c.Recovery = 1000
	wantRejection(t, c.Check(t.Context(), p), "recovery time")
}

func TestVacuityIsDecidedAfterRecovery(t *testing.T) {
	const post = `post("z", N) :- served(N);`
	r := eventually(t, parse(t, lossy+request+answers+`pre("z", N) :- open(N), served(N);`+post))
	if r.Verdict != Proved || !slices.Equal(r.Vacuous(), []string{"z"}) {
		t.Errorf("if pre never holds: %s, and %q is vacuous", r.Verdict, r.Vacuous())
	}
	r = eventually(t, parse(t, lossy+request+answers+`pre("z", N) :- open(N);`+post))
	if r.Verdict != Unknown || !strings.Contains(r.NoSteps, "after recovery") {
		t.Errorf("if pre holds only before recovery: %s (%s)", r.Verdict, r.NoSteps)
	}
}
