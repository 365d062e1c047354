package prove_test

import (
	"context"
	"testing"
	"time"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/verify/prove"
)

// Released programs select the longer search with a deadline.
func TestADeadlineSelectsTheLongerSearch(t *testing.T) {
	p, problems := dedalus.ParseString("t.ded", `never("late") :- boot(N), now(N, 2);`)
	if problems.HasErrors() {
		t.Fatal(problems)
	}
	timed, cancel := context.WithTimeout(t.Context(), time.Hour)
	defer cancel()
	counted, cancel := meter.WithLimit(timed, meter.Second)
	defer cancel()
	for ctx, want := range map[context.Context]bool{t.Context(): false, timed: true, counted: false} {
		o := prove.Options{Nodes: []string{"a"}}
		o.Spec.EOT = 1
		r, err := prove.Prove(ctx, p.Datalog(), o)
		if err != nil || r.Options.SearchLonger != want {
			t.Errorf("got SearchLonger %v and the error %v, want %v", r.Options.SearchLonger, err, want)
		}
	}
}
