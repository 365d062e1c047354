package theorem

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/failure"
)

// counts raises n in every round. Its tuple waits("a") holds at the times 21 to 24.
const counts = `// molly: nodes=a,b
	const Top = 30;
	persistent n(N, K) key(N) default 1;
	n(N, K + 1)@next :- n(N, K);
	waits("a") :- n("a", K), K > 20, K < 25;
`

// retries needs one round after its faults stop. Each round without an answer raises n.
const retries = `// molly: nodes=a,b
	persistent got, n(N, K) key(N) default 1;
	got("b")@async :- member("a", "a");
	waits("b") :- member("b", "b"), notin got("b");
	n(N, K + 1)@next :- waits(N), n(N, K);
	transient waits;
`

const (
	lateNever = counts + `never("top") :- n(_, Top);`
	lateWait  = counts + `transient waits;`
	latePost  = counts + `pre(N) :- n(N, _); post(N) :- n(N, _), notin waits(N);`
	stuck     = counts + `stuck(N) :- n(N, K), K > Top; transient stuck;`
)

// pretend returns a trial whose command prints a document. SPEC stands for the failure model.
func pretend(t *testing.T, source, document string) *trial {
	document = strings.ReplaceAll(document, "SPEC", `"spec":{"nodes":["a","b"]}`)
	if !json.Valid([]byte(document)) {
		t.Fatalf("invalid JSON: %s", document)
	}
	molly := func(in Invocation) (int, bool) {
		fmt.Fprint(in.Stdout, document)
		return exitPass, false
	}
	x := &trial{
		source: source, patience: 40, ctx: t.Context(), molly: molly,
		random: rand.New(rand.NewPCG(0, 0)), dir: t.TempDir(), counts: map[string]int{},
	}
	x.write(mainFile, source)
	return x
}

func (t *trial) readClaims(command string) []claim {
	switch command {
	case "prove":
		var d proveDocument
		t.execute(&d, 0, command)
		return d.claims(nil)
	case "test":
		var d testDocument
		t.execute(&d, 0, command)
		return d.claims()
	case "check-certificate":
		var d certificateDocument
		t.execute(&d, 0, command)
		return d.claims()
	}
	var d verifyDocument
	t.execute(&d, 0, command)
	return d.claims()
}

func bounds(eot, eff int) string {
	return fmt.Sprintf(`"spec":{"eot":%d,"eff":%d,"nodes":["a","b"]}`, eot, eff)
}

func evidence(text string) string { return `{SPEC,"chosen":{"evidence":{` + text + `}}}` }

// Each document is false with the first value, and true with the second.
func TestOracleRejectsFalsePasses(t *testing.T) {
	const proof = `{SPEC,"verdict":"proved",%s}`
	for _, c := range []struct{ name, source, command, document, wrong, right string }{
		{"recovery time", lateWait, "prove", proof, `"recovery":3`, `"recovery":4`},
		{"recovery time of post", latePost, "prove", proof, `"recovery":23`, `"recovery":24`},
		{"within", lateWait, "prove", proof, `"within":{"waits":3}`, `"within":{"waits":4}`},
		{"cap on a whole run", lateNever, "prove", proof, `"caps":"n=30"`, `"caps":"n=29"`},
		{"cap until faults stop", lateWait, "prove", proof,
			`"recovery":1,"caps":"n=3"`, `"recovery":0,"caps":"n=3"`},
		{"eventually", stuck, "prove", proof, `"eventually":true`, `"eventually":true,"caps":"n=9"`},
		{"losses", retries, "prove", proof, `"recovery":0`, `"recovery":1`},
		{"proved_recovery", lateNever + "transient waits;", "prove", `{SPEC,"proved_recovery":%s}`, "3", "4"},
		{"proved_invariants", lateNever + `never("low") :- n(_, 0);`, "prove",
			`{SPEC,"proved_invariants":[%q]}`, "top", "low"},
		{"certified never", lateNever, "verify", `{"verdict":"certified",%s}`, bounds(30, 2), bounds(29, 2)},
		{"certified post", latePost, "verify", `{"verdict":"certified",%s}`, bounds(24, 2), bounds(25, 2)},
		{"certified wait", lateWait, "verify", `{"verdict":"certified",%s}`, bounds(24, 21), bounds(24, 20)},
		{"declared bound", counts + "transient waits within 2;", "verify", `{"verdict":"certified",%s}`,
			bounds(30, 22), bounds(30, 23)},
		{"one property", lateNever, "verify", `{%s,"properties":[{"name":"top","status":"holds"}]}`,
			bounds(30, 2), bounds(29, 2)},
		{"one invariant", lateNever, "verify", evidence(`"invariants":[{"name":"top",%s}]`),
			`"result":"proved"`, bounds(29, 2)},
		{"chosen proof", lateWait, "verify", `{SPEC,"chosen":{"answer":"proved","recovery":%s}}`, "3", "4"},
		{"scope", lateNever, "verify", evidence(`"scope":{"caps":"n=9","constants":[%q]}`), "Top=9", "Top=10"},
		{"recovery_scope", lateWait, "verify", evidence(`"recovery_scope":{"caps":"n=3","recovery":%s}`), "3", "4"},
		{"certificate", lateWait, "check-certificate", `{SPEC,"valid":true,"unbounded":{"recovery":%s}}`, "3", "4"},
		{"expectation", lateNever, "test", `{"files":[{"expectations":[{SPEC,"ok":true,"caps":%q}]}]}`,
			"n=30", "n=29"},
	} {
		for value, wantFailure := range map[string]bool{c.wrong: true, c.right: false} {
			x := pretend(t, c.source, fmt.Sprintf(c.document, value))
			x.claims = x.readClaims(c.command)
			x.judgeClaims()
			rejects := strings.Contains(strings.Join(x.failures, "\n"), "contradicts")
			if rejects != wantFailure || len(x.claims) == 0 || x.counts[uncovered] > 0 {
				t.Errorf("%s with %s: the oracle rejects it: %v, want %v; claims %v, failures %q",
					c.name, value, rejects, wantFailure, x.claims, x.failures)
			}
		}
	}
}

