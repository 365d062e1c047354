package decide_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// firstReached returns the first time at which the run of a witness reaches its claim, or 0.
func firstReached(t *testing.T, p decide.Problem, w decide.Witness) int {
	t.Helper()
	bound, err := p.Program.WithScenario(p.Nodes, w.Spec, w.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	w.Spec.Inputs = bound.Choices()
	scenario, err := w.Spec.Inputs.FindAll(w.Scenario)
	if err != nil {
		t.Fatal(err)
	}
	if err := scenario.Admissible(w.Spec, p.Nodes); err != nil {
		t.Fatal(err)
	}
	evaluator, err := eval.New(bound, p.Nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := evaluator.Run(t.Context(), w.Spec, scenario)
	if err != nil {
		t.Fatal(err)
	}
	named := func(f eval.FactID) bool { return run.Args(f)[0].Text() == w.Claim }
	for time := 1; time <= run.EOT(); time++ {
		if slices.ContainsFunc(run.At(bound.Sometimes(), time), named) {
			return time
		}
	}
	return 0
}

// A witness reaches its claim in the program as written, at the stated time. The claims that an exact search
// reaches in a few rounds nearly always get one.
func TestLawWitnessesReachTheirClaims(t *testing.T) {
	tier.Slow(t, "two searches per program")
	programs := volume.Of(60, 600)
	var witnessed, missed int
	for number := range programs {
		r, text := rand.New(rand.NewPCG(uint64(number), volume.Seed())), ""
		for !strings.Contains(text, `sometimes("y")`) {
			text = randprog.FaultyMessaging(r)
		}
		p := problemOf(t, text)
		w, err := decide.SampleWitness(t.Context(), p, "y", meter.Second/2)
		if err != nil {
			t.Fatalf("%v\n%s", err, text)
		}
		if w == nil {
			if reachedSoon(t, p) {
				missed++
				t.Logf("no witness for\n%s", text)
			}
			continue
		}
		witnessed++
		if time := firstReached(t, p, *w); time != w.Time {
			t.Errorf("%v under %v reaches the claim at time %d, not %d\n%s", w.Scenario, w.Spec, time, w.Time, text)
		}
	}
	if witnessed < programs/10 || missed > witnessed/10 {
		t.Errorf("%d of %d claims have a witness, and %d reachable ones have none", witnessed, programs, missed)
	}
	t.Logf("%d witnesses, %d missed", witnessed, missed)
}

func reachedSoon(t *testing.T, p decide.Problem) bool {
	t.Helper()
	claim, err := p.Program.Select("y")
	if err != nil {
		t.Fatal(err)
	}
	p.Spec.EOT, p.Spec.EFF = 5, 5
	v, err := verify.Verify(t.Context(), claim, verify.Options{Spec: p.Spec, Nodes: p.Nodes, Properties: true})
	if err != nil {
		t.Fatal(err)
	}
	return !v.ClaimsFail()
}

func TestWitnessesBeyondTheBounds(t *testing.T) {
	tier.Slow(t, "each search uses up its effort")
	const (
		late       = `may go("a")@1..; sometimes("late") :- seq(N, 20), go(N);`
		impossible = `sometimes("impossible") :- total(N, S), seq(N, K), S == 0 - K;`
	)
	for claims, want := range map[string]string{
		late:              "a sometimes claim was not reached within the certified bounds, only beyond them",
		late + impossible: "a sometimes claim was not reached",
	} {
		p := problemOf(t, ledger(0)+claims)
		answer, err := decide.DecideWithin(t.Context(), p, decide.Options{Effort: 2}, 2*meter.Second)
		if err != nil {
			t.Fatal(err)
		}
		if got := answer.Verdict.Inconclusive(); got != want {
			t.Errorf("%s: inconclusive because %q, want %q", claims, got, want)
		}
		witnesses := answer.Coverage().Witnesses
		if len(witnesses) != 1 || len(witnesses[0].Scenario) != 1 || firstReached(t, p, witnesses[0]) != 21 {
			t.Fatalf("%s: got the witnesses %v", claims, witnesses)
		}
		witnesses[0].Scenario = nil
		if firstReached(t, p, witnesses[0]) != 0 {
			t.Errorf("%s: a run without the input is accepted", claims)
		}
	}
}

// Only the search for the witness sees these runs.
func TestAWitnessCanBeACounterexample(t *testing.T) {
	const program = `// molly: nodes=a
		may go("a")@1..;
		persistent gone, done;
		gone(N) :- go(N);
		done(N)@next :- gone(N);
		sometimes("y") :- gone(_);
		%s`
	for invariant, want := range map[string]bool{
		`never("x", N) :- gone(N);`:                             true,
		`pre(N) :- gone(N); post(N) :- done(N), notin gone(N);`: true,
		`pre(N) :- gone(N); post(N) :- done(N);`:                false, // the witness only ends too early
	} {
		p := problemOf(t, fmt.Sprintf(program, invariant))
		w, err := decide.SampleWitness(t.Context(), p, "y", meter.Second/8)
		if w == nil {
			t.Fatalf("%s: no witness: %v", invariant, err)
		}
		if got := decide.WitnessRefutes(t.Context(), p, *w); got != want {
			t.Errorf("%s: the witness is a counterexample: %t, want %t", invariant, got, want)
		}
	}
}

// Progress is too hard for any bounded search within this work, but most random runs reach the claim.
func TestClaimsHaveWitnessesWithoutCertifiedBounds(t *testing.T) {
	p := problemOf(t, `// molly: nodes=a,b
		persistent seq(N, K) key(N) default 0, want, got;
		may ask("a")@1..;
		seq(N, K + 1)@next :- seq(N, K);
		want(N, K) :- ask(N), seq(N, K);
		got("b", K)@async :- want("a", K);
		pre(K) :- want(_, K);
		post(K) :- got(_, K);
		sometimes("served") :- got(_, K), K > 3;`)
	answer, err := decide.DecideWithin(t.Context(), p, decide.Options{Effort: 1}, meter.Second/16)
	if err != nil || answer.Verdict.Kind != verify.Unknown {
		t.Fatalf("Decide = %+v, %v; want an unknown verdict", answer, err)
	}
	w := answer.WitnessOf("served")
	if w == nil || firstReached(t, p, *w) != w.Time {
		t.Errorf("WitnessOf = %+v; want a run that reaches the claim at its time", w)
	}
}
