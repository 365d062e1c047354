package prove

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/proofcheck"
	"molly/internal/proof/trusted/serial"
	"molly/internal/proof/trusted/serialcheck"
	"molly/verify"
)

var (
	firstSeed = flag.Int("seed", 0, "the first random program of TestInterleavingAgrees")
	programs  = flag.Int("programs", 0, "the number of its programs, instead of the default")
)

// messagingProblem returns a random program on an asynchronous network. Three of four have further faults.
func messagingProblem(t testing.TB, seed int) (string, *dedalus.Program, Options) {
	r, generate := rand.New(rand.NewPCG(81, uint64(seed))), randprog.FaultyMessaging
	if seed%4 == 0 {
		generate = randprog.Messaging
	}
	source := generate(r)
	p := parse(t, source)
	o := optionsOfDirective(t, p)
	if r.IntN(8) == 0 && proofcheck.OnlySafety(p.Datalog()) {
		o.Caps = Caps{"s": 1}
	}
	o.Eventually, o.Settle = true, r.IntN(2) == 0
	return source, p, o
}

func optionsOfDirective(t testing.TB, p *dedalus.Program) Options {
	s, err := p.Setting(dedalus.Settings{EOT: new(1), EFF: new(0)})
	must(t, err)
	return Options{Spec: s.Spec, Nodes: s.Nodes, NoSearch: true}
}

// decideWith runs some searches for a while, and returns nil if they reach no verdict.
func decideWith(t testing.TB, p *dedalus.Program, o Options, only portfolio.Selection) (*Result, error) {
	return decideRules(t, p.Datalog(), o, only, meter.Second/4)
}

func decideRules(t testing.TB, p *datalog.Program, o Options, only portfolio.Selection, work meter.Work) (*Result, error) {
	ctx, cancel := meter.WithLimit(t.Context(), work)
	defer cancel()
	o.engines = only
	r, err := Prove(ctx, p, o)
	if r.Verdict == Unknown && !errors.As(err, new(*verify.ProgramError)) && !errors.As(err, new(*verify.InternalError)) {
		return nil, nil
	}
	return r, err
}

// disagreement compares a result of interleaved steps with the searches of the circuit, or else with a bounded
// search. It returns which of them has decided, and any difference.
func disagreement(t testing.TB, p *dedalus.Program, o Options, r *Result, err error) (oracle, difference string) {
	got := conclusions(r, err)
	if other, otherErr := decideWith(t, p, o, portfolio.OnlyCircuit); other != nil {
		return "the circuit", differenceFrom(other, otherErr, r, got)
	}
	if o.Caps != nil {
		return "nothing", ""
	}
	spec := o.Bounded(6, 6)
	switch {
	case r.Recovery == UnknownRecovery:
		spec = o.Bounded(64, 4) // a busy queue can take over 30 rounds to recover
	case r.Recovery > 0:
		spec = o.Bounded(4+r.Recovery, 4)
	case r.Witness != nil:
		spec = o.Bounded(r.Witness.Spec.EOT, r.Witness.Spec.EFF)
	}
	ctx, cancel := meter.WithLimit(t.Context(), 2*meter.Second)
	defer cancel()
	v, err := verify.Verify(ctx, p.Datalog(), verify.Options{Spec: spec, Nodes: o.Nodes, NoMinimize: true, Solver: solver.CDCL})
	if ctx.Err() != nil {
		return "nothing", ""
	}
	violated := errors.As(err, new(*verify.ProgramError)) || (err == nil && v.Kind == verify.Counterexample)
	if violated != (got == "violated") {
		difference = fmt.Sprintf("interleaved steps: %s\nviolated under %v: %t, %v", got, spec, violated, err)
	}
	return "bounds", difference
}

