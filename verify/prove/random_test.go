package prove

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/eval/circuit"
	"molly/internal/dev/randprog"
	"molly/internal/dev/tier"
	"molly/internal/dev/volume"
	"molly/verify"
)

// randomProblem returns a program and a failure model. A third are left to IC3 alone. Negative
// seeds give programs with deadlines.
func randomProblem(t *testing.T, seed int) (string, *dedalus.Program, Options) {
	r := rand.New(rand.NewPCG(27, uint64(seed)))
	source := randprog.Program(r, randprog.Options{Wide: seed%4 > 0})
	if seed%5 == 0 {
		source = timerProgram(r)
	} else if seed%5 == 1 {
		source = electionProgram(r)
	}
	if seed < 0 {
		source = deadlineProgram(r)
	}
	p := parse(t, source)
	o := Options{Nodes: p.Datalog().Places(), Settle: r.IntN(4) == 0, skipSimulation: seed%3 == 0, MaxValues: 6}
	o.Spec = randprog.WideSpec(r, p.Datalog(), o.Nodes, 1<<40)
	if seed%4 == 0 {
		o.Spec = randprog.Spec(r, len(o.Nodes), 1<<40)
	}
	if seed < 0 {
		o.relativeTimes, o.MaxValues, o.Spec.Delay, o.Spec.Twice = true, 3, min(o.Spec.Delay, 1), false
		o.Spec.FIFO = false
	} else if r.IntN(8) == 0 {
		o.Outcomes = verify.FailureFree
	}
	return source, p, o
}

// timerProgram uses unbounded integers, which package randprog avoids, in ways that saturation
// does and does not preserve.
func timerProgram(r *rand.Rand) string {
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	number := func() string { return fmt.Sprint(1 + r.IntN(6)) }
	op := func() string { return pick(" < ", " <= ", " == ", " != ", " > ", " >= ") }
	use := func() string {
		return pick("t(N, "+number()+")", "t(N, T), T"+op()+number(), "peer(N, _), notin t(N, "+number()+")",
			"t(N, T), limit(N, L), T"+op()+"L", "t(N, T), limit(N, T)", "limit(N, L), notin t(N, L)",
			"t(N, T), notin limit(N, T)", "u(N, T), "+number()+op()+"T", "u(N, "+number()+")", "u(N, _)",
			"t(N, T), u(N, U), T"+op()+"U", "t(N, T), t(N, U)@3, T"+op()+"U", "t(N, T), crash(N, _, U), U < 3, T"+op()+"U",
			pick("t(N, T), T % 3 == 0", "t(N, T), U == T + 1, U > 4", "limit(N, L), t(N, L + 2)", "t(N, T), notin u(N, T)"))
	}
	tick := `t("a", 0)@1; t("b", 1)@2; t(N, T + ` + pick("1", "1", "2") + `)@next :- t(N, T)`
	return `peer("a", "b")@1..; peer("b", "a")@1..; limit("a", ` + number() + `)@1..; limit("b", 3)@1..;
		beat(M)@async :- peer(N, M); may poke("a")@2..4;
		` + pick(tick+";", tick+", T < 7;", tick+", notin beat(N); t(N, 0)@next :- beat(N);",
		tick+"; t(N, 0) :- poke(N);", tick+"; stable t;", "t(N, T) :- now(N, T);") + `
		` + pick("u(M, T)@async :- t(N, T), peer(N, M);", "u(N, T) :- t(N, T), poke(N); u(N, T)@next :- u(N, T);",
		"u(N, "+pick("min", "max", "count", "sum")+"<T>) :- t(N, T);", "u(N, T + 2) :- t(N, T);",
		"u(N, T - 2) :- t(N, T);", "u(N, T) :- outage(N, _, "+pick("T, _", "_, T")+");") + `
		x(N) :- ` + use() + "; " + pick("", "x(N)@next :- x(N);") + `
		y(N) :- ` + use() + "; " + pick("", "y(N)@next :- y(N);") + `
		` + pick("never(N) :- x(N), y(N);", "pre(N) :- x(N); post(N) :- y(N);", "pre(N) :- x(N); post(N) :- y(N);",
		"pre(N, T) :- u(N, T), x(N); post(N, T) :- t(N, T);")
}

