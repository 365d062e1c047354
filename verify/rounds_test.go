package verify

import (
	"context"
	"errors"
	"math/rand/v2"
	"slices"
	"testing"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/naive"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/dev/randprog"
	"molly/internal/dev/volume"
)

// earliestByEnumeration returns the first time at which never can hold, and the first scenario in
// which it does. The time is 0 if there is none.
func earliestByEnumeration(t *testing.T, task randprog.Task) (time int, first failure.Scenario) {
	for sc := range task.Spec.Each(task.Nodes) {
		run, err := naive.Run(task.Program, task.Nodes, task.Spec, sc)
		if err != nil {
			t.Fatal(err)
		}
		for _, bad := range run.Never(task.Program) {
			if time == 0 || bad.Time < time || (bad.Time == time && sc.Compare(first) < 0) {
				time, first = bad.Time, sc
			}
		}
	}
	return time, first
}

func TestEarliestAgreesWithEnumeration(t *testing.T) {
	for seed, stopped := *seed, 0; stopped < volume.Tiered(2, 3, 200); seed++ {
		r := rand.New(rand.NewPCG(seed, 77))
		task := randprog.NewTask(r, randprog.Options{Wide: true, NoOverflow: true}, 150)
		if task.Program.Never == datalog.NoRelation {
			continue
		}
		o := Options{Spec: task.Spec, Nodes: task.Nodes, Earliest: true, satSweepAlways: true}
		v, err := Verify(t.Context(), task.Program, o)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, task)
		}
		time, first := earliestByEnumeration(t, task)
		if time == task.Spec.EOT || len(first) == 0 {
			time = 0
		}
		if v.MinimalUntil != time || v.Complete != (time == 0) ||
			(time > 0 && v.Findings[0].Scenario.Compare(first) != 0) {
			t.Fatalf("seed %d: got %+v, want %v at time %d\n%s", seed, v, first, time, task)
		}
		stopped += min(time, 1)
	}
}

// b counts heartbeats. Only the loss of the first three violates the invariant.
const heartbeats = `
	peer("a", "b")@1; got("b", 0)@1;
	peer(N, M)@next :- peer(N, M);
	beat(M)@async :- peer(N, M);
	got(N, K + 1)@next :- got(N, K), beat(N);
	got(N, K)@next :- got(N, K), notin beat(N);
	never(N) :- got(N, 0), now(N, 5);`

// An interruption after any event keeps a counterexample that was already found.
func TestInterruptionKeepsCounterexample(t *testing.T) {
	p, _ := randprog.Parse(heartbeats)
	for _, eager := range []bool{false, true} {
		for stop := 1; ; stop++ {
			ctx, cancel := context.WithCancel(t.Context())
			events, known := 0, false
			v, err := Verify(ctx, p, Options{
				Spec: failure.Spec{EOT: 8, EFF: 7}, Nodes: []string{"a", "b"}, satSweepAlways: eager,
				Progress: func(e Event) {
					events++
					if events <= stop {
						known = known || e.Kind == Suspected || e.Kind == Answered || (eager && e.Growth.Time == 5)
					}
					if events == stop {
						cancel()
					}
				},
			})
			cancel()
			if err == nil && known {
				break
			}
			if !errors.Is(err, context.Canceled) || v.Complete || known != (v.Kind == Counterexample) {
				t.Fatalf("event %d: got %+v, %v; a violation was known: %v", stop, v, err, known)
			}
			if known && (len(v.Findings[0].Scenario) != 3 || len(v.Findings[0].Violated) != 1) {
				t.Errorf("event %d: got %+v", stop, v.Findings[0])
			}
			if so := v.Partial; so != nil && so.SafeUntil != min(so.Evaluated, 4) {
				t.Errorf("event %d: got %+v", stop, so)
			}
			if so := v.Partial; so != nil && so.Evaluated == 8 &&
				so.Growing[0] != (RelationGrowth{"got", 3, 7}) {
				t.Errorf("event %d: got %+v", stop, so.Growing)
			}
		}
	}
}

func TestNoMinimizeKeepsTheVerdict(t *testing.T) {
	for seed, stopped := *seed, 0; stopped < volume.Tiered(4, 25, 2000); seed++ {
		r := rand.New(rand.NewPCG(seed, 78))
		task := randprog.NewTask(r, randprog.Options{Wide: seed%3 > 0, NoOverflow: true}, 150)
		o := Options{Spec: task.Spec, Nodes: task.Nodes, Strategy: Exhaustive}
		want, err := Verify(t.Context(), task.Program, o)
		if err != nil {
			t.Fatalf("seed %d: %v\n%s", seed, err, task)
		}
		o.Strategy, o.NoMinimize, o.satSweepAlways = Symbolic, true, seed%2 == 0
		got, err := Verify(t.Context(), task.Program, o)
		if err != nil || got.Kind != want.Kind ||
			got.Complete != (got.Kind == Certified || len(got.Findings[0].Scenario) == 0) {
			t.Fatalf("seed %d: got %+v, %v; want %v\n%s", seed, got, err, want.Kind, task)
		}
		if !got.Complete {
			stopped++
		}
	}
}

func TestShrinkRemovesUnnecessaryFaults(t *testing.T) {
	all, c := failure.Spec{EOT: 9, EFF: 9}.Faults([]string{"a", "b"}), circuit.New()
	in := incumbent{c, []circuit.Lit{c.And(c.Var(all[0]), c.Var(all[11]))}, all}
	if got := in.shrink(func() bool { return true }); !slices.Equal(got, []failure.Fault{all[0], all[11]}) {
		t.Errorf("got %v", got)
	}
}
