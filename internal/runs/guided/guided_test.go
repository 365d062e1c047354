package guided_test

import (
	"context"
	"reflect"
	"slices"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/flaws"
	"molly/internal/dev/volume"
	"molly/internal/runs/guided"
	"molly/internal/runs/rounds"
	"molly/verify"
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

type problem struct {
	Program *datalog.Program
	verify.Options
}

// load returns the problem of a flaw, with open bounds of up to 96 rounds.
func load(t testing.TB, f flaws.Flaw) problem {
	t.Helper()
	return open(f.Load(t))
}

func open(source *dedalus.Program, settings dedalus.Settings) problem {
	settings.EOT, settings.EFF = new(1), new(0)
	s := must(source.UnlistedSetting(settings))
	s.Spec.EOT, s.Spec.EFF = 96, 96
	return problem{source.Datalog(), verify.Options{Spec: s.Spec, Nodes: s.Nodes}}
}

// replay runs some faults on the ordinary evaluator.
func replay(ctx context.Context, source *datalog.Program, o verify.Options, faults failure.Scenario) (*verify.Judged, error) {
	p, err := source.WithScenario(o.Nodes, o.Spec, faults)
	if err != nil {
		return nil, err
	}
	o.Spec.Inputs = p.Choices()
	if faults, err = o.Spec.Inputs.FindAll(faults); err != nil {
		return nil, err
	}
	return verify.Judge(ctx, p, o, faults)
}

func named(t *testing.T, name string) flaws.Flaw {
	list := flaws.Read(t, "testdata")
	return list[slices.IndexFunc(list, func(f flaws.Flaw) bool { return f.Name == name })]
}

func newSearch(p problem) *guided.Search {
	return must(guided.New(p.Program, guided.Options{Options: p.Options, OpenEOT: true, OpenEFF: true}))
}

func limited(t testing.TB, work meter.Work) context.Context {
	ctx, cancel := meter.WithLimit(t.Context(), work)
	t.Cleanup(cancel)
	return ctx
}

// confirm runs a finding on the ordinary evaluator.
func confirm(t *testing.T, p problem, f *guided.Finding) *verify.Judged {
	t.Helper()
	if f == nil {
		t.Fatal("no finding")
	}
	p.Spec.EOT, p.Spec.EFF = f.EOT, f.EFF
	run := must(replay(t.Context(), p.Program, p.Options, f.Faults))
	if run.Violated == nil {
		t.Fatalf("%+v violates nothing", f)
	}
	return run
}

func scripted(p problem, rounds int, words ...string) *guided.Finding {
	f := &guided.Finding{EOT: rounds, EFF: rounds}
	for _, word := range words {
		f.Faults = append(f.Faults, must(failure.ParseFault(word, p.Nodes)))
	}
	return f
}

func parse(t *testing.T, spec string) problem {
	t.Helper()
	source, problems := dedalus.ParseString("test.ded", spec)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	return open(source, dedalus.Settings{})
}

func TestEngineReplaysEveryWitness(t *testing.T) {
	for _, f := range volume.Sample(5, flaws.Read(t, "testdata")) {
		p := load(t, f)
		run := confirm(t, p, scripted(p, f.Rounds, f.Faults...))
		run.Violated = slices.DeleteFunc(run.Violated, func(v verify.Violation) bool { return v.Relation != p.Program.Never })
		first := slices.MinFunc(run.Violated, func(a, b verify.Violation) int { return a.Time - b.Time })
		e := must(rounds.New(p.Program, p.Nodes, p.Spec, p.Program.Never))
		state, script := e.Start(), rounds.NewScript(e, run.Scenario)
		for state.Time < f.Rounds && !state.Unsafe {
			if err := e.Advance(state, script); err != nil {
				t.Fatal(err)
			}
		}
		if !state.Unsafe || state.Time != first.Time {
			t.Errorf("%s: unsafe is %v at time %d, want a violation at %d", f.Name, state.Unsafe, state.Time, first.Time)
		}
	}
}

func TestFindsAndShortensADeepBug(t *testing.T) {
	f := named(t, "multipaxos-1")
	p := load(t, f)
	search := newSearch(p)
	found := search.Next(limited(t, 8*meter.Second))
	confirm(t, p, found)
	if again := newSearch(p).Next(limited(t, 8*meter.Second)); !reflect.DeepEqual(found, again) {
		t.Errorf("the same seed gives %v and %v", found, again)
	}
	work := meter.Second / meter.Work(volume.Tiered(4, 1, 1))
	short := search.Shrink(limited(t, work), *found, nil)
	confirm(t, p, &short)
	if 2*short.EOT > 3*f.Rounds || 2*len(short.Faults) > 3*len(f.Faults) {
		t.Errorf("Shrink = %+v, want at most 1.5 times the known %d rounds and %d faults",
			short, f.Rounds, len(f.Faults))
	}
}

func TestSearchEndsWithItsWork(t *testing.T) {
	const limit = meter.Second / 10
	var work meter.Work
	search := newSearch(load(t, flaws.Flaw{File: "testdata/raft.ded"}))
	found := search.Next(meter.Counting(limited(t, limit), &work))
	if found != nil || search.Runs == 0 || work > limit*11/10 {
		t.Errorf("got %v after %d runs and the work %d", found, search.Runs, work)
	}
}

// Each loss lengthens the backoff, so the deadline is missed only after several.
func TestFindsAMissedDeadline(t *testing.T) {
	const spec = `// molly: nodes=c,s
		persistent done, backoff(N, D) key(N) default 1;
		waits("c") :- member("c", "c"), notin done("c");
		ask("s")@async, backoff(C, E)@next :- waits(C), backoff(C, D), (D < 8, E == D + 1 or D == 8, E == D) after D every D;
		done("c")@async :- ask("s");
		transient waits within `
	tight := parse(t, spec+"8;")
	confirm(t, tight, newSearch(tight).Next(limited(t, meter.Second)))
	if found := newSearch(parse(t, spec+"14;")).Next(limited(t, meter.Second/10)); found != nil {
		t.Errorf("a deadline that is always met has the finding %+v", found)
	}
}

// Each proposer chooses among 2,500 pairs, which a step must not compare with each other.
func TestFindsABugBehindAWideChoice(t *testing.T) {
	p := load(t, flaws.Flaw{File: "../../decide/testdata/ppaxos_bug.ded"})
	confirm(t, p, newSearch(p).Next(limited(t, 2*meter.Second)))
}
