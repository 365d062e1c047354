package decide

import (
	"context"
	"errors"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/verify"
	"molly/verify/prove"
)

// expiring has a follower that applies heartbeats until time 150, and is then behind forever. A lost
// heartbeat makes it resynchronize for 30 rounds.
const expiring = `
	persistent syncing, age(F, K) key(F) default 0;
	age("f", K + 1)@next :- age("f", K), K < 150;
	beat("f")@async :- member("l", "l");
	syncing("f")@next :- age("f", K), K > 0, notin beat("f"), notin syncing("f");
	delete syncing(F)@next :- syncing(F) after 30;
	pre("fresh", "f") :- member("f", "f");
	post("fresh", "f") :- age("f", K), K < 150, notin syncing("f");`

// tripling overflows in round 40 of every run.
const tripling = `
	persistent price(N, P) key(N) default 1;
	price(N, P * 3)@next :- price(N, P);
	beat("f")@async :- member("l", "l");
	never("free") :- price(_, P), P <= 0, beat(_);`

// transfer takes 20 rounds, and gives up after a loss at time 5.
const transfer = `
	persistent sent(N, K) key(N) default 0;
	sent("l", K + 1)@next :- sent("l", K), K < 20;
	beat("f")@async :- sent("l", _);
	never("gave up") :- now("f", 6), notin beat("f");
	pre("done", "l") :- member("l", "l");
	post("done", "l") :- sent("l", 20);`

// starving is served only in a round without an interruption.
const starving = `
	persistent served;
	may interrupt(F) :- member(F, "f"), F == "f";
	beat("f")@async :- member("l", "l");
	served("f")@next :- member("f", "f"), notin interrupt("f"), notin boot("f");
	pre("served", "f") :- member("f", "f");
	post("served", "f") :- served("f");`

