package laws

import (
	"flag"
	"runtime/debug"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/failure"
	"molly/internal/dev/causes"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/explain/story"
	"molly/verify"
	"molly/verify/coverage"
	"molly/verify/prove"
)

var (
	firstSeed = flag.Uint64("seed", 0, "the seed of the first random program")
	programs  = flag.Int("programs", 0, "the number of random programs; an expensive law takes a share of them")
)

func TestMain(m *testing.M) {
	debug.SetGCPercent(800) // the tests allocate a lot and retain little
	m.Run()
}

func TestLawMonotonic(t *testing.T) {
	testTiered(t, Monotonic(), mutant{monotonic(narrowing), "removes a counterexample"})
}

func TestLawCovered(t *testing.T) {
	testTiered(t, Covered(), mutant{exaggerate(func(s *failure.Spec) { s.Crashes++ }), "unreached limit on crashes"})
}

func TestLawStuttering(t *testing.T) {
	testTiered(t, Stuttering(), mutant{stuttering("pauses"), "a pause changes"}) // its programs read clocks
}

func TestLawCauses(t *testing.T) {
	testTiered(t, Causes(), mutant{lacking(story.Message), "missing message"})
}

func TestLawAsync(t *testing.T) {
	tier.Slow(t, "many random programs")
	AsyncKeepsCounterexamples().Test(t, *firstSeed, *programs)
}

func TestLawPast(t *testing.T) {
	tier.Slow(t, "many random programs")
	Past().Test(t, *firstSeed, *programs)
}

func TestLawBranches(t *testing.T) {
	tier.Slow(t, "many random programs")
	Branches().Test(t, *firstSeed, *programs)
}

func TestLawDiagnostics(t *testing.T) {
	tier.Slow(t, "many random programs")
	Diagnostics().Test(t, *firstSeed, *programs)
}

func TestLawNeeded(t *testing.T) {
	tier.Slow(t, "many searches per program")
	Needed().Test(t, *firstSeed, *programs)
}

func TestLawHints(t *testing.T) {
	tier.Slow(t, "many random programs")
	Hints().Test(t, *firstSeed, *programs)
}

func TestLawStrategies(t *testing.T) {
	tier.Slow(t, "many searches per program")
	Strategies().Test(t, *firstSeed, *programs)
}

func TestLawInputs(t *testing.T) {
	testTiered(t, Inputs(), mutant{inputs(func(failure.Fault) bool { return false }), "missing input"})
}

func TestLawTransients(t *testing.T) {
	tier.Slow(t, "many random programs")
	Transients().Test(t, *firstSeed, *programs)
}

func TestLawInterleaving(t *testing.T) {
	tier.Slow(t, "many searches per program")
	t.Run("reliable", func(t *testing.T) { Interleaving().Test(t, *firstSeed, *programs) })
	t.Run("lossy", func(t *testing.T) { LossyInterleaving().Test(t, *firstSeed, *programs) })
}

// Queues with parts under a fault limit are rare among the programs of the other tests.
func TestLawsOfQueuedParts(t *testing.T) {
	tier.Second(t, "repeats other laws")
	laws := map[string]Law{"monotonic": Monotonic(), "strategies": Strategies()}
	if !volume.Reduced() { // one table of such a program can take minutes
		laws["tolerance"] = Tolerance()
	}
	for name, law := range laws {
		if name != "tolerance" {
			law.share, law.sample = 1, 50
		}
		t.Run(name, func(t *testing.T) { law.Requiring("parts", "fault limit").Test(t, *firstSeed, *programs) })
	}
}

// narrowing claims to widen a failure model, but removes faults from it.
var narrowing = []faultKind{{name: "no faults", widen: func(s *failure.Spec) { s.EFF, s.Crashes, s.Restarts = 0, 0, 0 }}}

// exaggerate is [Covered] for a verdict that prints the limits of an edited failure model.
func exaggerate(edit func(*failure.Spec)) Law {
	return covered(func(s failure.Spec, _ []string) string {
		edit(&s)
		return s.Describe()
	})
}

