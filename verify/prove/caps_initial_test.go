package prove

import (
	"context"
	"testing"

	"molly/dedalus"
)

func TestLowCapIsRejectedAfterATimeout(t *testing.T) {
	p, problems := dedalus.ParseString("weight.ded", `
		persistent weight(N, W) key(N) default 32;
		weight(N, W + 1)@next :- weight(N, W);
		never("square") :- weight(_, W), W * W == 2;`)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	r := &Result{Verdict: Proved, Options: Options{Nodes: []string{"a"}, Caps: Caps{"weight": 3}}}
	r.checkInitialValues(ctx, p.Datalog())
	if r.Verdict != Unknown {
		t.Errorf("the verdict is %s, want %s", r.Verdict, Unknown)
	}
}
