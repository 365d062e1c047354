package cause

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/waits"
	"molly/provenance"
)

// instance is a program with its nodes and failure model.
type instance struct {
	source string
	nodes  []string
	spec   failure.Spec
}

// violation explains a violated tuple under some faults.
func (i instance) violation(t *testing.T, tuple string, faults ...failure.Fault) *Explanation {
	t.Helper()
	parsed, diagnostics := dedalus.ParseString("case.ded", i.source)
	if diagnostics.HasErrors() {
		t.Fatal(diagnostics)
	}
	p, err := parsed.Datalog().WithChoices(t.Context(), i.nodes, i.spec)
	if err != nil {
		t.Fatal(err)
	}
	e, err := eval.New(p, i.nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := e.Run(t.Context(), i.spec, failure.NewScenario(faults...))
	if err != nil {
		t.Fatal(err)
	}
	space, err := e.Space(t.Context(), run.Spec)
	if err != nil {
		t.Fatal(err)
	}
	goal, err := provenance.ParseGoal(run.Program(), i.spec.EOT, tuple)
	if err != nil {
		t.Fatal(err)
	}
	g, err := Explain(t.Context(), run, space, []provenance.Goal{goal}, waits.DefaultWork)
	if err != nil {
		t.Fatal(err)
	}
	return g
}

func wantText(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("missing %q in\n%s", part, text)
		}
	}
}

// The loss also lowers the count, but the rule would fire with either count.
func TestCausePlacesLossWhereItMatters(t *testing.T) {
	s := instance{`want("p")@1;
set(S, C)@async :- want(C), member(C, S), S != C;
ok(C, S)@async :- set(S, C);
oks(C, count<S>) :- ok(C, S);
locked(S) :- set(S, _);
locked(S)@next :- locked(S);
free(S) :- now(S, _), notin locked(S);
never(C) :- oks(C, K), K >= 1, free("x");`, []string{"p", "x", "y"}, failure.Spec{EOT: 4, EFF: 2},
	}.violation(t, `never("p")@3`, failure.Omit("p", "x", 1), failure.Omit("y", "x", 1)).Cause
	wantText(t, s.DescribeConflict(), `oks("p", 1) and free("x") [case.ded:8]`)
	wantText(t, s.Timeline(), `set("x", "p") to x is lost [case.ded:2] ⇒ no locked("x")@2 ⇒ free("x")@3`,
		"also occurs without O(y,x,1).")
}

// The shortest path to the outage goes through name, which survives it.
func TestCauseNamesErasedState(t *testing.T) {
	g := instance{`stable name;
name("a", "n")@1;
name(N, X)@next :- name(N, X);
data("a", 1)@1;
data(N, K + 1)@next :- data(N, K);
read("a")@24;
never(N) :- read(N), name(N, _), notin data(N, _);`,
		[]string{"a"}, failure.Spec{EOT: 24, EFF: 4, Crashes: 1, Restarts: 1},
	}.violation(t, `never("a")`, failure.OutageOf("a", 2, 3))
	wantText(t, g.Cause.Timeline(), `restarts at 3 without data("a", 2), data("a", 1) (not stable)`)
	tree, _ := g.Reason().Brief(40, provenance.TextOptions{}, g.Cause.Affected())
	wantText(t, tree, `data("a", 2)@2 does not hold`, "a is down at 2")

	var changes []string
	for _, c := range g.Cause.Changes() {
		changes = append(changes, fmt.Sprintln(c.Node, c.Time, g.Cause.tuple(c.Tuple), c.Lost, c.Missing, c.Conflicting))
	}
	if want := []string{
		"a 2 data(\"a\", 1) true false true\n", "a 24 read(\"a\") false false true\n",
		"a 2 data(\"a\", 2) true false false\n",
	}; !slices.Equal(changes, want) {
		t.Errorf("changes are %q, want %q", changes, want)
	}
}

func TestCauseNotesSharedFIFORound(t *testing.T) {
	for _, c := range []struct {
		fifo  bool
		delay int
	}{{true, 1}, {true, 2}, {false, 1}} {
		text := instance{`put("a", "b", 1)@1; put("a", "b", 2)@2;
msg(M, X)@async :- put(_N, M, X);
done(N, X)@next :- msg(N, X);
never(N) :- msg(N, 2), notin done(N, 1);`,
			[]string{"a", "b"}, failure.Spec{EOT: 5, EFF: 4, Delay: 2, FIFO: c.fifo},
		}.violation(t, fmt.Sprintf(`never("b")@%d`, 2+c.delay), failure.LateBy("a", "b", 1, c.delay)).Cause.Timeline()
		note := fmt.Sprintf(`msg("b", 1), sent at 1, and msg("b", 2), sent at 2, both arrive at %d`, 2+c.delay)
		if strings.Contains(text, note) != c.fifo {
			t.Errorf("%+v:\n%s", c, text)
		}
	}
}

