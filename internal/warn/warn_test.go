package warn

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/volume"
	"molly/verify"
	"molly/verify/prove"
)

var oneUnit = Limits{Mistakes: meter.Second, Others: meter.Second}

func parse(t *testing.T, text string) *dedalus.Program {
	t.Helper()
	p, found := dedalus.Loader{}.ParseString("spec.ded", text)
	if p == nil {
		t.Fatal(found)
	}
	return p
}

func boundedRuns(p *dedalus.Program, o verify.Options) Runs {
	runs := Runs{Source: p, Program: p.Datalog(), Options: o}
	runs.World = func(ctx context.Context) (*verify.World, error) { return verify.NewSearchWorld(ctx, runs.Program, o) }
	return runs
}

// provedRuns has the runs of any length. No check relies on the proof itself.
func provedRuns(p *dedalus.Program, o verify.Options) Runs {
	how := prove.Options{Spec: o.Spec, Nodes: o.Nodes, MaxFacts: o.MaxFacts}
	how.Spec.EOT, how.Spec.EFF, how.Spec.Inputs = 1, 0, nil
	return Runs{Source: p, Program: p.Datalog(), Options: o, Proof: &prove.Result{Verdict: prove.Proved, Options: how}, DeadRules: true}
}

func codes(list []verify.Warning) (codes []string) {
	for _, w := range list {
		codes = append(codes, w.Code)
	}
	return codes
}

// Each value of the counter has a timer of its own. That expires only if the counter can rest.
const idleCounter = `persistent seq(N, K) key(N) default 0;
%s bump("a")@1..;
%[1]s bump("b")@1..;
seq(N, (K + 1) %% 4)@next :- seq(N, K), bump(N);
idle(N, K) :- seq(N, K) after 1;
never("range") :- idle(_, K), K > 3;`

func TestOnlyACompleteSearchShowsThatATimerNeverExpires(t *testing.T) {
	const singleRuns = 150 // facts; too few for the evaluation of all runs
	for _, test := range []struct {
		bumps    string
		maxFacts int
		want     []string
	}{
		{"may", singleRuns, nil},
		{"", 0, []string{"timer-reset"}},
		{"", 2, nil},
	} {
		p := parse(t, fmt.Sprintf(idleCounter, test.bumps))
		r := Search(t.Context(), provedRuns(p, verify.Options{Nodes: []string{"a", "b"}, MaxFacts: test.maxFacts}), oneUnit)
		if got := codes(r.Warnings); !slices.Equal(got, test.want) || r.Sampled != nil {
			t.Errorf("%+v: got the warnings %q, and the sampled ones %q", test, got, r.Sampled)
		}
	}
}

const racingAdds = `persistent n(S, K) key(S) default 0;
go("a")@1; may go("b")@%s;
add("s", C)@async :- go(C);
n(S, K + 1)@next :- add(S, _), n(S, K), K < 3;
never(S) :- n(S, K), K > 2;`

var racingNodes = []string{"a", "b", "s"}

// In a long run, a proof can rule out racing updates, but it must not hide one.
func TestRacingUpdatesInALongRun(t *testing.T) {
	for second, want := range map[string][]string{"1..2": {"racing-updates"}, "2..3": nil} {
		o := verify.Options{Spec: failure.Spec{EOT: 400, EFF: 399}, Nodes: racingNodes, Strategy: verify.Auto}
		p := parse(t, fmt.Sprintf(racingAdds, second))
		for _, runs := range []Runs{boundedRuns(p, o), provedRuns(p, o)} {
			if r := Search(t.Context(), runs, oneUnit); !slices.Equal(codes(r.Warnings), want) || r.Sampled != nil {
				t.Errorf("go(b)@%s: %+v; want %q", second, r, want)
			}
		}
	}
}