// differenceFrom compares a result of interleaved steps, and its conclusions, with that of the circuit.
func differenceFrom(circuit *Result, err error, r *Result, got string) string {
	// A sequence of steps can have premises together that no run has, and then omits that note.
	for i := range min(len(r.Properties), len(circuit.Properties)) {
		q := &circuit.Properties[i]
		q.Separately = q.Separately && r.Properties[i].Separately
		if r.Properties[i].Within == UnknownRecovery {
			q.Within = UnknownRecovery
		}
	}
	if r.Recovery == UnknownRecovery {
		circuit.Recovery = UnknownRecovery
	}
	// A counterexample is valid even if it exceeds a cap.
	if want := conclusions(circuit, err); got != want && (got != "violated" || r.Options.Caps == nil) {
		return fmt.Sprintf("interleaved steps: %s\ncircuit: %s", got, want)
	}
	return ""
}

// checkerAgrees compares the search with the checker of certificates, also if no run confirms its violation.
func checkerAgrees(ctx context.Context, x *interleaving) (compared bool, err error) {
	ctx, cancel := meter.WithLimit(ctx, meter.Second/2)
	defer cancel()
	found, err := x.search.Run(ctx)
	if err != nil {
		return false, nil
	}
	states, err := serialcheck.Check(ctx, x.system)
	violated := errors.Is(err, serialcheck.ErrViolated)
	if err != nil && !violated {
		return false, nil
	}
	if violated != (found.Violation != nil) {
		return true, fmt.Errorf("the search finds a violation: %t; the checker: %t", !violated, violated)
	}
	// On FIFO links neither of them omits a state.
	if !violated && x.Spec.FIFO && states != found.States {
		return true, fmt.Errorf("the search finds %d states; the checker: %d", found.States, states)
	}
	if violated || proofcheck.OnlySafety(x.written) {
		return true, nil
	}
	return checkerAgreesOnProgress(ctx, x)
}

func checkerAgreesOnProgress(ctx context.Context, safety *interleaving) (compared bool, err error) {
	x, err := safety.forProgress()
	if err == nil {
		_, err = x.search.Run(ctx)
	}
	if err != nil {
		return false, nil
	}
	cycles, err := x.search.FairCycles(ctx)
	if err != nil {
		return false, nil
	}
	_, err = serialcheck.Check(ctx, x.system)
	stuck := errors.Is(err, serialcheck.ErrStuck)
	if err != nil && !stuck {
		return false, nil
	}
	if stuck != (len(cycles.Stuck) > 0) {
		return true, fmt.Errorf("the search finds a violating fair cycle: %t; the checker: %t", !stuck, stuck)
	}
	return true, nil
}

// traitsOf names the kinds of decided problems that a long run of the test must include.
func traitsOf(p *dedalus.Program, r *Result) map[string]bool {
	needs := func(kind failure.Kind) bool { return r.Witness != nil && len(r.Witness.Scenario.Of(kind)) > 0 }
	return map[string]bool{
		"three nodes":            len(r.Options.Nodes) == 3,
		"linearizable":           p.Datalog().Linearizables != nil,
		"proved under restarts":  r.Verdict == Proved && r.Options.Spec.Restarts > 0,
		"proved to recover":      r.Recovery == UnknownRecovery,
		"stuck":                  r.Witness != nil && r.Witness.Loop.To > 0,
		"needs a restart":        needs(failure.Outage),
		"needs an old message":   needs(failure.Arrive),
		"needs a declared fault": needs(failure.Declared),
	}
}