// Each law must detect a mutant or a false statement.
func TestLawsCanFail(t *testing.T) {
	tier.Slow(t, "many random programs")
	replacing := []faultKind{{name: "async", widen: func(s *failure.Spec) { *s = s.WithAsync() }}}
	forge := func(message string) Law {
		return diagnostics(func(t *trial, _ files) dedalus.Diagnostics {
			at := datalog.Position{File: mainFile, Line: 2 + t.IntN(len(t.clauses))}
			return dedalus.Diagnostics{{Pos: at, Message: message}}
		})
	}
	spoil := func(text string) Law {
		return hints(func(t *trial, f files) dedalus.Diagnostics {
			list := lint(t, f)
			for i := range list {
				edit := dedalus.Edit{Pos: datalog.Position{File: mainFile, Line: 2, Column: 1}, Text: text}
				list[i].Fixes = []dedalus.Fix{{Edits: []dedalus.Edit{edit}}}
			}
			return list
		})
	}
	relabel := func(from, to coverage.Status) Law {
		return needed(func(m *coverage.Mutant) {
			if m.Status == from {
				m.Status = to
			} else {
				m.Status = coverage.Undecided
			}
		})
	}
	for _, c := range []mutant{
		{explained(func(e *causes.Explanation) { e.Chart.Items = nil }), "dropped message"},
		{explained(func(e *causes.Explanation) {
			for _, s := range e.Story.Steps {
				s.Time++
			}
		}), "false step"},
		{explained(func(e *causes.Explanation) { e.Cause.Rows = nil }), "insufficient"},
		{explained(func(e *causes.Explanation) {
			for _, s := range e.Story.Steps {
				if s.Kind == story.Message && e.Run.Spec.Pauses == 0 {
					s.Kind = story.Prepare // no pause holds it
				}
			}
		}), "false step"},
		{interleaving(reliability, func(r *prove.Result) { r.Verdict = prove.Proved }), "false proof"},
		{lacking(story.Message), "missing message"},
		{lacking(story.Message), "unsent message"},
		{lacking(story.Gain), "missing change"},
		{lacking(story.Gain), "false read"},
		{lacking(story.Fault), "missing fault"},
		{lacking(story.Refusal), "nonlocal line"},
		{slicing(story.Message), "sliced send"},
		{slicing(story.Gain), "sliced change"},
		{slicing(story.Fault), "sliced cause"},
		{slicing(story.Message), "uncounted step"},
		{explained(func(e *causes.Explanation) { e.Story.Lines = nil }), "dropped step"},
		{explained(func(e *causes.Explanation) {
			if e.Closure == nil {
				return
			}
			for _, m := range e.Closure.Slice {
				m.Steps = slices.DeleteFunc(m.Steps, (*story.Step).Travels)
			}
		}), "open closure"},
		{explained(func(e *causes.Explanation) { e.Chart.Items = nil }), "dropped state"},
		{explained(func(e *causes.Explanation) {
			for _, m := range e.Story.Moments {
				m.Received = nil
			}
		}), "missing receipt"},
		{explained(func(e *causes.Explanation) {
			for _, it := range e.Chart.Items {
				if it.Edge != nil {
					it.Edge.Route.Steps[len(it.Edge.Route.Steps)-1].To.Y = 0
				}
			}
		}), "false order"},
		{monotonic(narrowing), "removes a counterexample"},
		{monotonic(narrowing), "removes a scenario"},
		{monotonic(replacing), "async removes a scenario"},
		{exaggerate(func(s *failure.Spec) { s.Crashes++ }), "unreached limit on crashes"},
		{exaggerate(func(s *failure.Spec) { s.Pauses++ }), "unreached limit on pauses"},
		{exaggerate(func(s *failure.Spec) { s.Skew++ }), "unreached limit on skew"},
		{exaggerate(func(s *failure.Spec) { s.EFF++ }), "unreached limit on losses"},
		{stuttering("pauses"), "a pause changes"}, // these programs read clocks
		{forge("this rule never fires"), "never fires"},
		{forge("this rule has no effect"), "has no effect"},
		{forge("start1 is always empty"), "always empty"},
		{forge(`node "b" neither sends nor receives`), "silent node"},
		{relabel(coverage.ChangesState, coverage.Violates), "needed by"},
		{relabel(coverage.ChangesState, coverage.Equivalent), "equivalent"},
		{strategies(func(v *verify.Verdict) { v.Vacuous = !v.Vacuous }), "strategies disagree"},
		{inputs(func(f failure.Fault) bool { return f.Time != 2 }), "missing input"},
		{transients(1), "wrong overdue tuples"},
		{transients(-1), "wrong verdict"},
		{spoil("("), "causes the error"},
		{spoil(" "), "does not remove it"},
	} {
		t.Run(c.kind, func(t *testing.T) {
			if !c.law.Rejects(t.Context(), c.kind) {
				t.Error("the law holds")
			}
		})
	}
}

