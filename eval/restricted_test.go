package eval_test

import (
	"testing"

	"molly/eval"
	"molly/internal/dev/randprog"
)

func TestRestrictedDeliversOnlySelectedMessages(t *testing.T) {
	task, err := randprog.ParseTask("case.ded", `// molly: eot=3 eff=0 crashes=0 nodes=a,b
go("a", 1)@1; go("a", 2)@1;
m(M, K)@async :- go(N, K), member(N, M);`)
	if err != nil {
		t.Fatal(err)
	}
	e, err := eval.New(task.Program, task.Nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	run, err := e.Run(t.Context(), task.Spec, nil)
	if err != nil {
		t.Fatal(err)
	}
	restricted, err := run.Restricted(t.Context(), func(m eval.Message) bool {
		return m.Sent == 1 && m.From.Text() == "a" && m.To.Text() == "b" && m.Args[1].Number() == 2
	})
	if err != nil {
		t.Fatal(err)
	}
	m, _ := task.Program.Lookup("m")
	got := restricted.At(m, 2)
	if len(run.At(m, 2)) != 4 || len(got) != 1 || task.Program.FormatFact(restricted.Fact(got[0])) != `m("b", 2)@2` {
		t.Errorf("%d of %d messages arrive, want only m(b, 2) of 4", len(got), len(run.At(m, 2)))
	}
}
