package eval_test

import (
	"testing"

	"molly/eval"
	"molly/failure"
	"molly/internal/dev/randprog"
)

// The evaluator agrees with the reference in every scenario of programs that random ones rarely
// resemble.
func TestRareRulesAgreeWithReference(t *testing.T) {
	for _, src := range []string{
		// crash and outage hold at a node that is down, but its rules must not fire.
		`ping("b", N)@async :- outage(N, _, _, _); seen(N, T)@next :- outage(N, _, T, _);`,
		`ping("b", N)@async :- crash(N, _, _); seen(N, T)@next :- crash(N, _, T);`,
		// A negated premise is undecided if any of its columns overflows, not only the last.
		`n(0, 2)@1..; n(2, 2)@1..; p(N) :- n(N, X), notin n(X * 9223372036854775807, X);`,
	} {
		p := parse(t, src)
		task := randprog.Task{Source: src, Program: p, Nodes: []string{"a", "b"}}
		task.Spec = failure.Spec{EOT: 4, EFF: 4, Crashes: 2, Restarts: 1, NoLoss: true}
		ev, err := eval.New(p, task.Nodes, eval.Options{})
		if err != nil {
			t.Fatal(err)
		}
		for sc := range task.Spec.Each(task.Nodes) {
			run, err := ev.Run(t.Context(), task.Spec, sc)
			if err != nil {
				t.Fatal(err)
			}
			if d := referenceDiffers(task, run); d != "" {
				t.Fatalf("%s under %v:\n%s", src, sc, d)
			}
		}
	}
}
