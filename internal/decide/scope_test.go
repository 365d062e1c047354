package decide_test

import (
	"fmt"
	"strconv"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/base/worktrace"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
	"molly/verify/prove"
)

// sequencer is a program that numbers messages.
type sequencer struct {
	// guard is "", "input" if a constant stops the protocol, or "counter" if it only stops the
	// counter, so that lowering it repeats a number.
	guard       string
	first, step int
	claimed     int // a run must send this many numbers
	flawed      int // unless it is 0, sending this many violates an invariant
	progress    bool
}

func (s sequencer) String() string {
	guards := map[string]string{s.guard: ", K < Max"}
	lines := []string{
		"// molly: nodes=a,b",
		"const Max = 1000000;",
		fmt.Sprintf("persistent seq(N, K) key(N) default %d, used(N, max<K>), got;", s.first),
		`may tick("a") :- seq("a", K), K >= 0` + guards["input"] + ";",
		fmt.Sprintf("seq(N, K + %d)@next :- tick(N), seq(N, K)%s;", s.step, guards["counter"]),
		`used(N, K)@next, put("b", K)@async :- tick(N), seq(N, K);`,
		"got(N, K) :- put(N, K);",
		`never("reused") :- tick(N), seq(N, K), used(N, J), 2 * J >= 2 * K;`,
		fmt.Sprintf(`sometimes("arrives") :- got("b", %d);`, s.after(s.claimed-1)),
	}
	if s.flawed > 0 {
		lines = append(lines, fmt.Sprintf(`never("flaw") :- got(N, K), used(_, J), K + J >= %d;`, 2*s.after(s.flawed-1)))
	}
	if s.progress {
		lines = append(lines, "busy(N)@next :- boot(N); transient busy;")
	}
	return strings.Join(lines, "\n")
}

// after returns the counter's value after some messages.
func (s sequencer) after(messages int) int { return s.first + messages*s.step }

// objection describes what is false about a scope, or returns "".
func (s sequencer) objection(t *testing.T, scope *decide.Theorem) string {
	p, o := problemOf(t, s.String()).Source, scope.Proof.Options
	largest := int(o.Caps["seq"])
	for _, definition := range scope.Constants {
		largest, _ = strconv.Atoi(strings.TrimPrefix(definition, "Max="))
		p, _ = p.WithConstants(t.Context(), dedalus.Constant{Name: "Max", Value: datalog.Int(int64(largest))})
	}
	switch {
	case largest < s.after(s.claimed):
		return "the claim is out of reach"
	case s.flawed > 0 && largest >= s.after(s.flawed):
		return "the flaw is within reach"
	}
	p, err := p.Select(scope.Properties...)
	if err != nil {
		return err.Error()
	}
	direct, err := prove.Prove(t.Context(), p.Datalog(), prove.Options{Spec: o.Spec, Nodes: o.Nodes, Caps: o.Caps})
	if err != nil || direct.Verdict != prove.Proved || direct.Grounds().Grade() != verify.GradePass {
		return fmt.Sprint("a direct proof fails: ", direct.Reason, err)
	}
	return ""
}

// At any effort, a scope is true, stays within the budget, and neither causes nor hides a counterexample.
func TestLawScopesHold(t *testing.T) {
	tier.Slow(t, "many proofs per program")
	for number := range volume.Of(6, 60) {
		s := sequencer{
			guard: []string{"", "input", "counter"}[number%3], progress: number%2 == 1,
			first: 10 * (number % 4), step: 1 + number%7, claimed: 1 + number/2%3,
			flawed: []int{0, 0, 0, 5, 0}[number%5],
		}
		var last *decide.Theorem
		for _, work := range []meter.Work{meter.Second / 8, meter.Second / 2, 2 * meter.Second} {
			var spent meter.Work
			counted := meter.Counting(t.Context(), &spent)
			answer, err := decide.DecideWithin(counted, problemOf(t, s.String()), decide.Options{Effort: 1}, work)
			if err != nil {
				t.Fatalf("%v\n%s", err, s)
			}
			refuted := answer.Verdict.Kind == verify.Counterexample
			if refuted != (s.flawed > 0) || answer.WholeProof() != nil {
				t.Errorf("work %d: the verdict is %s\n%s", work, answer.Verdict.Kind, s)
			}
			if !refuted && work >= meter.Second && spent > work*3/2 {
				t.Errorf("work %d: spent %d\n%s", work, spent, s)
			}
			last = answer.Smaller(decide.Safety)
			if last == nil {
				continue
			}
			if problem := s.objection(t, last); problem != "" {
				t.Errorf("work %d: %s\n%s", work, problem, s)
			}
		}
		if s.flawed > 0 {
			continue
		}
		lowers := s.guard == "input"
		if last == nil || (last.Constants != nil) != lowers {
			t.Fatalf("got the scope %+v\n%s", last, s)
		}
		if harmless := lowers && !s.progress; (last.Guards != nil) != harmless {
			t.Errorf("got the guards %v\n%s", last.Guards, s)
		}
	}
}