// deadlineProgram stores times and compares them later.
func deadlineProgram(r *rand.Rand) string {
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	plus := func() string { return pick("", "", " + 1", " + 2", " + 3", " - 1") }
	op := func() string { return pick(" < ", " <= ", " == ", " != ", " > ", " >= ") }
	use := func() string {
		stored := pick("d", "e") + "(N, D), "
		return stored + pick("now(N, T), T"+plus()+op()+"D", "now(N, T), T - D"+op()+pick("0", "2", "3"), "now(N, D)",
			"e(N, E), D"+plus()+op()+"E", "notin e(N, D"+plus()+")", "D"+op()+pick("0", "4"),
			"now(N, T), U == D"+plus()+", U"+op()+"T", "e(N, E), E - D"+op()+"2", "count<E : e(N, E)> > 1",
			"now(N, T), notin e(N, T"+plus()+")")
	}
	declare := func(name string) string {
		return "persistent " + name + pick("(N, T) key(N)", "(N, T) key(N) default 0", "(N, max<T>)", "(N, min<T>)", "") + ";"
	}
	return strings.Join([]string{
		`peer("a", "b")@1..; peer("b", "a")@1..;`, declare("d"), declare("e"),
		pick(`may set("a")@1.. up to 2 times;`, `may set(N) :- peer(N, "b");`, `may set(*)@2..;`),
		"d(N, T" + plus() + ")@next :- set(N), now(N, T);",
		pick("", "", "d(N, D + 3)@next :- d(N, D), now(N, D);", "delete d(N, D)@next :- d(N, D), now(N, T), T > D + 1;"),
		pick("m(M, D"+plus()+")@async :- d(N, D), peer(N, M);", "m(N, T"+plus()+")@async :- set(N), now(N, T);"),
		"e(N, D" + plus() + ")@next :- m(N, D)" + pick(";", ", notin e(N, _);"),
		"x(N) :- " + use() + ";", "y(N) :- " + use() + ";" + pick("", " y(N)@next :- y(N);"),
		pick("never(N) :- x(N), y(N);", "never(N) :- x(N), notin y(N);", "pre(N) :- x(N); post(N) :- y(N);"),
	}, "\n")
}

// electionProgram combines choices, ghost and keyed relations, repeated inputs, named invariants
// and claims.
func electionProgram(r *rand.Rand) string {
	pick := func(options ...string) string { return options[r.IntN(len(options))] }
	return strings.Join([]string{
		`voter("a", "b")@1..; voter("b", "b")@1..; may stand("a", 1)@1..4` + pick(";", " up to 2 times;"),
		pick(`stand("b", 1)@2;`, `stand("b", 2)@3..;`, `may stand("b", 2)@2..4 up to 2 times;`),
		"ask(M, N, T)@async :- stand(N, T), voter(N, M);",
		pick("grant(N, T, choose<C>)", "grant(N, choose<T>, C)", "grant(N, T, choose<C>)@next") +
			" :- ask(N, C, T)" + pick(";", ", notin voted(N, T, _);", ", notin voted(N, _, _);"),
		pick("", "stable ") + pick("persistent voted;", "persistent voted(N, T, C) key(N);"),
		"voted(N, T, C)@next :- grant(N, T, C);",
		pick("won(C, T)", "won(C, choose<T>)") + "@async :- " + pick("grant", "voted") + "(_N, T, C);",
		pick("", "ghost past;", "ghost past;") + " past(N, T)@next :- won(N, T); past(N, T)@next :- past(N, T);",
		pick("", `never("two") :- past(N, T), past(M, T), N != M;`, `never("older") :- won(N, T), past(M, U), (T, N) < (U, M);`),
		`never("other") :- ` + pick(`won("a", 2), past(_, _);`, "grant(N, T, C), grant(N, T, D), C != D;", `past("b", 2), stand("b", 1);`),
		pick("", `pre("told", C) :- voted(N, _, C), notin crash(N, N, _); post("told", C) :- past(C, _);`),
		`sometimes("claim") :- ` + pick(`past("a", _), past("b", _);`, `won("b", 1), ask(_, "a", _);`, `won("a", _), crash(_, "b", _);`),
	}, "\n")
}

