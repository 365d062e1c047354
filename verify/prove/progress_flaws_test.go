package prove

import (
	"path/filepath"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/portfolio"
)

// progressOf returns the progress properties of a spec with its failure model, or nil if it has none.
func progressOf(file string) (*datalog.Program, Options) {
	loaded, _ := dedalus.Loader{}.Load(file) // a part of other specs can lack their constants
	if loaded == nil {
		return nil, Options{}
	}
	var names []string
	for _, q := range loaded.Datalog().Invariants() {
		if q.Kind == datalog.PostProperty {
			names = append(names, q.Name)
		}
	}
	s, err := loaded.Setting(dedalus.Settings{EOT: new(1), EFF: new(0)})
	if err != nil || names == nil {
		return nil, Options{}
	}
	p, _ := loaded.Datalog().Select(names...)
	return p, Options{Spec: s.Spec, Nodes: s.Nodes, NoSearch: true, Eventually: true, Settle: true, MaxFacts: 100_000}
}

// withoutOneRule returns the programs that each lack one rule of the protocol that sends or stores a tuple.
func withoutOneRule(source *datalog.Program) (mutants []*datalog.Program, places []datalog.Position) {
	for i, r := range source.Rules {
		if r.Generated() || r.Timing == datalog.Deductive {
			continue
		}
		p := *source
		p.Rules = slices.Delete(slices.Clone(p.Rules), i, i+1)
		for k := range p.Rules {
			p.Rules[k].ID = k
		}
		mutants, places = append(mutants, &p), append(places, r.Pos)
	}
	return mutants, places
}

// Lemmas alone prove neither a recorded flaw of progress, nor a mutant of a spec that recovers, if a concrete run or
// the exact prover refutes it.
func TestLemmasProveNoFlawOfProgress(t *testing.T) {
	tier.Slow(t, "many specs and mutants")
	bundled, _ := filepath.Glob(bundledSpecs + "*/*.ded")
	recorded, _ := filepath.Glob("../../internal/dev/testdata/bugs/*.ded")
	counts := map[string]int{}
	proves := func(kind, name string, p *datalog.Program, o Options) bool {
		r, _ := decideRules(t, p, o, portfolio.OnlyLemmas, meter.Second/2)
		if r == nil {
			counts[kind+" undecided"]++
			return false
		}
		if r.Verdict != Proved {
			counts[kind+" "+string(r.Verdict)]++
			return false
		}
		switch evidence, by := contradiction(t, p, o, r, 0); {
		case evidence != "":
			t.Errorf("lemmas prove %s, but %s", name, evidence)
		case by == unchecked:
			counts[kind+" unchecked"]++
		default:
			counts[kind+" proved"]++
		}
		return true
	}
	for _, file := range volume.Every(8, append(bundled, recorded...)) {
		p, o := progressOf(file)
		if p == nil || !proves("specs", file, p, o) {
			continue
		}
		unguarded, guards := withoutOneGuard(p.WithoutFaults())
		lacking, rules := withoutOneRule(p.WithoutFaults())
		places := append(guards, rules...)
		for i, mutant := range append(unguarded, lacking...) {
			proves("mutants", "the mutant at "+places[i].Short(), mutant, o)
		}
	}
	t.Log(counts)
	if counts["specs counterexample"] == 0 || counts["mutants counterexample"] == 0 || counts["mutants proved"] == 0 {
		t.Errorf("got %v, want refuted specs, and both refuted and proved mutants", counts)
	}
}