func TestFalseScopesAreRejected(t *testing.T) {
	for _, s := range []sequencer{
		{guard: "input", step: 1, claimed: 4},
		{guard: "input", step: 1, claimed: 1, flawed: 3},
		{guard: "counter", step: 1, claimed: 1},
	} {
		p := problemOf(t, s.String())
		proof := &prove.Result{Options: prove.Options{Spec: p.Spec, Nodes: p.Nodes}}
		if s.objection(t, &decide.Theorem{Constants: []string{"Max=3"}, Proof: proof}) == "" {
			t.Errorf("Max=3 is accepted for\n%s", s)
		}
	}
}

// auction has clients whose bids grow up to a constant, so it is finite, but too large for a quick proof.
const auction = `
	const MaxBid = 15;
	role house = "h";
	role bidder = "a", "b", "c";
	persistent bid(B, K) key(B) default 0 at bidder, offers;
	may raises(B) :- bid(B, K), K < MaxBid;
	bid(B, K + 1)@next, offers(H, B, K + 1)@async :- raises(B), bid(B, K), house(H);
	volume(H, sum<K>) :- offers(H, _, K);
	price(H, max<K>) :- offers(H, _, K);
	never("invented bid") :- volume(H, N), price(H, K), N > 3 * K * K;`

// scopesWithin returns the scopes that a search proves within some work, the first one first.
func scopesWithin(t *testing.T, text string, work meter.Work) (scopes []string, last *decide.Theorem) {
	t.Helper()
	var trace worktrace.Trace
	answer, err := decide.DecideWithin(trace.Attach(t.Context()), problemOf(t, text), decide.Options{NoDeepening: true}, work)
	if err != nil {
		t.Fatal(err)
	}
	if answer.WholeProof() != nil {
		t.Fatal("Decide has proved the whole spec; want a proof that is too slow")
	}
	for _, search := range trace.Searches() {
		for _, attempt := range search.Nested {
			if search.Name == "proofs of scopes" && attempt.Outcome == worktrace.ProvedSafety {
				scopes = append(scopes, attempt.Name)
			}
		}
	}
	return scopes, answer.Smaller(decide.Safety)
}

func TestASlowProofGetsAScope(t *testing.T) {
	scopes, last := scopesWithin(t, "// molly: crashes=0"+auction, meter.Second/4)
	if len(scopes) < 2 || scopes[0] != "MaxBid=1,bidder=a,b" || scopes[1] != "MaxBid=1" || last.Roles != nil {
		t.Errorf("got the scopes %q and the answer %+v; want MaxBid=1 with two bidders, and then with all", scopes, last)
	}
}

func TestAScopeKeepsTheClientsThatAClaimNeeds(t *testing.T) {
	const claim = `sometimes("all bid") :- house(H), offers(H, "a", _), offers(H, "b", _), offers(H, "c", _);`
	scopes, _ := scopesWithin(t, "// molly: crashes=0"+auction+claim, meter.Second/4)
	if len(scopes) == 0 || scopes[0] != "MaxBid=1" {
		t.Errorf("got the scopes %q; want MaxBid=1 with all bidders first", scopes)
	}
}

// The proof of the whole spec reveals which value needs a cap, but here only after the scopes have had a turn.
func TestAScopeFollowsALateFailureOfTheProof(t *testing.T) {
	tier.Slow(t, "a proof that fails slowly, twice")
	const costly = `never("sum") :- got(N, K), got(N, J), got(N, L), got(N, M), K + J + L + M < 0;`
	text := sequencer{step: 1, claimed: 1}.String() + costly
	p := problemOf(t, text)
	var failure meter.Work
	o := prove.Options{Spec: p.Spec, Nodes: p.Nodes, NoSearch: true}
	if r, err := prove.Prove(meter.Counting(t.Context(), &failure), p.Program, o); err != nil || r.SuggestedCap == "" {
		t.Fatalf("Prove = %+v, %v; want a suggested cap", r, err)
	}
	// The scopes start when the proof has had a quarter of the effort, which is half of what it needs to fail.
	if scopes, _ := scopesWithin(t, text, 2*failure); len(scopes) == 0 {
		t.Errorf("with the work %d, Decide has proved no scope; want one with a cap on seq", 2*failure)
	}
}

func TestAScopeLetsAFallingCounterRise(t *testing.T) {
	const text = `// molly: nodes=a crashes=0
		const Max = 1000000;
		persistent balance(N, K) key(N) default 0, seen;
		may earns("a") :- balance("a", K), K < Max;
		may spends("a") :- balance("a", K), K > 0 - 2 * Max, notin earns("a");
		balance(N, K + 1)@next, seen(N, K + 1)@async :- earns(N), balance(N, K);
		balance(N, K - 1)@next :- spends(N), balance(N, K);
		never("excess") :- balance(_, K), K > Max;`
	if scopes, _ := scopesWithin(t, text, meter.Second/4); len(scopes) == 0 || scopes[0] != "Max=1" {
		t.Errorf("got the scopes %q; want Max=1 first", scopes)
	}
}
