package prove

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/pairs"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
)

// polledCounter counts one message, while the copies of another grow without bound.
const polledCounter = `role client = "c";  role server = "s";
	queue add, poll;
	persistent total(S, K) key(S) default 0 at server;
	add(S)@async :- boot(C), client(C), server(S);
	poll(S)@async :- client(_C), server(S);
	total(S, K + 1)@next :- add(S), total(S, K);
	polled(S) :- poll(S);
	never("counted twice") :- total(_, K), K > 1;
	sometimes("polled") :- polled(_);`

// threeCopies sends one message three times, and counts the receipts.
const threeCopies = `queue m;  persistent got(N, K) key(N) default 0;
	go("a")@1..3;  m("b")@async :- go("a");  got(N, K + 1)@next :- m(N), got(N, K), K < 4;`

func TestLemmasCountCopies(t *testing.T) {
	tier.Slow(t, "it follows spurious leads")
	const token = `persistent has;  has("a")@1;  may pass(N) :- has(N);  delete has(N)@next :- pass(N);
		token(M)@async :- pass(N), member(N, M), M != N;  has(N)@next :- token(N);
		never("two tokens") :- has("a"), has("b");`
	for name, source := range map[string]string{
		"counter":      "// molly: async=reliable fifo=yes\n" + polledCounter,
		"token":        "// molly: nodes=a,b async=reliable pauses=any crashes=1 restarts=1\n" + token,
		"three copies": "// molly: nodes=a,b async=reliable loss=yes\n" + threeCopies + `never("x") :- got(_, 4);`,
	} {
		p := parse(t, source)
		r := byLemmas(t, p, nil)
		if r.Verdict != Proved || !r.Invariant.Abstraction.CountsCopies {
			t.Errorf("%s: got %s (%s), want a proof that counts copies", name, r.Verdict, r.NoLemmas)
			continue
		}
		stored, err := ParseCertificate(r.Certificate(p).Bytes())
		must(t, err)
		must(t, stored.Check(t.Context(), p))
	}
}

// The ever-sent system of this spec takes longer than briefGrowth to show that its counter grows.
func TestLemmasCountCopiesAfterSlowGrowth(t *testing.T) {
	tier.Slow(t, "a large abstract system")
	p := parse(t, `// molly: async=reliable fifo=yes pauses=any
		role client = "c1", "c2", "c3", "c4";  role primary = "p";  role backup = "b1", "b2", "b3";
		queue request, stored, poll;  queue replicate;
		persistent seq(P, K) key(P) default 0 at primary, log, confirmed, answered, polled;
		may submit(client)@1..;
		request(P, C)@async :- submit(C), primary(P);
		poll(P)@async :- backup(_B), primary(P) every 2;
		polled(P)@next :- poll(P);
		seq(P, K + 1)@next, log(P, K + 1, C)@next :- request(P, C), seq(P, K);
		replicate(B, K + 1, C)@async :- request(P, C), seq(P, K), backup(B);
		log(B, K, C)@next, stored(P, B, K)@async :- replicate(B, K, C), primary(P);
		confirmed(P, B, K)@next :- stored(P, B, K);
		reply(C, K)@async :- log(P, K, C), primary(P), count<B : confirmed(P, B, K)> == 3;
		answered(C, K)@next :- reply(C, K);
		never("answered but not replicated") :- answered(C, K), backup(B), notin log(B, K, C);
		never("logs disagree") :- log(_, K, C), log(_, K, D), C != D;
		sometimes("third") :- answered(_, 3), polled(_);`)
	if r := byLemmas(t, p, nil); r.Verdict != Proved {
		t.Errorf("got %s (%s), want a proof", r.Verdict, r.NoLemmas)
	}
}

func TestLemmasNameCountedCopies(t *testing.T) {
	r := byLemmas(t, parse(t, "// molly: nodes=a,b async=reliable\n"+threeCopies+`never("x") :- got(_, 4);`), nil)
	got := slices.Concat(r.Invariant.Labels...)
	for _, want := range []string{"[m(_) is in flight]", "[copies of m(_) >= 2]"} {
		if !slices.Contains(got, want) {
			t.Errorf("the patterns are %q, want %s among them", got, want)
		}
	}
}

func TestLemmasCountCopiesOnlyIfNeeded(t *testing.T) {
	p := parse(t, "// molly: nodes=a,b async=reliable\n"+threeCopies+`never("x") :- got("a", 1);`)
	if r := byLemmas(t, p, nil); r.Verdict != Proved || r.Invariant.Abstraction.CountsCopies {
		t.Errorf("got %s (%s) with %+v, want a proof with ever-sent messages", r.Verdict, r.NoLemmas, r.Invariant)
	}
}

