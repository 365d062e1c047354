package verify_test

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime"
	"strings"
	"testing"

	"molly/internal/dev/tier"

	"molly/dedalus"
	"molly/dedalus/datalog"
	"molly/eval"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
	"molly/provenance"
	"molly/verify"
	"molly/verify/prove"
)

// result formats everything in a verdict that must not depend on the winner of a race.
func result(v *verify.Verdict, err error) string {
	if err != nil {
		return "error: " + err.Error()
	}
	text := fmt.Sprintln(v.Kind, v.Complete, v.Vacuous, v.MinimalUntil, v.Scenarios, v.Warnings)
	if v.Kind == verify.Certified {
		text += fmt.Sprintf("%+v\n", v.Owed)
	}
	for _, f := range v.Findings {
		text += fmt.Sprintln(f.Scenario, f.Violated, f.Vacuous)
	}
	for _, q := range v.Properties {
		text += fmt.Sprintln(q.Name, q.Status, q.Scenario, q.Time, q.Reason, q.Note)
	}
	return text
}

// limited makes a prover give up after a fifth of a second's work, half of which validates a proof.
func limited(prover verify.Prover) verify.Prover {
	return func(outer context.Context) (verify.Proof, error) {
		ctx, cancel := context.WithCancel(outer)
		defer cancel()
		var done meter.Work
		proof, err := prover(meter.With(ctx, func(work meter.Work) {
			done += work
			if done > meter.Second/5 {
				cancel()
			}
		}))
		if errors.Is(err, context.Canceled) {
			err = outer.Err()
		}
		return proof, err
	}
}

// Each rival that can win a race, and the race itself, give the result of the symbolic search.
func TestRivalsAgree(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	n, wins, reduced := *verify.Programs/volume.Tiered(20, 4, 4), map[string]int{}, 0
	for i := range n {
		seed := *verify.Seed + uint64(i)
		r := rand.New(rand.NewPCG(seed, 9))
		newTask := []func(*rand.Rand, randprog.Options, int64) randprog.Task{
			randprog.NewTask, randprog.NewSymmetricTask, randprog.NewSymmetricTask, randprog.NewOrderedTask,
		}[i%4]
		task := newTask(r, randprog.Options{}, 200)
		o := verify.Options{
			Spec: task.Spec, Nodes: task.Nodes, Solver: solver.CDCL, MaxFacts: 100_000,
			Properties: true, Earliest: r.IntN(2) == 0, All: r.IntN(8) == 0,
		}
		if r.IntN(8) == 0 {
			o.Outcomes = verify.FailureFree
		}
		o.Prover = limited(prove.For(task.Program, o))
		symbolic, err := verify.Verify(t.Context(), task.Program, o)
		if _, tooLarge := errors.AsType[*eval.LimitError](err); tooLarge {
			continue
		}
		want := result(symbolic, err)
		for _, rival := range []verify.Options{
			verify.AsRival(o, verify.Classes), verify.AsRival(o, verify.IC3), verify.RacingAtOnce(o),
		} {
			v, err := verify.Verify(t.Context(), task.Program, rival)
			if _, internal := errors.AsType[*verify.InternalError](err); internal {
				t.Fatalf("seed %d, %v: %v\n%s", seed, rival.Strategy, err, task)
			}
			if rival.Strategy != verify.Auto && (err != nil || !v.Stands()) {
				continue
			}
			if got := result(v, err); got != want {
				t.Fatalf("seed %d:\nsymbolic: %s\n%v: %s\n%s", seed, want, rival.Strategy, got, task)
			}
			if err == nil {
				wins[fmt.Sprint(rival.Strategy, " ", v.Kind)]++
			}
			if rival.Strategy == verify.Classes && int64(v.Executions) < v.Scenarios.Int64() {
				reduced++
			}
		}
	}
	t.Logf("%d programs: %v; symmetry saved runs in %d", n, wins, reduced)
	if least := min(wins["classes certified"], wins["classes counterexample"], wins["ic3 certified"], reduced); n >= 20 && 50*least < n {
		t.Errorf("too few results were compared: %v, %d with symmetry", wins, reduced)
	}
}

// explanation formats the input that explanations take from a world after a search, and the
// explanation of its counterexample.
func explanation(t *testing.T, p *datalog.Program, o verify.Options) (text string, v *verify.Verdict) {
	w, err := verify.NewSearchWorld(t.Context(), p, o)
	if err != nil {
		t.Fatal(err)
	}
	if v, err = w.Verify(t.Context(), o); err != nil || !v.Stands() {
		return "", nil
	}
	known := w.Known()
	text = fmt.Sprintln("has a symbolic evaluation:", known != nil)
	for _, f := range v.Findings {
		run, err := w.Run(t.Context(), f.Scenario)
		if err != nil {
			t.Fatal(err)
		}
		graph, err := provenance.Violations(t.Context(), run, known, verify.Goals(f.Violated)...)
		if err != nil {
			t.Fatal(err)
		}
		text += fmt.Sprintf("%+v\n", graph.Nodes)
	}
	return text, v
}

