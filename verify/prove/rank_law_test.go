package prove

import (
	"cmp"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/pairs"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/proof/trusted/translate"
	"molly/internal/runs/random"
	"molly/internal/spec/obstacle"
	"molly/verify"
)

// No run contradicts a proof by ranks, or one under caps that end at EFF. The oracles are concrete runs and the
// bounded search, which share no code with either.

// countingFeatures are the pieces of source text that the decided programs must include.
var countingFeatures = []string{
	"transient", "within", "pre(", "never", "sometimes", "queue", " after ", " every ", "may ", "choose",
	"fault forgets", "part ", "ghost", "stable", "synced by", "now(", "@2", "count<", "voted", "T - 1", "U + 1)@next", "T + 2)@next",
	"crashes=1", "restarts", "crash-until", "delay", "fifo", "twice", "pauses", "faults=30", "lossy",
}

const programsForCountingFeatures = 250

func countFeatures(counts map[string]int, source string) {
	for _, feature := range countingFeatures {
		if strings.Contains(source, feature) {
			counts[feature]++
		}
	}
}

func wantFeatures(t *testing.T, programs int, counts map[string]int, more ...string) {
	for _, feature := range append(more, countingFeatures...) {
		if programs >= programsForCountingFeatures && counts[feature] == 0 {
			t.Errorf("no decided program has %q", feature)
		}
	}
}

// A generator returns a random problem with its source.
type generator func(t testing.TB, seed int) (string, *dedalus.Program, Options)

func countingProblem(t testing.TB, seed int) (string, *dedalus.Program, Options) {
	source := randprog.Counting(rand.New(rand.NewPCG(30, uint64(seed))))
	p := parse(t, source)
	o := optionsOfDirective(t, p)
	o.Settle = o.Spec.CrashUntil == 0
	return source, p, o
}

// underPairs replaces the failure model of each counting problem by the next of a list.
func underPairs(specs []failure.Spec) generator {
	return func(t testing.TB, seed int) (string, *dedalus.Program, Options) {
		source, p, o := countingProblem(t, seed)
		o.Spec = specs[seed*37%len(specs)] // a short test then has several networks too
		o.Settle = o.Spec.CrashUntil == 0
		return fmt.Sprintf("%s\n// under %v", source, o.Spec), p, o
	}
}

// randomRuns returns some judged runs. It omits those with an error.
func randomRuns(t testing.TB, source *datalog.Program, o verify.Options, seed, count int) (list []*verify.Judged) {
	o.Seed = uint64(seed)
	simulator, err := random.New(t.Context(), source, o, o.Spec.EOT)
	must(t, err)
	for i := range count + 2 {
		drawn, err := simulator.Next(t.Context())
		if err != nil {
			break
		}
		if i < 2 { // the first runs have few faults
			continue
		}
		p, err := source.WithScenario(o.Nodes, o.Spec, drawn.Faults)
		must(t, err)
		bounded := o
		bounded.Spec.Inputs = p.Choices()
		scenario, err := bounded.Spec.Inputs.FindAll(drawn.Faults)
		must(t, err)
		if judged, err := verify.Judge(t.Context(), p, bounded, scenario); err == nil {
			list = append(list, judged)
		}
	}
	return list
}

// decideByRanks runs only the search with ranks, beginning with some counter or else with one that grows.
// It returns nil if there is no verdict.
func decideByRanks(t testing.TB, p *datalog.Program, o Options, counter string, work meter.Work) *Result {
	ctx, cancel := meter.WithLimit(t.Context(), work)
	defer cancel()
	err := withModel(p, o, func(m *model) error {
		if c, known := translate.ParseColumn(m.Program, counter); known {
			return m.growing([]translate.Column{c}, obstacle.ManyValues.New())
		}
		return m.probeGrowth(ctx, work/4)
	})
	r := &Result{Verdict: Unknown, Options: o}
	err = r.searchRanks(ctx, p, err)
	if errors.As(err, new(*verify.InternalError)) {
		t.Errorf("ranks under %v: %v", o.Spec, err)
	}
	if r.Verdict == Unknown {
		return nil
	}
	return r
}

// refutation returns a run that a proof covers and that violates a property, or "". It also reports whether its
// checks have finished: all random runs, and the bounded search.
func refutation(t testing.TB, p *datalog.Program, o Options, recovery, seed int) (evidence string, finished bool) {
	const runs = 6
	finished = true
	for _, eff := range []int{9, 40} { // the gaps can be long by then
		judged := randomRuns(t, p, o.runOptions(eff+recovery, eff), seed, runs)
		finished = finished && len(judged) == runs
		for _, run := range judged {
			if violates(run) {
				return fmt.Sprintf("%v violates %v with EFF %d", run.Scenario, run.Violated, eff), true
			}
		}
	}
	const eff = 7
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/10)
	defer cancel()
	bounded := o.runOptions(eff+recovery, eff)
	bounded.NoMinimize = true
	v, _ := verify.Verify(ctx, p, bounded)
	if v != nil && v.Kind == verify.Counterexample {
		return fmt.Sprintf("%v is a counterexample under %v", v.Findings[0].Scenario, v.Spec), true
	}
	return "", finished && v != nil && v.Kind == verify.Certified
}

