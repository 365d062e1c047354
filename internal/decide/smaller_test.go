package decide_test

import (
	"slices"
	"strings"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/verify"
	"molly/verify/prove"
)

const window = `// molly: crashes=0
	role sender = "s";  role receiver = "r";
	const Window = 4;
	persistent next(S, Seq) key(S) default 0 at sender, acked(S, max<Seq>) default -1 at sender, pending;
	persistent last(R, Seq) key(R) default -1 at receiver;
	may write(S) :- next(S, Seq), acked(S, Acked), Seq <= Acked + Window;
	pending(S, Seq)@next, next(S, Seq + 1)@next :- write(S), next(S, Seq);
	data(R, S, Seq)@async :- pending(S, Seq), receiver(R);
	last(R, Seq)@next :- data(R, _, Seq), last(R, Seq - 1);
	ack(S, Last)@async :- data(R, S, _), last(R, Last);
	acked(S, Seq)@next :- ack(S, Seq);
	delete pending(S, Seq)@next :- pending(S, Seq), acked(S, Acked), Seq <= Acked;
	never("acknowledged but not received", Seq) :- acked(_, Seq), last(_, Last), Seq > Last;
`

// smallerOf searches the smaller instances of a spec as if its proof had failed because next grows.
func smallerOf(t *testing.T, text string, work meter.Work) *decide.Answer {
	t.Helper()
	p := problemOf(t, text)
	failed := &prove.Result{Verdict: prove.Unknown, Options: decide.ProofOptions(p)}
	failed.Growing, failed.Cap, failed.SuggestedCap = []string{"next"}, "next", "next=3"
	ctx, cancel := meter.WithLimit(t.Context(), work)
	defer cancel()
	a, err := decide.ProveSmaller(ctx, decide.ProofProblem(p.Program, p.Source, failed.Options), failed, nil)
	if err != nil {
		t.Fatal(err)
	}
	return a
}

func TestASmallerWindowIsProvedWithoutACap(t *testing.T) {
	tier.Slow(t, "takes seconds")
	got := smallerOf(t, window, meter.Second).Smaller(decide.Safety)
	if got == nil || len(got.Constants) != 1 || len(got.Proof.Options.Caps) > 0 {
		t.Fatalf("got the theorem %+v; want a smaller window, and no cap", got)
	}
	if conditions := got.Claim.Conditions(); !slices.Equal(conditions, got.Constants) || conditions[0] == "Window=4" {
		t.Errorf("the conditions are %q; want a smaller window", conditions)
	}
}

func TestAWindowThatMissesAClaimIsTooSmall(t *testing.T) {
	tier.Second(t, "several proofs")
	text := strings.Replace(window, "Window = 4", "Window = 3", 1) +
		`sometimes("three are pending") :- pending(S, I), pending(S, I + 1), pending(S, I + 2), acked(S, A), A < I;`
	a := smallerOf(t, text, 10*meter.Second)
	if got := a.Smaller(decide.Safety); got != nil && got.Constants != nil {
		t.Errorf("the instance with %q counts, although it cannot reach the claim", got.Constants)
	}
}

func TestAViolationOfOnlyASmallerWindowIsNoCounterexample(t *testing.T) {
	a := smallerOf(t, window+`never("narrow") :- next(_, _), Window < 4;`, meter.Second)
	if a.Verdict != nil {
		t.Errorf("got the verdict %s; want none", a.Verdict.Kind)
	}
	if got := a.Smaller(decide.Safety); got != nil && got.Constants != nil {
		t.Errorf("got a proof with %q, which violates an invariant", got.Constants)
	}
}

func TestAViolationOfASmallerWindowCountsIfItReplays(t *testing.T) {
	a := smallerOf(t, window+`never("second") :- last(_, 1);`, meter.Second)
	if a.Verdict == nil || a.Verdict.Kind != verify.Counterexample || a.Theorems != nil {
		t.Errorf("got %+v with the theorems %v; want only a counterexample", a.Verdict, a.Theorems)
	}
}