// Whichever strategy wins a race, explanations are those that follow a win of the enumeration.
func TestRaceKeepsExplanations(t *testing.T) {
	n, compared := *verify.Programs/volume.Tiered(40, 10, 10), map[verify.Kind]int{}
	for i := range n {
		seed := *verify.Seed + uint64(i)
		task := randprog.NewTask(rand.New(rand.NewPCG(seed, 10)), randprog.Options{}, 200)
		o := verify.Options{Spec: task.Spec, Nodes: task.Nodes, Solver: solver.CDCL, MaxFacts: 100_000, Properties: true}
		want, v := explanation(t, task.Program, verify.AsRival(o, verify.Classes))
		if v == nil {
			continue
		}
		compared[v.Kind]++
		if got, _ := explanation(t, task.Program, verify.RacingAtOnce(o)); got != want {
			t.Fatalf("seed %d: after the race: %s\nafter the enumeration: %s\n%s", seed, got, want, task)
		}
	}
	if 10*min(compared[verify.Certified], compared[verify.Counterexample]) < n {
		t.Errorf("too few of %d explanations were compared: %v", n, compared)
	}
}

// IC3 can certify a program before the symbolic search has an evaluation to explain its runs with.
func TestRaceWithProofKeepsNoEvaluation(t *testing.T) {
	p, o := problem(t, "// molly: eot=12 eff=10 crashes=0 nodes=a,b,c"+broadcast) // too many scenarios to enumerate
	o.Prover = func(context.Context) (verify.Proof, error) { return verify.Proof{}, nil }
	if got, _ := explanation(t, p.Datalog(), verify.RacingAtOnce(o)); !strings.Contains(got, "evaluation: false") {
		t.Errorf("after the race: %s", got)
	}
}

// The symbolic evaluation has messages that no run sends. They must not cause or suppress a warning.
func TestWarningsConcernOnlyRuns(t *testing.T) {
	p, o := problem(t, `// molly: eot=5 eff=0 crashes=1 nodes=a,b,c,d crashable=a,b,c
		peer("a")@1..; peer("b")@1..; peer("c")@1..;
		bits(N, 0) :- boot(N), peer(N);
		beat(M, N)@async :- member(N, M), peer(N), M != "d";
		bits(N, 4 * B + K)@next :- bits(N, B), K == count<M : beat(N, M)>;
		report("ops", N)@async :- bits(N, B), bits(N, C), B != C;
		report("d", N)@async :- bits(N, B), bits(N, C), B != C;
		report("pager", N)@async :- bits(N, 2), now(N, 3), N == "a";
		never("negative") :- bits(_, B), B < 0;`)
	for _, o.Strategy = range []verify.Strategy{verify.Symbolic, verify.LDFI, verify.Classes, verify.Exhaustive} {
		v, err := verify.Verify(t.Context(), p.Datalog(), o)
		if err != nil || len(v.Warnings) != 2 || !strings.Contains(v.Warnings[0].Text, `"pager"`) || v.Warnings[1].Node != "d" {
			t.Errorf("%v: %v, warnings %v", o.Strategy, err, v.Warnings)
		}
	}
}

// Only one of the symmetric runs is enumerated, but each has its own warning.
func TestClassesRenameWarnings(t *testing.T) {
	p, o := problem(t, `// molly: eot=3 eff=2 crashes=0 nodes=a,b,c faults=1
		beat(M, N)@async :- member(N, M), boot(N);
		alarm("ops")@async :- now(N, 2), member(N, M), notin beat(N, M);
		never("late") :- beat(N, _), now(N, 3);`)
	want := result(verify.Verify(t.Context(), p.Datalog(), o))
	o.Strategy = verify.Classes
	v, err := verify.Verify(t.Context(), p.Datalog(), o)
	if got := result(v, err); got != want || len(v.Warnings) != 3 || v.Executions > 2 {
		t.Errorf("classes, in %d runs: %s\nsymbolic: %s", v.Executions, got, want)
	}
}

