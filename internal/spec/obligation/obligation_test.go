package obligation

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/internal/dev/randprog"
	"molly/internal/dev/runs"
	"molly/internal/dev/volume"
	"molly/internal/spec/steady"
)

const rounds = 32

// eachRun tests random runs, and some whose state grows. The runs are complete.
func eachRun(t *testing.T, test func(s Subject, whole *eval.Run, source string)) {
	t.Helper()
	try := func(s Subject, source string) {
		longer := s.Spec
		longer.EOT = rounds
		if whole, err := s.Evaluator.Run(t.Context(), longer, s.Scenario); err == nil {
			test(s, whole, source)
		}
	}
	for seed := range uint64(volume.Tiered(25, 150, 1500)) {
		r := rand.New(rand.NewPCG(seed, 181))
		task := randprog.NewTask(r, randprog.Options{}, 5000)
		ev, err := eval.New(task.Program, task.Nodes, eval.Options{MaxFacts: 20_000})
		if err != nil {
			t.Fatal(err)
		}
		try(Subject{Evaluator: ev, Spec: task.Spec, Scenario: randprog.Scenario(r, task.Spec, task.Nodes)}, task.String())
	}
	for _, rules := range []string{
		`log(N, T) :- now(N, T);`,
		`log(N, T) :- now(N, T), T % 3 == 0;`,
		`log(N, T % 5) :- now(N, T);`,
		`log(N, 60 - T) :- now(N, T);`,
		`log("a", 9)@1; log(N, K + 1)@next :- log(N, K), K < 20;`,
		`log("a", 900)@1; log(N, K + 1)@next :- log(N, K), K < 100; log(N, 1) :- boot(N);`,
	} {
		source := `persistent log; pre(N, K + 1) :- log(N, K); post(N, K) :- log(N, K), K != 40;` + rules
		run := runs.Of(t, source, "a,b", 2)
		try(Subject{Evaluator: run.Evaluator, Spec: run.Spec}, source)
	}
}

// violations lists the violations that a complete run would have if it ended at a time.
func violations(free, run *eval.Run, s Subject, time int) (list []datalog.Fact) {
	s.Spec.EOT = time
	for _, o := range From(free, s.Spec, s.OnlyExpected).Of(run.Lineage, circuit.New()) {
		if o.Violated == circuit.True {
			list = append(list, datalog.Fact{Relation: o.Relation, Args: o.Args})
		}
	}
	return slices.SortedFunc(slices.Values(list), datalog.Fact.Compare)
}

// firstRepetition compares all states.
func firstRepetition(r steady.Runs) steady.Cycle {
	seen := map[string]int{}
	for time := r.Calm; time <= rounds; time++ {
		var tuples []string
		for id, relevant := range r.Relevant {
			for _, f := range r.List[0].At(datalog.RelID(id), time) {
				if relevant {
					tuples = append(tuples, fmt.Sprint(id, r.List[0].Args(f)))
				}
			}
		}
		state := fmt.Sprint(slices.Sorted(slices.Values(tuples)))
		if from := seen[state]; from > 0 {
			return steady.Cycle{From: from, Period: time - from}
		}
		seen[state] = time
	}
	return steady.Cycle{}
}

func TestSharedTablesChangeNothing(t *testing.T) {
	var cycles, others int
	eachRun(t, func(s Subject, whole *eval.Run, source string) {
		ctx := t.Context()
		s.OnlyExpected = len(source)%2 == 0
		complete, err := s.Continue(ctx, rounds)
		if err != nil {
			return // the failure-free run is too large
		}
		c, err := s.ContinueCompact(ctx, rounds)
		if err != nil {
			t.Fatal(err)
		}
		free := complete.runs[len(complete.runs)-1]
		for step := 1 - rounds; step < rounds; step++ { // backward, and then forward
			time := 1 + max(step, -step)
			if got, want := c.violatedAt(time), violations(free, whole, s, time); !slices.EqualFunc(got, want, datalog.Fact.Equal) {
				t.Fatalf("the violations at time %d are %v, want %v\n%s", time, got, want, source)
			}
		}
		if c.Fired() != whole.Firings() {
			t.Errorf("the compact run counts %d firings, want %d\n%s", c.Fired(), whole.Firings(), source)
		}
		state := s.state()
		analyze := func(run *eval.Run) string {
			state.List = []*eval.Run{run}
			isSteady, pending := state.Steady(ctx)
			return fmt.Sprint(state.Cycle(ctx), state.Loop(ctx), isSteady, pending != nil)
		}
		if want, got := analyze(whole), analyze(c.Run); got != want {
			t.Fatalf("the compact run has %s, want %s\n%s", got, want, source)
		}
		state.Stamps.Columns = nil
		if got, want := state.Cycle(ctx), firstRepetition(state); got != want {
			t.Fatalf("the cycle is %v, want %v\n%s", got, want, source)
		} else if got.Period > 0 {
			cycles++
		} else {
			others++
		}
	})
	if cycles < 5 || others < 5 {
		t.Errorf("only %d runs with a cycle and %d without one were compared", cycles, others)
	}
}

func TestOnlyKeepsItsObligation(t *testing.T) {
	compared := 0
	eachRun(t, func(s Subject, whole *eval.Run, source string) {
		p := whole.Program()
		if !p.HasInvariant() {
			return
		}
		required := whole.At(p.Pre, s.Spec.EOT)
		for _, f := range required[:min(2, len(required))] {
			post := datalog.Fact{Relation: p.Post, Args: whole.Args(f)}
			ev, err := eval.New(Only(p, post), whole.Nodes(), eval.Options{})
			if err != nil {
				t.Fatalf("%v\n%s", err, source)
			}
			part, err := ev.Run(t.Context(), whole.Spec, whole.Scenario)
			if err != nil {
				t.Fatalf("%v\n%s", err, source)
			}
			for time := 1; time <= rounds; time++ {
				for _, r := range []datalog.RelID{p.Pre, p.Post} {
					_, got := part.Find(r, time, post.Args)
					if _, want := whole.Find(r, time, post.Args); got != want {
						t.Fatalf("%s%v@%d is %v, want %v\n%s", p.Relations[r].Name, post.Args, time, got, want, source)
					}
				}
			}
			compared++
		}
	})
	if compared < 15 {
		t.Errorf("only %d obligations were compared", compared)
	}
}
