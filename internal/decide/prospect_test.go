package decide_test

import (
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/internal/proof/portfolio"
	"molly/verify/prove"
)

// tracedAnswer decides a spec without iterative deepening, which would settle these small ones.
func tracedAnswer(t *testing.T, text string, work meter.Work) (*decide.Answer, *worktrace.Trace) {
	t.Helper()
	var trace worktrace.Trace
	o := decide.Options{NoDeepening: true}
	answer, err := decide.DecideWithin(trace.Attach(t.Context()), problemOf(t, text), o, work)
	if err != nil {
		t.Fatal(err)
	}
	return answer, &trace
}

// traced returns the search with a path of names, or nil.
func traced(trace *worktrace.Trace, path ...string) (found *worktrace.Search) {
	list := trace.Searches()
	for _, name := range path {
		i := slices.IndexFunc(list, func(s *worktrace.Search) bool { return s.Name == name })
		if i < 0 {
			return nil
		}
		found, list = list[i], list[i].Nested
	}
	return found
}

func TestAScopeThatReachesNoClaimIsNotProved(t *testing.T) {
	source, problems := dedalus.Loader{}.Load("../../protocols/consensus/raft.ded")
	if source == nil {
		t.Fatal(problems)
	}
	p, _ := decide.Open(source, dedalus.Settings{})
	var trace worktrace.Trace
	decide.OnlyScopes(trace.Attach(t.Context()), *p, portfolio.Attempt{}, meter.Second/2)
	// A single term elects no second leader.
	if first := traced(&trace, "proofs of scopes", "MaxTerm=1,MaxIndex=1"); first == nil || first.Outcome != worktrace.TooSmall {
		t.Errorf("the first scope ended as %+v; want too small", first)
	}
}