func problem(t *testing.T, source string) (*dedalus.Program, verify.Options) {
	t.Helper()
	p, diagnostics := dedalus.ParseString("race.ded", source)
	if p == nil {
		t.Fatal(diagnostics.Errors())
	}
	setting, err := p.Setting(dedalus.Settings{})
	if err != nil {
		t.Fatal(err)
	}
	o := verify.Options{Spec: setting.Spec, Nodes: setting.Nodes, Solver: solver.CDCL, Properties: true}
	o.Prover = prove.For(p.Datalog(), o)
	return p, o
}

const broadcast = `
	persistent log;
	log("a", "x")@1;
	log(M, V)@async :- log(N, V), member(N, M);
	pre(N) :- member(N, N);
	post(N) :- log(N, _);
	sometimes("b is late") :- log("c", _), member("b", "b"), notin log("b", "x");`

func TestProofNeedsTimeToRecover(t *testing.T) {
	for eot, want := range map[int]verify.Kind{30: verify.Unknown, 31: verify.Certified} {
		p, o := problem(t, fmt.Sprintf("// molly: eot=%d eff=30 crashes=0 nodes=a,b,c%s", eot, broadcast))
		symbolic := result(verify.Verify(t.Context(), p.Datalog(), o))
		o.Strategy = verify.IC3
		v, err := verify.Verify(t.Context(), p.Datalog(), o)
		switch {
		case v.Kind != want:
			t.Errorf("EOT %d: %s (%v), want %s", eot, v.Kind, err, want)
		case want == verify.Unknown && !errors.Is(err, verify.ErrNoProof):
			t.Errorf("EOT %d: %v", eot, err)
		case want == verify.Certified && result(v, err) != symbolic:
			t.Errorf("EOT %d: %s\nsymbolic: %s", eot, result(v, err), symbolic)
		}
	}
}

// A run that ends before the broadcast starts needs a long recovery, which a later EOT rules out.
func TestProofSkipsStartup(t *testing.T) {
	late := strings.Replace(broadcast, "@1;", "@8;", 1)
	for bounds, want := range map[string]verify.Kind{
		"eot=9 eff=8": verify.Certified, "eot=60 eff=59": verify.Certified,
		"eot=9 eff=9": verify.Unknown, "eot=60 eff=60": verify.Unknown,
	} {
		p, o := problem(t, "// molly: crashes=0 nodes=a,b,c "+bounds+late)
		symbolic := result(verify.Verify(t.Context(), p.Datalog(), o))
		o.Strategy = verify.IC3
		v, err := verify.Verify(t.Context(), p.Datalog(), o)
		if v.Kind != want || (want == verify.Certified && result(v, err) != symbolic) {
			t.Errorf("%s: %s\nwant %s\nsymbolic: %s", bounds, result(v, err), want, symbolic)
		}
	}
}

// A late misdirected message is beyond the short runs that IC3 evaluates for witnesses.
func TestProofKeepsLateWarnings(t *testing.T) {
	p, o := problem(t, "// molly: eot=40 eff=2 crashes=0 nodes=a,b,c"+broadcast+`
		late("a")@35;
		lost("z")@async :- late(_N);`)
	o.Strategy = verify.IC3
	v, err := verify.Verify(t.Context(), p.Datalog(), o)
	if err != nil || len(v.Warnings) != 1 {
		t.Errorf("%v, warnings %v", err, v.Warnings)
	}
}

// Symmetry exchanges the two claims, so the run of one scenario does not answer for its images.
func TestClassesKeepRulesApart(t *testing.T) {
	p, o := problem(t, `// molly: eot=3 eff=2 crashes=0 nodes=a,b,c
		go("a")@1;
		got(M)@async :- go(N), member(N, M);
		sometimes(M) :- now(M, 2), notin got(M), M == "b";
		sometimes(M) :- now(M, 2), notin got(M), M == "c";
		never("b") :- got("b"), now("b", 3);
		never("c") :- got("c"), now("c", 3);`)
	want := result(verify.Verify(t.Context(), p.Datalog(), o))
	o.Strategy = verify.Classes
	if got := result(verify.Verify(t.Context(), p.Datalog(), o)); got != want {
		t.Errorf("classes: %s\nsymbolic: %s", got, want)
	}
}

// If the symbolic search exceeds a size limit, the race waits for its rivals.
func TestRaceOutlastsSizeLimit(t *testing.T) {
	p, o := problem(t, `// molly: eot=16 eff=0 crashes=2 nodes=a,b,c
		bits(N, 0) :- boot(N);
		beat(M, N)@async :- member(N, M);
		bits(N, 4 * B + K)@next :- bits(N, B), K == count<M : beat(N, M)>;
		never("negative") :- bits(_, B), B < 0;`)
	o.MaxFacts = 3000
	if v, _ := verify.Verify(t.Context(), p.Datalog(), o); !strings.Contains(v.Reason, "too large") {
		t.Fatalf("the symbolic search ends with %s: %s", v.Kind, v.Reason)
	}
	v, err := verify.Verify(t.Context(), p.Datalog(), verify.RacingAtOnce(o))
	if err != nil || v.Kind != verify.Certified || v.Strategy != verify.Classes {
		t.Errorf("%s by %v: %v", v.Kind, v.Strategy, err)
	}
}