// checkRanks counts the results of ranks on some programs. It lowers each recovery time by slack.
func checkRanks(t *testing.T, generate generator, first, count, slack int, report func(string)) map[string]int {
	counts := map[string]int{}
	for seed := first; seed < first+count; seed++ {
		source, p, o := generate(t, seed)
		o.skipProbe = seed%4 != 0 // it takes longer than most of these proofs
		r := decideByRanks(t, p.Datalog(), o, "term/2", meter.Second/4)
		if r == nil {
			counts["undecided"]++
			continue
		}
		if r.Verdict == Counterexample {
			countFeatures(counts, source)
			counts["refuted"]++
			continue
		}
		evidence, finished := refutation(t, p.Datalog(), o, max(r.Recovery-slack, 0), seed)
		if evidence != "" {
			report(fmt.Sprintf("seed %d: ranks prove the recovery time %d, but %s\n%s", seed, r.Recovery, evidence, source))
		}
		if r.Invariant.States < 500 { // more take too long
			must(t, r.Certificate(p).Check(t.Context(), p))
			counts["checked"]++
		}
		if !finished {
			counts["unchecked"]++
			continue
		}
		countFeatures(counts, source)
		for name, holds := range map[string]bool{
			"proved": r.Vacuous() == nil, "vacuous": r.Vacuous() != nil, "upper bounds": r.UpperBounds(),
			"with a recovery time": r.Recovery > 0,
			"with old tuples":      r.Invariant.Ranks[0].Dead != nil, "with exact gaps": r.Invariant.Ranks[0].Gap > 1,
		} {
			if holds {
				counts[name]++
			}
		}
	}
	return counts
}

func TestLawNoRunContradictsRanks(t *testing.T) {
	count := cmp.Or(*programs, volume.Tiered(4, programsForCountingFeatures, 2000))
	counts := checkRanks(t, countingProblem, *firstSeed, count, 0, func(problem string) { t.Error(problem) })
	t.Log(count, "programs:", counts)
	if counts["proved"] < max(count/10, 1) {
		t.Errorf("ranks proved %d of %d programs, want at least a tenth", counts["proved"], count)
	}
	wantFeatures(t, count, counts, "with old tuples", "with exact gaps", "checked")
}

func TestLawNoRunContradictsRanksCanFail(t *testing.T) {
	tier.Slow(t, "several proofs")
	failures := 0
	checkRanks(t, countingProblem, 0, 16, 1, func(string) { failures++ })
	if failures == 0 {
		t.Error("the law accepts every recovery time although each is 1 too short")
	}
}

// Run alone under every pair of settings, ranks refuse or agree with the bounded search.
func TestLawRanksAgreeUnderEveryPairOfSettings(t *testing.T) {
	tier.Slow(t, "many failure models")
	patient := strings.Replace(attempts, "every 3", "every 7", 1)
	excused := strings.Replace(patient, `notin served("a");`, `notin served("a"), notin crash(_, _, _);`, 1)
	p := parse(t, "// molly: nodes=a,b\n"+excused+`never("stale") :- answer(C, K), attempt(C, J), K < J;`)
	counts := map[string]int{}
	for _, spec := range volume.Every(3, pairs.Specs(t)) {
		o := Options{Spec: spec, Nodes: []string{"a", "b"}, NoSearch: true, Settle: true, skipProbe: true}
		ranked := decideByRanks(t, p.Datalog(), o, "attempt/2", meter.Second/2)
		if ranked == nil {
			counts["refused"]++
			continue
		}
		counts[string(ranked.Verdict)]++
		if ranked.Verdict == Proved && refuter(t, p, o)(ranked.Recovery) {
			t.Errorf("under %v: the recovery time %d of ranks is false", spec, ranked.Recovery)
		}
		if w := ranked.Witness; w != nil && !violatedUnder(t, p, o.Nodes, w.Spec) {
			t.Errorf("under %v: the witness of ranks is false", spec)
		}
	}
	t.Log(counts)
	if counts["proved"] < 10 || counts["counterexample"] == 0 {
		t.Errorf("ranks have decided too few problems: %v", counts)
	}
}