func TestCountedCopiesProveNothingUnderDuplication(t *testing.T) {
	tier.Slow(t, "it follows several leads")
	for _, network := range []string{"async=reliable twice=yes", "async=yes"} {
		p := parse(t, "// molly: "+network+"\n"+polledCounter)
		if r := byLemmas(t, p, nil); r.Verdict == Proved || r.Safety != nil {
			t.Errorf("under %s: got a proof, want none", network)
		}
		if o := optionsOfDirective(t, p); !violatedUnder(t, p, o.Nodes, o.Bounded(5, 4)) {
			t.Errorf("under %s: the bounded search passes, want a counterexample", network)
		}
	}
}

func TestTheCheckOfCountedCopiesRejectsForgeries(t *testing.T) {
	p := parse(t, "// molly: async=reliable\n"+polledCounter)
	file := byLemmas(t, p, nil).Certificate(p).Bytes()
	if _, err := ParseCertificate([]byte(strings.Replace(string(file), " 14\n", " 8\n", 1))); err == nil {
		t.Error("version 8 has the field counts_copies")
	}
	for reason, forge := range map[string]func(*Certificate){
		"setting twice":            func(c *Certificate) { c.Spec.Twice = true },
		"lacks the setting":        func(c *Certificate) { c.Spec = c.Spec.WithAsync() },
		"has the setting async":    func(c *Certificate) { c.Abstraction.CountsCopies = false },
		"consumes queued messages": func(c *Certificate) { c.Abstraction.ConsumesQueued = false },
		"does not list":            func(c *Certificate) { c.Clauses = nil },
	} {
		c, err := ParseCertificate(file)
		must(t, err)
		forge(c)
		wantRejection(t, c.Check(t.Context(), p), reason)
	}
}

// A request that is sent once is answered, unless a fault can lose it or its reply.
func TestCountedCopiesProveProgress(t *testing.T) {
	tier.Slow(t, "several proofs of progress")
	unqueued := strings.Replace(remoteCall, "queue request, reply;", "", 1)
	exempt := strings.Replace(remoteCall, "transient waiting;",
		"stuck(N) :- waiting(N), notin crash(_, _, _);  transient stuck;", 1)
	for _, c := range []struct {
		settings, source string
		proved           bool
	}{
		{"pauses=any", remoteCall, true},
		{"pauses=any", unqueued, true},
		{"crashes=1", exempt, true},
		{"crashes=1", remoteCall, false},
		{"loss=yes", remoteCall, false},
		{"crashes=1 restarts=1 crashable=b", exempt, false},
	} {
		p := parse(t, "// molly: nodes=a,b async=reliable "+c.settings+"\n"+c.source)
		o := optionsOfDirective(t, p)
		o.Eventually, o.Settle = true, true
		r, err := decideWith(t, p, o, portfolio.OnlyLemmas)
		must(t, err)
		if proved := r != nil && r.Verdict == Proved; proved != c.proved {
			t.Errorf("%s under %s: proved is %v, want %v", c.source, c.settings, proved, c.proved)
		}
	}
}

// Under every pair of settings, the checker accepts counted copies only if the bounded search agrees.
func TestLawCountedCopiesUnderEveryPairOfSettings(t *testing.T) {
	tier.Slow(t, "many failure models")
	for _, source := range []string{probes["once"], threeCopies + `never("x") :- got(_, 4);`} {
		p := parse(t, "// molly: nodes=a,b async=reliable\n"+source)
		proof, accepted := byLemmas(t, p, nil), 0
		for _, spec := range volume.Every(5, pairs.Specs(t)) {
			o := Options{Spec: spec, Nodes: proof.Options.Nodes, NoSearch: true, skipProbe: true}
			forged := *proof
			forged.Options = o
			results := []*Result{&forged}
			if spec.Reliable {
				own, err := decideWith(t, p, o, portfolio.OnlyLemmas)
				must(t, err)
				results = append(results, own)
			}
			for _, r := range results {
				if r == nil || r.Verdict != Proved || r.Certificate(p).Check(t.Context(), p) != nil {
					continue
				}
				accepted++
				if !spec.Reliable || spec.Twice || refuter(t, p, o)(2) {
					t.Errorf("%s under %v: the checker accepts a false proof", source, spec)
				}
			}
		}
		if want := volume.Of(10, 60); accepted < want {
			t.Errorf("%s: the checker accepts %d proofs, want at least %d", source, accepted, want)
		}
	}
}