// A run that exceeds a cap before its faults stop is not covered from then on.
func TestCapsEndWithFaults(t *testing.T) {
	x := pretend(t, retries, "{}")
	p, err := x.load(nil)
	if err != nil {
		t.Fatal(err)
	}
	m := model{failure.Bounds{EOT: 10, EFF: 4}, twoNodes}
	r, err := evaluate(t.Context(), p.Datalog(), script{"planted", m, []failure.Fault{
		failure.Omit("a", "b", 1), failure.Omit("a", "b", 2), failure.Omit("a", "b", 3),
	}})
	if err != nil {
		t.Fatal(err)
	}
	for caps, want := range map[string]int{"n=3": 3, "n=4": 10} {
		c := claim{model: m.withBounds(0, 0), Recovery: new(1), Caps: caps}
		if w, _ := c.windowOf(r, x.patience); w.last != want {
			t.Errorf("the cap %s covers %d rounds, want %d", caps, w.last, want)
		}
	}
}

// A message waits behind the backlog of its queue, so a long wait refutes no proof without a recovery time.
func TestBacklogExtendsPatience(t *testing.T) {
	const flooded = `// molly: nodes=a,b async=reliable
		queue noise, ping;
		persistent open;
		noise("b", K)@async :- member("a", "a"), kind(_, K), now("a", T), T < 50;
		kind("a", 1)@1..;  kind("a", 2)@1..;  kind("a", 3)@1..;
		open("b")@next, ping("b")@async :- now("b", 50);
		transient open;
	`
	for source, wantFailure := range map[string]bool{
		flooded + `delete open(N)@next :- ping(N);`: false,
		flooded: true,
	} {
		x := pretend(t, source, "{}")
		p, err := x.load(nil)
		if err != nil {
			t.Fatal(err)
		}
		m := model{failure.Bounds{EOT: 220, EFF: 1, NoLoss: true, Async: true, Reliable: true}, twoNodes}
		r, err := evaluate(t.Context(), p.Datalog(), script{origin: "failure-free", model: m})
		if err != nil {
			t.Fatal(err)
		}
		if fails := x.failsForGood(r); fails != wantFailure {
			t.Errorf("the run is stuck: %v, want %v, in\n%s", fails, wantFailure, source)
		}
		timed := claim{model: m.withBounds(0, 0), Recovery: &x.patience}
		if w, _ := timed.windowOf(r, x.patience); timed.violation(r, w) == "" {
			t.Errorf("the run recovers within %d rounds, so it does not test the backlog", x.patience)
		}
	}
}

func TestLostFindingsAreRejected(t *testing.T) {
	const cheap, costly = `"searches":[{"name":"proof","work":0.1}]`, `"searches":[{"name":"proof","work":9}]`
	waiting := `"witness":{` + bounds(1100, 50) + `},`
	for document, wantFailure := range map[string]bool{
		`{"verdict":"counterexample",` + cheap + `}`:              true,
		`{"verdict":"unknown",` + waiting + cheap + `}`:           true,
		`{"verdict":"counterexample",` + costly + `}`:             false,
		`{"verdict":"counterexample","caps":"n=3",` + cheap + `}`: false,
		`{"verdict":"unknown",` + cheap + `}`:                     false,
	} {
		x := pretend(t, stuck, document)
		var d proveDocument
		x.execute(&d, 0, "prove")
		if f := d.finding("prove", x.patience); f != nil {
			x.findings = append(x.findings, *f)
		}
		x.checkFindingsKept("verify", true, usualEffort)
		if fails := x.failures != nil; fails != wantFailure {
			t.Errorf("after %s, a pass of verify fails the law: %v, want %v", document, fails, wantFailure)
		}
	}
}

func TestTooFewChecksFail(t *testing.T) {
	if gaps := (tally{"decided": Sample}).gaps(Sample); gaps == nil {
		t.Errorf("%d programs without a proof have no gap", Sample)
	}
	if gaps := (tally{"programs: FewerClients": 1}).boundaryGaps(1); gaps == nil {
		t.Error("a program with several clients needs no scope")
	}
}
