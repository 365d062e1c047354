package doubt

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/volume"
	"molly/verify"
)

// overtaken has a create that takes some hops, and a later destroy. Without a tombstone, a late create leaks the volume.
func overtaken(hops, gap int, tombstone bool) string {
	var text strings.Builder
	fmt.Fprintf(&text, `persistent volume, gone; wants("c")@1; drops("c")@%d; hop0(C) :- wants(C);`, 1+hops+gap)
	for i := 1; i <= hops; i++ {
		fmt.Fprintf(&text, `hop%d(%q)@async :- hop%d(_N);`, i, []string{"k", "c"}[(hops-i)%2], i-1)
	}
	guard := ""
	if tombstone {
		guard = ", notin gone(K)"
	}
	fmt.Fprintf(&text, `destroy("k")@async :- drops(_C);
		volume(K)@next :- hop%d(K), notin destroy(K)%s;
		delete volume(K)@next, gone(K)@next :- destroy(K);
		never("leaked", K) :- volume(K), gone(K);`, hops, guard)
	return text.String()
}

func decided(t *testing.T, directive, text string, byProve bool) (*decide.Answer, verify.Doubts) {
	t.Helper()
	source, found := dedalus.ParseString("spec.ded", "// molly: nodes=c,k "+directive+"\n"+text)
	if source == nil {
		t.Fatal(found)
	}
	p, err := decide.Open(source, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	var o decide.Options
	if byProve {
		o.Proof = new(decide.ProofOptions(*p))
	}
	a, err := Decide(t.Context(), source, *p, o)
	switch {
	case err != nil:
		t.Fatal(err)
	case byProve:
		return a, a.Attempt.Doubts
	case a.WholeProof() == nil:
		t.Fatalf("there is no proof of:\n%s", text)
	}
	return a, a.Verdict.Doubts
}

// Law 29. The twin with a tombstone, and the spec that states its timing, must pass.
func TestLawNoSilentAssumption(t *testing.T) {
	for seed := range volume.Tiered(2, 12, 100) {
		r := rand.New(rand.NewPCG(29, uint64(seed)))
		hops, gap, byProve := 1+2*r.IntN(2), r.IntN(12), seed%2 == 0
		faults := []string{"", "loss=no", "crashes=1 crashable=c"}[r.IntN(3)]
		flawed := overtaken(hops, gap, false)
		_, doubts := decided(t, faults, flawed, byProve)
		if !slices.Equal(doubts.Codes(), []string{verify.CodeLateMessage}) || !strings.Contains(doubts[0].Message, "a late message") {
			t.Errorf("seed %d: got the doubts %v for:\n%s", seed, doubts, flawed)
		}
		if _, doubts := decided(t, faults+" delay=0", flawed, byProve); doubts != nil {
			t.Errorf("seed %d: with delay=0, got the doubts %v", seed, doubts)
		}
		if _, doubts := decided(t, faults, overtaken(hops, gap, true), byProve); doubts != nil {
			t.Errorf("seed %d: with a tombstone, got the doubts %v", seed, doubts)
		}
	}
}

func TestTheDoubtNamesADuplicateOnlyIfItIsNeeded(t *testing.T) {
	const once = `persistent got; m("k")@async :- boot("c"); got(N)@next :- m(N); never("twice") :- m(N), got(N);`
	if _, doubts := decided(t, "", once, false); len(doubts) != 1 || !strings.Contains(doubts[0].Message, "a duplicate") {
		t.Errorf("got the doubts %v", doubts)
	}
	if _, doubts := decided(t, "twice=no", once, false); doubts != nil {
		t.Errorf("without duplicates, got the doubts %v", doubts)
	}
}

func TestTheMarginIsTheShortestFailingDelay(t *testing.T) {
	for slack := range 4 {
		// The grant arrives at time 2 + delay, and the manager reuses the lease at time 4 + slack.
		text := fmt.Sprintf(`persistent started; started("c")@1;
			grant("k")@async :- boot("c");
			free(C) :- started(C) after %d;
			never("overlap") :- free(_), grant(_);`, 3+slack)
		a, _ := decided(t, "delay=1 loss=no", text, false)
		if w := decide.Margin(t.Context(), a.Asked, meter.Second); w == nil || w.Spec.Delay != 2+slack {
			t.Errorf("with the slack %d, got %+v; want the delay %d", slack, w, 2+slack)
		}
	}
}
