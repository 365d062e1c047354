package decide_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/decide"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/verify"
	"molly/verify/prove"
)

// refutedBefore returns the history of a flawed spec.
func refutedBefore(t *testing.T, text string) decide.History {
	t.Helper()
	p := problemOf(t, text)
	a, err := decide.Decide(t.Context(), p, decide.Options{})
	if err != nil || a.Verdict.Kind != verify.Counterexample {
		t.Fatalf("got the error %v; want a counterexample of\n%s", err, text)
	}
	return decide.History{}.After(p, a.Verdict, a)
}

// provedBefore adds a proof by lemmas to a history, and reports whether there is one.
func provedBefore(t *testing.T, h decide.History, p decide.Problem) (decide.History, bool) {
	o := decide.ProofOptions(p)
	o.Attempt = &portfolio.Attempt{Provers: portfolio.OnlyLemmas}
	r, err := prove.Prove(t.Context(), p.Program, o)
	if err != nil || r.Verdict != prove.Proved {
		return h, false
	}
	return h.After(p, &verify.Verdict{Kind: verify.Certified}, &decide.Answer{Theorems: []*decide.Theorem{decide.Stated(p.Program, r)}}), true
}

const (
	stillFails    = "the previous counterexample violates "
	noLongerFails = "the previous counterexample no longer violates an invariant"
	impossible    = "the previous counterexample is no longer possible"
	stillProved   = "the previous lemmas prove the invariants"
	notProved     = "the previous lemmas are no longer a proof"
)

