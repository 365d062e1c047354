package clause_test

import (
	"slices"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/spec/clause"
)

func TestEnabled(t *testing.T) {
	const text = `const Bug = 0; stable persistent started; persistent mode(N, M) key(N) default "up", seen;
		started(N)@next :- boot(N);
		mode(N, "recovering")@next :- boot(N), started(N);
		ask(M)@async :- mode(N, "recovering"), member(N, M);
		seen(N, 1)@next :- mode(N, "up"), Bug == 1;
		seen(N, 2)@next :- started(N), (Bug == 1 or mode(N, "up"));
		seen(N, 3)@next :- seen(N, K), K > 2;
		seen(N, 4)@next :- ask(N);
		bad(N)@next :- seen(N, 2), notin started(N);
		never(N) :- bad(N);`
	p, found := dedalus.ParseString("spec.ded", text)
	if found.HasErrors() {
		t.Fatal(found)
	}
	for restarts, want := range [][]int{{2, 6}, {2, 3, 4, 6, 7, 8}} {
		rules, err := clause.Enabled(t.Context(), p.Datalog(), failure.Spec{Crashes: restarts, Restarts: restarts})
		var lines []int
		for _, r := range rules {
			lines = append(lines, r.Pos.Line)
		}
		if err != nil || !slices.Equal(lines, want) {
			t.Errorf("%d restarts: got the lines %v and %v, want %v", restarts, lines, err, want)
		}
	}
}
