package rounds_test

import (
	"errors"
	"fmt"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/runs/rounds"
)

// TestLawOneSemantics in internal/dev/laws compares the engine with package eval on random programs.

func newEngine(t *testing.T, text string) (*rounds.Engine, error) {
	t.Helper()
	source, problems := dedalus.ParseString("spec.ded", text)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	spec := failure.Spec{EOT: 6, EFF: 5, Crashes: 1, Restarts: 1}
	return rounds.New(source.Datalog(), []string{"a", "b"}, spec, source.Datalog().Never)
}

// The node that goes down has no facts, not even built-in ones.
func TestRunAppliesOnlyAdmissibleFaults(t *testing.T) {
	e, err := newEngine(t, `persistent cache; stable persistent disk;
		start("a")@1;
		put("b")@async :- start("a");
		cache(N), disk(N) :- put(N);
		never(N) :- disk(N), notin cache(N);`)
	if err != nil {
		t.Fatal(err)
	}
	outage := failure.OutageOf("b", 3, 4)
	for want, faults := range map[string][]failure.Fault{
		"false at 6 under {}":                   {failure.OutageOf("b", 3, 6)},
		"true at 3 under {D(b,3,4)}":            {outage, failure.CrashAt("a", 4)},
		"false at 6 under {O(a,b,1), D(b,3,4)}": {outage, failure.Omit("a", "b", 1)},
	} {
		state, script := e.Start(), rounds.NewScript(e, failure.NewScenario(faults...))
		for state.Time < e.Spec.EOT && !state.Unsafe {
			if err := e.Advance(state, script); err != nil {
				t.Fatal(err)
			}
		}
		if got := fmt.Sprintf("%v at %d under %v", state.Unsafe, state.Time, state.Faults()); got != want {
			t.Errorf("unsafe is %s, want %s", got, want)
		}
	}
}

func TestRulesThatNoSingleNodeCanRunAreRejected(t *testing.T) {
	for _, rule := range []string{
		`q("b", X)@next :- p("a", X);`,
		`q("b", count<X>)@async :- p("a", X);`,
		`q(N, T)@next :- crash(N, _, T);`,
	} {
		if _, err := newEngine(t, `p("a", 1)@1; never(N) :- q(N, 2);`+rule); !errors.Is(err, rounds.ErrUnsupported) {
			t.Errorf("%s: got %v", rule, err)
		}
	}
}