// TestRandomPrograms compares decided programs with verify at K and K−1 rounds after EFF.
func TestRandomPrograms(t *testing.T) {
	counts := map[string]int{}
	want, seed := volume.Tiered(10, 30, 5000), 0
	for ; counts["proved"] < want && seed < 4*want && !t.Failed(); seed++ {
		source, p, o := randomProblem(t, seed)
		outcome, err := agreeWithVerify(t.Context(), p, o, counts)
		counts[outcome]++
		if err != nil {
			t.Errorf("seed %d, %+v: %v\n%s", seed, o, err, source)
		}
	}
	t.Log(seed, "programs:", counts)
	if counts["proved"] < want || counts["K > 0"] < want/10 || counts["counterexample"] < want/4 {
		t.Error("too few programs were decided")
	}
}

// TestRandomDeadlines compares verdicts in relative times with those of verify. Most programs have
// one node and one use of times. The others, which send times, are often too large to decide.
func TestRandomDeadlines(t *testing.T) {
	tier.Slow(t, "many random programs")
	uses := slices.DeleteFunc(slices.Clone(timeUses), func(use timeUse) bool { return use.inexact })
	counts, programs := map[string]int{}, volume.Of(30, 600)
	check := func(seed int, source string, o Options) {
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		o.Progress = func(p Progress) {
			if p.Latches > volume.Of(100, 200) || p.Lemmas > 1000 {
				cancel()
			}
		}
		outcome, err := agreeWithVerify(ctx, parse(t, source), o, counts)
		if errors.Is(err, context.Canceled) {
			outcome, err = "too large", nil
		}
		counts[outcome]++
		if err != nil {
			t.Errorf("seed %d, %+v: %v\n%s", seed, o, err, source)
		}
	}
	for seed := 0; seed < programs && !t.Failed(); seed++ {
		r := rand.New(rand.NewPCG(46, uint64(seed)))
		source, o := timeProblem(t, r, uses[r.IntN(len(uses))].rules)
		o.relativeTimes = seed%2 == 0 // the others first try absolute times, as Prove does
		if seed%7 == 6 {
			o.Spec.Pauses = 1
		}
		check(seed, source, o)
	}
	t.Log("one node:", counts)
	proved, refuted := counts["proved"], counts["counterexample"]
	if proved < programs/5 || refuted < programs/5 || proved+refuted < programs*3/4 {
		t.Errorf("of %d programs, only %d were proved and %d refuted", programs, proved, refuted)
	}

	clear(counts)
	programs = volume.Of(3, 200)
	for seed := -1; seed >= -programs && !t.Failed(); seed-- {
		source, _, o := randomProblem(t, seed)
		check(seed, source, o)
	}
	t.Log("two nodes:", counts)
	if decided := counts["proved"] + counts["counterexample"]; decided*3 < programs {
		t.Errorf("only %d of %d programs with messages were decided", decided, programs)
	}
}

