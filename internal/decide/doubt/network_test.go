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
	"molly/internal/decide/claim"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// overtaken has a create that takes some hops, and a later destroy. Without a tombstone, a late create leaks the volume.
// One of leaks states that.
func overtaken(hops, gap int, tombstone bool, property string) string {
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
		%s`, hops, guard, property)
	return text.String()
}

// leaks has each kind of invariant.
var leaks = []string{
	`never("leaked", K) :- volume(K), gone(K);`,
	`pre(K) :- gone(K); post(K) :- gone(K), notin volume(K);`,
	`waits(K) :- destroy(K); waits(K) :- volume(K), gone(K); transient waits;`,
	`waits(K) :- destroy(K); waits(K) :- volume(K), gone(K); transient waits within 1;`,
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
		hops, gap, byProve := 1+2*r.IntN(2), r.IntN(12), r.IntN(2) == 0
		faults := []string{"", "loss=no", "crashes=1 crashable=c"}[r.IntN(3)]
		property := leaks[seed%len(leaks)]
		flawed := overtaken(hops, gap, false, property)
		_, doubts := decided(t, faults, flawed, byProve)
		if !slices.Equal(doubts.Codes(), []string{verify.CodeLateMessage}) || !strings.Contains(doubts[0].Message, "a late message") {
			t.Errorf("seed %d: got the doubts %v for:\n%s", seed, doubts, flawed)
		}
		if _, doubts := decided(t, faults+" delay=0", flawed, byProve); doubts != nil {
			t.Errorf("seed %d: with delay=0, got the doubts %v", seed, doubts)
		}
		if _, doubts := decided(t, faults, overtaken(hops, gap, true, property), byProve); doubts != nil {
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

// lease has a grant that arrives at time 2 + delay, and a manager that reuses the lease at time 4 + slack.
func lease(slack int) string {
	return fmt.Sprintf(`persistent started; started("c")@1;
		grant("k")@async :- boot("c");
		free(C) :- started(C) after %d;
		never("overlap") :- free(_), grant(_);`, 3+slack)
}

func TestTheMarginIsTheShortestFailingDelay(t *testing.T) {
	for slack := range 4 {
		a, _ := decided(t, "delay=1 loss=no", lease(slack), false)
		if run := decide.Margin(t.Context(), a.Asked, true, meter.Second); run == nil || run.Spec.Delay != 2+slack || !run.Shortest {
			t.Errorf("with the slack %d, got %+v; want the delay %d", slack, run, 2+slack)
		}
	}
}

func TestTheMarginExcludesOnlyProvedDelays(t *testing.T) {
	tier.Slow(t, "repeats a search under many limits")
	a, _ := decided(t, "delay=1 loss=no", lease(3), false)
	undecided := 0
	for work := meter.Second / 400; work < meter.Second/4; work = work * 3 / 2 {
		run := decide.Margin(t.Context(), a.Asked, true, work)
		if run != nil && run.Shortest && run.Spec.Delay != 5 {
			t.Errorf("with the work %d, the delay %d is called the shortest; want 5", work, run.Spec.Delay)
		} else if run != nil && !run.Shortest {
			undecided++
		}
	}
	if undecided == 0 {
		t.Error("no limit has left a shorter delay undecided")
	}
	// Only the given bounds have passed, so the stated delay may fail later.
	a, _ = decided(t, "delay=1 loss=no", lease(0), false)
	if run := decide.Margin(t.Context(), a.Asked, false, meter.Second); run == nil || run.Shortest {
		t.Errorf("without a proof of the stated delay, got %+v", run)
	}
}

// Under the limit of one fault, an asynchronous network has no delay.
func TestTheDoubtNamesTheShortestFailingDelay(t *testing.T) {
	tier.Slow(t, "proves each shorter delay")
	for _, test := range []struct {
		directive string
		slack     int
	}{{"loss=no", 1}, {"faults=1", 1}, {"faults=1", 40}} {
		a, doubts := decided(t, test.directive, lease(test.slack), false)
		want := fmt.Sprint("delay=", 2+test.slack)
		if len(doubts) != 1 || !strings.HasSuffix(doubts[0].Message, want) || a.LateRun().Settings != want {
			t.Errorf("%+v: got the doubts %v and the run %+v; want %s", test, doubts, a.LateRun(), want)
		}
	}
}

func TestAnErrorInALateRunIsADoubt(t *testing.T) {
	const divides = `persistent left(N, K) key(N); left("k", 1)@1; left(N, 0)@next :- tick(N); tick("k")@2;
		m("k")@async :- boot("c"); share(N, 6 / K) :- m(N), left(N, K); never("large") :- share(_, S), S > 6;`
	if _, doubts := decided(t, "", divides, false); len(doubts) != 1 || !strings.Contains(doubts[0].Message, "division by zero") {
		t.Errorf("got the doubts %v", doubts)
	}
}

func TestALateMessageMayExceedTheBoundOfAWait(t *testing.T) {
	// If the request overtakes the opening, only its retry succeeds.
	const asks = `persistent done, opened; second("c")@2; opened("k")@async :- boot("c");
		ask("k")@async :- second(_C); ask("k")@async :- waits(_C) after 6; done("c")@async :- ask(K), opened(K);
		waits("c") :- member("c", "c"), notin done("c"); transient waits within 3;`
	a, doubts := decided(t, "loss=no", asks, false)
	if doubts != nil || !slices.Contains(a.Claim().Conditions(), claim.IfPunctual) {
		t.Errorf("got the doubts %v and the claim %s", doubts, a.Claim().Short())
	}
}

func TestAProofForAnyDelayRemovesTheCondition(t *testing.T) {
	const stores = `tell("c", 1)@1; tell("c", 2)@3; m("k", V)@async :- tell(_C, V);
		last(N, V)@next :- m(N, V); never("large") :- last(_, V), V > 2;`
	for declaration, keeps := range map[string]bool{
		"persistent last;":              true,
		"persistent last(N, V) key(N);": false, // a late message brings a key conflict
	} {
		a, doubts := decided(t, "", declaration+stores, false)
		c := a.Claim()
		if doubts != nil || (c.FurtherProofs() != nil) != keeps || slices.Contains(c.Conditions(), claim.IfPunctual) == keeps {
			t.Errorf("%s: got the doubts %v, and the claim %s with %v", declaration, doubts, c.Short(), c.FurtherProofs())
		}
	}
}

func TestTheCellsOfATableShareTheWork(t *testing.T) {
	const cells = 20
	a, _ := decided(t, "delay=0", lease(0), false)
	alone, shared := a.NetworkWork(t.Context()), a.NetworkWork(decide.SharingNetworkWork(t.Context(), cells))
	if cells*shared > 2*alone {
		t.Errorf("each of %d cells has the work %d, and one problem %d", cells, shared, alone)
	}
}