func TestInterleavingAgrees(t *testing.T) {
	n, counts := volume.Tiered(20, 150, 7200), map[string]int{}
	traits := map[string]bool{}
	if *programs > 0 {
		n = *programs
	}
	for seed := *firstSeed; seed < *firstSeed+n; seed++ {
		source, p, o := messagingProblem(t, seed)
		x, err := newInterleaving(p.Datalog(), o)
		if _, violates := errors.AsType[*serial.ConditionError](err); violates {
			counts["violate a condition"]++
			continue
		} else if err != nil {
			counts["unsupported"]++
			continue
		}
		if compared, err := checkerAgrees(t.Context(), x); err != nil {
			t.Errorf("seed %d: %v\n%s", seed, err, source)
		} else if compared {
			counts["checked"]++
		}
		r, err := decideWith(t, p, o, portfolio.OnlySteps)
		if r == nil {
			counts["undecided"]++
			continue
		}
		oracle, difference := disagreement(t, p, o, r, err)
		counts["compared with "+oracle]++
		if oracle == "nothing" {
			continue
		}
		counts[string(r.Verdict)]++
		for trait, has := range traitsOf(p, r) {
			if has {
				counts[trait]++
			}
			traits[trait] = traits[trait] || has
		}
		if difference != "" {
			t.Errorf("seed %d, caps %v, settle %t:\n%s\n%s", seed, o.Caps, o.Settle, difference, source)
		}
		if claims := p.Datalog().Claims(); claims != nil && seed%3 == 0 {
			alone, err := p.Select(claims[0].Name)
			must(t, err)
			if r, err := decideWith(t, alone, o, portfolio.OnlySteps); r != nil {
				if oracle, difference := disagreement(t, alone, o, r, err); difference != "" {
					t.Errorf("seed %d, only its first claim:\n%s\n%s", seed, difference, source)
				} else if oracle != "nothing" {
					counts["claims alone"]++
				}
			}
		}
	}
	t.Log(n, "programs:", counts)
	for trait, occurred := range traits {
		if !occurred && n >= 1000 {
			t.Errorf("no program has the trait %q", trait)
		}
	}
	if counts["violate a condition"] < n/20 || counts["proved"] < n/8 ||
		counts["counterexample"] < n/8 || counts["checked"] < n/2 || counts["claims alone"] == 0 {
		t.Error("too few programs of some kind")
	}
}

// Without any one condition, the search proves a program of TestInterleavingAgrees that has a counterexample.
// The checker rejects the certificate of that proof.
func TestEachConditionIsNeeded(t *testing.T) {
	tier.Slow(t, "many random programs")
	// Known programs save the search. If the generator changes, it continues from there.
	firstSeeds := map[serial.Condition]int{
		serial.JointRounds: 271, serial.CommutingGhosts: 951, serial.LateSelfMessages: 276,
		serial.Duplicates: 58, serial.Outages: 230, serial.DeclaredFaults: 117, serial.Crashes: 136,
		serial.MergedCopies: 185,
	}
	for condition := serial.CompleteSteps; condition <= serial.LateViolations; condition++ {
		if condition == serial.BoundedBacklog {
			continue // such a program recovers in every run, so no counterexample exists; see TestABacklogPreventsTheProof
		}
		seed := firstSeeds[condition]
		for seed < 5000 && !needsCondition(t, seed, condition) {
			seed++
		}
		t.Logf("condition %d needs seed %d", condition, seed)
		if seed == 5000 {
			t.Errorf("no program needs condition %d", condition)
		}
	}
}

func needsCondition(t *testing.T, seed int, condition serial.Condition) bool {
	_, p, o := messagingProblem(t, seed)
	if proofcheck.OnlySafety(p.Datalog()) == (condition >= serial.LostMessages) {
		return false
	}
	o.waived = condition
	r, err := decideWith(t, p, o, portfolio.OnlySteps)
	if r == nil || r.Verdict != Proved {
		return false
	}
	o.waived = 0
	if strict, _ := decideWith(t, p, o, portfolio.OnlySteps); strict != nil && strict.Verdict == Proved {
		return false
	}
	if _, difference := disagreement(t, p, o, r, err); !strings.Contains(difference, "violated") {
		return false
	}
	if err := r.Certificate(p).Check(t.Context(), p); !isInvalid(err) {
		t.Errorf("seed %d: the check of a proof without condition %d returns %v", seed, condition, err)
	}
	return true
}
