package eval_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// compactLines formats all that a compact run promises.
func compactLines(r *eval.Run) (out []string) {
	p, violated := r.Program(), map[string]bool{}
	for id := range datalog.RelID(len(p.Relations)) {
		for time := 1; time <= r.EOT(); time++ {
			for _, f := range r.At(id, time) {
				tuple := datalog.FormatTuple(p.Relations[id].Name, r.Args(f))
				found, _ := r.Find(id, time, r.Args(f))
				line := fmt.Sprint(tuple, "@", time, found == f)
				if time == r.EOT() {
					line += p.FormatFact(r.Fact(f))
				}
				if id == p.Never && !violated[tuple] {
					violated[tuple] = true
					line += fmt.Sprint(r.Time(f), r.Unabridged(f))
				}
				out = append(out, line)
			}
			added, gone := r.Changes(id, time)
			out = append(out, fmt.Sprint("changes ", id, time, added, gone))
		}
	}
	for _, o := range r.Overflows() {
		out = append(out, fmt.Sprint("overflow ", o))
	}
	slices.Sort(out)
	return append(out, fmt.Sprint(r.Messages()), fmt.Sprint(r.Misdirected()))
}

// historyDiffers compares the history of each relation with its tuples at each time.
func historyDiffers(r *eval.Run, times []int) string {
	for id := range datalog.RelID(len(r.Program().Relations)) {
		want := map[string][]int{}
		for _, time := range times {
			for _, f := range r.At(id, time) {
				key := datalog.FormatArgs(r.Args(f))
				want[key] = append(want[key], time)
			}
		}
		got := r.History(id, times...)
		wrong := func(h eval.History) bool { return !slices.Equal(h.Times, want[datalog.FormatArgs(h.Tuple)]) }
		if len(got) != len(want) || slices.ContainsFunc(got, wrong) {
			return fmt.Sprintf("the history of relation %d is %v, want %v", id, got, want)
		}
	}
	return ""
}

// compactDiffers describes how a compact run differs from a complete one.
func compactDiffers(full *eval.Run) string {
	run, err := full.RunCompact(context.Background(), full.Spec, full.Scenario)
	if err != nil {
		return err.Error()
	}
	if d := diffLines(compactLines(full), compactLines(run)); d != "" {
		return fmt.Sprintf("under %v, a compact run differs (-complete +compact):\n%s", full.Scenario, d)
	}
	var times []int
	for time := 1; time <= full.EOT(); time++ {
		if time%5 != 4 {
			times = append(times, time)
		}
	}
	return historyDiffers(run, times) + historyDiffers(full, times)
}

// Random programs settle only in runs that are longer than usual.
func TestLongCompactRunsAgree(t *testing.T) {
	compared, n := 0, volume.Tiered(30, 150, 1500)
	for i := range n {
		s := *seed + uint64(i)
		r := rand.New(rand.NewPCG(s, 7))
		task := randprog.NewTask(r, randprog.Options{}, 5000)
		task.Spec.EOT += 8
		ev, err := eval.New(task.Program, task.Nodes, eval.Options{MaxFacts: 10_000})
		if err != nil {
			t.Fatal(err)
		}
		full, err := ev.Run(t.Context(), task.Spec, randprog.Scenario(r, task.Spec, task.Nodes))
		if err != nil {
			continue
		}
		compared++
		if d := compactDiffers(full); d != "" {
			t.Fatalf("seed %d: %s\n%s", s, d, task)
		}
	}
	if compared < n/2 {
		t.Errorf("only %d of %d programs were compared", compared, n)
	}
}

