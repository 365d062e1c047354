package decide_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// ledger returns a program whose rounds grow quickly. It goes through the combinations of a late violation
// or a late overflow with a progress property.
func ledger(number int) string {
	r := rand.New(rand.NewPCG(uint64(number), volume.Seed()))
	late := 9 + r.IntN(3)
	return strings.Join([]string{
		"// molly: nodes=a,b",
		"persistent log, seq(N, K) key(N) default 0;",
		"seq(N, K + 1)@next :- seq(N, K);",
		`log("b", K * K * K)@async :- seq("a", K);`,
		"total(N, sum<K>) :- log(N, K);",
		"pair(N, S, K) :- total(N, S), log(N, K);",
		`never("too large", N) :- pair(N, S, _), seq(N, K), S > K * K * K * K;`,
		[]string{
			"",
			// Only the loss of all but two messages reaches these, so a random run rarely does.
			fmt.Sprintf(`never("gap", N) :- total(N, 9), seq(N, %d);`, late),
			fmt.Sprintf(`never("wide", N) :- total(N, S), S == 9, seq(N, K), K == %d, S * 4611686018427387904 == K;`, late),
		}[number%3],
		[]string{"", `pre("logs", N) :- member(N, N), N == "b"; post("logs", N) :- total(N, _);`}[number%2],
	}, "\n")
}

// At whichever point a limit ends the search, a direct search certifies the bounds of each result.
func TestLawResultsHold(t *testing.T) {
	tier.Slow(t, "many searches per program")
	beyondVerdict := map[bool]int{} // by whether the program has a progress property
	for number := range volume.Of(6, 60) {
		text, checked := ledger(number), map[string]bool{}
		for work := meter.Second / 64; work < meter.Second/2; work += work / 2 {
			p := problemOf(t, text)
			answer, err := decide.DecideWithin(t.Context(), p, decide.Options{Effort: 1}, work)
			if err != nil { // the overflow
				break
			}
			for _, r := range answer.Coverage().Results {
				key := fmt.Sprint(r.Name, r.Bounds, r.Strength)
				if r.Bounds.EOT == 0 || checked[key] {
					continue
				}
				checked[key] = true
				if problem := contradiction(t.Context(), p, r); problem != "" {
					t.Errorf("work %d: %s is %s under %v, but %s\n%s", work, r.Name, r.Strength, r.Bounds, problem, text)
				}
				if r.Bounds.EFF > answer.Verdict.Spec.EFF {
					beyondVerdict[p.Program.HasInvariant()]++
				}
			}
		}
	}
	if beyondVerdict[false] == 0 || beyondVerdict[true] == 0 {
		t.Errorf("too few results exceed the bounds of their verdict: %v", beyondVerdict)
	}
}

// contradiction describes how a direct search disagrees with a result, or returns "".
func contradiction(ctx context.Context, p decide.Problem, r decide.Result) string {
	selected, err := p.Program.Select(r.Name)
	if err != nil {
		return err.Error()
	}
	v, err := verify.Verify(ctx, selected, verify.Options{Spec: r.Bounds, Nodes: p.Nodes, Properties: true})
	switch {
	case err != nil:
		return err.Error()
	case v.Kind != verify.Certified:
		return "there is a counterexample"
	case r.Strength == decide.Certified && v.Properties[0].Status != verify.StatusHolds:
		return "it is vacuous"
	}
	return ""
}

func TestFalseResultsAreRejected(t *testing.T) {
	for number, name := range map[int]string{1: "gap", 2: "wide"} {
		p := problemOf(t, ledger(number))
		r := decide.Result{Name: name, Bounds: p.Spec}
		r.Bounds.EOT, r.Bounds.EFF = 12, 12
		if contradiction(t.Context(), p, r) == "" {
			t.Errorf("%s is accepted under %v", name, r.Bounds)
		}
	}
}

func TestEachInvariantHasItsResult(t *testing.T) {
	p := problemOf(t, ledger(0)+`
		late(N) :- seq(N, 20);
		never("late", N) :- late(N), total(N, S), S < 0;
		absent(N) :- total(N, S), seq(N, K), S == 0 - K;
		flagged(N)@next :- absent(N);
		never("flagged", N) :- flagged(N), total(N, S), S > 0;
		echo(N)@next :- late(N);
		never("echo", N) :- echo(N), total(N, S), S < 0;`)
	answer, err := decide.DecideWithin(t.Context(), p, decide.Options{Effort: 1}, meter.Second/4)
	if err != nil {
		t.Fatal(err)
	}
	var got []string
	for _, r := range answer.Coverage().Results {
		got = append(got, r.Name+" "+string(r.Strength))
	}
	want := []string{"too large certified", "late sampled", "flagged vacuous", "echo sampled"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

// A search that cannot tell which rules fire must not suggest that all do.
func TestUnfinishedSearchForRulesIsReported(t *testing.T) {
	ctx, cancel := meter.WithLimit(t.Context(), meter.Second/16)
	defer cancel()
	answer, err := decide.Decide(ctx, problemOf(t, ledger(0)), decide.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if answer.Coverage().Unfinished == nil {
		t.Error("the coverage does not record that the search for rules that cannot fire is unfinished")
	}
}

// Iterative deepening steps from 12 rounds to 18, which exceed the limit. Some of the rounds between them fit.
func TestSizeLimitShortensTheStep(t *testing.T) {
	p := problemOf(t, `// molly: nodes=a,b
		persistent seq(N, K) key(N) default 0, wide;
		seq(N, K + 1)@next :- seq(N, K);
		wide(N, 1) :- seq(N, 14);
		wide(N, K + 1) :- wide(N, K), K < 5000;
		never("late", N) :- seq(N, K), now(N, T), K > T;`)
	p.MaxFacts = 2000
	answer, err := decide.Decide(t.Context(), p, decide.Options{Effort: 1})
	if err != nil {
		t.Fatal(err)
	}
	if got := answer.Verdict.Spec.EOT; got != 14 || !decide.TooLarge(answer.Limit) {
		t.Errorf("got %d rounds and the limit %v, want 14 and a size limit", got, answer.Limit)
	}
}
