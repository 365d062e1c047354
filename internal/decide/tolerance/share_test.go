package tolerance

import (
	"runtime"
	"slices"
	"strings"
	"testing"

	"molly/failure"
	"molly/internal/decide"
)

// fragile fails if a crashes, whatever the other nodes do.
const fragile = `// molly: eot=4 eff=1 nodes=a,b,c loss=no
	ping("b")@async :- now("a", _);
	never("silent", N) :- now(N, 3), N == "b", notin ping(N);`

func TestCheapRowsComeFirst(t *testing.T) {
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(1))
	var order []string
	started := func(_, _ int, running []string) { order = append(order, running...) }
	p, o := load(t, fragile)
	if _, err := Analyze(t.Context(), p, o, Options{RowTime: -1, Progress: started}); err != nil {
		t.Fatal(err)
	}
	for _, pair := range [][2]string{{"crashes=1", "crashes=2"}, {"crashes=2", "crashes=3"}, {"loss", "async"}} {
		if first := slices.Index(order, pair[0]); first < 0 || first > slices.Index(order, pair[1]) {
			t.Errorf("%s does not precede %s in %q", pair[0], pair[1], order)
		}
	}
}

// reopened returns the analysis of a table in which the safety of some rows is undecided again.
func reopened(t *testing.T, spec string, names ...string) *analysis {
	t.Helper()
	p, o := load(t, spec)
	a := &analysis{Result: analyze(t, spec), source: p, search: o}
	a.base = a.Own()
	for _, name := range names {
		row := a.Row(name)
		row.Verdict, row.Safety = Undecided, &Outcome{Verdict: Undecided, Spec: row.Spec}
	}
	return a
}

func TestABreakAppliesToEveryRowThatAdmitsIt(t *testing.T) {
	a := reopened(t, fragile, "crashes=1", "crashes=2")
	if !a.share(t.Context(), a.Rows) {
		t.Error("no row gets a break")
	}
	for name, want := range map[string]string{
		"crashes=1": "breaks safety with 1 fault", "crashes=3": "breaks safety, as in crashes=1",
		"crashes=2": "breaks safety, as in crashes=1",
	} {
		if got := a.Describe(a.Row(name)); got != want {
			t.Errorf("%s: %q, want %q", name, got, want)
		}
	}
}

// Neither of the rows for losses and for pauses includes the other, but both have the runs without faults.
func TestABreakAppliesToAnUnrelatedRow(t *testing.T) {
	const reckless = fragile + `may slip("b")@2; never("slipped") :- slip(_);`
	a := reopened(t, reckless, "pauses")
	loss := *a.Row("loss")
	rows := []Row{loss, *a.Row("pauses")}
	rows[0].SameAs = ""
	a.share(t.Context(), rows)
	if rows[1].Verdict != Breaks {
		t.Errorf("the row for pauses is %s, want a break", a.Describe(&rows[1]))
	}
}

func TestABreakNeedsARowThatAdmitsIt(t *testing.T) {
	const twoSenders = fragile + `ping("b")@async :- now("c", _);`
	a := reopened(t, twoSenders, "crashes=1")
	a.share(t.Context(), a.Rows)
	if one, two := a.Row("crashes=1"), a.Row("crashes=2"); one.Verdict == Breaks || two.Verdict != Breaks {
		t.Errorf("one crash %s, and two %s", a.Describe(one), a.Describe(two))
	}
}

func TestAProofAppliesToTheRowsWithinIt(t *testing.T) {
	const harmless = `// molly: eot=4 eff=1 nodes=a,b loss=no
		ping("b")@async :- boot(N), N == "a";
		never("early", N) :- ping(N), boot(N);`
	a := reopened(t, harmless, "crashes=1")
	a.share(t.Context(), a.Rows)
	if row := a.Row("crashes=1"); row.Verdict != Proved {
		t.Errorf("one crash is %s, although two are %s", a.Describe(row), a.Describe(a.Row("crashes=2")))
	}
}

func TestAnEmptyCombinationIsNotApplicable(t *testing.T) {
	a := reopened(t, fragile)
	a.list, a.pool = assumptions(a.Spec, a.Nodes), newPool(1, len(a.Rows), nil)
	for _, kind := range a.list {
		a.Row(kind.name).Verdict = Breaks
	}
	a.checkCombination(t.Context())
	if row := a.Row(CombinedRow); a.Own().Verdict != Proved || row.Verdict != NotApplicable {
		t.Errorf("own is %s, and the combination of nothing is %s", a.Describe(a.Own()), a.Describe(row))
	}
}