func agreeWithVerify(ctx context.Context, p *dedalus.Program, o Options, counts map[string]int) (string, error) {
	r, err := Prove(ctx, p.Datalog(), o)
	_, overflows := errors.AsType[*verify.ProgramError](err)
	if err != nil && !overflows {
		return "error", err
	}
	// expect accepts an overflow instead of a counterexample, because either ends the search.
	expect := func(eot, eff int, want verify.Kind) error {
		v, err := verify.Verify(ctx, p.Datalog(), verify.Options{Spec: o.Bounded(eot, eff), Nodes: o.Nodes, Outcomes: o.Outcomes, Properties: r.Verdict == Proved})
		switch _, overflow := errors.AsType[*verify.ProgramError](err); {
		case overflow && r.Verdict != Proved:
			return nil
		case err != nil:
			return err
		case v.Kind != want || overflows:
			return fmt.Errorf("prove: %s, K = %d; verify: %s under %v", r.Verdict, r.Recovery, v.Kind, v.Spec)
		}
		for i, q := range v.Properties {
			reached := q.Status == verify.StatusHolds || q.Status == verify.StatusReached
			if want == verify.Certified && reached && !r.Properties[i].Reached {
				return fmt.Errorf("prove does not reach %q, but verify does under %v", q.Name, v.Spec)
			}
		}
		return nil
	}
	var problems []error
	if w := r.Witness; w != nil {
		problems = append(problems, expect(w.Spec.EOT, w.Spec.EFF, verify.Counterexample))
		if w.Loop.To > 0 {
			problems = append(problems, expect(w.Spec.EOT+3*(w.Loop.To-w.Loop.From), w.Spec.EFF, verify.Counterexample))
		}
	}
	if overflows {
		return "overflow", errors.Join(problems...)
	}
	if r.Verdict == Proved {
		if r.Recovery > 0 {
			counts["K > 0"]++
			if r.Witness.Spec.EOT-r.Witness.Spec.EFF != r.Recovery-1 {
				problems = append(problems, fmt.Errorf("K = %d, but the witness has %v", r.Recovery, r.Witness.Spec))
			}
		}
		bounds := [][2]int{{1, 0}, {2, 2}, {3, 3}, {6, 6}, {9, 4}}
		if r.Certificate(p).Relative { // they differ from absolute times only after the clock stops
			bounds = append(bounds, [2]int{24, 20})
		}
		for _, b := range bounds {
			problems = append(problems, expect(b[0]+r.Recovery, b[1], verify.Certified))
		}
		problems = append(problems, r.Certificate(p).Check(ctx, p))
	}
	return string(r.Verdict), errors.Join(problems...)
}

// TestRunsMatchReference compares long random runs of the circuit with the reference evaluator.
// Unlike a comparison of verdicts, it notices a violation that is missing among many others.
func TestRunsMatchReference(t *testing.T) {
	compared := 0
	for seed := -volume.Tiered(2, 5, 200); seed < volume.Tiered(10, 40, 2000); seed++ {
		source, p, o := randomProblem(t, seed)
		o.skipSimulation, o.Outcomes = false, verify.AllRuns
		var s *system
		m, err := newModel(p.Datalog(), o)
		if err == nil && seed >= 0 {
			s, err = m.closed(t.Context())
		} else if err == nil { // runs are exact until they escape
			m.Timers[0].Bound += 2
			s, err = m.build(t.Context())
		}
		if err != nil {
			continue
		}
		s.simulate(t.Context(), 3, nil, func(b *batch) bool {
			lanes := b.Lanes(s.CanEnd) & b.alive &^ b.Lanes(s.Escaped) &^ (1<<b.random.IntN(64) - 1)
			if lanes == 0 || (len(b.inputs) > 20 && seed >= 0) || len(b.inputs) > 40 || b.random.IntN(3) > 0 {
				return true
			}
			x := s.replay(b.trace(lanes), circuit.True, false)
			w, err := s.confirm(t.Context(), x, func(*verify.Judged) bool { return true })
			if w == nil {
				t.Fatalf("seed %d: %v\n%s", seed, err, source)
			}
			bad := (b.Lanes(s.Unsafe)|b.Lanes(s.Violation))&lanes&-lanes != 0
			compared++
			if bad != referenceFails(t, p.Datalog(), o.Nodes, w) {
				t.Fatalf("seed %d, %v under %v: the circuit has bad = %v\n%s", seed, w.Scenario, w.Spec, bad, source)
			}
			return true
		})
	}
	t.Log(compared, "runs")
	if least := volume.Tiered(25, 100, 100); compared < least {
		t.Errorf("%d simulated runs were compared, want at least %d", compared, least)
	}
}

func referenceFails(t *testing.T, p *datalog.Program, nodes []string, w *Witness) bool {
	p, err := p.WithChoices(t.Context(), nodes, w.Spec)
	must(t, err)
	run, err := naive.Run(p, nodes, w.Spec, w.Scenario)
	must(t, err)
	free := run
	if p.JudgesPersistence() {
		free, err = naive.Run(p, nodes, w.Spec, nil)
		must(t, err)
	}
	return len(run.Overflows) > 0 || run.Breaks(p, free)
}
