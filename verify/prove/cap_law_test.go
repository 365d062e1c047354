package prove

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
	"molly/internal/runs/random"
	"molly/verify"
)

// A cap excludes only the runs in which the named relation exceeds it. The law draws a run of a random
// program, caps the relations at the largest values of that run, and forbids the state that the run
// reaches. No search may then prove the program. The law reads only the relations of the source.

// drawCappedRun returns a random run of a program.
func drawCappedRun(t *testing.T, c randprog.CappedProgram, seed int) *eval.Run {
	const eot, eff = 9, 6
	source, o := problem(t, c.Source+`never("unreached") :- mark(_, 9);`, c.Settings)
	bounded := o.runOptions(eot, eff)
	bounded.Seed = uint64(seed)
	simulator, err := random.New(t.Context(), source.Datalog(), bounded, eot)
	must(t, err)
	var drawn random.Run
	for range 3 { // the first runs have few faults
		drawn, err = simulator.Next(t.Context())
		must(t, err)
	}
	p, err := source.Datalog().WithScenario(o.Nodes, bounded.Spec, drawn.Faults)
	must(t, err)
	bounded.Spec.Inputs = p.Choices()
	scenario, err := bounded.Spec.Inputs.FindAll(drawn.Faults)
	must(t, err)
	judged, err := verify.Judge(t.Context(), p, bounded, scenario)
	if err != nil {
		return nil // such as a part that changes under its header
	}
	return judged.Run
}

// tuplesAt returns the tuples of a source relation in one round of a run.
func tuplesAt(run *eval.Run, name string, time int) (list [][]datalog.Value) {
	id, _ := run.Program().Lookup(name)
	for _, f := range run.At(id, time) {
		list = append(list, run.Args(f))
	}
	return list
}

// lastNewState returns the last round in which a run has a state for the first time, and that state as
// the premises of a rule.
func lastNewState(run *eval.Run) (last int, premises string) {
	seen := map[string]bool{"": true}
	for time := 1; time <= run.EOT(); time++ {
		var state []string
		for _, name := range []string{"term", "mark"} {
			for _, args := range tuplesAt(run, name, time) {
				state = append(state, datalog.FormatTuple(name, args))
			}
		}
		if text := strings.Join(state, ", "); !seen[text] {
			seen[text] = true
			last, premises = time, text
		}
	}
	return last, premises
}

// tightCaps returns the largest values that a run holds or sends up to a round.
func tightCaps(run *eval.Run, last int) Caps {
	caps := Caps{}
	for time := 1; time <= last; time++ {
		for _, args := range tuplesAt(run, "term", time) {
			caps["term"] = max(caps["term"], args[1].Number())
		}
	}
	// A message counts as soon as its rule fires, but a run lists it only when it leaves a paused node.
	vote, sends := run.Program().Lookup("vote")
	if !sends || len(run.Scenario.Of(failure.Pause)) > 0 {
		return caps
	}
	caps["vote"] = 0
	for _, m := range run.Messages() {
		if m.Sent < last && run.Program().Delivered(m.Relation) == vote {
			caps["vote"] = max(caps["vote"], m.Args[1].Number())
		}
	}
	return caps
}

var cappedSearches = []struct {
	name   string
	engine portfolio.Selection
}{{"circuit", portfolio.OnlyCircuit}, {"interleaving", portfolio.OnlySteps}, {"lemmas", portfolio.OnlyLemmas}}

// cappedTally counts the programs for which a search has found the forbidden state, or has proved it
// unreachable.
type cappedTally struct {
	refuted, proved map[string]int // by search
	pairs           map[[2]string]bool
	decided         int
}

