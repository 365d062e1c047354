package coverage_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"slices"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"molly"
	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/dev/bundled"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/protocols"
	"molly/verify"
	"molly/verify/coverage"
)

func options(t testing.TB, p *dedalus.Program) verify.Options {
	t.Helper()
	s, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return verify.Options{Spec: s.Spec, Nodes: s.Nodes}
}

// parse accepts all doubts. Most of these programs have some, with which no guard would be needless.
func parse(text string) (*dedalus.Program, dedalus.Diagnostics) {
	return dedalus.Loader{Accepted: dedalus.DoubtCodes()}.ParseString("p.ded", text)
}

func analyze(t *testing.T, text string) *coverage.Result {
	t.Helper()
	p, found := parse(text)
	if p == nil {
		t.Fatal(found)
	}
	r, err := coverage.Analyze(t.Context(), p, options(t, p), coverage.Options{})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func statuses(r *coverage.Result) (list []string) {
	for _, m := range r.Mutants {
		list = append(list, fmt.Sprintf("%s: %s", m.Name(), m.Status))
	}
	return list
}

func TestStatuses(t *testing.T) {
	for name, c := range map[string]struct {
		text         string
		want         []string
		inconclusive bool
	}{
		"each status": {text: `// molly: eot=3 eff=2 crashes=0 nodes=a,b
			item("a", 1)@1; item("a", 2)@1; item("a", 7)@1; item("a", 9)@4; // lint:ignore horizon for a later violation
			got("b", K)@async :- item("a", K), K != 7, K != 9, K != 2, K > 0;
			note(N, K) :- got(N, K); // lint:ignore unread for a change of the state alone
			never("large", N) :- got(N, K), K > 5;`,
			want: []string{
				`rule for got("b", K)@async: changes-outcome`, "premise K != 7: violates", "premise K != 9: violates-later",
				"premise K != 2: changes-outcome", "premise K > 0: equivalent", "rule for note(N, K): changes-state",
			}},
		"generated rules are not mutated": {text: `// molly: eot=4 eff=3 crashes=0 nodes=a,b
			persistent best(N, T, I) key(N);
			ghost seen;
			best("b", 1, 1)@1; offer("a", 1, 0)@1; offer("a", 2, 0)@1;
			bid("b", T, I)@async :- offer("a", T, I);
			best(N, choose<T>, choose<I>)@next :- bid(N, T, I), best(N, U, J), (T, I) > (U, J);
			seen(N, T, I) :- best(N, T, I);
			never("worse", N) :- seen(N, 1, I), I < 1;`,
			want: []string{
				"declaration of best(N, T, I) key(N): changes-outcome", `rule for bid("b", T, I)@async: changes-outcome`,
				"rule for best(N, choose<T>, choose<I>)@next: changes-outcome", "premise (T, I) > (U, J): violates",
			}},
		"a contradiction in a helper of the invariant is not repaired": {text: `// molly: eot=3 eff=2 nodes=a,b
			item("a", 1)@1; item("a", 2)@1;
			got("b", K)@async :- item("a", K);
			odd(N) :- got(N, K), got(N, J), K < J, K > J;
			never("odd", N) :- odd(N);`,
			want: []string{`rule for got("b", K)@async: changes-outcome`}, inconclusive: true},
		"a mutant that does not terminate": {text: `// molly: eot=2 eff=0 nodes=a
			n("a", 0)@1;
			n(N, K + 1) :- n(N, K), K < 3;
			never("negative", N) :- n(N, K), K < 0;`,
			want: []string{"rule for n(N, K + 1): changes-outcome", "premise K < 3: undecided"}, inconclusive: true},
	} {
		t.Run(name, func(t *testing.T) {
			r := analyze(t, c.text)
			if diff := cmp.Diff(c.want, statuses(r)); diff != "" {
				t.Error(diff)
			}
			if why := r.Inconclusive(); (why != "") != c.inconclusive {
				t.Errorf("inconclusive: %q", why)
			}
		})
	}
}

// Without the comparison, two values race for one key, so verify --without is inconclusive.
func TestGuardWithADoubtIsUndecided(t *testing.T) {
	p, found := dedalus.ParseString("p.ded", `// molly: eot=4 eff=2 nodes=a,b delay=0
		persistent best(N, K) key(N);
		item("a", 1)@1; item("a", 2)@1;
		offer("b", K)@async :- item("a", K), K < 2;
		best(N, K)@next :- offer(N, K);
		never("large", N) :- best(N, K), K > 2;`)
	if p == nil {
		t.Fatal(found)
	}
	r, err := coverage.Analyze(t.Context(), p, options(t, p), coverage.Options{})
	if err != nil || !slices.Contains(statuses(r), "premise K < 2: undecided") {
		t.Errorf("%v, %v", statuses(r), err)
	}
}

// The only mutant that violates "late" violates "early" first.
func TestViolationHiddenByAnother(t *testing.T) {
	r := analyze(t, `// molly: eot=4 eff=3 nodes=a,b
		item("a", 1)@1..; may item("a", 9)@1;  item("a", 7)@1;
		got("b", K)@async :- item("a", K), K < 5;
		never("early", N) :- got(N, K), K == 7;
		never("late", N) :- got(N, K), K > 8;`)
	if why := r.Inconclusive(); why != "" || len(r.Invariants[1].Scenario) != 1 {
		t.Errorf("%q, %+v", why, r.Invariants)
	}
}

func loadBundled(t testing.TB, name string) *dedalus.Program {
	p, found := dedalus.Loader{Library: protocols.Library()}.LoadShipped(name)
	if p == nil {
		t.Fatal(found)
	}
	return p
}

func TestCancellationIsInconclusive(t *testing.T) {
	p := loadBundled(t, "delivery/ack")
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	r, err := coverage.Analyze(ctx, p, options(t, p), coverage.Options{Progress: func(phase string, _, _ int) {
		if phase == "verifying mutants" {
			cancel()
		}
	}})
	if !errors.Is(err, context.Canceled) || r.Complete || r.Inconclusive() == "" {
		t.Errorf("%v, %+v", err, r)
	}
}

func TestResultIsIndependentOfCores(t *testing.T) {
	p := loadBundled(t, "replication/append-indexed")
	var results []string
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, cores := range []int{1, 8} {
		runtime.GOMAXPROCS(cores)
		r, err := coverage.Analyze(t.Context(), p, options(t, p), coverage.Options{})
		if err != nil {
			t.Fatal(err)
		}
		results = append(results, fmt.Sprint(statuses(r), r.Invariants[0].Mutant.Name(), r.Invariants[0].Scenario))
	}
	if results[0] != results[1] {
		t.Error(results)
	}
}

// Each premise mutant is rebuilt from text, and compared with the original in every scenario.
func TestAgreesWithEnumeration(t *testing.T) {
	seen := map[coverage.Status]int{}
	// The first tier starts at a seed from which every status still occurs.
	for seed := uint64(volume.Tiered(26, 0, 0)); seed < uint64(volume.Of(40, 5000)); seed++ {
		task := randprog.NewTask(rand.New(rand.NewPCG(seed, volume.Seed())), randprog.Options{}, 100)
		p, _ := parse(task.Source)
		o := verify.Options{Spec: task.Spec, Nodes: task.Nodes}
		r, err := coverage.Analyze(t.Context(), p, o, coverage.Options{ExtraRounds: -1})
		if err != nil {
			continue // the original overflows
		}
		for _, m := range r.Mutants {
			if m.Part != coverage.Premise || m.Status == coverage.Undecided || m.Status == coverage.Survives {
				continue
			}
			before, after := task.Source[:m.Deleted.Offset], task.Source[m.Deleted.Offset+len(m.Deleted.Text):]
			text := before + strings.TrimPrefix(after, ",")
			if after[0] == ';' {
				text = strings.TrimRight(before, ", ") + after
			}
			mutant, found := dedalus.ParseString("p.ded", text)
			if mutant == nil {
				t.Fatal(text, found)
			}
			violates, differs := enumerate(t, p.Datalog(), mutant.Datalog(), o)
			seen[m.Status]++
			if violates != (m.Status == coverage.Violates) ||
				(m.Status.Survived() && (len(differs) == 0) != (m.Status == coverage.Equivalent)) ||
				(m.Status == coverage.ChangesOutcome && !slices.Contains(differs, m.Names[0])) {
				t.Fatalf("seed %d, %v: %s is %s, but violates: %v, differs: %v\n%s",
					seed, o.Spec, m.Name(), m.Status, violates, differs, task.Source)
			}
		}
	}
	if len(seen) < 4 {
		t.Errorf("too few kinds of mutants: %v", seen)
	}
}

func enumerate(t *testing.T, original, mutant *datalog.Program, o verify.Options) (violates bool, differs []string) {
	tuples := func(run *eval.Run, name string) (list []string) {
		id, ok := run.Program().Lookup(name)
		for time := 1; ok && time <= o.Spec.EOT; time++ {
			for _, f := range run.At(id, time) {
				list = append(list, fmt.Sprint(run.Args(f), time))
			}
		}
		slices.Sort(list)
		return list
	}
	for sc := range o.Spec.Each(o.Nodes) {
		a, errA := verify.Judge(t.Context(), original, o, sc)
		b, errB := verify.Judge(t.Context(), mutant, o, sc)
		if err := errors.Join(errA, errB); err != nil {
			t.Fatal(err)
		}
		violates = violates || len(b.Violated) > 0
		for _, r := range mutant.Relations {
			if !slices.Equal(tuples(a.Run, r.Name), tuples(b.Run, r.Name)) {
				differs = append(differs, r.Name)
			}
		}
	}
	return violates, differs
}

// BenchmarkCoverage analyzes each bundled protocol, beside one verification of it. Run it with -cpu 1
// to measure CPU time.
func BenchmarkCoverage(b *testing.B) {
	for _, protocol := range bundled.Bounded() {
		p := loadBundled(b, protocol.Name)
		o := options(b, p)
		if v, err := verify.Verify(b.Context(), p.Datalog(), o); err != nil || v.Kind != verify.Certified {
			continue
		}
		b.Run(protocol.Name+"/verify", func(b *testing.B) {
			for b.Loop() {
				if _, err := verify.Verify(b.Context(), p.Datalog(), o); err != nil {
					b.Fatal(err)
				}
			}
		})
		b.Run(protocol.Name+"/coverage", func(b *testing.B) {
			for b.Loop() {
				if _, err := coverage.Analyze(b.Context(), p, o, coverage.Options{}); err != nil {
					b.Fatal(err)
				}
			}
		})
	}
}

// A transient relation is an outcome. If no message depends on it, it states the property and is not mutated.
func TestTransientIsOutcome(t *testing.T) {
	got := statuses(analyze(t, `// molly: eot=8 eff=2 crashes=0 nodes=c,s
		persistent pending, done;
		ask("c", 1)@1; ask("c", 2)@3;
		pending(C, I)@next :- ask(C, I);
		req("s", C, I)@async :- pending(C, I);
		ack(C, I)@async :- req(_, C, I), I == 1;
		delete pending(C, I)@next, done(C)@next :- ack(C, I);
		idle(C) :- ask(C, _), notin done(C);
		transient pending, idle;`))
	text := strings.Join(got, "\n")
	if !strings.Contains(text, "I == 1: changes-outcome") || strings.Contains(text, "notin done") {
		t.Error(text)
	}
}

// openResult analyzes a spec without bounds, and calls progress with the function that interrupts it.
func openResult(t *testing.T, progress func(phase string, interrupt func())) (*coverage.Result, error) {
	t.Helper()
	p, err := molly.Sources{}.Parse(t.Context(), "p.ded", `// molly: crashes=1 restarts=1 crashable=s nodes=c,s delay=0
		stable persistent saved;
		persistent acked;
		may put("c")@1..;
		write("s", C)@async :- put(C), notin acked(C);
		saved(S)@next, acked(C)@async :- write(S, C);
		never("lost") :- acked(_), notin saved("s"), notin crash(_, "s", _);`)
	if err != nil {
		t.Fatal(err)
	}
	q, err := p.Choose(t.Context(), molly.Options{}, coverage.Choosing(0))
	if err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	return q.Coverage(ctx, coverage.Options{Progress: func(phase string, _, _ int) { progress(phase, cancel) }})
}

func TestOpenBounds(t *testing.T) {
	var results []string
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	for _, cores := range []int{1, 8} {
		runtime.GOMAXPROCS(cores)
		r, err := openResult(t, func(string, func()) {})
		if err != nil {
			t.Fatal(err)
		}
		got := statuses(r)
		if !slices.Contains(got, "stability of saved: violates") || !slices.Contains(got, "premise notin acked(C): survives") {
			t.Error(got)
		}
		results = append(results, fmt.Sprint(got, r.Attacked()[0].Scenario, r.Invariants[0].Scenario))
	}
	if results[0] != results[1] {
		t.Error(results)
	}
}

func TestInterruptLeavesGuardsUndecided(t *testing.T) {
	r, err := openResult(t, func(phase string, interrupt func()) {
		if strings.HasPrefix(phase, "searching") {
			interrupt()
		}
	})
	isNeedless := func(m *coverage.Mutant) bool { return m.Guard != "" && m.Status.Survived() }
	if !errors.Is(err, context.Canceled) || r.Complete || slices.ContainsFunc(r.Mutants, isNeedless) {
		t.Errorf("%v, %v", err, statuses(r))
	}
}