// The same holds for random programs, and for caps that end at EFF.
func TestLawCountersUnderPairsOfSettings(t *testing.T) {
	tier.Slow(t, "many proofs")
	count, generate := cmp.Or(*programs, volume.Tiered(24, 48, 2000)), underPairs(pairs.Specs(t))
	fail := func(problem string) { t.Error(problem) }
	ranked := checkRanks(t, generate, *firstSeed, count, 0, fail)
	capped := checkCapsUntilEFF(t, generate, *firstSeed, count, 0, fail)
	t.Log(count, "programs; ranks:", ranked, "caps:", capped)
	if ranked["proved"] < count/20 || capped["proved"] < count/20 {
		t.Errorf("ranks proved %d and caps %d of %d programs, want at least a twentieth",
			ranked["proved"], capped["proved"], count)
	}
}

// highestTermBefore returns the largest value that a round before EFF holds or stores in term.
func highestTermBefore(run *eval.Run, eff int) (highest int64) {
	for time := 1; time <= eff; time++ {
		for _, args := range tuplesAt(run, "term", time) {
			highest = max(highest, args[1].Number())
		}
	}
	return highest
}

// checkCapsUntilEFF proves some programs under a cap, and looks for late violations among the runs that obey it
// before EFF. It lowers each recovery time by slack.
func checkCapsUntilEFF(t *testing.T, generate generator, first, count, slack int, report func(string)) map[string]int {
	counts := map[string]int{}
	for seed := first; seed < first+count; seed++ {
		source, p, o := generate(t, seed)
		o.Caps = Caps{"term": int64(2 + seed%2)}
		r, err := decideRules(t, p.Datalog(), o, portfolio.OnlyCircuit, meter.Second/8)
		if errors.As(err, new(*verify.InternalError)) {
			t.Errorf("seed %d: %v\n%s", seed, err, source)
		}
		if r == nil || r.Verdict != Proved || r.Recovery == 0 {
			continue
		}
		judged := counts["runs"]
		for eff := 1; eff <= 8; eff++ {
			for _, run := range randomRuns(t, p.Datalog(), o.runOptions(eff+r.Recovery-slack, eff), seed, 4) {
				if highestTermBefore(run.Run, eff) > o.Caps["term"] {
					continue
				}
				counts["runs"]++
				if highestTermBefore(run.Run, run.Run.EOT()) > o.Caps["term"] {
					counts["runs beyond the cap"]++
				}
				if slices.ContainsFunc(run.Violated, func(v verify.Violation) bool { return v.Relation != p.Datalog().Never }) {
					report(fmt.Sprintf("seed %d: the recovery time is %d under %v, but %v with EFF %d violates %v\n%s",
						seed, r.Recovery, o.Caps, run.Scenario, eff, run.Violated, source))
				}
			}
		}
		if counts["runs"] > judged { // otherwise no run has tested the proof
			counts["proved"]++
		}
		if r.Invariant.States < 500 {
			must(t, r.Certificate(p).Check(t.Context(), p))
		}
	}
	return counts
}

func TestLawCapsUntilEFF(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	count := cmp.Or(*programs, volume.Tiered(16, 100, 2000))
	counts := checkCapsUntilEFF(t, countingProblem, *firstSeed, count, 0, func(problem string) { t.Error(problem) })
	t.Log(count, "programs:", counts)
	if counts["proved"] < max(count/20, 1) || counts["runs beyond the cap"] == 0 {
		t.Errorf("%d programs gave %v, want a twentieth proved, and runs beyond their caps", count, counts)
	}
}

func TestLawCapsUntilEFFCanFail(t *testing.T) {
	tier.Slow(t, "several proofs")
	failures := 0
	checkCapsUntilEFF(t, countingProblem, 0, 24, 1, func(string) { failures++ })
	if failures == 0 {
		t.Error("the law accepts every recovery time although each is 1 too short")
	}
}

// Alone, neither method proves a recorded flaw. A cap can hide one of safety, so it gets only the progress properties.
func TestCountersProveNoRecordedFlaw(t *testing.T) {
	tier.Slow(t, "many specs")
	files, _ := filepath.Glob("../../internal/dev/testdata/bugs/*_bug.ded")
	twins, _ := filepath.Glob("testdata/counters/*_bug.ded")
	capped := 0
	for _, file := range append(volume.Every(4, files), twins...) {
		p, o := problem(t, file, "settle")
		o.NoSearch = true
		if r := decideByRanks(t, p.Datalog(), o, "", meter.Second); r != nil && r.Verdict == Proved {
			t.Errorf("ranks prove %s", file)
		}
		progress, o := progressOf(file)
		if progress == nil {
			continue
		}
		m, err := newModel(progress, o)
		if err != nil {
			continue
		}
		if name := m.missingCap(slices.Concat(translate.Cycles(m.Program)...)); name != "" {
			capped++
			o.Caps = Caps{name: 3}
			if r, _ := decideRules(t, progress, o, portfolio.OnlyCircuit, meter.Second); r != nil && r.Verdict == Proved {
				t.Errorf("the cap %v proves %s", o.Caps, file)
			}
		}
	}
	if capped < len(twins) {
		t.Errorf("%d specs had a counter to cap, want at least %d", capped, len(twins))
	}
}
