package story_test

import (
	"fmt"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/dev/runs"
	"molly/internal/explain/story"
)

// In answers, p keeps three records of the answers that a and b send in different rounds.
const answers = `
persistent awaits, acked, match(P, B, max<I>);
peer("p", "a")@1..; peer("p", "b")@1..;
ready("a")@1; ready("b")@3;
ack("p", B)@async :- ready(B);
awaits(P, B), match(P, B, 0) :- boot(P), peer(P, B);
delete awaits(P, B)@next, acked(P, B), match(P, B, 1) :- ack(P, B);
`

func TestWaitForAllReadsEveryAnswer(t *testing.T) {
	const unlessHeld = `done(P) :- peer(P, _), notin held(P);`
	for name, rules := range map[string]string{
		"deletions":       `done(P) :- peer(P, _), notin awaits(P, _);`,
		"count of zero":   `done(P) :- peer(P, _), count<B : peer(P, B), notin acked(P, B)> == 0;`,
		"small count":     `done(P) :- peer(P, _), count<B : awaits(P, B)> < 1;`,
		"minimum":         `least(P, min<I>) :- match(P, _, I); done(P) :- least(P, 1);`,
		"maximum":         `lag(P, max<D>) :- match(P, _, I), D == 1 - I; done(P) :- lag(P, 0);`,
		"comparison":      `held(P) :- match(P, _, I), I < 1;` + unlessHeld,
		"negated count":   `held(P) :- peer(P, _), count<B : acked(P, B)> < 2;` + unlessHeld,
		"negated minimum": `least(P, min<I>) :- match(P, _, I); held(P) :- least(P, 0);` + unlessHeld,
		"beaten write": `persistent level(P, B, max<I>);
			level(P, B, 1) :- ack(P, B);
			level(P, B, 0) :- peer(P, B), now(P, 5);
			done(P) :- now(P, 6), notin level(P, _, 0);`,
		"projection": `missing(P, B) :- awaits(P, B), notin acked(P, B);
			held(P) :- missing(P, _);` + unlessHeld,
	} {
		t.Run(name, func(t *testing.T) {
			run := runs.Of(t, answers+rules, "a,b,p", 6)
			s, err := story.Reach(t.Context(), run, []datalog.Fact{runs.Pattern(t, run, "done p", 6)})
			if err != nil {
				t.Fatal(err)
			}
			isLocal := func(step *story.Step) bool { return step.Kind != story.Message }
			checkSteps(t, s, slices.DeleteFunc(s.Steps, isLocal), "a:ack@1 b:ack@3")
		})
	}
}

func TestMaximumDoesNotReadSmallerValues(t *testing.T) {
	const rules = `top(P, max<B>) :- awaits(P, B);
		late(P) :- top(P, "b"), now(P, 4); never("late") :- late(_);`
	s := tell(t, runs.Of(t, answers+rules, "a,b,p", 4), "never late")
	checkSteps(t, s, s.Steps, "p:awaits@1 p:late@4")
}

func TestRequestReadsOnlyTheEndOfThePreviousOne(t *testing.T) {
	s := tell(t, runs.Of(t, `persistent pending;
		ask("b", T)@async, pending("a", T)@next :- now("a", T), notin pending("a", _);
		ack("a", T)@async :- ask(_B, T);
		delete pending(N, T)@next :- ack(N, T);
		never("fourth") :- pending(_, 10);`, "a,b", 11), "never fourth")
	var causes []*story.Step
	for _, c := range s.Roots()[0].Causes {
		causes = append(causes, c.Step)
	}
	checkSteps(t, s, causes, "a:pending@9")
}

// These views have over 10¹⁶ paths.
func TestViewsThatSharePremisesAreReadOnce(t *testing.T) {
	source := `persistent done, job; job("a")@1;
		s0(N) :- job(N), boot(N); s1(N) :- s0(N);
		done("b")@async :- s80(N);
		pre("b") :- job(_); post(N) :- done(N);`
	for i := 2; i <= 80; i++ {
		source += fmt.Sprintf("s%d(N) :- s%d(N), s%d(N);", i, i-2, i-1)
	}
	if s := tell(t, runs.Of(t, source, "a,b", 4, "omit=a:b:1"), "post b"); s.Stuck == nil {
		t.Error("the run is not stuck")
	}
}

// The test of a stuck run follows it for four times its length, which the whole log would make too expensive.
func TestGrowingLogIsFollowedWithLittleWork(t *testing.T) {
	run := runs.Of(t, `persistent log;
		log("p", T), copy("b", T)@async :- now("p", T);
		log(N, T) :- copy(N, T);
		pre("b", T) :- log("p", T), T < 60;
		post(N, T) :- log(N, T);`, "p,b", 60, "omit=p:b:1")
	s, err := story.Tell(t.Context(), run, runs.Pattern(t, run, "post b 1", 60), meter.Second/20)
	if err != nil || s.Stuck == nil {
		t.Errorf("the run is not found to be stuck (error: %v)", err)
	}
}
