package prove

import (
	"errors"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/proof/search/sample"
	"molly/internal/proof/trusted/sentset"
)

const (
	bundledSpecs = "../../protocols/"
	bundledRaft  = bundledSpecs + "consensus/raft.ded"
	bundledVR    = bundledSpecs + "consensus/vr.ded"
	guardedPaxos = bundledSpecs + "consensus/multi-paxos.ded MaxBallot=5 MaxSlot=2"
)

// loadInstance loads a file, which may be followed by constants such as MaxTerm=2.
func loadInstance(t *testing.T, instance string) *dedalus.Program {
	words, loader := strings.Fields(instance), dedalus.Loader{Constants: map[string]string{}}
	for _, definition := range words[1:] {
		name, value, _ := strings.Cut(definition, "=")
		loader.Constants[name] = value
	}
	p, problems := loader.Load(words[0])
	if p == nil {
		t.Fatal(problems)
	}
	return p
}

// abstractVerdicts runs the search at each precision, on a program that violates never. It follows no lead, so
// only the abstract system and the check stand between the flaw and a proof.
func abstractVerdicts(t *testing.T, name string, p *datalog.Program, o Options, work meter.Work, counts map[string]int) {
	m, err := newModel(p, o)
	if err != nil {
		counts["refused"]++
		return
	}
	outcome := "violation"
	for _, l := range m.freeLevels(sentset.Untimed) {
		ctx, cancel := meter.WithLimit(t.Context(), work)
		x, err := newInduction(ctx, m, p, attempt{level: l, symmetry: sample.FromSamples})
		if err == nil {
			_, err = x.search.Prove(ctx)
		}
		cancel()
		switch {
		case err == nil:
			t.Errorf("%s is proved at the precision %d", name, l.precision)
		case x == nil:
			outcome = "refused"
		case !errors.As(err, new(*sample.Violation)):
			outcome = "undecided at some precision"
		}
	}
	counts[outcome]++
}

// refutedByARun reports whether guided runs find a violation of never that the ordinary evaluator confirms.
func refutedByARun(t *testing.T, p *datalog.Program, o Options, work meter.Work) bool {
	m, err := newModel(p, o)
	if err != nil || p.Never == datalog.NoRelation {
		return false
	}
	x := newWatcher(m, p, m.Source, nil)
	_, err = x.guide(t.Context(), target{program: p, shows: x.violatesNever, searching: work})
	return err == nil
}

func TestLemmasProveNoRecordedBug(t *testing.T) {
	tier.Slow(t, "many specs")
	counts := map[string]int{}
	files, _ := filepath.Glob("../../internal/dev/testdata/bugs/*_bug.ded")
	rewritten, _ := filepath.Glob("../../internal/dev/rewritten/testdata/rewritten/*_bug.ded")
	for _, file := range volume.Every(6, append(files, rewritten...)) {
		p := loadInstance(t, file)
		if o := optionsOfDirective(t, p); refutedByARun(t, p.Datalog(), o, meter.Second/2) {
			abstractVerdicts(t, file, p.Datalog(), o, meter.Second, counts)
		}
	}
	for _, flaw := range volume.Every(6, []string{
		guardedPaxos + " VolatilePromise=1",
		bundledVR + " EagerTransfer=1",
		bundledRaft + " CommitOldTerms=1 MaxTerm=4 MaxIndex=1",
		guardedPaxos + " AcceptWithoutPromise=1",
		guardedPaxos + " SkipRewrite=1 MaxBallot=6 MaxSlot=1",
	}) {
		p := loadInstance(t, flaw)
		abstractVerdicts(t, flaw, p.Datalog(), optionsOfDirective(t, p), 10*meter.Second, counts)
	}
	t.Log(counts)
	if counts["violation"] < volume.Of(2, 15) {
		t.Error("too few bugs are violations of the abstract system")
	}
}

// withoutOneGuard returns the programs that each lack one negation or inequality of the protocol.
func withoutOneGuard(source *datalog.Program) (mutants []*datalog.Program, places []datalog.Position) {
	observed := source.Observed()
	for i, r := range source.Rules {
		for k, l := range r.Body {
			guards := l.Kind == datalog.Negative || (l.Kind == datalog.Comparison && l.Op != datalog.Equal)
			if !guards || r.Generated() || (observed[r.Head.Relation] && r.Timing == datalog.Deductive) {
				continue
			}
			p := *source
			p.Rules = slices.Clone(p.Rules)
			p.Rules[i].Body = slices.Delete(slices.Clone(r.Body), k, k+1)
			mutants, places = append(mutants, &p), append(places, r.Pos)
		}
	}
	return mutants, places
}

func TestLemmasProveNoRefutedMutant(t *testing.T) {
	tier.Slow(t, "many mutants")
	instances := []string{bundledSpecs + "starter/paxos.ded"}
	if !volume.Reduced() {
		instances, _ = filepath.Glob(bundledSpecs + "*/*.ded")
		instances = slices.DeleteFunc(instances, func(file string) bool {
			alone, _ := dedalus.Loader{}.Load(file) // a part of other specs can lack their constants
			return alone == nil || strings.Contains(file, "consensus")
		})
		instances = append(instances, bundledVR, bundledRaft+" MaxTerm=3 MaxIndex=1", guardedPaxos+" MaxSlot=1")
	}
	counts := map[string]int{}
	for _, instance := range instances {
		p := loadInstance(t, instance)
		if _, err := p.Setting(dedalus.Settings{EOT: new(1), EFF: new(0)}); err != nil {
			continue // only other files include it
		}
		o := optionsOfDirective(t, p)
		o.MaxFacts = 100_000 // without its guard, a recursive rule may never end
		mutants, places := withoutOneGuard(p.Datalog().WithoutFaults())
		for i, mutant := range mutants {
			if refutedByARun(t, mutant, o, meter.Second/10) {
				abstractVerdicts(t, "the mutant at "+places[i].Short(), mutant, o, meter.Second/2, counts)
			}
		}
	}
	t.Log(counts)
	if counts["violation"] < volume.Of(2, 50) {
		t.Error("too few mutants are violations of the abstract system")
	}
}
