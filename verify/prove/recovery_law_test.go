package prove

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/translate"
	"molly/internal/runs/random"
	"molly/verify"
)

// If lemmas prove progress, no covered run stays stuck after its faults stop. Neither the exact prover nor the
// concrete runs with which the law checks that share any code with package limit.

// recoveryFeatures are the pieces of source text that the proved programs must include.
var recoveryFeatures = []string{
	"transient", "pre(", "queue", " after ", " every ", "after K", "may ", "choose", "fault ", "part ", "epoch", "stable",
	"crashes=1", "restarts", "crash-until", "delay", "fifo", "twice", "pauses", "async=yes", "async=reliable",
}

const epochCap = 2

func recoveringProblem(t testing.TB, seed int) (string, *dedalus.Program, Options) {
	source := randprog.Recovering(rand.New(rand.NewPCG(22, uint64(seed))))
	p := parse(t, source)
	o := optionsOfDirective(t, p)
	o.Eventually, o.Settle = true, o.Spec.CrashUntil == 0
	if strings.Contains(source, "epoch") {
		o.Caps = Caps{"epoch": epochCap}
	}
	return source, p, o
}

// stuckRun returns a long random run that stays within the cap, and has not recovered, or nil. It also reports
// whether it has finished: a limit or an error ends it without a result.
func stuckRun(t testing.TB, p *datalog.Program, o Options, seed int) (_ *verify.Judged, finished bool) {
	const runs, eot, eff = 12, 90, 8
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/4)
	defer cancel()
	bounded := o.runOptions(eot, eff)
	bounded.Seed = uint64(seed)
	simulator, err := random.New(ctx, p, bounded, []int{eff, eot}[seed%2]) // inputs stop, or go on
	must(t, err)
	for range runs {
		drawn, err := simulator.Next(ctx)
		if err != nil {
			return nil, false
		}
		if !drawn.Fails {
			continue
		}
		runner := &model{Options: o, Model: &translate.Model{Source: p}}
		x := &replay{watcher: &watcher{model: runner}, shows: violates}
		if x.start(t.Context(), bounded.Spec, drawn.Faults) != nil {
			return nil, false
		}
		if o.Caps == nil || withinEpochCap(x.run.Run) {
			return x.run, true
		}
	}
	return nil, true
}

func withinEpochCap(run *eval.Run) bool {
	for time := 1; time <= run.EOT(); time++ {
		if slices.ContainsFunc(tuplesAt(run, "epoch", time), func(t []datalog.Value) bool { return t[1].Number() > epochCap }) {
			return false
		}
	}
	return true
}

// An oracle is the strongest check of a proof that has finished.
type oracle int

const (
	unchecked oracle = iota
	byRuns
	byCircuit
)

// contradiction returns evidence against a proof of progress, or "".
func contradiction(t testing.TB, p *datalog.Program, o Options, r *Result, seed int) (evidence string, by oracle) {
	run, finished := stuckRun(t, p, o, seed)
	if finished {
		by = byRuns
	}
	if run != nil {
		return fmt.Sprintf("the run %v does not recover", run.Scenario), by
	}
	if o.Caps != nil {
		return "", by
	}
	circuit, err := decideRules(t, p, o, portfolio.OnlyCircuit, meter.Second/4)
	if circuit == nil {
		return "", by
	}
	return differenceFrom(circuit, err, r, conclusions(r, nil)), byCircuit
}

// checkRecovery counts the results of lemmas on some programs. The oracles get the options that covered returns.
func checkRecovery(t *testing.T, first, count int, covered func(Options) Options, report func(string)) map[string]int {
	counts := map[string]int{}
	for seed := first; seed < first+count; seed++ {
		source, p, o := recoveringProblem(t, seed)
		r, err := decideWith(t, p, o, portfolio.OnlyLemmas)
		switch {
		case errors.As(err, new(*verify.InternalError)):
			t.Errorf("seed %d: %v\n%s", seed, err, source)
		case r == nil || err != nil:
			counts["undecided"]++
		case r.Verdict == Counterexample:
			counts["refuted"]++
			if other, _ := decideWith(t, p, o, portfolio.OnlyCircuit); other != nil && other.Verdict == Proved && o.Caps == nil {
				t.Errorf("seed %d: the circuit proves a program that %v refutes:\n%s", seed, r.Witness.Scenario, source)
			}
		default:
			evidence, by := contradiction(t, p.Datalog(), covered(o), r, seed)
			if evidence != "" {
				report(fmt.Sprintf("seed %d: lemmas prove progress, but %s\n%s", seed, evidence, source))
			}
			must(t, r.Certificate(p).Check(t.Context(), p))
			countProof(counts, source, r, by)
		}
	}
	return counts
}

func countProof(counts map[string]int, source string, r *Result, by oracle) {
	if r.Vacuous() != nil {
		counts["vacuous"]++
		return
	}
	if by == unchecked {
		counts["unchecked"]++
		return
	}
	counts["proved"]++
	if by == byCircuit {
		counts["confirmed by the circuit"]++
	}
	if r.Invariant.Abstraction.Progress.Window > 1 {
		counts["with a window"]++
	}
	for _, feature := range recoveryFeatures {
		if strings.Contains(source, feature) {
			counts[feature]++
		}
	}
}

func TestLawRecoveryIsReal(t *testing.T) {
	const programsForAllFeatures = 300
	count := cmp.Or(*programs, volume.Tiered(8, programsForAllFeatures, 2000))
	same := func(o Options) Options { return o }
	counts := checkRecovery(t, *firstSeed, count, same, func(problem string) { t.Error(problem) })
	t.Log(count, "programs:", counts)
	if counts["proved"] < max(count/10, 1) {
		t.Errorf("an oracle has checked the proofs of %d of %d programs, want at least a tenth", counts["proved"], count)
	}
	for _, feature := range append(recoveryFeatures, "with a window") {
		if count >= programsForAllFeatures && counts[feature] == 0 {
			t.Errorf("no proved program has %q", feature)
		}
	}
}

func withAnotherCrash(o Options) Options {
	o.Spec.Crashes, o.Spec.Crashable = o.Spec.Crashes+1, ""
	return o
}

// A proof does not cover a further crash, so the law must reject some under that claim.
func TestLawRecoveryCanFail(t *testing.T) {
	failures := 0
	checkRecovery(t, 0, 8, withAnotherCrash, func(string) { failures++ })
	if failures == 0 {
		t.Error("the law accepts all proofs for a failure model that they do not cover")
	}
}
