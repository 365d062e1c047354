package decide_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/decide"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// This file tests the law that a limit only weakens an answer: it neither turns a violation into a
// pass, nor a slow recovery into a counterexample.

// announcement is a program in which a announces a configuration twice, while a log grows.
type announcement struct {
	text    string
	retries bool // after a long time, so the program is correct
}

// newAnnouncement goes through all combinations of forms as its number grows, with random timers.
func newAnnouncement(number int) announcement {
	r := rand.New(rand.NewPCG(uint64(number), volume.Seed()))
	period := 60 + r.IntN(400)
	retry := []string{
		"",
		fmt.Sprintf(`announce("a") :- now("a", T), T %% %d == 0;`, period),
		"",
		fmt.Sprintf(`announce("a") :- seq("a", _) every %d;`, period),
	}[number%4]
	property := []string{
		"pre(N) :- member(N, N); post(N) :- ready(N);",
		"waiting(N) :- member(N, N), notin ready(N); transient waiting;",
		`never("late", N) :- now(N, 3), notin ready(N), notin patient(N); pre(N) :- member(N, N); post(N) :- ready(N);`,
	}[number%3]
	patient := `patient("a")@3;`
	if retry != "" {
		patient = "patient(*)@3;"
	}
	// If the property reads the log, no slice can keep the longer run small.
	guard := []string{", notin corrupt(N)", ""}[number%5%2]
	return announcement{retries: retry != "", text: strings.Join([]string{
		"// molly: nodes=a,b",
		"persistent config, log, seq(N, K) key(N) default 0;",
		`announce("a")@1..2;`, retry, patient,
		"config(M)@async :- announce(N), member(N, M);",
		"seq(N, K + 1)@next :- seq(N, K);",
		"log(M, N, K)@async :- seq(N, K), member(N, M);",
		fmt.Sprintf("checkpoint(N) :- config(N) every %d;", 2+r.IntN(3)*period/4),
		"corrupt(N) :- checkpoint(N), log(N, N, K), seq(N, J), K > J;",
		"ready(N) :- config(N)" + guard + ";",
		property,
	}, "\n")}
}

func problemOf(t *testing.T, text string) decide.Problem {
	t.Helper()
	p, found := dedalus.ParseString("spec.ded", text)
	if found.HasErrors() {
		t.Fatalf("%v\n%s", found, text)
	}
	problem, err := decide.ProblemOf(p, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	return problem
}

// check decides the program under some limit, and returns the kind of the answer.
func (a announcement) check(t *testing.T, limit string, solve func(decide.Problem) (*decide.Answer, error)) string {
	t.Helper()
	p, seen := problemOf(t, a.text), false
	p.Progress = func(e verify.Event) {
		lost := func(time int) bool { return slices.Contains(e.Scenario, failure.Omit("a", "b", time)) }
		seen = seen || (e.Violated && lost(1) && lost(2))
	}
	answer, err := solve(p)
	if err != nil {
		t.Fatalf("%s: %v\n%s", limit, err, a.text)
	}
	kind := string(answer.Verdict.Kind)
	if answer.Unresolved != nil && !answer.Verdict.Grade().Passes() {
		kind = "unresolved"
	}
	reported := kind == "counterexample" || kind == "unresolved"
	if a.retries && kind == "counterexample" {
		t.Errorf("%s: a violation that the retry clears is a counterexample\n%s", limit, a.text)
	} else if !a.retries && seen && !reported {
		t.Errorf("%s: the violation was seen, but the answer is %s\n%s", limit, kind, a.text)
	}
	return kind
}

func TestLawLimitsOnlyWeaken(t *testing.T) {
	tier.Slow(t, "long searches")
	const ample = meter.Second / 8
	within := func(ctx context.Context, p decide.Problem, work meter.Work) (*decide.Answer, error) {
		return decide.DecideWithin(ctx, p, decide.Options{Effort: 1}, work)
	}
	limits := map[string]func(decide.Problem, meter.Work) (*decide.Answer, error){
		"effort": func(p decide.Problem, work meter.Work) (*decide.Answer, error) {
			return within(t.Context(), p, work)
		},
		"context": func(p decide.Problem, work meter.Work) (*decide.Answer, error) {
			ctx, cancel := meter.WithLimit(t.Context(), work)
			defer cancel()
			return within(ctx, p, ample)
		},
		"facts": func(p decide.Problem, work meter.Work) (*decide.Answer, error) {
			p.MaxFacts = int(work / 32)
			return within(t.Context(), p, ample)
		},
	}
	for name, solve := range limits {
		counts, density := map[string]int{}, meter.Work(volume.Of(1, 8))
		for number := range volume.Tiered(3, 9, 60) {
			a := newAnnouncement(number)
			for work := meter.Work(1000 + 100*number); work < ample; work += work / density {
				limited := func(p decide.Problem) (*decide.Answer, error) { return solve(p, work) }
				counts[a.check(t, fmt.Sprint(name, " ", work), limited)]++
			}
		}
		t.Log(name, counts)
		if counts["unresolved"] == 0 || counts["counterexample"] == 0 {
			t.Errorf("%s: the limits miss a kind of answer: %v", name, counts)
		}
	}
}

// No bounded search can reach this violation, because its sum has too many values. A concrete run sees it, but
// the log then outgrows the limit.
func TestConcreteRunsKeepTheirViolation(t *testing.T) {
	tier.Slow(t, "takes seconds")
	for finder, expiry := range map[string]int{"a random run": 30, "the audit": 100} {
		p := problemOf(t, fmt.Sprintf(`// molly: nodes=a,b
			persistent log, seq(N, K) key(N) default 0;
			seq(N, K + 1)@next :- seq(N, K);
			log("b", K * K * K)@async :- seq("a", K);
			total(N, sum<K>) :- log(N, K);
			corrupt(N) :- total(N, K), K < 0;
			pre(N) :- member(N, N);
			post(N) :- seq(N, K), K < %d, notin corrupt(N);`, expiry))
		p.MaxFacts = 60_000
		answer, err := decide.Decide(t.Context(), p, decide.Options{Effort: 1})
		if err != nil || answer.Unresolved == nil || answer.Verdict.Kind != verify.Unknown || answer.Lasts <= expiry {
			t.Errorf("the violation of %s is lost: %+v, %v", finder, answer, err)
		}
	}
}

// A limit can end the list of all counterexamples early, but must not discard it or call it complete.
func TestALimitKeepsAPartialList(t *testing.T) {
	const all = 8 // one for each message
	p := problemOf(t, `// molly: nodes=a,b
		beat("b")@async :- member("a", "a");
		never("silent", T) :- now("b", T), T > 1, notin beat("b");`)
	o := verify.Options{Spec: failure.Spec{EOT: all + 1, EFF: all + 1}, Nodes: p.Nodes, All: true}
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	seen := 0
	o.Progress = func(e verify.Event) {
		if e.Violated {
			seen++
		}
		if seen == all/2 {
			interrupt()
		}
	}
	v, err := decide.Verify(ctx, decide.Given(p.Program, o))
	if !errors.Is(err, context.Canceled) || v == nil || v.Kind != verify.Counterexample {
		t.Fatalf("got %+v, %v; want a counterexample and the limit", v, err)
	}
	if v.Complete || len(v.Findings) >= all {
		t.Errorf("got %d findings, and Complete is %t", len(v.Findings), v.Complete)
	}
}