// The steps of this instance need about three times their trial, and no other prover finishes.
func TestStepsThatOutlastTheirTrialStillProve(t *testing.T) {
	tier.Slow(t, "takes five units of work")
	loader := dedalus.Loader{Roles: map[string][]string{"client": {"c1", "c2", "c3", "c4"}}}
	source, problems := loader.Load("../dev/bench/testdata/interleaved/paxos_stable.ded")
	if source == nil {
		t.Fatal(problems)
	}
	p, err := decide.ProblemOf(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	var trace worktrace.Trace
	answer, err := decide.Decide(trace.Attach(t.Context()), p, decide.Options{})
	if err != nil || answer.WholeProof() == nil {
		t.Fatalf("got no proof, and the error %v", err)
	}
	steps := traced(&trace, "proof", "interleaved steps")
	if steps.Outcome != worktrace.Proved || steps.Work < 2*meter.Second {
		t.Errorf("the steps ended as %+v; want a proof after more than two units", steps)
	}
}

// No message carries this counter, so only the prover that has met it can name it.
func TestACounterThatLemmasNameGetsACap(t *testing.T) {
	const text = `// molly: nodes=a crashes=0
		persistent ticks(N, K) key(N) default 0;
		may tick(N) :- ticks(N, _);
		ticks(N, K + 1)@next :- tick(N), ticks(N, K);
		never("two counts") :- ticks(_, K), ticks(_, J), K < J;`
	whole := portfolio.Attempt{Outgrown: true, Growing: []string{"ticks"}}
	if scope := decide.OnlyScopes(t.Context(), problemOf(t, text), whole, meter.Second/4); scope == nil {
		t.Error("no scope is proved; want one with a cap on ticks")
	}
}

func TestATableOfNumbersGetsAScope(t *testing.T) {
	text := strings.Replace(auction, "K < MaxBid;", `number(B, K + 1);
		number(B, 1) :- bidder(B);
		number(B, K + 1) :- number(B, K), K < MaxBid;`, 1)
	text = strings.Replace(text, "raises(B), bid(B, K),", "raises(B), bid(B, K), number(B, K + 1),", 1)
	if scopes, _ := scopesWithin(t, "// molly: crashes=0"+text, meter.Second/4); len(scopes) == 0 || !strings.HasPrefix(scopes[0], "MaxBid=2") {
		t.Errorf("got the scopes %q; want MaxBid=2", scopes)
	}
}

func TestTheProofOfSafetyRepeatsNoLemmas(t *testing.T) {
	text := sequencer{guard: "input", step: 1, claimed: 1, progress: true}.String() + `
		persistent retries(N, K) key(N) default 0;
		retries(N, K + 1)@next :- retries(N, K), busy(N);`
	for _, c := range []struct {
		whole portfolio.Attempt
		want  portfolio.Selection
	}{
		{portfolio.Attempt{}, portfolio.All},
		{portfolio.Attempt{LemmasGaveUp: true}, portfolio.OnlyCircuit},
		{portfolio.Attempt{LemmasGaveUp: true, Growing: []string{"seq"}}, portfolio.OnlyCircuit},
		{portfolio.Attempt{LemmasGaveUp: true, Growing: []string{"retries"}}, portfolio.All},
	} {
		if got := decide.SafetyProvers(problemOf(t, text).Program, &c.whole); got != c.want {
			t.Errorf("after %+v, the proof of safety has the provers %d, want %d", c.whole, got, c.want)
		}
	}
}

// Whenever the effort ends during the check of a proof, that proof is the answer.
func TestAProofMayFinishItsCheck(t *testing.T) {
	const text = `// molly: nodes=a,b,c crashes=0
		persistent seen, n(N, K) key(N) default 0;
		may raises(N) :- n(N, K), K < 3;
		n(N, K + 1)@next, seen(M, K + 1)@async :- raises(N), n(N, K), member(N, M);
		never("invented") :- seen(_, K), K > 1, notin n(_, 2), notin n(_, 3);`
	p := problemOf(t, text)
	var work, found meter.Work
	o := decide.ProofOptions(p)
	o.Progress = func(step prove.Progress) {
		if found == 0 && strings.HasPrefix(step.Phase, "checking") {
			found = work
		}
	}
	if r, err := prove.Prove(meter.Counting(t.Context(), &work), p.Program, o); err != nil || r.Verdict != prove.Proved {
		t.Fatalf("Prove = %+v, %v; want a proof", r, err)
	}
	// The turns, which are a quarter longer than the effort, end shortly before the proof does.
	turns := max(work*49/50, found+1)
	a, err := decide.DecideWithin(t.Context(), p, decide.OnlyProof(decide.Options{}), turns*4/5)
	if err != nil || turns >= work || a.WholeProof() == nil {
		t.Errorf("with %d of the work %d, Decide has no proof, and the error %v", turns, work, err)
	}
}

// More effort cannot prove a spec whose counter grows, but it can prove the next scope.
func TestTheClosestProofSucceedsWithMoreWork(t *testing.T) {
	a, _ := tracedAnswer(t, "// molly: crashes=0"+strings.Replace(auction, ", K < MaxBid", "", 1), meter.Second/4)
	coverage := a.Coverage()
	if !coverage.Outgrown || coverage.Closest == nil || coverage.Closest.Proof.Options.Caps == nil {
		t.Fatalf("the coverage is %+v; want growing values, and a closest proof under a cap", coverage)
	}
	r, err := prove.Prove(t.Context(), a.Asked.Program, coverage.Closest.Proof.Options)
	if err != nil || r.Verdict != prove.Proved {
		t.Errorf("the closest proof ends with %+v, %v; want a proof", r, err)
	}
}

func TestASlowProofIsTheClosestIfNoValueCanBeLimited(t *testing.T) {
	text := strings.NewReplacer("const MaxBid = 15;", "", "MaxBid", "12", `"a", "b", "c"`, `"a"`).Replace(auction)
	a, _ := tracedAnswer(t, "// molly: crashes=0"+text, meter.Second/1000)
	closest := a.Coverage().Closest
	if closest == nil || closest.Constants != nil || closest.Proof.Options.Caps != nil {
		t.Errorf("the closest proof is %+v; want that of the spec as written", closest)
	}
}
