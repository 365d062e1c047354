package repair_test

import (
	"context"
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/protocols"
	"molly/verify"
	"molly/verify/repair"
)

// targeted lists the default kinds and those that often fix a slip.
var targeted = repair.Kinds()[:slices.Index(repair.Kinds(), repair.Argument)]

func problem(t testing.TB, p *dedalus.Program, given dedalus.Settings) verify.Options {
	t.Helper()
	s, err := p.Setting(given)
	if err != nil {
		t.Fatal(err)
	}
	return verify.Options{Spec: s.Spec, Nodes: s.Nodes}
}

func parse(t testing.TB, text string) *dedalus.Program {
	t.Helper()
	p, found := dedalus.ParseString("p.ded", text)
	if p == nil {
		t.Fatal(found)
	}
	return p
}

func bundled(t testing.TB, name string) *dedalus.Program {
	t.Helper()
	p, found := dedalus.Loader{Library: protocols.Library()}.LoadShipped(name)
	if p == nil {
		t.Fatal(found)
	}
	return p
}

func search(t testing.TB, p *dedalus.Program, o repair.Options) *repair.Result {
	t.Helper()
	r, err := repair.Search(t.Context(), p, problem(t, p, dedalus.Settings{}), o)
	if err != nil {
		t.Fatal(err)
	}
	if r.Verdict.Kind != verify.Counterexample {
		t.Fatalf("the original is %s", r.Verdict.Kind)
	}
	return r
}

func titles(r *repair.Result) (list []string) {
	for _, s := range r.Suggestions {
		list = append(list, s.Title)
	}
	return list
}

func first(r *repair.Result) string { return append(titles(r), "none")[0] }

// apply returns the program with a suggestion's text.
func apply(t *testing.T, p *dedalus.Program, s repair.Suggestion) *dedalus.Program {
	t.Helper()
	var files []*syntax.File
	for _, source := range p.Sources() {
		if source.Name == s.Change.File {
			source.Text = s.Change.After
		}
		files = append(files, syntax.Parse(source.Name, source.Text))
	}
	edited, found := p.Reload(t.Context(), files)
	if edited == nil {
		t.Fatal(found)
	}
	return edited
}

// The steps of §3 of the LDFI paper: retry, and then relay. Enumeration confirms each step.
func TestFromSimpleToRedundantBroadcast(t *testing.T) {
	p := bundled(t, "delivery/simple")
	for crashes, want := range []string{"make bcast persistent", "replace bcast(N, P) with log(N, P)"} {
		o := problem(t, p, dedalus.Settings{Crashes: &crashes})
		r, err := repair.Search(t.Context(), p, o, repair.Options{})
		if err != nil || first(r) != want {
			t.Fatalf("%d crashes: %q, %v", crashes, titles(r), err)
		}
		s := r.Suggestions[0]
		if s.Proof != "proved" || s.Recovery != 1 || s.Messages <= r.Messages || len(s.Certified) != 2 {
			t.Errorf("%+v", s)
		}
		p, o.Strategy = apply(t, p, s), verify.Exhaustive
		if v, err := verify.Verify(t.Context(), p.Datalog(), o); err != nil || v.Kind != verify.Certified || v.Vacuous {
			t.Fatalf("%d crashes: %v, %v", crashes, v, err)
		}
	}
}

func TestBundledProtocols(t *testing.T) {
	tier.Slow(t, "checks the whole library")
	for i, c := range [][2]string{
		{"delivery/classic", "make first persistent"},
		{"commit/2pc-ctp", "none"}, // aborting after a vote is certified here, but unsafe under loss
		{"agreement/raft-forgets", "keep voted across restarts"},
		{"agreement/paxos-forgets", "keep heard across restarts"},
		{"commit/2pc", "none"},
	} {
		if i > 2 && volume.Reduced() {
			break
		}
		if r := search(t, bundled(t, c[0]), repair.Options{}); first(r) != c[1] {
			t.Errorf("%s: %q, want %q", c[0], titles(r), c[1])
		}
	}
}

// The only certified edit silences a. It is a loophole whichever progress property the spec has.
func TestLoopholeNamesProgressProperties(t *testing.T) {
	const spec = `// molly: eot=4 eff=3 nodes=a,b,c
		persistent got, ready;
		say("a", 1)@1; say("a", 2)@2; peer("a", "b")@1..; peer("a", "c")@1..;
		got(M, X)@async :- say(N, X), peer(N, M), X <= 2;
		ready(N)@next :- say(N, _);
		never("gap", N) :- got(N, X), X > 1, notin got(N, X - 1);
	`
	for property, want := range map[string]string{
		``: "[]",
		`pre("starts", N) :- peer(N, _); post("starts", N) :- ready(N);`: "[starts]",
		`never("late", N) :- peer(N, _), now(N, 3), notin ready(N);`:     "[late]",
		`sometimes("gets ready") :- ready(_);`:                           "[gets ready]",
	} {
		r := search(t, parse(t, spec+property), repair.Options{Kinds: targeted})
		if got := fmt.Sprint(r.ProgressProperties); r.Loophole == nil || got != want {
			t.Errorf("%s: got %s and the loophole %v, want %s", property, got, r.Loophole, want)
		}
	}
}