func TestShrinkKeepsOnlyTheCause(t *testing.T) {
	law := Law{check: func(t *trial) {
		if t.spec.Pauses > 0 && strings.Contains(t.files().String(), "choose<") {
			t.fail("planted", "")
		}
	}}
	for seed := uint64(0); ; seed++ {
		if trial := law.trySeed(t.Context(), seed); trial.violations != nil {
			p, _ := law.shrink(t.Context(), trial.program, seed, trial.violations[0])
			if len(p.clauses) != 1 || len(p.clauses[0].premises) != 1 || p.spec != (failure.Spec{Pauses: 1}) {
				t.Errorf("seed %d shrinks to\n%v", seed, p.files())
			}
			return
		}
	}
}

func TestGapsAreReported(t *testing.T) {
	law := Law{decides: 0.5, evidence: []string{"rare"}}
	total := newTally()
	total.add(&trial{program: &program{}}, 0)
	gaps := strings.Join(law.gaps(total), "\n")
	for _, want := range []string{"only 0 of 1", `case "rare"`, "both ghosts and pauses"} {
		if !strings.Contains(gaps, want) {
			t.Errorf("no gap mentions %q", want)
		}
	}
}

// A range fact that ends during a pause must not remove the persistent tuples derived from it.
func TestRangeFactEndsInPause(t *testing.T) {
	program, found := dedalus.ParseString("range.ded", `// molly: nodes=a eot=6 eff=6 pauses=1
		persistent log;
		start("a", 1)@2..3;
		log(N, V) :- start(N, V);`)
	if program == nil {
		t.Fatal(found.Errors())
	}
	spec := must(program.Setting(dedalus.Settings{})).Spec
	p := must(program.Datalog().WithChoices(t.Context(), []string{"a"}, spec))
	run := must(naive.Run(p, []string{"a"}, spec, failure.NewScenario(failure.PauseOf("a", 2, 6))))
	log, _ := p.Lookup("log")
	for time := 2; time <= spec.EOT; time++ {
		if !run.Holds(log, time, []datalog.Value{datalog.String("a"), datalog.Int(1)}) {
			t.Errorf("log is empty at time %d", time)
		}
	}
}

// lacking is [Causes] for causes that lack the steps of a kind.
func lacking(kind story.Kind) Law {
	return explained(func(e *causes.Explanation) {
		for _, m := range e.Story.Moments {
			m.Steps = slices.DeleteFunc(slices.Clone(m.Steps), func(s *story.Step) bool { return s.Kind == kind })
		}
	})
}

// slicing is the law of causes for slices without the steps of a kind.
func slicing(kind story.Kind) Law {
	return explained(func(e *causes.Explanation) {
		for i, m := range e.Sliced.Slice {
			part := *m
			part.Steps = slices.DeleteFunc(slices.Clone(m.Steps), func(s *story.Step) bool { return s.Kind == kind })
			e.Sliced.Slice = slices.Replace(slices.Clone(e.Sliced.Slice), i, i+1, &part)
		}
	})
}