func TestRecheckOfACounterexample(t *testing.T) {
	const notice = `// molly: nodes=a,b %s
		persistent told;
		told("b")@async :- boot("a");
		waits("b") :- member("b", "b"), notin told("b");
		transient waits;
		%s`
	const unlucky = `// molly: nodes=a crashes=0
		persistent done;
		side("a", 0)@1..;  side("a", 1)@1..;
		toss(N, choose<S>) :- side(N, S);
		done(N) :- toss(N, 0);
		waits(N) :- member(N, N), notin done(N);
		transient waits;
		%s`
	const corrupted = `// molly: nodes=a
		persistent value(N, V) key(N) default 7;
		fault corrupt(N) :- value(N, _)%s;
		value(N, %d)@next :- corrupt(N);
		never("zero") :- value(_, 0);`
	const lease = `// molly: nodes=a,b skew=%d
		never("overlap") :- localtime("a", T), T < 5, localtime("b", U), U >= %d;`
	const snapshot = `// molly: nodes=a,b async=yes
		%s
		snapshot("b", 1)@async, entry("b", 1, "x")@async :- boot("a");
		never("incomplete") :- snapshot(N, V), notin entry(N, V, _);`
	const part = "part entry(N, V, _) of snapshot(N, V);"
	lossy := func(settings, rule string) string { return fmt.Sprintf(notice, settings, rule) }
	retry := `told("b")@async :- member("a", "a") after 70 every 70;`
	for _, c := range []struct{ name, before, after, want string }{
		{"unchanged", lossy("", ""), lossy("", ""), stillFails + `"waits" in `},
		{"given bounds", lossy("eot=6 eff=3", ""), lossy("eot=7 eff=3", ""), stillFails + `"waits" in 7 rounds`},
		{"a slow fix", lossy("", ""), lossy("", retry), noLongerFails},
		{"a fix that fails later", lossy("", ""), lossy("", retry+`never("late") :- told(N), now(N, T), T > 60;`),
			stillFails + `"late" in `},
		{"fewer faults", lossy("", ""), lossy("lossy=b->a", ""), impossible},
		{"a loop of choices", fmt.Sprintf(unlucky, ""), fmt.Sprintf(unlucky, ""), stillFails + `"waits" in `},
		{"a fix of that loop", fmt.Sprintf(unlucky, ""), fmt.Sprintf(unlucky, `done(N) :- now(N, 40);`), noLongerFails},
		{"a deleted choice", fmt.Sprintf(unlucky, ""), strings.Replace(fmt.Sprintf(unlucky, ""), "choose<S>", "S", 1), impossible},
		{"a declared fault", fmt.Sprintf(corrupted, "", 0), fmt.Sprintf(corrupted, "", 0), stillFails + `"zero"`},
		{"a harmless fault", fmt.Sprintf(corrupted, "", 0), fmt.Sprintf(corrupted, "", 1), noLongerFails},
		{"a disabled fault", fmt.Sprintf(corrupted, "", 0), fmt.Sprintf(corrupted, ", now(N, 90)", 0), noLongerFails},
		{"skew", fmt.Sprintf(lease, 1, 5), fmt.Sprintf(lease, 1, 5), stillFails + `"overlap"`},
		{"a margin for skew", fmt.Sprintf(lease, 1, 5), fmt.Sprintf(lease, 1, 6), noLongerFails},
		{"no skew", fmt.Sprintf(lease, 1, 5), fmt.Sprintf(lease, 0, 5), impossible},
		{"separate messages", fmt.Sprintf(snapshot, ""), fmt.Sprintf(snapshot, ""), stillFails + `"incomplete"`},
		{"parts of one message", fmt.Sprintf(snapshot, ""), fmt.Sprintf(snapshot, part), impossible},
	} {
		got := refutedBefore(t, c.before).Recheck(t.Context(), problemOf(t, c.after))
		if !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

func TestRecheckOfLemmas(t *testing.T) {
	const election = `// molly: nodes=a,b,c crashes=0 %s
		persistent votes, voted(N, C) key(N);
		may stands("a")@1..;  may stands("b")@1..;
		ask(M, C)@async :- stands(C), member(C, M);
		first(N, min<C>) :- ask(N, C), notin voted(N, _);
		voted(N, C)@next, votes(C, N)@async :- first(N, C);
		tally(C, count<N>) :- votes(C, N);
		never("two leaders") :- tally(A, I), tally(B, J), A != B, I >= %d, J >= %[2]d;`
	version := func(settings string, quorum int) string { return fmt.Sprintf(election, settings, quorum) }
	proved, ok := provedBefore(t, decide.History{}, problemOf(t, version("", 2)))
	fixed, fixedOK := provedBefore(t, refutedBefore(t, version("", 1)), problemOf(t, version("", 2)))
	if !ok || !fixedOK {
		t.Fatal("lemmas do not prove the election")
	}
	restarts := strings.NewReplacer("crashes=0", "crashes=1 restarts=1").Replace(version("", 2))
	for _, c := range []struct {
		name    string
		history decide.History
		after   string
		want    string
	}{
		{"unchanged", proved, version("", 2), stillProved},
		{"a harmless edit", proved, version("", 3), stillProved},
		{"a flaw", proved, version("", 1), notProved},
		{"more faults", proved, restarts, notProved},
		{"an old flaw stays fixed", fixed, version("", 2), stillProved},
		{"an old flaw returns", fixed, version("", 1), stillFails + `"two leaders"`},
	} {
		if got := c.history.Recheck(t.Context(), problemOf(t, c.after)); !strings.HasPrefix(got, c.want) {
			t.Errorf("%s: got %q, want %q", c.name, got, c.want)
		}
	}
}

// The evidence for a spec holds for that spec, and what it shows about an edit agrees with the verdict on that edit.
func TestLawRecheckAgreesWithTheVerdict(t *testing.T) {
	tier.Slow(t, "several searches per program")
	programs, seen := volume.Of(40, 600), map[string]int{}
	for number := range programs {
		r := rand.New(rand.NewPCG(uint64(number), volume.Seed()))
		text := randprog.FaultyMessaging(r)
		before := problemOf(t, text)
		a, err := decide.Decide(t.Context(), before, decide.Options{Effort: 1})
		if err != nil {
			continue
		}
		history, want := decide.History{}.After(before, a.Verdict, a), stillFails
		if a.Verdict.Kind != verify.Counterexample {
			var proved bool
			if history, proved = provedBefore(t, history, before); !proved {
				continue
			}
			want = stillProved
		}
		if got := history.Recheck(t.Context(), before); !strings.HasPrefix(got, want) {
			t.Errorf("without an edit, got %q, want %q\n%s", got, want, text)
		}
		if edited := withoutALine(r, text); edited != "" {
			seen[checkPreliminary(t, history, edited)]++
		}
	}
	if seen[stillFails] < programs/20 || seen[stillProved] < programs/20 {
		t.Errorf("too few of %d edits keep their evidence: %v", programs, seen)
	}
	t.Log(seen)
}

// withoutALine returns a valid program with one line less, or "".
func withoutALine(r *rand.Rand, text string) string {
	lines := strings.Split(text, "\n")
	for _, i := range r.Perm(len(lines)) {
		edited := strings.Join(lines[:i], "\n") + "\n" + strings.Join(lines[i+1:], "\n")
		if _, found := dedalus.ParseString("spec.ded", edited); !found.HasErrors() && strings.Contains(lines[i], ":-") {
			return edited
		}
	}
	return ""
}

// checkPreliminary returns the kind of the preliminary result, or "" if that claims nothing.
func checkPreliminary(t *testing.T, history decide.History, text string) string {
	t.Helper()
	p := problemOf(t, text)
	got := history.Recheck(t.Context(), p)
	a, err := decide.Decide(t.Context(), p, decide.Options{Effort: 1})
	switch {
	case err != nil:
	case strings.HasPrefix(got, stillFails):
		if a.WholeProof() != nil {
			t.Errorf("%s, but the spec is proved\n%s", got, text)
		}
		return stillFails
	case got == stillProved:
		if a.Verdict.Kind == verify.Counterexample {
			t.Errorf("%s, but the spec has a counterexample\n%s", got, text)
		}
		return stillProved
	}
	return ""
}