func schedulerOf(t *testing.T, directive, rules string) *scheduler {
	t.Helper()
	text := "// molly: nodes=l,f " + directive + rules
	p, found := dedalus.ParseString("spec.ded", text)
	if found.HasErrors() {
		t.Fatalf("%v\n%s", found, text)
	}
	problem, err := ProblemOf(p, dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	s := newScheduler(problem)
	s.budget.effort = workOf(1)
	return s
}

// foreign returns a run of a search that has ignored the given bound.
func foreign(s *scheduler, eot, eff int, faults ...failure.Fault) *foreignRun {
	spec := s.problem.Spec
	spec.EOT, spec.EFF = eot, eff
	return &foreignRun{Witness: &prove.Witness{Spec: spec, Scenario: failure.NewScenario(faults...)}}
}

// summary names what the findings have against a pass.
func summary(f *findings) string {
	switch {
	case errors.As(f.err, new(*verify.ProgramError)):
		return "error"
	case f.err != nil:
		return f.err.Error()
	case f.found != nil && f.loops:
		return "loop"
	case f.found != nil, f.simulated != nil:
		return "counterexample"
	case f.violations != nil:
		return "unresolved"
	case f.refuted:
		return "postponed"
	case f.beyond != nil:
		return "beyond"
	}
	return "nothing"
}

func TestAdoption(t *testing.T) {
	lost := func(time int) []failure.Fault { return []failure.Fault{failure.Omit("l", "f", time)} }
	for _, c := range []struct {
		name, directive, rules string
		eot, eff               int
		faults                 []failure.Fault
		waits                  bool
		want                   string
	}{
		{"a prefix recovers", "", expiring, 200, 3, lost(2), true, "counterexample"},
		{"a needless loss after EFF", "eff=2", expiring, 200, 9, lost(8), true, "counterexample"},
		{"a needless loss after EOT", "eot=160", expiring, 200, 171, lost(170), true, "counterexample"},
		{"stuck only after EOT", "eot=100", expiring, 200, 3, lost(2), true, "nothing"},
		{"an overflow", "", tripling, 50, 1, nil, false, "error"},
		{"an overflow under EFF", "eff=0", tripling, 50, 9, lost(8), false, "error"},
		{"an overflow before EOT", "eot=45", tripling, 50, 1, nil, false, "error"},
		{"an overflow after EOT", "eot=30", tripling, 50, 1, nil, false, "nothing"},
		{"an unfinished run", "", transfer, 4, 3, lost(2), false, "nothing"},
		{"an unfinished run beyond EFF", "eff=2", transfer, 4, 3, lost(2), false, "nothing"},
		{"an unfinished run at EOT", "eot=4", transfer, 4, 3, lost(2), false, "nothing"},
		{"a needed loss", "eff=6", transfer, 6, 6, lost(5), false, "counterexample"},
		{"a needed loss after EFF", "eff=5", transfer, 6, 6, lost(5), false, "beyond"},
	} {
		t.Run(c.name, func(t *testing.T) {
			adopting := func(ctx context.Context) *scheduler {
				s := schedulerOf(t, c.directive, c.rules)
				run := foreign(s, c.eot, c.eff, c.faults...)
				run.waits = c.waits
				s.known.adopt(ctx, run)
				return s
			}
			if got := summary(adopting(t.Context()).known); got != c.want {
				t.Errorf("got %s, want %s", got, c.want)
			}

			// The end of a turn only defers the result.
			ended, cancel := context.WithCancel(t.Context())
			cancel()
			s := adopting(ended)
			if got := summary(s.known); got != c.want && got != "unresolved" {
				t.Errorf("without work: got %s, want %s or unresolved", got, c.want)
			}
			s.resolve(t.Context())
			if got := summary(s.known); got != c.want {
				t.Errorf("after the turns: got %s, want %s", got, c.want)
			}
		})
	}
}

func TestAdoptionRepeatsALoopOfInputsWithinTheGivenBound(t *testing.T) {
	faults := []failure.Fault{failure.Omit("l", "f", 3)}
	for time := 2; time <= 8; time++ {
		faults = append(faults, failure.Fault{Kind: failure.Input, Node: `interrupt("f")`, Time: time})
	}
	for _, directive := range []string{"", "eff=2", "eff=6", "eff=20", "eot=20"} {
		s := schedulerOf(t, directive, starving)
		run := foreign(s, 8, 4, faults...)
		run.Loop = prove.Loop{From: 6, To: 7}
		s.known.adopt(t.Context(), run)
		if got := summary(s.known); got != "loop" {
			t.Errorf("%q: got %s, want a loop", directive, got)
		}
	}
}

func TestALoopWithoutInputsIsACounterexampleEvenWithoutWork(t *testing.T) {
	s := schedulerOf(t, "", expiring)
	run := foreign(s, 160, 1)
	run.Loop = prove.Loop{From: 155, To: 156}
	ended, cancel := context.WithCancel(t.Context())
	cancel()
	s.known.adopt(ended, run)
	if got := summary(s.known); got != "counterexample" || !s.known.repeats {
		t.Errorf("got %s, and repeats is %t; want a permanent counterexample", got, s.known.repeats)
	}
}

func TestARunThatIsTooLargeToReplayPreventsAPass(t *testing.T) {
	s := schedulerOf(t, "", expiring)
	s.problem.MaxFacts = 100
	s.known.adopt(t.Context(), foreign(s, 200, 1))
	s.resolve(t.Context())
	if got := summary(s.known); got != "unresolved" {
		t.Errorf("got %s, want unresolved", got)
	}
}

// A much longer run can clear a counterexample, and the next search may have no work left.
func TestFindingsOutlastAMisjudgedCounterexample(t *testing.T) {
	for name, misjudge := range map[string]func(*scheduler, *violation){
		"during the turns": func(s *scheduler, _ *violation) {
			s.known.refute(t.Context(), &verify.Verdict{})
			s.known.adopt(t.Context(), foreign(s, 6, 6, failure.Omit("l", "f", 5)))
		},
		"after the turns": func(s *scheduler, slow *violation) {
			s.known.postpone(slow, nil)
			unsafe := foreign(s, 6, 6, failure.Omit("l", "f", 5))
			s.known.postpone(&violation{spec: unsafe.Spec, faults: unsafe.Scenario, final: true}, nil)
			s.resolve(t.Context())
		},
	} {
		first, second := schedulerOf(t, "", transfer), schedulerOf(t, "", transfer)
		misjudge(first, &violation{spec: foreign(first, 4, 1).Spec})
		second.inherit(first)
		second.resolve(t.Context())
		if got := summary(second.known); got != "counterexample" {
			t.Errorf("%s: got %s, want the violation of never", name, got)
		}
	}
}

func TestARepeatingViolationContradictsAProof(t *testing.T) {
	s := schedulerOf(t, "", expiring)
	s.known.proof = &prove.Result{Verdict: prove.Proved}
	s.known.adopt(t.Context(), foreign(s, 200, 1))
	s.known.endTurns(meter.ErrExhausted)
	if got := summary(s.known); !strings.Contains(got, "contradicts") {
		t.Errorf("got %s, want an internal error", got)
	}
}

func TestAProofAttemptReportsAnOverflowUnderAGivenBound(t *testing.T) {
	const rules = `
		persistent price(N, P) key(N) default 1, period(N, K) key(N) default 0;
		period(N, K + 1)@next :- period(N, K), K < 8;
		price(N, P * 1000000)@next :- period(N, K), K >= 4, K < 8, price(N, P);
		never("free") :- price(_, P), P <= 0;`
	for directive, want := range map[string]string{"eff=0": "error", "eot=20": "error", "eot=5": "nothing"} {
		s := schedulerOf(t, directive, rules)
		s.prover.run(t.Context(), s.attempts[wholeProof])
		if got := summary(s.known); got != want {
			t.Errorf("%s: got %s, want %s", directive, got, want)
		}
	}
}

func TestAnErrorWithoutBoundsGetsAWitness(t *testing.T) {
	s := schedulerOf(t, "", tripling)
	p, wrong := s.problem.Program, &verify.ProgramError{}
	w := witnessOfError(t.Context(), p, s.problem.proofOptions(p, prove.Options{}), wrong)
	if w == nil || w.Spec.EOT < 40 {
		t.Errorf("got %+v, want a run of at least 40 rounds", w)
	}
}
