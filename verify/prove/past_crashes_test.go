package prove

import (
	"fmt"
	"testing"

	"molly/internal/dev/volume"
	"molly/verify"
)

// The least bound of a transient relation shows whether a crash counts from the right round.
func TestPastCrashesAgreeWithVerify(t *testing.T) {
	const source = `role monitor = "m"; role server = "s";
		beat(M, S)@async :- server(S), monitor(M);
		suspects(M, S) :- monitor(M), server(S), notin beat(M, S) after 2;
		undetected(M, S) :- monitor(M), crash(%s, S, T), now(M, U), %s, notin suspects(M, S);
		transient undetected within %d;`
	const settings = "crashes=1 crashable=s loss=no"
	verdicts := map[Verdict]int{}
	forms := [][2]string{{"M", "T <= U"}, {"M", "T < U"}, {"_", "U >= T"}, {"M", "U > T"}}
	for _, form := range volume.Sample(3, forms) {
		for within := 1; within <= 4; within++ {
			text := fmt.Sprintf(source, form[0], form[1], within)
			p, o := problem(t, text, settings)
			r, err := Prove(t.Context(), p.Datalog(), o)
			must(t, err)
			bounded, err := verify.Verify(t.Context(), p.Datalog(), verify.Options{Spec: o.Bounded(12, 1), Nodes: o.Nodes})
			must(t, err)
			if r.Verdict == Unknown || (r.Verdict == Proved) != (bounded.Kind == verify.Certified) {
				t.Errorf("%v within %d: %s, but verify finds it %s", form, within, r.Verdict, bounded.Kind)
			}
			if r.Verdict == Proved {
				certified(t, text, settings)
			}
			verdicts[r.Verdict]++
		}
	}
	if verdicts[Proved] == 0 || verdicts[Counterexample] == 0 {
		t.Errorf("the verdicts are %v", verdicts)
	}
}
