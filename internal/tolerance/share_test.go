package tolerance

import (
	"runtime"
	"slices"
	"strings"
	"testing"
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
	_, o := load(t, spec)
	a := &analysis{Result: analyze(t, spec), search: o}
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
