package tolerance_test

import (
	"context"
	"runtime"
	"slices"
	"testing"
	"time"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/decide/tolerance"
	"molly/internal/dev/tier"
)

const (
	votesTwice = volatileVote + `never("twice") :- cast(N, 1), cast(N, 2);`
	// bothClasses adds an invariant of progress, which holds.
	bothClasses = votesTwice + `asked(N) :- ask(N, _);  may_vote(N) :- asked(N), notin voted(N);  transient may_vote;`
)

func openProblem(t *testing.T, text string) (*dedalus.Program, *decide.Problem) {
	t.Helper()
	p, found := dedalus.ParseString("p.ded", text)
	if p == nil {
		t.Fatal(found)
	}
	problem, err := decide.Open(p, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return p, problem
}

func describeRows(table *tolerance.Result) (list []string) {
	for i := range table.Rows {
		list = append(list, table.Rows[i].Name+": "+table.Describe(&table.Rows[i]))
	}
	return list
}

func TestPreviewLeavesACompleteTableUnchanged(t *testing.T) {
	tier.Slow(t, "samples several rows")
	p, problem := openProblem(t, votesTwice)
	problem.Spec.EOT, problem.Spec.EFF = 6, 5
	var announced []string
	o := tolerance.OnBreak(func(row *tolerance.Row) { announced = append(announced, row.Name) }, tolerance.Options{RowTime: -1})
	want, err := tolerance.Analyze(t.Context(), p, problem.Options, o)
	if err != nil || announced != nil {
		t.Fatalf("Analyze of a quick spec = %v, and announced %q; want neither", err, announced)
	}
	got, err := tolerance.Analyze(t.Context(), p, problem.Options, tolerance.WithEagerPreview(o))
	if err != nil || !slices.Equal(announced, []string{"restarts"}) {
		t.Fatalf("Analyze with a preview = %v, and announced %q; want only restarts", err, announced)
	}
	if !slices.Equal(describeRows(got), describeRows(want)) {
		t.Errorf("Analyze with a preview has the rows\n%q\nwant\n%q", describeRows(got), describeRows(want))
	}
}

func TestSlowTableAnnouncesEachBreakOnce(t *testing.T) {
	tier.Slow(t, "it computes a whole table twice")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	p, problem := openProblem(t, `// molly: nodes=a,b
		persistent sent, got;
		sent("a")@1;
		m("b")@async :- sent(_A);
		got(B) :- m(B);
		pre("b") :- sent(_);
		post(B) :- got(B);`)
	problem.Spec.EOT, problem.Spec.EFF = 4, 2
	for _, cores := range []int{1, 4} {
		runtime.GOMAXPROCS(cores)
		var announced []string
		o := tolerance.OnBreak(func(row *tolerance.Row) { announced = append(announced, row.Name) }, tolerance.Options{})
		table, err := tolerance.Analyze(t.Context(), p, problem.Options, tolerance.AsSlowTable(o))
		if err != nil {
			t.Fatal(err)
		}
		if !slices.Equal(announced, []string{"crashes=1"}) || table.Row("crashes=2").Verdict != tolerance.Breaks {
			t.Errorf("on %d cores, Analyze announced %q of the rows %q; want only crashes=1", cores, announced, describeRows(table))
		}
	}
}

// The own row does not advance until the preview has announced a break, which interrupts the table.
func TestInterruptKeepsTheBreaksOfThePreview(t *testing.T) {
	p, problem := openProblem(t, votesTwice)
	problem.Spec.EOT, problem.Spec.EFF = 6, 5
	ctx, interrupt := context.WithTimeout(t.Context(), time.Minute)
	defer interrupt()
	var work meter.Work
	stalling := meter.With(ctx, func(more meter.Work) {
		if ctx.Err() == nil {
			work += more
		}
		if work > 1 {
			<-ctx.Done()
		}
	})
	o := tolerance.OnBreak(func(*tolerance.Row) { interrupt() }, tolerance.Options{RowTime: -1})
	table, err := tolerance.Analyze(stalling, p, problem.Options, tolerance.WithEagerPreview(o))
	if err != context.Canceled {
		t.Fatalf("Analyze = %v; want %v", err, context.Canceled)
	}
	if table.Own().Verdict != tolerance.Undecided || table.Row("restarts").Verdict != tolerance.Breaks {
		t.Errorf("Analyze has the rows %q; want own undecided, and a break of restarts", describeRows(table))
	}
}

// The start of another row interrupts the table, before the own row has had the runs for each class.
func TestOtherRowsOfALargeSpecPrecedeTheClassesOfTheOwnRow(t *testing.T) {
	tier.Slow(t, "samples the own model")
	p, problem := openProblem(t, bothClasses)
	known, err := decide.Decide(t.Context(), *problem, decide.OnlyRuns(1))
	if err != nil {
		t.Fatal(err)
	}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	o := tolerance.After(*known, tolerance.Options{RowTime: -1})
	o.Progress = func(_, _ int, running []string) {
		if slices.Contains(running, "restarts") {
			interrupt()
		}
	}
	table, err := tolerance.Analyze(ctx, p, problem.Options, o)
	if err != context.Canceled {
		t.Fatalf("Analyze = %v; want %v", err, context.Canceled)
	}
	own := table.Own()
	if runs := known.Simulated.Runs; own.Safety.Runs != runs || own.Progress.Runs != runs {
		t.Errorf("Analyze has the own row %q; want the %d known runs for both classes", table.Describe(own), runs)
	}
}
