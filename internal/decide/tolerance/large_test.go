package tolerance_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/decide"
	"molly/internal/decide/tolerance"
	"molly/internal/dev/tier"
	"molly/verify/prove"
)

// sampleTable treats a spec as large. It also returns the rows whose breaks were announced.
func sampleTable(t *testing.T, text string) (table *tolerance.Result, announced []string) {
	t.Helper()
	return sampleTableWith(t, text, nil)
}

func sampleTableWith(t *testing.T, text string, stored *decide.Stored) (table *tolerance.Result, announced []string) {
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
	o := tolerance.After(*answer, tolerance.WithProof(stored, tolerance.Options{RowTime: -1}))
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

// The acknowledgments come early, so a late crash breaks progress only after many losses.
const earlyQuorum = `// molly: nodes=a,b,c,d crashable=b,c,d
role peer = "b", "c", "d";
persistent acked;
waits("a")@1..;
ack("a", P)@async :- peer(P);
acked(N, P)@next :- ack(N, P);
pre("quorum", N) :- waits(N);
post("quorum", N) :- waits(N), count<P : acked(N, P)> >= 2;
`

func TestSampledBreaksHaveOnlyTheirCrashes(t *testing.T) {
	tier.Slow(t, "samples each row for a second")
	table, _ := sampleTable(t, earlyQuorum)
	for _, name := range []string{"crashes=2", "crashes=3"} {
		row := table.Row(name)
		if row.Verdict != tolerance.Breaks {
			t.Fatalf("%s: %s", name, table.Describe(row))
		}
		if sc := row.Decisive().Scenario; sc.Size() != 2 || len(sc.Crashes()) != 2 {
			t.Errorf("%s: got %v, want two crashes", name, sc)
		}
	}
}

// The certificate of a large spec proves the rows that it covers, and no others.
func TestCertificateProvesSampledRows(t *testing.T) {
	tier.Slow(t, "samples a row for a second")
	const safe = volatileVote + `never("twice") :- cast(N, 1), cast(N, 2);`
	for claim, want := range map[string]bool{"": true, `sometimes("both") :- cast(N, 1), cast(N, 2);`: false} {
		p, _ := dedalus.ParseString("p.ded", safe+claim)
		o := prove.Options{Spec: failure.Spec{EOT: 1, Pauses: 1}, Nodes: []string{"a"}}
		proof, err := prove.Prove(t.Context(), p.Datalog(), o)
		if err != nil {
			t.Fatal(err)
		}
		table, _ := sampleTableWith(t, safe+claim, &decide.Stored{Proof: proof.Certificate(p)})
		if passes := table.Unmet(table.Row("pauses")) == ""; passes != want {
			t.Errorf("with the claim %q, pauses passes: %t", claim, passes)
		}
		if got := table.Unmet(table.Row("restarts")); got != "breaks" {
			t.Errorf("restarts: got %q", got)
		}
	}
}
