package prove

import (
	"errors"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/serial"
	"molly/internal/proof/trusted/serialcheck"
)

// boundOfSteps returns the bound on the recovery time that the states give, whether or not a run confirms it.
func boundOfSteps(t *testing.T, p *dedalus.Program, o Options) (system *serial.System, bound int, found bool) {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/20)
	defer cancel()
	x, err := newInterleaving(p.Datalog(), o)
	if err == nil {
		x, err = x.forProgress()
	}
	if err == nil {
		_, err = x.search.Run(ctx)
	}
	if err != nil {
		return nil, 0, false
	}
	recoveries, err := x.search.Recoveries(ctx, x.unmet)
	for _, r := range recoveries {
		bound = max(bound, r.Rounds)
	}
	return x.system, bound, err == nil
}

// The bound of the states is never below the circuit's recovery time, and equals it if a run confirms it. The
// checker of certificates accepts exactly that bound.
func TestRecoveryTimeOfStepsAgrees(t *testing.T) {
	want, counts := volume.Tiered(3, 60, 2000), map[string]int{}
	if *programs > 0 {
		want = *programs
	}
	// The first tier takes three programs that together have every trait.
	sampled, sample := volume.Reduced() && !tier.Enabled() && *firstSeed == 0, []int{6, 7, 34}
	for seed := *firstSeed; counts["compared"] < want && seed < *firstSeed+20*want; seed++ {
		if sampled && !slices.Contains(sample, seed) {
			continue
		}
		source := randprog.LosslessProgress(rand.New(rand.NewPCG(103, uint64(seed))))
		p := parse(t, source)
		o := optionsOfDirective(t, p)
		system, bound, found := boundOfSteps(t, p, o)
		// Most programs that need no time are trivial.
		if !found || (bound == 0 && seed%4 > 0) {
			continue
		}
		if err := serialcheck.CheckRecovery(t.Context(), system, bound); err != nil {
			t.Errorf("seed %d: the checker rejects %d rounds: %v\n%s", seed, bound, err, source)
		}
		if bound > 0 && !errors.Is(serialcheck.CheckRecovery(t.Context(), system, bound-1), serialcheck.ErrSlow) {
			t.Errorf("seed %d: the checker accepts fewer than %d rounds\n%s", seed, bound, source)
		}
		exact, err := decideWith(t, p, o, portfolio.OnlyCircuit)
		if exact == nil {
			continue
		}
		counts["compared"]++
		if err != nil || exact.Verdict != Proved || exact.Recovery > bound {
			t.Errorf("seed %d: the bound is %d, but the circuit has %s\n%s", seed, bound, conclusions(exact, err), source)
		}
		if exact.Recovery == bound {
			counts["exact"]++
		}
		r, err := decideWith(t, p, o, portfolio.OnlySteps)
		if r == nil {
			continue
		}
		counts["confirmed"]++
		if r.Recovery > 0 && len(r.Witness.Violated) == 0 {
			t.Errorf("seed %d: the witness %v violates nothing\n%s", seed, r.Witness.Scenario, source)
		}
		if difference := differenceFrom(exact, nil, r, conclusions(r, err)); difference != "" {
			t.Errorf("seed %d:\n%s\n%s", seed, difference, source)
		}
		for trait, has := range map[string]bool{
			"held messages": bound > 0 && o.Spec.PausesHoldMessages(), "no pauses": bound > 0 && o.Spec.Pauses == 0,
			"fifo": bound > 0 && o.Spec.FIFO, "observer": bound > 0 && system.Observer != nil,
		} {
			if has {
				counts[trait]++
			}
		}
	}
	t.Log(counts)
	if counts["compared"] < want || counts["confirmed"] < want/2 {
		t.Error("too few programs have a recovery time")
	}
	for _, trait := range []string{"held messages", "no pauses", "fifo", "observer"} {
		if counts[trait] == 0 {
			t.Errorf("no confirmed recovery time has the trait %q", trait)
		}
	}
}