func TestGuards(t *testing.T) {
	for name, c := range map[string]struct {
		text  string
		guard repair.Guard
	}{
		"only silence avoids the conflict": {guard: repair.Disables, text: `// molly: eot=4 eff=3 nodes=a,b,c
			persistent got;
			say("a", 1)@1; say("a", 2)@2; peer("a", "b")@1..; peer("a", "c")@1..;
			got(M, X)@async :- say(N, X), peer(N, M), X <= 2;
			never("gap", N) :- got(N, X), X > 1, notin got(N, X - 1);`},
		"the receiver need not wait for the message": {guard: repair.Shortcut, text: `// molly: eot=4 eff=2 nodes=a,b
			persistent done;
			up(*)@1..; go("a")@1;
			order("b")@async :- go("a"), now("a", 1);
			done(N)@next :- up(N), order(N), N != "a";
			done(N)@next :- go(N), now(N, 1);
			pre(N) :- up(N);
			post(N) :- done(N);`},
	} {
		t.Run(name, func(t *testing.T) {
			p := parse(t, c.text)
			r := search(t, p, repair.Options{Kinds: targeted})
			if r.Rejected[c.guard] == 0 || r.Loophole == nil || r.Loophole.Objection.Guard != c.guard {
				t.Errorf("rejected %v, loophole %+v", r.Rejected, r.Loophole)
			}
			objects := func(s repair.Suggestion) bool { return s.Objection != nil }
			if slices.ContainsFunc(r.Suggestions, objects) ||
				!slices.ContainsFunc(search(t, p, repair.Options{Kinds: targeted, Unguarded: true}).Suggestions, objects) {
				t.Errorf("only Unguarded must suggest a rejected edit: %q", titles(r))
			}
		})
	}
}

// A later timeout moves the violation past EOT.
func TestPostponedViolationIsRejected(t *testing.T) {
	r := search(t, parse(t, `// molly: eot=5 eff=2 nodes=a,b
		const Limit = 5;
		persistent got;
		up(*)@1..; go("a")@1;
		got("b")@async :- go("a");
		state(N, "ready") :- up(N), now(N, 1);
		state(N, "failed") :- up(N), N == "b", now(N, T), T >= Limit, notin got(N);
		never("failed", N) :- state(N, S), S != "ready";`), repair.Options{Kinds: targeted})
	if r.Rejected[repair.Postpone] == 0 || slices.Contains(titles(r), "change Limit from 5 to 6") {
		t.Errorf("%q, rejected %v", titles(r), r.Rejected)
	}
}

func TestSpecificationIsNotEdited(t *testing.T) {
	r := search(t, parse(t, `// molly: eot=3 eff=2 nodes=a,b
		const Max = 1;
		persistent got;
		item("a", 1)@1;
		fault garble(N) :- item(N, X), X > 0;
		got("b", X)@async :- item("a", X);
		got("b", 2)@async :- garble("a");
		large(N) :- got(N, X), X > Max;
		never("large", N) :- large(N);`), repair.Options{Speculative: true, Unguarded: true})
	if len(r.Suggestions) == 0 {
		t.Error("no suggestion")
	}
	for _, s := range r.Suggestions {
		for _, frozen := range []string{"Max = 1;", "garble(N) :- item(N, X), X > 0;", "large(N) :- got(N, X), X > Max;"} {
			if !strings.Contains(s.Change.After, frozen) {
				t.Errorf("%s changes %s", s.Title, frozen)
			}
		}
	}
}

func TestUnsyncedWrite(t *testing.T) {
	r := search(t, parse(t, `// molly: eot=7 eff=6 crashes=1 restarts=1 crashable=s nodes=c,s
		stable persistent log synced by flush;
		persistent acked;
		write("c", "s", 1)@1;
		flush(S) :- now(S, T), T % 5 == 0;
		put(S, C, X)@async :- write(C, S, X);
		log(S, X)@next :- put(S, _, X);
		acked("c", X)@async :- log("s", X);
		pre(X) :- acked(_, X), notin crash(_, _, _);
		post(X) :- log(_, X);`), repair.Options{})
	if first(r) != "sync each write of log" || !strings.Contains(r.Suggestions[0].Change.After, "flush(S) :- put(S, _, _);") {
		t.Errorf("%+v", r.Suggestions)
	}
}

func TestResultIsIndependentOfCores(t *testing.T) {
	tier.Slow(t, "takes seconds")
	var results []string
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, cores := range []int{1, 8} {
		runtime.GOMAXPROCS(cores)
		r := search(t, bundled(t, "delivery/classic"), repair.Options{Speculative: true})
		results = append(results, fmt.Sprint(titles(r), r.Tried, r.Rejected))
	}
	if results[0] != results[1] {
		t.Error(results)
	}
}

func TestCancellation(t *testing.T) {
	p := bundled(t, "delivery/classic")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, err := repair.Search(ctx, p, problem(t, p, dedalus.Settings{}), repair.Options{Progress: func(string, int, int) { cancel() }})
	if !errors.Is(err, context.Canceled) || r.Complete {
		t.Errorf("%v, %+v", err, r)
	}
}

// BenchmarkSearch repairs each bug of the evaluation, beside one verification of it.
func BenchmarkSearch(b *testing.B) {
	for _, bug := range bugs(b, "evaluation") {
		p := parse(b, bug.text)
		b.Run(bug.name+"/verify", func(b *testing.B) {
			for b.Loop() {
				if _, err := verify.Verify(b.Context(), p.Datalog(), problem(b, p, dedalus.Settings{})); err != nil {
					b.Fatal(err)
				}
			}
		})
		b.Run(bug.name+"/repair", func(b *testing.B) {
			for b.Loop() {
				search(b, p, repair.Options{})
			}
		})
	}
}
