package target

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"molly"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/front/debug"
	"molly/internal/output/text"
	"molly/node"
	"molly/node/session"
	"molly/provenance"
)

func TestParseRun(t *testing.T) {
	for _, about := range []string{
		`under ⟨5,0,0⟩: {}`,
		`under ⟨6,6,1; restarts 1⟩: {timeout("s1")@1, O(s3,s2,4), s1 chooses timeout_now("s2", 1)@4}`,
		`under ⟨5,5,0; async⟩: {X(m("b", 1) from a,1), A(m("b", 1) from a,4)}`,
		`under ⟨6,5,0; async reliable, fifo⟩: {H(put("b", 1) from a,1,1)}`,
		`under ⟨4,4,0; no loss, pauses any, pausable a⟩: {P(a,1+,2)}`,
		`under ⟨7,3,2; async, omissions, delay 2, twice, faults ≤ 3, lossy a->b,b->a, crashable a,b, crash-until 4, skew 1⟩: {C(a,2)}`,
	} {
		if _, _, ok := parseRun(about); !ok {
			t.Errorf("%s is rejected", about)
		}
	}
	for _, about := range []string{
		"", "found by molly explore", `under ⟨5,0,0; storms⟩: {}`, `under ⟨5,2,0⟩: {O(a,b)}`,
		`under ⟨5,2,0⟩: {O(a,b,1)}: minimized from 9 to 4 events`,
	} {
		if _, _, ok := parseRun(about); ok {
			t.Errorf("%s is accepted", about)
		}
	}
}

// opened is the first counterexample of a spec, in a session of the debugger.
type opened struct {
	*molly.Question
	scenario failure.Scenario
	session  *session.Session
	why      debug.Explainer
}

func openCounterexample(t *testing.T, file string) opened {
	t.Helper()
	p, err := molly.Load(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Choose(t.Context(), molly.Options{}, molly.ChooseOptions{})
	if err != nil {
		t.Fatal(err)
	}
	verdict, err := q.Verify(t.Context(), molly.Search{})
	if err != nil || len(verdict.Findings) == 0 {
		t.Fatalf("%s has no counterexample: %v", file, err)
	}
	sc := verdict.Findings[0].Scenario
	recorded, target, err := Record(t.Context(), q, sc)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(target.Close)
	x := session.NewEmpty(target.System)
	t.Cleanup(x.Close)
	if err := x.Open(recorded); err != nil {
		t.Fatal(err)
	}
	return opened{q, sc, x, target.ExplainRun(t.Context(), recorded.About)}
}

func (o opened) ask(t *testing.T, tuple string) string {
	t.Helper()
	var answer strings.Builder
	if err := o.why(o.session.World, tuple, &answer); err != nil {
		t.Fatalf("%s: %v", tuple, err)
	}
	return answer.String()
}

// explained returns what molly explain prints for a tuple.
func (o opened) explained(t *testing.T, tuple string) string {
	t.Helper()
	goal, err := o.Goal(tuple)
	if err != nil {
		t.Fatal(err)
	}
	graph, err := o.Explain(t.Context(), o.scenario, goal)
	if err != nil {
		t.Fatal(err)
	}
	var answer strings.Builder
	if err := text.Explanation(&answer, o.Subject(), graph, nil, false, provenance.TextOptions{Depth: whyDepth}); err != nil {
		t.Fatal(err)
	}
	return answer.String()
}

// tuples lists each tuple of the source's relations that holds with or without the faults, at every time.
func (o opened) tuples(t *testing.T) (list []string) {
	t.Helper()
	p := o.Datalog()
	for _, sc := range []failure.Scenario{o.scenario, nil} {
		x, err := o.Run(t.Context(), sc)
		if err != nil {
			t.Fatal(err)
		}
		for id := range x.Run.Facts() {
			f := x.Run.Fact(eval.FactID(id))
			for f.Time = 1; f.Time <= o.Spec.EOT && p.Relations[f.Relation].For == ""; f.Time++ {
				list = append(list, datalog.FormatTuple(p.Relations[f.Relation].Name, f.Args)+"@"+datalog.Int(int64(f.Time)).String())
			}
		}
	}
	slices.Sort(list)
	return slices.Compact(list)
}

var lastNote = regexp.MustCompile(`(?m)^Showing .*\n`)

// For every tuple of a run, Why prints the explanation of molly explain, and therefore names the same faults.
func TestWhyNamesTheFaultsOfExplain(t *testing.T) {
	for _, file := range []string{"replication/kafka-0.8", "delivery/retry", "testdata/late_input.ded"} {
		o := openCounterexample(t, file)
		tuples, blaming := o.tuples(t), 0
		for _, tuple := range tuples {
			got, want := lastNote.ReplaceAllString(o.ask(t, tuple), ""), lastNote.ReplaceAllString(o.explained(t, tuple), "")
			if got != want {
				t.Fatalf("%s: for %s, Why prints\n%s\nbut explain prints\n%s", file, tuple, got, want)
			}
			if strings.Contains(got, "✗") {
				blaming++
			}
		}
		if blaming == 0 {
			t.Errorf("%s: no answer names a fault", file)
		}
		t.Logf("%s: %d tuples, of which %d have an answer with a fault", file, len(tuples), blaming)
	}
}

// Why never reports the steps of the run that the execution has not taken.
func TestWhyOutsideTheRun(t *testing.T) {
	o := openCounterexample(t, "replication/kafka-0.8")
	path := o.session.Current.Path()
	if err := o.session.Travel(path[len(path)/2]); err != nil {
		t.Fatal(err)
	}
	const past = `heartbeat("z", "b")@2`
	if got, want := o.ask(t, past), o.explained(t, past); got != want {
		t.Errorf("after going back, Why prints\n%s\nbut explain prints\n%s", got, want)
	}
	if got := o.ask(t, `acked("u", "x")@6`); !strings.Contains(got, "u took no step at time 6") {
		t.Errorf("a later tuple has the answer\n%s", got)
	}
	if _, err := o.session.Do(node.Action{Kind: node.Crash, Node: 1}); err != nil {
		t.Fatal(err)
	}
	if got := o.ask(t, past); !strings.HasPrefix(got, localNotice) {
		t.Errorf("another branch has the answer\n%s", got)
	}
}