// The request waits in a pause until EFF, arrives in the next round, and its answer ends the wait two rounds later.
const heldRequest = `// molly: crashes=0 nodes=a,b async=reliable pauses=any
	queue ask, ok;  persistent open;
	open(N)@next, ask("b")@async :- boot(N), N == "a";
	ok("a")@async :- ask("b");
	delete open(N)@next :- ok(N);
	transient open;`

func TestAPauseCanDelayRecoveryByOneRound(t *testing.T) {
	p := parse(t, heldRequest)
	r := eventually(t, p)
	if r.Verdict != Proved || r.Recovery != 3 || r.Properties[0].Within != 3 {
		t.Fatalf("got %s, want 3 rounds", conclusions(r, nil))
	}
	if w := r.Witness; w.Spec.EOT-w.Spec.EFF != 2 || len(w.Violated) == 0 || !strings.Contains(w.Scenario.String(), "+") {
		t.Errorf("the witness is %v under %v", w.Scenario, w.Spec)
	}
	o := optionsOfDirective(t, p)
	o.waived = serial.HeldMessages
	if _, bound, _ := boundOfSteps(t, p, o); bound != 2 {
		t.Errorf("without held messages, the bound is %d", bound)
	}
}

func TestCertificateOfARecoveryTimeBySteps(t *testing.T) {
	p := parse(t, heldRequest)
	file := eventually(t, p).Certificate(p).Bytes()
	c, err := ParseCertificate(file)
	must(t, err)
	must(t, c.Check(t.Context(), p))
	for c.Recovery = 0; c.Recovery < 3; c.Recovery++ {
		wantRejection(t, c.Check(t.Context(), p), "after the recovery time")
	}
	c.Recovery, c.Spec.NoLoss = 100, false
	wantRejection(t, c.Check(t.Context(), p), "without loss, delay or crashes")
}

// Without pauses the nodes count together, but a sequence of steps lets one fall behind.
func TestABoundWithoutAWitnessIsNoRecoveryTime(t *testing.T) {
	p := parse(t, `// molly: crashes=0 nodes=a,b async=reliable
		persistent ticks(N, K) key(N) default 0;
		ticks(N, K + 1)@next :- ticks(N, K), K < 3;
		behind(N) :- ticks(N, K), ticks(_, J), K < J;
		behind(N) :- ticks(N, 0);
		transient behind;`)
	o := optionsOfDirective(t, p)
	if _, bound, _ := boundOfSteps(t, p, o); bound != 3 {
		t.Errorf("the bound is %d", bound)
	}
	if r := eventually(t, p); r.Recovery != UnknownRecovery {
		t.Errorf("steps alone give %s", conclusions(r, nil))
	}
	if r, err := Prove(t.Context(), p.Datalog(), o); r.Recovery != 1 {
		t.Errorf("all searches give %s", conclusions(r, err))
	}
}

// The slowest path handles new requests while an old answer waits, which no fair run does.
func TestAnUnfairRunIsNoWitness(t *testing.T) {
	tier.Slow(t, "solves a large problem")
	p := parse(t, `// molly: nodes=a,b async=reliable crashes=0
		queue ask, ok;  persistent open;
		may go("a")@1.. up to 2 times;
		open(N)@next, again(N)@next :- go(N);
		ask(M)@async :- (go(N) or again(N)), member(N, M);
		ok("a")@async :- ask(_);
		delete open(N)@next :- ok(N);
		transient open;`)
	o := optionsOfDirective(t, p)
	if _, bound, _ := boundOfSteps(t, p, o); bound != 6 {
		t.Errorf("the bound is %d", bound)
	}
	if r, err := Prove(t.Context(), p.Datalog(), o); r.Recovery != 5 {
		t.Errorf("got %s, want 5 rounds", conclusions(r, err))
	}
}