func TestRowsStartAgainIfTheOwnModelGetsABreak(t *testing.T) {
	spec := strings.Replace(fragile, "loss=no", "loss=no crashes=1", 1)
	a := reopened(t, spec, OwnRow)
	a.source, _ = load(t, spec)
	a.list, a.pool, a.classified = assumptions(a.Spec, a.Nodes), newPool(1, len(a.Rows), nil), true
	a.Row("pauses").Verdict = Undecided
	a.shareBeforeCombination(t.Context())
	if own, pauses := a.Own(), a.Row("pauses"); own.Verdict != Breaks || pauses.Verdict == Undecided {
		t.Errorf("own %s, and a pause is %s", a.Describe(own), a.Describe(pauses))
	}
}

// ordered needs its first message before its second. On a FIFO link, delaying the first delays both.
const ordered = `// molly: eot=4 eff=2 nodes=c,s loss=no delay=2 fifo=yes
	persistent session, done;
	start("c")@1;
	open("s")@async, second(C)@next :- start(C);
	update("s")@async :- second(_C);
	session(S) :- open(S);
	done(S)@next :- update(S), session(S);
	pre("done", "s") :- member("s", "s");
	post("done", "s") :- done("s");`

// twoRows returns an analysis with a certified FIFO row, and a row without FIFO order that has an outcome.
func twoRows(t *testing.T, other Outcome) *analysis {
	t.Helper()
	p, o := load(t, ordered)
	a := &analysis{Result: &Result{Program: p.Datalog(), Nodes: o.Nodes}, source: p, search: o}
	a.Result.Progress = []string{"done"}
	own := Row{Name: OwnRow, Spec: o.Spec, Nodes: o.Nodes, program: a.Program}
	unordered := own
	unordered.Name, unordered.Spec.FIFO = "delay", false
	other.Spec = unordered.Spec
	own.Verdict, own.Progress = Certified, &Outcome{Verdict: Certified, Spec: own.Spec}
	unordered.Verdict, unordered.Progress = other.Verdict, &other
	a.Rows = []Row{own, unordered}
	a.base = a.Own()
	return a
}

func TestASharedBreakMustOutlastALongerRun(t *testing.T) {
	a := twoRows(t, Outcome{Verdict: Breaks, Scenario: failure.NewScenario(failure.LateBy("c", "s", 1, 2))})
	run, err := replay(t.Context(), a.Program, a.search, a.Row("delay").Progress)
	if err != nil || run.Violated == nil {
		t.Fatalf("the break has no violation: %v", err)
	}
	a.Row("delay").Progress.Violated = run.Violated
	a.share(t.Context(), a.Rows)
	if own := a.Own(); own.Verdict != Certified {
		t.Errorf("the FIFO row %s, although its run recovers", a.Describe(own))
	}
}

func TestARowCannotPassBesideAViolationThatItAdmits(t *testing.T) {
	late := failure.NewScenario(failure.LateBy("c", "s", 1, 2))
	for _, c := range []struct {
		name     string
		seen     func(failure.Spec) Outcome
		maxFacts int
		want     Verdict
	}{
		{"an unresolved run that lasts", func(spec failure.Spec) Outcome {
			return Outcome{Verdict: Undecided, unresolved: &decide.Run{Spec: spec, Faults: late}}
		}, 0, Breaks},
		{"a break that is too large to follow", func(spec failure.Spec) Outcome {
			return Outcome{Verdict: Breaks, Spec: spec, Scenario: late}
		}, 20, Undecided},
		{"a break of a narrower row, with other faults", func(spec failure.Spec) Outcome {
			return Outcome{Verdict: Breaks, Spec: spec, Scenario: failure.NewScenario(failure.Omit("c", "s", 1))}
		}, 0, Undecided},
	} {
		a := twoRows(t, Outcome{Verdict: Certified})
		a.search.MaxFacts = c.maxFacts
		*a.Own().Progress = c.seen(a.Own().Spec)
		a.share(t.Context(), a.Rows)
		if row := a.Row("delay"); row.Verdict != c.want {
			t.Errorf("%s: the wider row is %s, want %s", c.name, a.Describe(row), c.want)
		}
	}
}

func TestAnUnresolvedSampleIsTestedInItsRow(t *testing.T) {
	a := twoRows(t, Outcome{Verdict: Certified})
	row := a.Row("delay")
	run := &decide.Run{Spec: row.Spec, Faults: failure.NewScenario(failure.LateBy("c", "s", 1, 2))}
	a.adoptSample(t.Context(), row, a.Result.Progress, row.Progress, &Outcome{Verdict: Undecided, unresolved: run})
	if row.Progress.Verdict != Breaks {
		t.Errorf("got %+v, want a break", row.Progress)
	}
}