// checkCappedPrograms lowers the caps of each run by slack, and calls proved for each proof.
func checkCappedPrograms(t *testing.T, first, count int, slack int64, proved func(string)) cappedTally {
	tally := cappedTally{refuted: map[string]int{}, proved: map[string]int{}, pairs: map[[2]string]bool{}}
	for seed := first; seed < first+count; seed++ {
		c := randprog.Capped(seed)
		run := drawCappedRun(t, c, seed)
		if run == nil {
			continue
		}
		last, state := lastNewState(run)
		source := c.Source + `never("reached") :- ` + state + ";"
		p, o := problem(t, source, c.Settings)
		o.Caps = tightCaps(run, last)
		o.Caps["term"] -= slack
		decided := false
		for _, search := range cappedSearches {
			o.engines = search.engine
			switch verdictUnderCaps(t, p.Datalog(), o) {
			case Proved:
				tally.proved[search.name]++
				proved(fmt.Sprintf("seed %d: the %s proves the program under %s and the caps %v, "+
					"which the run %v obeys until it violates never at time %d:\n%s",
					seed, search.name, c.Settings, o.Caps, run.Scenario, last, source))
			case Counterexample:
				tally.refuted[search.name]++
				decided = true
			}
		}
		if decided {
			tally.add(c.Features)
		}
	}
	return tally
}

func (tally *cappedTally) add(features []string) {
	tally.decided++
	for i, first := range features {
		for _, second := range features[i+1:] {
			tally.pairs[[2]string{first, second}] = true
		}
	}
}

// missingPairs lists the pairs of variants that no decided program has combined.
func (tally *cappedTally) missingPairs() (missing [][2]string) {
	parts := randprog.CappedFeatures()
	for i, variants := range parts {
		for _, first := range variants {
			for _, second := range slices.Concat(parts[i+1:]...) {
				if pair := [2]string{first, second}; !tally.pairs[pair] {
					missing = append(missing, pair)
				}
			}
		}
	}
	return missing
}

// verdictUnderCaps runs only the searches. Prove also tries runs without the caps, which would hide most
// wrong proofs of such small programs.
func verdictUnderCaps(t *testing.T, p *datalog.Program, o Options) Verdict {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/10)
	defer cancel()
	r := &Result{Verdict: Unknown, Options: o}
	r.Options.withoutGoals = true
	err := r.race(ctx, p)
	gaveUp := errors.As(err, new(*UnsupportedError)) || context.Cause(ctx) != nil
	if err != nil && !gaveUp && !errors.As(err, new(*verify.ProgramError)) {
		t.Errorf("race under the caps %v: %v; want a verdict or a limit", o.Caps, err)
	}
	if r.Safety != nil {
		return Proved
	}
	return r.Verdict
}

func TestLawCaps(t *testing.T) {
	const programsForAllPairs = 2 * randprog.CappedBlock // at least one whole block, from any seed
	count := volume.Tiered(10, programsForAllPairs, cmp.Or(*programs, 2000))
	tally := checkCappedPrograms(t, *firstSeed, count, 0, func(problem string) { t.Error(problem) })
	t.Logf("%d of %d programs were decided; counterexamples by search: %v", tally.decided, count, tally.refuted)
	if tally.decided < count*2/3 {
		t.Errorf("%d of %d programs were decided, want at least two thirds", tally.decided, count)
	}
	if count < programsForAllPairs {
		return
	}
	for _, search := range cappedSearches {
		if tally.refuted[search.name] == 0 {
			t.Errorf("the %s found no counterexample in %d programs", search.name, count)
		}
	}
	if missing := tally.missingPairs(); missing != nil {
		t.Errorf("no decided program combines %q", missing)
	}
}

// A cap that is one too low does exclude the run, so the law must see proofs from every search.
func TestLawCapsCanFail(t *testing.T) {
	tally := checkCappedPrograms(t, 0, 16, 1, func(string) {})
	for _, search := range cappedSearches {
		if tally.proved[search.name] == 0 {
			t.Errorf("the %s proved no program under a cap that is too low; proofs: %v", search.name, tally.proved)
		}
	}
}