func TestCauseHidesGeneratedRelations(t *testing.T) {
	for _, timing := range []string{"", "@next"} {
		i := instance{`persistent kv(N, K, V) key(N, K);
ghost acked;
put("a", "k", 1)@1; put("a", "k", 2)@2;
set("s", K, V)@async :- put(_N, K, V);
kv(S, K, choose<V>)` + timing + ` :- set(S, K, V);
acked(S, K, V) :- kv(S, K, V);
never(K) :- acked(S, K, 2), notin kv(S, K, 2);`,
			[]string{"a", "s"}, failure.Spec{EOT: 7, EFF: 6, Delay: 2, Crashes: 1, Restarts: 1}}
		for fault, want := range map[failure.Fault]string{
			failure.LateBy("a", "s", 1, 2): `loses kv("s", "k", 2): replaced by kv("s", "k", 1)`,
			failure.OutageOf("s", 5, 6):    `without kv("s", "k", 2) (not stable)`,
		} {
			text := i.violation(t, `never("k")`, fault).Cause.Timeline()
			wantText(t, text, want, `kv("s", "k", 2)`+timing+` `, `:- set("s", "k", 2) [case.ded:5`)
			if strings.Contains(text, "kv.") {
				t.Errorf("a generated name is visible:\n%s", text)
			}
		}
	}
}

func TestCauseShowsWriteErasedByOutage(t *testing.T) {
	for _, value := range []string{"T", "max<T>"} {
		for _, down := range []int{3, 4} {
			text := instance{`persistent high(N, T) key(N);
high(N, 0)@next :- boot(N), notin high(N, _);
write("s", 2)@2; write("s", 1)@6;
accept(S, T) :- write(S, T), high(S, H), T >= H, T > 0;
high(S, ` + value + `)@next :- accept(S, T);
never(S) :- accept(S, 1);`, []string{"s"}, failure.Spec{EOT: 6, EFF: 5, Crashes: 1, Restarts: 1},
			}.violation(t, `never("s")`, failure.OutageOf("s", down, 5)).Cause.Timeline()
			wantText(t, text, `high("s", 2) (not stable)`, `high("s", 2)@next`, `1 >= 0 [case.ded:4]`)
		}
	}
}

func TestCauseShowsOverwrittenValue(t *testing.T) {
	for _, persistence := range []string{
		"persistent val(N, V) key(N);", "val(N, V)@next :- val(N, V), notin put(N, _);",
	} {
		text := instance{persistence + `
put("x", 2)@1; put("x", 1)@3; get("x")@5;
val(N, V)@next :- put(N, V);
never(N) :- get(N), val(N, 1);`, []string{"x"}, failure.Spec{EOT: 5},
		}.violation(t, `never("x")`).Cause.Timeline()
		wantText(t, text, `val("x", 2)@next :- put("x", 2)`, `val("x", 1)@next (replaces val("x", 2))`)
	}
}

func TestCauseExplainsAbsentGuard(t *testing.T) {
	text := instance{`busy(N) :- load(N, K), K > 5;
load("x", 5)@2;
admit(N) :- load(N, _), notin busy(N);
never(N) :- admit(N);`, []string{"x"}, failure.Spec{EOT: 3},
	}.violation(t, `never("x")@2`).Cause.Timeline()
	wantText(t, text, `cannot derive busy("x"): needs 5 > 5 [case.ded:1]`)
}

// The retry rule is in the lineage of neither the faulty nor the fault-free run.
func TestCauseShowsFailedRecovery(t *testing.T) {
	s := instance{`vote("b", N)@async :- retry(N, K), K > 5;
start("a")@1; start("b")@1; retry("a", 1)@2; check("b")@4;
vote("b", N)@async :- start(N);
vote(N, M)@next :- vote(N, M);
votes(N, count<M>) :- vote(N, M);
won(N) :- votes(N, K), K > 1;
won(N)@next :- won(N);
never(N) :- check(N), notin won(N);`, []string{"a", "b"}, failure.Spec{EOT: 4, EFF: 2},
	}.violation(t, `never("b")@4`, failure.Omit("a", "b", 1)).Cause
	wantText(t, s.Text(), `is given retry(1); cannot send vote to b because retry (1) > 5 is false`,
		`cannot store won because the count of vote is 1 and must be more than 1`)
}
