package eval_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/eval/satsweep"
	"molly/failure"
	families "molly/internal/dev/bench/programs"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// spaceText formats a whole space, including its circuit literals.
func spaceText(s *eval.Space) []string {
	var out []string
	for i := range s.Firings() {
		f := s.Firing(eval.FiringID(i))
		out = append(out, fmt.Sprint(f.Rule, f.Time, f.Head, f.Lit, f.Premises, f.Absent))
	}
	for r := range s.Program().Relations {
		for t := range s.EOT() + 1 {
			for _, f := range s.At(datalog.RelID(r), t) {
				out = append(out, fmt.Sprint(r, t, s.Args(f), s.Lit(f)))
			}
		}
	}
	return out
}

// Sweeping starts automatically for a program with integer state. It removes most firings,
// preserves the lineage of every admissible scenario, and gives the same space with every solver.
func TestSATSweepBegins(t *testing.T) {
	p := families.Replication()
	program, err := p.Parse()
	if err != nil {
		t.Fatal(err)
	}
	task := randprog.Task{Program: program, Nodes: p.Nodes, Spec: failure.Spec{EOT: 8, EFF: 5, Crashes: 1}}
	plain, err := sweptSpace(task, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	swept, err := sweptSpace(task, eval.Options{SATSweep: satsweep.Options{Ask: askGini}})
	if err != nil {
		t.Fatal(err)
	}
	t.Logf("%d firings, %d when swept", plain.Firings(), swept.Firings())
	if 2*swept.Firings() > plain.Firings() {
		t.Errorf("%d of %d firings are left", swept.Firings(), plain.Firings())
	}
	ev, err := eval.New(program, p.Nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	r := rand.New(rand.NewPCG(9, 9))
	for range 20 {
		run, err := ev.Run(context.Background(), task.Spec, randprog.Scenario(r, task.Spec, task.Nodes))
		if err != nil {
			t.Fatal(err)
		}
		if d := spaceDiffers(swept, run); d != "" {
			t.Fatal(d)
		}
	}
	task.Spec = failure.Spec{EOT: 7, EFF: 4, Crashes: 1}
	gini, err := sweptSpace(task, eval.Options{SATSweep: satsweep.Options{Ask: askGini}})
	if err != nil {
		t.Fatal(err)
	}
	if testing.Short() {
		return
	}
	gophersat, err := sweptSpace(task, eval.Options{SATSweep: satsweep.Options{Ask: askGophersat}})
	if err != nil {
		t.Fatal(err)
	}
	if !slices.Equal(spaceText(gini), spaceText(gophersat)) {
		t.Errorf("the space depends on the solver: %d firings, or %d", gini.Firings(), gophersat.Firings())
	}
}

// If few scenarios are admissible, all are simulated and the solver is not called.
func TestSATSweepOfFewScenarios(t *testing.T) {
	p := families.Replication()
	program, err := p.Parse()
	if err != nil {
		t.Fatal(err)
	}
	task := randprog.Task{Program: program, Nodes: p.Nodes, Spec: failure.Spec{EOT: 12, Crashes: 1}}
	nobody := func(*circuit.Circuit, failure.Spec, []string) satsweep.Question {
		return func(context.Context, []circuit.Lit) (failure.Scenario, bool, error) {
			t.Error("a question")
			return nil, false, nil
		}
	}
	swept, err := sweptSpace(task, eval.Options{SATSweep: satsweep.Options{Ask: nobody}})
	if err != nil {
		t.Fatal(err)
	}
	plain, err := sweptSpace(task, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	if 2*swept.Firings() > plain.Firings() {
		t.Errorf("%d of %d firings are left", swept.Firings(), plain.Firings())
	}
	ev, err := eval.New(program, p.Nodes, eval.Options{})
	if err != nil {
		t.Fatal(err)
	}
	for _, sc := range volume.Sample(5, slices.Collect(task.Spec.Each(task.Nodes))) {
		run, err := ev.Run(context.Background(), task.Spec, sc)
		if err != nil {
			t.Fatal(err)
		}
		if d := spaceDiffers(swept, run); d != "" {
			t.Fatal(d)
		}
	}
}

// The solver is not called if faults add few firings.
func TestSATSweepDoesNotBegin(t *testing.T) {
	p := families.Delivery("ack", 6)
	program, err := p.Parse()
	if err != nil {
		t.Fatal(err)
	}
	asked := 0
	ask := func(c *circuit.Circuit, spec failure.Spec, nodes []string) satsweep.Question {
		q := askGini(c, spec, nodes)
		return func(ctx context.Context, some []circuit.Lit) (failure.Scenario, bool, error) {
			asked++
			return q(ctx, some)
		}
	}
	task := randprog.Task{Program: program, Nodes: p.Nodes, Spec: failure.Spec{EOT: 30, EFF: 29, Crashes: 1}}
	if _, err := sweptSpace(task, eval.Options{SkipObservers: true, SATSweep: satsweep.Options{Ask: ask}}); err != nil || asked > 0 {
		t.Errorf("%d questions, %v", asked, err)
	}
}