func TestRaceReportsPanics(t *testing.T) {
	p, o := problem(t, "// molly: eot=200 eff=100 crashes=0 nodes=a,b,c"+broadcast)
	o.Prover = func(context.Context) (verify.Proof, error) { panic("planted") }
	defer func() {
		if text := fmt.Sprint(recover()); !strings.Contains(text, "planted") {
			t.Errorf("the race ends with %s", text)
		}
	}()
	_, _ = verify.Verify(t.Context(), p.Datalog(), verify.RacingAtOnce(o))
}

// The winner and every charge are the same on any number of cores, also if a limit ends the race.
func TestRaceIsDeterministic(t *testing.T) {
	tier.Slow(t, "even its sample takes seconds")
	defer runtime.GOMAXPROCS(runtime.GOMAXPROCS(0))
	const history = `
		bits(N, 0) :- boot(N);
		beat(M, N)@async :- member(N, M);
		bits(N, 4 * B + K)@next :- bits(N, B), K == count<M : beat(N, M)>;
		never("negative") :- bits(_, B), B < 0;`
	const phases = `
		phase(N, 0) :- boot(N);
		beat(M, N)@async :- member(N, M);
		phase(N, (P + K) % 5)@next :- phase(N, P), K == count<M : beat(N, M)>;
		never("out of range") :- phase(_, P), P > 4;`
	for winner, source := range map[verify.Strategy]string{
		verify.Symbolic: "// molly: eot=12 eff=12 crashes=0 nodes=a,b,c" + broadcast,
		verify.IC3:      "// molly: eot=2000 eff=1999 crashes=0 nodes=a,b,c,d" + phases,
		verify.Classes:  "// molly: eot=20 eff=0 crashes=2 nodes=a,b,c" + history,
	} {
		p, o := problem(t, source)
		run := func(cores int, limit meter.Work) (v *verify.Verdict, text string, total meter.Work) {
			runtime.GOMAXPROCS(cores)
			var charges []meter.Work
			ctx, cancel := meter.WithLimit(meter.With(t.Context(), func(work meter.Work) {
				charges = append(charges, work)
				total += work
			}), limit)
			defer cancel()
			v, err := verify.Verify(ctx, p.Datalog(), verify.RacingAtOnce(o))
			return v, fmt.Sprint(v.Strategy, v.Executions, result(v, err), charges), total
		}
		v, _, total := run(2, 10*meter.Second)
		if v.Strategy != winner || !v.Complete {
			t.Errorf("%s by %v, want a win of %v", v.Kind, v.Strategy, winner)
		}
		for _, limit := range []meter.Work{total / 2, total} {
			_, want, _ := run(1, limit)
			if _, got, _ := run(4, limit); got != want {
				t.Errorf("%v within %d:\none core: %s\nfour cores: %s", winner, limit, want, got)
			}
		}
	}
}

// Each view between a message and an update adds one rule, not a factor.
func TestRacingRulesDoNotMultiply(t *testing.T) {
	p, o := problem(t, `// molly: eot=4 eff=0 crashes=0 nodes=a,b,s
		persistent n(S, K) key(S) default 0;
		go("a")@1; go("b")@1;
		add("s", C)@async :- go(C);
		x(S, C) :- add(S, C); y(S, C) :- add(S, C); z(S, C) :- add(S, C);
		old(S, K) :- n(S, K);
		n(S, K + 1)@next :- x(S, _), y(S, _), z(S, _), old(S, K);
		never(S) :- n(S, K), K > 2;`)
	const views, columns = 3, 2
	if added := len(p.Datalog().WithProbes(p.Datalog().Races(nil)[0].Probe()).Rules) - len(p.Datalog().Rules); added != views+columns {
		t.Errorf("%d rules were added", added)
	}
	w, err := verify.NewSearchWorld(t.Context(), p.Datalog(), o)
	if err != nil {
		t.Fatal(err)
	}
	if found, err := w.Probe(t.Context(), w.Program().WithProbes(w.Program().Races(nil)[0].Probe()), verify.Symbolic, nil); found == nil {
		t.Errorf("there is no race: %v", err)
	}
}