func TestOnlyAnInterruptedSearchWithholdsAPass(t *testing.T) {
	runs := provedRuns(parse(t, fmt.Sprintf(racingAdds, "2..3")), verify.Options{Nodes: racingNodes})
	r := Search(t.Context(), runs, Limits{Mistakes: 1, Others: 1})
	if !slices.Equal(r.Sampled, []string{"racing-updates"}) || r.Warnings != nil || r.Unfinished() != nil {
		t.Errorf("without work: %+v; want only a sampled race", r)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if got := codes(Search(ctx, runs, oneUnit).Unfinished()); !slices.Equal(got, []string{"unfinished"}) {
		t.Errorf("after an interrupt: got the warnings %q; want unfinished", got)
	}
}

// The exact search cannot evaluate all runs within the limit on facts, but single runs show the race.
func TestRunsFollowAnUnfinishedExactSearch(t *testing.T) {
	p := parse(t, `persistent n(S, K) key(S) default 0;
		may go("a")@1..; may go("b")@1..;
		add("s", C)@async :- go(C);
		n(S, K + 1)@next :- add(S, _), n(S, K);
		never(S) :- n(S, K), K < 0;`)
	o := verify.Options{Spec: failure.Spec{EOT: 80, EFF: 1}, Nodes: racingNodes, Strategy: verify.Symbolic, MaxFacts: 2500}
	runs := boundedRuns(p, o)
	c := newChecker(t.Context(), runs)
	if found, err := c.counterexample(probesOf(c.probed, c.racingUpdates())); found != nil || err == nil {
		t.Fatalf("the exact search returns %v, %v; want a limit", found, err)
	}
	if r := Search(t.Context(), runs, oneUnit); !slices.Equal(codes(r.Warnings), []string{"racing-updates"}) {
		t.Errorf("got %+v; want a race", r)
	}
}

// One run shows the first mistake, and the search goes on for the others.
func TestEachMistakeOfOneProgramIsFound(t *testing.T) {
	p := parse(t, fmt.Sprintf(racingAdds, "1..2")+`
		persistent last(S, C) key(S);
		late("s", C)@async :- now(C, 9), C != "s";
		last(S, C)@next :- late(S, C);
		slot(S, (K - 2) % 2) :- n(S, K), now(S, 14);
		never(S) :- last(S, S), slot(S, _);`)
	o := verify.Options{Spec: failure.Spec{EOT: 15, EFF: 3}, Nodes: racingNodes, Strategy: verify.Symbolic}
	for _, runs := range []Runs{boundedRuns(p, o), provedRuns(p, o)} {
		got := slices.Sorted(slices.Values(codes(Search(t.Context(), runs, oneUnit).Warnings)))
		if want := []string{"key-conflict", "negative-remainder", "racing-updates"}; !slices.Equal(got, want) {
			t.Errorf("with the proof %t: got %q; want %q", runs.Proof != nil, got, want)
		}
	}
}

// The rewriting for these faults replaces the helpers of parts, and must keep the rules of the probe.
func TestAPartWithoutItsHeaderIsFoundUnderEveryRewriting(t *testing.T) {
	p := parse(t, `part row(R, Size, _) of announce(R, Size);
		queue save;
		persistent held;
		save("d", "x")@async :- boot("r");
		held(D, X)@next :- save(D, X);
		may announce("r", 1)@async :- held(_D, _);
		row("r", 1, X)@async :- held(_D, X);
		never("invented") :- row(_, _, X), notin held(_, X);`)
	for _, spec := range []failure.Spec{{}, {FIFO: true}, {Pauses: 1}} {
		spec.EOT, spec.EFF = 6, 3
		o := verify.Options{Spec: spec, Nodes: []string{"d", "r"}, Strategy: verify.Symbolic}
		for _, runs := range []Runs{boundedRuns(p, o), provedRuns(p, o)} {
			if got := codes(Search(t.Context(), runs, oneUnit).Warnings); !slices.Contains(got, "no-header") {
				t.Errorf("under %v with the proof %t: got the warnings %q; want no-header", spec, runs.Proof != nil, got)
			}
		}
	}
}

// randomSpec lets two clients send at random times to a server whose rule is sensitive to those times.
func randomSpec(r *rand.Rand) string {
	servers := []string{
		`persistent n(S, K) key(S) default 0; n(S, K + 1)@next :- hit(S, _), n(S, K), K < 3;`,
		`persistent n(S, K) key(S); n(S, K)@next :- hit(S, K);`,
		`n(S, (K - 2) % 2) :- hit(S, K), notin earlier(S, 1);`,
		`n("nobody", K)@async :- hit(S, K), earlier(S, J), J > K;`,
	}
	return fmt.Sprintf(`persistent earlier;
		go("a", 1)@%d; may go("b", 2)@%d;
		hit("s", K)@async :- go(_C, K);
		earlier(S, K)@next :- hit(S, K);
		%s
		never(S) :- n(S, K), earlier(S, _), K > 3;`, 1+r.IntN(3), 1+r.IntN(3), servers[r.IntN(len(servers))])
}

// The exact search of short runs is the twin of the searches without bounds. It adds each probe after the rules for faults.
func TestLawAProofHasTheWarningsOfItsBoundedRuns(t *testing.T) {
	count, compared := volume.Tiered(24, 200, 2000), 0
	for seed := range count {
		r := rand.New(rand.NewPCG(27, uint64(seed)))
		text := randomSpec(r)
		p := parse(t, text)
		o := verify.Options{Nodes: racingNodes, Strategy: verify.Symbolic}
		o.Spec = failure.Spec{EOT: 10, EFF: 6, Crashes: r.IntN(2), Delay: r.IntN(3), NoLoss: r.IntN(2) == 0, Twice: r.IntN(3) == 0}
		search := func(runs Runs) Result {
			return Search(t.Context(), runs, Limits{Mistakes: meter.Second / 4, Others: 1})
		}
		bounded := codes(search(boundedRuns(p, o)).Warnings)
		bounded = slices.DeleteFunc(bounded, func(code string) bool { return !ShownByOneRun(code) })
		if len(bounded) == 0 {
			continue
		}
		proved := search(provedRuns(p, o))
		for _, code := range bounded {
			if slices.Contains(codes(proved.Warnings), code) {
				compared++
			} else if !slices.Contains(proved.Sampled, code) {
				t.Errorf("seed %d: a proof lacks the warning %s under %v:\n%s", seed, code, o.Spec, text)
			}
		}
	}
	t.Log(compared, "warnings were compared")
	if compared < count/8 {
		t.Errorf("only %d of %d programs have a warning that was compared", compared, count)
	}
}

func TestADeadRuleIsADoubtOnlyWithoutAnInnocentReason(t *testing.T) {
	const spec = `const Extra = 0;
		persistent got;
		say("a", 1)@1;
		ping("b", K + Extra)@async :- say("a", K);
		got(N, K) :- ping(N, K);
		wake("b")@3;
		pong("a")@async :- %s;
		ack("b")@async :- pong(_N);
		never("ack") :- ack(N), notin got(N, _);`
	for body, want := range map[string][]string{
		`got(N, K), got(N, J), J > K`:          {"unreachable"},
		`got(N, K), K > 1`:                     nil, // with another constant
		`got(N, _), Extra == 7`:                nil,
		`got(N, _), wake(N), N == "a"`:         nil, // this instance has no such fact
		`wake(N), notin got(N, _)`:             nil, // after a loss
		`got(N, _), boot(N)`:                   nil, // after a restart
		`got(N, _), now(N, T), T > 6, T < 200`: nil, // in a longer run
	} {
		p := parse(t, fmt.Sprintf(spec, body))
		o := verify.Options{Spec: failure.Spec{EOT: 5, EFF: 1, NoLoss: true}, Nodes: []string{"a", "b"}}
		if body == `got(N, _), boot(N)` {
			p = parse(t, "stable got;"+fmt.Sprintf(spec, body))
		}
		for _, runs := range []Runs{boundedRuns(p, o), provedRuns(p, o)} {
			if got := codes(Search(t.Context(), runs, oneUnit).Warnings); !slices.Equal(got, want) {
				t.Errorf("%s: got the warnings %q with the proof %t; want %q", body, got, runs.Proof != nil, want)
			}
		}
	}
}

// Both requests raise the term, which has the same value in every order.
func TestARaceForAVoteIsNoDoubt(t *testing.T) {
	p := parse(t, `// molly: eot=3 eff=0 nodes=a,b,s
		persistent term(S, max<T>) default 0;
		go("a", 1)@1; go("b", 2)@1; ask("s", C, T)@async :- go(C, T);
		term(S, T)@next, vote(C, T)@async :- ask(S, C, T), term(S, U), T > U;
		never(C) :- vote(C, T), T > 2;`)
	s, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	if r := Search(t.Context(), boundedRuns(p, verify.Options{Spec: s.Spec, Nodes: s.Nodes}), oneUnit); r.Warnings != nil || r.Sampled != nil {
		t.Errorf("a pass has %+v", r)
	}
	found, _, err := Lint(t.Context(), p, s, nil)
	if err != nil || len(found) != 1 || found[0].Code != "racing-updates" || !found[0].Harmless {
		t.Errorf("lint reports %+v, %v; want a harmless race", found, err)
	}
}

// The second claimant sees the epoch of the first only if the server handles one claim at a time.
func TestARaceOnAMaximumIsADoubtIfAQueueRevealsAViolation(t *testing.T) {
	const spec = `persistent seen(S, max<E>) default 0;
		epoch("a", 1)@1; epoch("b", 2)@1;
		claim("s", C, E)@async :- epoch(C, E);
		seen(S, E)@next, accept(C, Old)@async :- claim(S, C, E), seen(S, Old), E > Old;
		never("replaced") :- accept(_, Old), Old > %d;`
	o := verify.Options{Spec: failure.Spec{EOT: 6, EFF: 2}, Nodes: racingNodes, Strategy: verify.Symbolic}
	for allowed, want := range [][]string{{"racing-updates"}, nil} {
		p := parse(t, fmt.Sprintf(spec, allowed))
		for _, runs := range []Runs{boundedRuns(p, o), provedRuns(p, o)} {
			if r := Search(t.Context(), runs, oneUnit); !slices.Equal(codes(r.Warnings), want) || r.Sampled != nil {
				t.Errorf("if epoch %d may be replaced, with the proof %t: %+v; want %q", allowed, runs.Proof != nil, r, want)
			}
		}
	}
}

func TestAProofTellsASequenceFromAnEndlessRetry(t *testing.T) {
	for next, want := range map[string][]string{"I + 1)@next :- w(C, I), I < 5": nil, "1 - I)@next :- w(C, I)": {"hidden-wait"}} {
		p := parse(t, `w("c", 0)@1; w(C, `+next+`; transient w;`)
		if r := Search(t.Context(), provedRuns(p, verify.Options{Nodes: []string{"c"}}), oneUnit); !slices.Equal(codes(r.Warnings), want) {
			t.Errorf("w(C, %s: got %+v; want %q", next, r, want)
		}
	}
}

// No proof could exclude such a conflict, because old times have one image.
func TestADeadlineFromTheClockNeedsNoSearchForConflicts(t *testing.T) {
	const renewal = `persistent until(N, T) key(N); may renew("a")@1..; may extend("a")@1..; never(N) :- until(N, 0);
		until(N, T + 4)@next :- renew(N), now(N, T);`
	for more, want := range map[string]int{"": 0, `until(N, T + 8)@next :- extend(N), now(N, T);`: 1} {
		if got := parse(t, renewal+more).Datalog().DoubtfulKeys(); len(got) != want {
			t.Errorf("with %q, the doubtful keys are %v; want %d", more, got, want)
		}
	}
}
