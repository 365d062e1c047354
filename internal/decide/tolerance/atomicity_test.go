package tolerance

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/dev/tier"
)

func TestAssumptionsWithoutRow(t *testing.T) {
	const (
		checked   = "\nnever(N) :- m(N, X), X > 1;"
		broadcast = `m(M, 1)@async :- go(N), member(N, M), M != N;` + checked
		unicast   = `m("b", 1)@async :- go(_N);` + checked

		stored = "\nnever(N) :- x(N, K), notin y(N, K);"
		both   = `x(N, 1)@next, y(N, 1)@next :- go(N);` + stored
		disk   = "stable persistent x, y;"
		synced = "stable persistent x synced by flush, y synced by flush;"

		reliable = "crashes=1 loss=no"
		restart  = "crashes=1 restarts=1"
	)
	for _, test := range []struct{ directive, rules, want string }{
		{reliable, broadcast, betweenSends},
		{reliable + " pauses=1", broadcast, betweenSends},
		{reliable, "queue m;" + broadcast, betweenSends},
		{"crashes=1 lossy=b->a", broadcast, betweenSends},
		{reliable, `m("b", 1)@async, m("c", 1)@async :- go(_N);` + checked, betweenSends},
		{reliable, `to("a", "b")@1; to("a", "c")@1; m(M, 1)@async :- go(N), to(N, M);` + checked, betweenSends},
		{reliable, `to(N, M)@next :- go(N), member(N, M); m(M, 1)@async :- to(_N, M);` + checked, betweenSends},
		{reliable, `log("a", 1)@1..; log("a", 2)@1..; m("b", X)@async :- go(N), log(N, X);` + checked, betweenSends},
		{"crashes=1", broadcast, ""},
		{"crashes=1 async=yes", broadcast, ""},
		{"crashes=1 lossy=a->*", broadcast, ""},
		{"loss=no", broadcast, ""},
		{reliable + " crashable=b", broadcast, ""},
		{reliable, unicast, ""},
		{reliable, `m("a", 2)@async :- m("b", 1);` + unicast, ""},
		{reliable, `unread(M)@async :- go(N), member(N, M);` + unicast, ""},
		{reliable, `to("a", "b")@1..; m(M, 1)@async :- go(N), to(N, M);` + checked, ""},

		{restart, disk + both, betweenWrites},
		{restart + " pauses=1", disk + both, betweenWrites},
		{restart, disk + `w(N) :- go(N); x(N, 1)@next :- go(N); y(N, 1)@next :- w(N);` + stored, betweenWrites},
		{restart, disk + `x("a", 1)@1; y(N, 1)@next, delete x(N, 1)@next :- go(N);` + stored, betweenWrites},
		{restart, synced + "flush(N) :- go(N);" + both, betweenWrites},
		{restart, synced + "flush(N)@next :- go(N);" + both, ""},
		{"crashes=1", disk + both, ""},
		{restart + " crashable=b", disk + both, ""},
		{restart, "stable persistent x; persistent y;" + both, ""},
		{restart, disk + `y(N, 1)@next, then(N)@next :- go(N); x(N, 1)@next :- then(N);` + stored, ""},
		{restart, `stable persistent x(N, K) key(N) default 0; x(N, K + 1)@next :- go(N), x(N, K); never(N) :- x(N, 2);`, ""},

		{"skew=1", `m("b", T)@async :- go(N), localtime(N, T);` + checked, clockStepBack},
		{"skew=1", `unread(N, T) :- localtime(N, T);` + unicast, ""},
		{"", `m("b", T)@async :- go(N), now(N, T);` + checked, ""},
	} {
		source, o := load(t, "// molly: eot=4 eff=3 nodes=a,b,c "+test.directive+"\ngo(\"a\")@1;\n"+test.rules)
		p, err := source.Datalog().WithChoices(t.Context(), o.Nodes, o.Spec)
		if err != nil {
			t.Fatal(err)
		}
		kinds := slices.DeleteFunc(NotCovered(p, o.Spec, o.Nodes), func(kind string) bool { return !HasRecipe(kind) })
		if got := strings.Join(kinds, ", "); got != test.want {
			t.Errorf("%s\n%s\ngot %q, want %q", test.directive, test.rules, got, test.want)
		}
	}
}

// The table names an assumption unless its combination covers it.
func TestNoteOnAssumptionsWithoutRow(t *testing.T) {
	tier.Slow(t, "decides whole tables")
	const spec = `// molly: eot=3 eff=2 nodes=a,b,c loss=no
		persistent m;
		m(M)@async :- boot("a"), member("a", M);
	`
	for invariant, want := range map[string]bool{
		`never(N) :- m("b"), member(N, N), notin m(N);`: true,
		`never(N) :- m(N), now(N, 1);`:                  false,
	} {
		notes := strings.Join(analyze(t, spec+invariant).Notes(), "\n")
		if strings.Contains(notes, betweenSends) != want {
			t.Errorf("%s:\n%s", invariant, notes)
		}
	}
}