// tableSpec has a token that moves along a table, and further rules. suffix is the time of the table's facts.
func tableSpec(t *testing.T, rows int, suffix, rules string) *eval.Evaluator {
	t.Helper()
	var b strings.Builder
	b.WriteString(`token("a", 0)@1; token(N, Y)@next :- route(N, X, Y), token(N, X);` + rules)
	for i := range rows {
		fmt.Fprintf(&b, "route(\"a\", %d, %d)%s;\n", i, (i+7)%rows, suffix)
	}
	p, found := dedalus.ParseString("table.ded", b.String())
	if p == nil {
		t.Fatal(found.Errors())
	}
	ev, err := eval.New(p.Datalog(), []string{"a", "b"}, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return ev
}

// The tables of random programs are too small for hash tables, indexes and other plans.
func TestLargeCompactRunsAgree(t *testing.T) {
	parts := []string{
		`route(N, X + 100, X)@next :- token(N, X), X % 3 == 0;`,
		`route(N, X + 200, X) :- token(N, X), X % 4 == 0;`,
		`route("b", X, Y)@async :- token(N, X), route(N, X, Y), X % 2 == 0;`,
		`view(N, Y, X) :- route(N, X, Y); view(N, X, X) :- token(N, X), X < 20; idle(N, X) :- token(N, X), notin view(N, _, X + 100);`,
		`old(N, X) :- token(N, X), notin route(N, _, X)@2; early(N, X) :- token(N, Y), route(N, X, Y)@3;`,
		`near(N, X) :- route(N, 0, X); near(N, Y) :- near(N, X), route(N, X, Y);`,
		`size(N, count<X>) :- route(N, X, _); last(N, max<X>)@next :- route(N, X, _);`,
		`never("high", X) :- token(N, X), X > 20; never("high", X) :- route(N, X, 3);`,
		`peer(N, M, X) :- member(N, M), route(N, X, 1), notin boot(N);`,
		`wide(N, X, M) :- member(N, M), route(N, X, _), notin boot(N); late(N, X)@next :- wide(N, X, "b"); late(N, 0) :- token(N, 14);`,
		`stable route;`,
	}
	stores := [][2]string{
		{"@1", "persistent route;"},
		{"@1..", "route(N, X, Y)@next :- route(N, X, Y), X > 99;"},
		{"@1", "route(N, X, Y)@next :- route(N, X, Y), notin token(N, 3 * X + 11);"},
		{"@1", "persistent route; delete route(N, X, _)@next :- token(N, Y), route(N, X, Y);"},
		{"@1", "route(N, X, Y)@next :- notin token(N, X), route(N, X, Y); route(N, X, Y)@next :- route(N, X, Y), X < 9;"},
	}
	for i := range volume.Tiered(20, 100, 1000) {
		r := rand.New(rand.NewPCG(*seed+uint64(i), 8))
		suffix, rules := stores[i%len(stores)][0], stores[i%len(stores)][1]
		for _, part := range parts {
			if r.IntN(2) == 0 {
				rules += part
			}
		}
		ev := tableSpec(t, 40, suffix, rules)
		spec := failure.Spec{EOT: 14, EFF: 10, Delay: r.IntN(3), Crashes: 1, Restarts: r.IntN(2)}
		full, err := ev.Run(t.Context(), spec, randprog.Scenario(r, spec, ev.Nodes()))
		if err != nil {
			t.Fatal(err)
		}
		if d := compactDiffers(full); d != "" {
			t.Fatalf("%s\n%s", rules, d)
		}
	}
}

// The work and the facts of further rounds do not depend on the size of a table that stays the same or grows.
func TestCompactRunsCostWhatChanges(t *testing.T) {
	for _, c := range []struct{ suffix, rules string }{
		{"@1", `persistent route; never("stuck") :- token(N, X), notin route(N, X, _);`},
		{"@1..", `back(N, Y, X) :- route(N, X, Y), member(N, _); size(N, count<X>) :- back(N, X, _);`},
		{"@1", `persistent route; route(N, 0 - T, 0) :- now(N, T);`},
		{"@1", `persistent route; route(N, 0 - T, 0) :- now(N, T), token(N, _); back(N, Y, X) :- route(N, X, Y); late(N, X)@next :- back(N, _, X);`},
		{"@1", `route(N, X, Y)@next :- route(N, X, Y), notin cut(N, X); cut("a", 1)@2;`},
		{"@1", `persistent route; near(N, 0) :- route(N, 0, _); near(N, Y) :- near(N, X), route(N, X, Y);`},
	} {
		const rows, rounds = 1000, 50
		ev := tableSpec(t, rows, c.suffix, c.rules)
		cost := func(eot int) (work meter.Work, facts int) {
			run, err := ev.RunCompact(meter.Counting(t.Context(), &work), failure.Spec{EOT: eot}, nil)
			if err != nil {
				t.Fatal(err)
			}
			return work, run.Facts()
		}
		shortWork, shortFacts := cost(10)
		work, facts := cost(10 + rounds)
		if work-shortWork > 200*rounds || facts-shortFacts > 10*rounds {
			t.Errorf("%s: %d more rounds take %d work and %d facts", c.rules, rounds, work-shortWork, facts-shortFacts)
		}
	}
}

// The tuples that a shrinking table keeps need no further facts.
func TestShrinkingTablesKeepTheirFacts(t *testing.T) {
	const rows, rounds = 1000, 50
	ev := tableSpec(t, rows, "@1", `persistent route; delete route(N, X, _)@next :- token(N, X);`)
	run, err := ev.RunCompact(t.Context(), failure.Spec{EOT: rounds}, nil)
	if err != nil {
		t.Fatal(err)
	}
	if run.Facts() > 2*rows+10*rounds { // the last round has facts of its own
		t.Errorf("the run has %d facts", run.Facts())
	}
}

// No rule reads the table, but adding its facts takes time in every run of a search.
func TestBaseFactsAreCharged(t *testing.T) {
	const rows = 2000
	for _, suffix := range []string{"@2", "@2.."} {
		var work meter.Work
		_, err := tableSpec(t, rows, suffix, "").Run(meter.Counting(t.Context(), &work), failure.Spec{EOT: 2}, nil)
		if err != nil || work < rows {
			t.Errorf("%s: the work is %d, and the error %v", suffix, work, err)
		}
	}
}
