package tolerance_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/internal/tolerance"
)

// sampleTable treats a spec as large. It also returns the rows whose breaks were announced.
func sampleTable(t *testing.T, text string) (table *tolerance.Result, announced []string) {
	t.Helper()
	p, found := dedalus.ParseString("p.ded", text)
	if p == nil {
		t.Fatal(found)
	}
	problem, err := decide.Open(p, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	answer, err := decide.Decide(t.Context(), *problem, decide.OnlyRuns(1))
	if err != nil {
		t.Fatal(err)
	}
	o := tolerance.After(*answer, tolerance.Options{RowTime: -1})
	o = tolerance.OnBreak(func(row *tolerance.Row) { announced = append(announced, row.Name) }, o)
	if table, err = tolerance.Analyze(t.Context(), p, problem.Options, o); err != nil {
		t.Fatal(err)
	}
	return table, announced
}

const volatileVote = `// molly: nodes=a
persistent voted;
stable persistent cast;
may ask("a", 1)@1..3;
may ask("a", 2)@4..;
voted(N)@next, cast(N, X)@next :- ask(N, X), notin voted(N);
`

func TestSampledRowsDoNotPass(t *testing.T) {
	tier.Slow(t, "samples a row for a second")
	table, announced := sampleTable(t, volatileVote+`never("twice") :- cast(N, 1), cast(N, 2);`)
	for name, want := range map[string]string{"own": "", "restarts": "breaks", "pauses": "is only sampled"} {
		if got := table.Unmet(table.Row(name)); got != want {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
	if !slices.Equal(announced, []string{"restarts"}) {
		t.Errorf("announced %q", announced)
	}
}

func TestSampledOwnModelBreaks(t *testing.T) {
	table, announced := sampleTable(t, volatileVote+`never("votes") :- cast(_, 2);`)
	if table.Word(table.Own()) != "unsafe" || slices.Index(announced, "own") != 0 {
		t.Errorf("own %s; announced %q", table.Describe(table.Own()), announced)
	}
}
