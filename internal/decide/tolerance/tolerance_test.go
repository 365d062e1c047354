package tolerance

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/internal/dev/workclock"
	"molly/protocols"
	"molly/verify"
)

// load reads a bundled protocol or a file, or parses source text.
func load(t testing.TB, spec string) (*dedalus.Program, verify.Options) {
	t.Helper()
	var p *dedalus.Program
	var found dedalus.Diagnostics
	if strings.Contains(spec, "\n") {
		p, found = dedalus.ParseString("spec.ded", spec)
	} else {
		p, found = dedalus.Loader{Library: protocols.Library()}.Load(spec)
	}
	if p == nil {
		t.Fatal(found)
	}
	s, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return p, verify.Options{Spec: s.Spec, Nodes: s.Nodes}
}

func analyze(t testing.TB, spec string) *Result {
	t.Helper()
	p, o := load(t, spec)
	r, err := Analyze(t.Context(), p, o, Options{RowTime: -1})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// retry eventually delivers a message, unless its sender crashes or a node restarts.
const retry = `
persistent value, got;
value("a", "b")@1;
got(M)@async :- value(_N, M);
pre("delivery", M) :- value(_, M);
post("delivery", M) :- got(M);
`

// unbounded is a counter that rules out a proof.
const unbounded = `
age("a", 0)@1;
age(N, K + 1)@next :- age(N, K);
value(N, "b") :- age(N, K), K * K == 3;
`

func TestRows(t *testing.T) {
	for _, test := range volume.Sample(3, []struct {
		name, spec string
		want       map[string]string // the results of some rows
	}{
		{"a run that ends too early is no break", "// molly: eot=4 eff=4 nodes=a,b\n" + retry, map[string]string{
			"own":       "proved for all run lengths, recovers in 1 round",
			"pauses":    "proved for all run lengths, recovers in 1 round",
			"crashes=1": "breaks progress with 1 fault",
			"crashes=2": "breaks progress, as in crashes=1",
			"skew":      "not applicable: no rule reads localtime",
			"nodes+1":   "not applicable: no rule reads the built-in member",
		}},
		{"without a proof the run is lengthened", "// molly: eot=4 eff=4 nodes=a,b\n" + retry + unbounded, map[string]string{
			"own":       "certified under ⟨20,19,0⟩",
			"crashes=1": "breaks progress with 1 fault",
		}},
		{"eff=0 means no loss", `// molly: eot=4 eff=0 nodes=a,b
			persistent value, got;
			value("a", "b")@1;
			got(M)@async :- value(N, M), boot(N);
			pre(M) :- value(_, M);
			post(M) :- got(M);`, map[string]string{
			"own":   "proved for all run lengths, recovers in 1 round",
			"loss":  "breaks progress with 1 fault",
			"delay": "proved for all run lengths, recovers in 2 rounds",
		}},
		{"safety survives a break of progress", "// molly: eot=4 eff=2 nodes=a,b\n// lint:file-ignore forgotten a restart ends the retries\n" + retry +
			`never("no invention", M) :- got(M), notin value(_, M);`, map[string]string{
			"crashes=1": "breaks progress with 1 fault; safety is proved",
			"restarts":  "breaks safety with 1 fault; progress is proved, if the node restarts",
		}},
		{"a violation beyond the own bounds", `// molly: eot=3 eff=2 nodes=a,b
			late("a")@6;
			never("too late", N) :- late(N);`, map[string]string{
			"own":       "breaks safety without faults",
			"loss":      "not applicable: no node sends a message to another",
			"crashes=1": "not applicable: no node sends a message to another, and no rule reads crash",
			"combined":  "not applicable: no kind of fault is known to be tolerated",
		}},
		{"faults that are harmless alone", `// molly: eot=7 eff=5 loss=no nodes=a,b
			ping("b")@async :- boot("a");
			seen(N, T)@next :- ping(N), now(N, T);
			seen(N, T)@next :- seen(N, T);
			never("a late copy", N) :- ping(N), seen(N, 2), now(N, 4);`, map[string]string{
			"delay":       "proved for all run lengths",
			"duplication": "proved for all run lengths",
			"async":       "breaks safety with 1 fault",
			"combined":    "breaks safety with 1 fault",
		}},
		{"a fixed quorum and more nodes", `// molly: eot=4 eff=2 nodes=n1,n2,n3
			persistent vote;
			may stands("n1")@1; may stands("n2")@1;
			ask(M, N)@async :- stands(N), member(N, M);
			grants(N, min<C>) :- ask(N, C), now(N, 2);
			vote(C, N)@async :- grants(N, C);
			leader(N) :- member(N, N), count<M : vote(N, M)> >= 2;
			never("two leaders", N, M) :- leader(N), leader(M), N < M;`, map[string]string{
			"own":     "proved for all run lengths",
			"nodes+1": "breaks safety with 2 faults",
		}},
		{"a sum cannot be sent asynchronously", `// molly: eot=3 eff=2 nodes=a,b
			part("a", 1)@1;
			total("b", sum<X>)@async :- part(_N, X);
			never("too much", N) :- total(N, X), X > 1;`, map[string]string{
			"async": "not applicable: ",
		}},
		{"an asynchronous own model", "// molly: eot=5 eff=4 async=yes nodes=a,b\n" + retry, map[string]string{
			"delay": "proved for all run lengths, recovers in 1 round",
		}},
		{"a restart is tolerated although a permanent crash is not", "// molly: eot=4 eff=3 nodes=a,b\n" +
			strings.Replace(retry, "persistent value, got;\nvalue(\"a\", \"b\")@1;", "stable persistent got;\nvalue(\"a\", \"b\")@1..;", 1), map[string]string{
			"crashes=1": "breaks progress with 1 fault",
			"restarts":  "proved for all run lengths, recovers in 1 round if crashes stop, if the node restarts",
			"combined":  "proved for all run lengths, recovers in 1 round if crashes stop, if the node restarts",
		}},
		{"a proof refutes a row that the search certifies", `// molly: eot=3 eff=2 loss=no delay=0 nodes=a,b
			// lint:file-ignore silent-node the bounds are meant to be too short
			// lint:file-ignore vacuous likewise
			persistent got;
			got("b")@async :- now("a", 5);
			never("silent", N) :- now(N, 9), N == "b", notin got(N);`, map[string]string{
			"own":         "proved for all run lengths",
			"loss":        "breaks safety with 1 fault",
			"crashes=1":   "breaks safety with 1 fault",
			"delay":       "proved for all run lengths",
			"duplication": "proved for all run lengths",
			"combined":    "proved for all run lengths",
		}},
		{"one delay is two faults of an asynchronous network", `// molly: eot=4 eff=2 loss=no faults=1 nodes=a,b
			// lint:file-ignore vacuous the messages arrive after the bounds
			persistent got;
			one("b")@async :- now("a", 3);
			got("b")@async :- now("a", 4);
			never("overtaken", N) :- one(N), got(N), notin seen(N);
			persistent seen;
			seen(N)@next :- one(N);`, map[string]string{
			"async": "proved for all run lengths",
			"delay": "breaks safety with 1 fault",
		}},
		{"a late message in the last round", `// molly: eot=4 eff=2 loss=no nodes=a,b
			one("b")@async :- boot("a");
			late(N) :- one(N), now(N, T), T > 2;
			pre(N) :- now(N, _);
			post(N) :- now(N, _), notin late(N);`, map[string]string{
			"async": "proved for all run lengths",
			"delay": "proved for all run lengths, recovers in 3 rounds",
		}},
		{"skew", `// molly: eot=4 eff=0 nodes=a
			never("ahead", N) :- localtime(N, 3), now(N, 2);`, map[string]string{
			"skew": "breaks safety with 1 fault",
		}},
		{"an overflow under a fault", `// molly: eot=3 eff=2 loss=no nodes=a,b
			ping("b", 4611686018427387904)@async :- boot("a");
			sum(N, X + X) :- ping(N, X), now(N, 3);
			never("negative", N) :- sum(N, X), X < 0;`, map[string]string{
			"duplication": "undecided: ",
		}},
	}) {
		t.Run(test.name, func(t *testing.T) {
			if strings.Contains(test.spec, unbounded) {
				tier.Slow(t, "no row has a proof") // TestRowWithoutAProofIsLengthened checks one row
			}
			r := analyze(t, test.spec)
			for name, want := range test.want {
				got := r.Describe(r.Row(name))
				if got != want && !(strings.HasSuffix(want, ": ") && strings.HasPrefix(got, want)) {
					t.Errorf("%s: got %q, want %q", name, got, want)
				}
			}
		})
	}
}

func TestAsyncRowIncludesAReliableNetwork(t *testing.T) {
	r := analyze(t, "// molly: eot=4 eff=3 async=reliable faults=1 nodes=a,b\n"+retry)
	if spec := r.Row("async").Spec; spec.Reliable || spec.MaxFaults != 2 {
		t.Errorf("got %v", spec)
	}
}

func TestOnlyAProofMakesABreakPermanent(t *testing.T) {
	tier.Slow(t, "follows growing runs")
	const directive = "// molly: eot=4 eff=2 nodes=a,b\n"
	if o := analyze(t, directive+retry).Row("crashes=1").Progress; !o.Permanent {
		t.Errorf("got %+v", o)
	}
	if o := analyze(t, directive+retry+unbounded).Row("crashes=1").Progress; o.Permanent || o.Lasts <= o.Spec.EOT {
		t.Errorf("got %+v", o)
	}
}

func TestHints(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const directive = "// molly: eot=4 eff=3 nodes=a,b\n"
	const heard = `persistent heard;
		heard("b", N)@async :- now(N, _);
		pre(N) :- now(N, _);
		post(N) :- heard("b", N);`
	for _, test := range volume.Sample(3, []struct{ rules, row, want string }{
		{retry + `never(M) :- got(M), notin value(_, M);`, "restarts", "The spec has no stable relation, so a restart loses all state."},
		{retry, "crashes=1", ""}, // the sender crashes, and the receiver is affected
		{`head("b")@async :- boot("a");
			body("b", 1)@async :- boot("a"), now("a", 1);
			never(N) :- head(N), notin body(N, _);`, "async",
			"The scenario separates tuples that were sent together. If they are one message, declare: part body(Receiver, _) of head(Receiver);"},
		{`role r = "a", "b"; go("b")@1..; pre(N) :- r(N), N != "a"; post(N) :- go(N);`, "nodes+1",
			"Some facts or rules name a instead of its role, so they do not apply to a new node."},
		{`role r = "a", "b"; go(r)@1..; never(N) :- go(N), count<M : go(M)> > 2;`, "nodes+1", ""},
		{heard, "crashes=1", "No rule reads crash, so the invariant does not exempt the crashed node a."},
	}) {
		if got := analyze(t, directive+test.rules).Row(test.row).Hint; got != test.want {
			t.Errorf("%s: got %q, want %q", test.row, got, test.want)
		}
	}
}

// A node that restarts without its configuration is as harmless as a crashed one.
func TestNoteOnLostFacts(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const spec = "// molly: eot=4 eff=3 nodes=a,b\n" + retry
	const note = "A restart loses the initial facts of value"
	for source, want := range map[string]bool{spec: true, "stable value;\n" + spec: false} {
		r := analyze(t, source)
		if got := strings.Contains(strings.Join(r.Notes(), " "), note); got != want || !r.Row("restarts").Verdict.Holds() {
			t.Errorf("restarts %s, with the notes %q", r.Row("restarts").Verdict, r.Notes())
		}
	}
}

const cache = `// molly: eot=6 eff=2 loss=no
role db = "db";
role cache = "c";
persistent value(D, V) key(D) default 1 at db, copy;
copy(cache, 1)@1;
value(D, 2)@next, evict(C)@async :- update(D), cache(C);
delete copy(C, _)@next :- evict(C);
pre("fresh", C) :- copy(C, _);
post("fresh", C) :- copy(C, V), value(_, V);
`

func TestClassify(t *testing.T) {
	for spec, want := range map[string]string{
		"agreement/paxos": "[agreement] []",
		"commit/2pc-log":  "[agreement] [termination]",
		"delivery/ack":    "[] [post]",
		// A copy can follow the acknowledgement, but the leader has the write until it crashes.
		"replication/kafka-0.8": "[durability] []",
		// The cache is stale until the eviction arrives: within the run, after it, or after an input.
		cache + "update(db)@2;":       "[] [fresh]",
		cache + "update(db)@20;":      "[] [fresh]",
		cache + "may update(db)@2..;": "[] [fresh]",
		// Without the eviction it stays stale.
		strings.Replace(cache, "evict(C);", "evict(C), db(C);", 1) + "update(db)@2;": "[fresh] []",
	} {
		p, o := load(t, spec)
		safety, progress, err := Classify(t.Context(), p.Datalog(), o)
		if got := fmt.Sprint(safety, progress); got != want || err != nil {
			t.Errorf("%s: got %s (%v), want %s", spec, got, err, want)
		}
	}
}

func TestCoresDoNotAffectResults(t *testing.T) {
	tier.Slow(t, "it computes a whole table twice")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	var tables []string
	for _, cores := range []int{1, 8} {
		runtime.GOMAXPROCS(cores)
		r := analyze(t, "delivery/retry")
		var table strings.Builder
		for _, row := range r.Rows {
			outcome, err := json.Marshal(row.Progress) // its other fields are pointers
			if err != nil {
				t.Fatal(err)
			}
			fmt.Fprintln(&table, row.Name, r.Describe(&row), string(outcome))
		}
		tables = append(tables, table.String())
	}
	if tables[0] != tables[1] {
		t.Errorf("one core:\n%s\neight cores:\n%s", tables[0], tables[1])
	}
}

func TestLimitsLeaveRowsUndecided(t *testing.T) {
	p, o := load(t, "delivery/ack")
	canceled, cancel := context.WithCancel(t.Context())
	cancel()
	r, err := Analyze(canceled, p, o, Options{})
	if !errors.Is(err, context.Canceled) {
		t.Fatalf("got %v", err)
	}
	for _, row := range r.Rows {
		if got := r.Describe(&row); got != "undecided: interrupted" && row.Verdict != NotApplicable {
			t.Errorf("%s: %s", row.Name, got)
		}
	}
	p, o = load(t, "agreement/raft")
	synctest.Test(t, func(t *testing.T) {
		const want = "undecided: timed out after 1ns"
		r, err := Analyze(workclock.Context(t), p, o, Options{RowTime: time.Nanosecond})
		if err != nil || r.Describe(r.Own()) != want || r.Unmet(r.Own()) == "" {
			t.Errorf("Analyze with a row time of 1ns = %q, %v; want %q", r.Describe(r.Own()), err, want)
		}
	})
}

// Without a time limit, a row ends after the same work on every machine.
func TestRowsAreLimitedByWork(t *testing.T) {
	p, o := load(t, "agreement/raft")
	const want = "undecided: the row used up its work; raise --effort"
	r, err := Analyze(t.Context(), p, o, Options{rowWork: 1})
	if err != nil || r.Describe(r.Own()) != want || r.Unmet(r.Own()) == "" {
		t.Errorf("Analyze with little work = %q, %v; want %q", r.Describe(r.Own()), err, want)
	}
	p, o = load(t, "delivery/simple")
	synctest.Test(t, func(t *testing.T) {
		slowly := meter.With(workclock.Context(t), func(meter.Work) { time.Sleep(time.Hour) })
		r, err := Analyze(slowly, p, o, Options{})
		if err != nil || r.Own().Verdict != Breaks {
			t.Errorf("Analyze on a slow machine = %q, %v; want a break", r.Describe(r.Own()), err)
		}
	})
}

func TestRowWithoutAProofIsLengthened(t *testing.T) {
	p, o := load(t, "// molly: eot=4 eff=4 nodes=a,b\n"+retry+unbounded)
	row := &Row{Spec: o.Spec, Nodes: o.Nodes, program: p.Datalog()}
	c := check{Problem: row.Problem(o), source: p, how: decide.Options{Effort: 1, Least: &row.Spec}}
	found, err := c.decide(t.Context())
	if err != nil || found.Verdict != Certified || found.Spec.EOT <= o.Spec.EOT {
		t.Errorf("decide = %+v, %v; want a certified row with EOT > %d", found, err, o.Spec.EOT)
	}
}

func TestWorkLimitLeavesACertifiedRow(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	p, o := load(t, "agreement/raft")
	row := &Row{Spec: o.Spec, Nodes: o.Nodes, program: p.Datalog()}
	c := check{Problem: row.Problem(o), source: p, how: decide.Options{Effort: 1, Least: &row.Spec}}
	found, err := c.decide(t.Context())
	if err != nil || found.Verdict != Certified || !strings.Contains(found.Reason, "effort") || found.Spec.EOT < o.Spec.EOT {
		t.Errorf("got %+v, %v", found, err)
	}
}

func TestBreakSurvivesItsMinimization(t *testing.T) {
	p, o := load(t, `// molly: eot=2 eff=2 nodes=a,b
		persistent got;
		got("b")@async :- now("a", _);
		never("silent", N) :- now(N, 12), N == "b", notin got(N);`)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	row := &Row{Spec: o.Spec, Nodes: o.Nodes, program: p.Datalog()}
	c := check{Problem: row.Problem(o), how: decide.Options{Progress: func(step string) {
		if strings.Contains(step, "minimizing") {
			cancel()
		}
	}}}
	found, err := c.decide(ctx)
	if err != nil || found.Verdict != Breaks || found.Minimal {
		t.Errorf("got %+v, %v", found, err)
	}
}

func TestUnmet(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const directive = "// molly: eot=4 eff=2 nodes=a,b\n"
	results := map[string]*Result{} // by spec
	for _, test := range []struct{ spec, row, want string }{
		{directive + retry, "duplication", ""},
		{directive + retry, "skew", ""},
		{directive + retry, "crashes=1", "breaks"},
		{directive + retry, "nodes+1", "is not applicable"},
		{directive + retry + `sometimes("gets it early") :- got(N), now(N, 1);`, "own", "is inconclusive: a sometimes claim was not reached"},
		{directive + "p(\"a\", 1)@1..;\npre(N) :- p(N, 2); // lint:ignore vacuous meant\npost(N) :- p(N, 3);", "own", "holds only vacuously"},
	} {
		if results[test.spec] == nil {
			results[test.spec] = analyze(t, test.spec)
		}
		r := results[test.spec]
		if got := r.Unmet(r.Row(test.row)); got != test.want {
			t.Errorf("%s: got %q, want %q\n%s", test.row, got, test.want, test.spec)
		}
	}
}

func TestNotCovered(t *testing.T) {
	const (
		local = "p(\"a\")@1;\nq(N)@async :- p(N);\nnever(N) :- q(N), p(N);"
		clock = "never(N) :- localtime(N, 0);"
	)
	for _, test := range []struct{ directive, rules, verify, prove string }{
		{"eff=2", retry, "delay duplication crashes restarts pauses", ""},
		{"eff=0 delay=2 twice=yes crashes=1 restarts=1 pauses=1", retry, "loss delay duplication restarts pauses", "unbounded delay"},
		{"eff=2 loss=no delay=1 fifo=yes crashes=1", retry, "loss reordering unbounded delay duplication restarts pauses", ""},
		{"eff=2 async=yes", retry, "crashes restarts pauses", ""},
		{"eff=1 async=yes crashes=1", retry, "loss delay duplication restarts pauses", "restarts pauses"},
		{"eff=2", local, "restarts pauses", ""},
		{"eff=2", clock, "restarts pauses skew " + clockStepBack, ""},
		{"eff=2 skew=1 pauses=1", clock, "restarts " + clockStepBack, ""},
	} {
		p, o := load(t, "// molly: eot=4 nodes=a,b "+test.directive+"\n"+test.rules)
		if got := strings.Join(NotCovered(p.Datalog(), o.Spec, o.Nodes), " "); got != test.verify {
			t.Errorf("%s: verify leaves out %q, want %q", test.directive, got, test.verify)
		}
		if test.prove == "" {
			test.prove = test.verify
		}
		if got := strings.Join(NotProved(p.Datalog(), o.Spec, o.Nodes), " "); got != test.prove {
			t.Errorf("%s: prove leaves out %q, want %q", test.directive, got, test.prove)
		}
	}
}

// Each row of a random program is checked by verify, which knows nothing of classes, reuse or proofs.
func TestRowsAgreeWithVerify(t *testing.T) {
	tier.Slow(t, "many searches per program")
	seen := map[Verdict]int{}
	for seed := range uint64(volume.Of(12, 300)) {
		task := randprog.NewTask(rand.New(rand.NewPCG(seed, volume.Seed())), randprog.Options{Wide: seed%2 == 0}, 100)
		p, _ := dedalus.ParseString("p.ded", task.Source)
		r, err := Analyze(t.Context(), p, verify.Options{Spec: task.Spec, Nodes: task.Nodes}, Options{})
		if _, overflows := errors.AsType[*verify.ProgramError](err); overflows || errors.Is(err, ErrNoInvariant) {
			continue
		}
		if err != nil {
			t.Fatalf("%v\n%s", err, task.Source)
		}
		for _, row := range r.Rows {
			seen[row.Verdict]++
			if problem := contradiction(t, r, &row); problem != "" {
				t.Fatalf("%v, row %s %s, but %s\n%s", task.Spec, row.Name, r.Describe(&row), problem, task.Source)
			}
		}
	}
	if seen[Proved] < 10 || seen[Breaks] < 10 {
		t.Errorf("too few verdicts: %v", seen)
	}
}

// contradiction returns how verify disagrees with a row, or "".
func contradiction(t *testing.T, r *Result, row *Row) string {
	violated := func(spec failure.Spec) bool {
		v, err := verify.Verify(t.Context(), r.Program, verify.Options{Spec: spec, Nodes: row.Nodes})
		return err == nil && v.Kind == verify.Counterexample
	}
	switch row.Verdict {
	case Proved:
		spec := row.Spec
		spec.EFF = max(spec.EFF, 2)
		spec.CrashUntil = min(spec.LastCrash(), spec.EFF)
		spec.EOT = spec.EFF
		for _, o := range row.Outcomes() {
			spec.EOT = max(spec.EOT, spec.EFF+o.Recovery)
		}
		if violated(spec) && !row.ifRestarted() {
			return fmt.Sprint("verify finds a violation under ", spec)
		}
	case Breaks:
		run, err := replay(t.Context(), r.Program, verify.Options{Nodes: row.Nodes}, row.Decisive())
		if err != nil || len(run.Violated) == 0 {
			return fmt.Sprint("its scenario does not replay: ", err)
		}
	case NotApplicable:
		own := r.Spec
		own.EOT, own.EFF = row.Spec.EOT, row.Spec.EFF
		if row.Harmless && violated(row.Spec) && !violated(own) {
			return "its faults cause a violation"
		}
	}
	return ""
}

// BenchmarkTables reports the median time of a table. Run it with -cpu 1 to measure CPU time.
// MOLLY_MODELS is a pattern for the spec files, such as "../../dev/testdata/bugs/*_fixed.ded".
func BenchmarkTables(b *testing.B) {
	specs := []string{"delivery/ack", "commit/2pc-log", "agreement/paxos", "replication/wal-batch", "replication/lease"}
	if pattern := os.Getenv("MOLLY_MODELS"); pattern != "" {
		specs, _ = filepath.Glob(pattern)
		if specs == nil {
			b.Fatalf("no file matches %s", pattern)
		}
	}
	var seconds []float64
	for b.Loop() {
		for _, spec := range specs {
			p, o := load(b, spec)
			start := time.Now()
			if _, err := Analyze(b.Context(), p, o, Options{}); err != nil {
				b.Fatal(err)
			}
			seconds = append(seconds, time.Since(start).Seconds())
			b.Logf("%s: %.2f s", spec, seconds[len(seconds)-1])
		}
	}
	slices.Sort(seconds)
	b.ReportMetric(seconds[len(seconds)/2], "median-s")
}

func TestRowTextAdmitsItsWitness(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const swapped = `// molly: eot=8 eff=8 async=reliable fifo=yes nodes=a,b
		persistent got;
		change("a", 1)@1; change("a", 2)@6;
		update("b", V)@async :- change(_A, V);
		got(B, V)@next :- update(B, V);
		never(B) :- update(B, 1), got(B, 2);`
	const twoLosses = `// molly: eot=4 eff=4 faults=1 nodes=a,b
		persistent got;
		got("b")@async :- now("a", T), T < 3;
		never(N) :- now(N, 4), N == "b", notin got(N), notin crash(_, _, _);`
	for _, c := range []struct{ spec, row, want string }{
		{swapped, "delay", "any delay, reordering"},
		{twoLosses, "crashes=2", "2 crashes, 2 faults in all"},
	} {
		row := analyze(t, c.spec).Row(c.row)
		if row.Assumption != c.want || row.Safety.Scenario == nil {
			t.Errorf("the row %s is %q with the witness %v, want %q with one", c.row, row.Assumption, row.Safety.Scenario, c.want)
		}
	}
}
