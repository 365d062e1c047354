package hazard

import (
	"context"
	"errors"
	"fmt"
	"testing"
	"time"

	"molly/eval/circuit"
	"molly/failure"
	"molly/hazard/solver"
	"molly/internal/base/meter"
	"molly/internal/dev/randcircuit"
)

// pigeons returns a pigeonhole query, which is exponential for resolution: each of n+1 senders
// loses a message to one of n receivers, and no receiver loses two.
func pigeons(n int, b solver.Backend) *Search {
	c := circuit.New()
	var senders, receivers []string
	for i := range n + 1 {
		senders = append(senders, fmt.Sprint("s", i))
		receivers = append(receivers, fmt.Sprint("r", i))
	}
	receivers = receivers[:n]
	lost := func(i, j int) circuit.Lit { return c.Var(failure.Omit(senders[i], receivers[j], 1)) }
	s := NewSearch(c, failure.Spec{EOT: 2, EFF: 2}, append(senders, receivers...), b)
	for i := range senders {
		var some []circuit.Lit
		for j := range receivers {
			some = append(some, lost(i, j))
			for k := range i {
				s.Require(c.And(lost(i, j), lost(k, j)).Not())
			}
		}
		s.Require(c.Or(some...))
	}
	return s
}

// Cancellation stops a hard query. Both this search and later ones remain usable.
func TestContextEndsQuestions(t *testing.T) {
	for _, b := range backends {
		// A solver that ignores the context runs to completion and returns no error. gophersat gets
		// a smaller query, which finishes soon even without cancellation.
		hard := pigeons(map[solver.Backend]int{solver.Gini: 14, solver.Gophersat: 7}[b], b)
		questions := map[string]func(context.Context) (failure.Scenario, bool, error){"Any": hard.Any, "Best": hard.Best}
		for _, name := range []string{"Any", "Best"} {
			ctx, cancel := meter.WithLimit(t.Context(), 0)
			_, found, err := questions[name](ctx)
			cancel()
			if found || !errors.Is(err, meter.ErrExhausted) {
				t.Errorf("%v: %s past a work limit = %v, %v; want false, %v", b, name, found, err, meter.ErrExhausted)
			}
		}
		ctx, cancel := context.WithCancel(context.Background())
		cancel()
		if _, _, err := hard.Any(ctx); !errors.Is(err, context.Canceled) {
			t.Errorf("%v: Any under a canceled context: got %v, want %v", b, err, context.Canceled)
		}
		hard.Require(circuit.False)
		if _, found := ask(t, hard.Any); found {
			t.Errorf("%v: Any after Require(False) found a scenario, want none", b)
		}
		start := time.Now()
		if _, found := ask(t, pigeons(4, b).Any); found {
			t.Errorf("%v: Any found room for five pigeons in four holes, want none", b)
		}
		t.Logf("%v: the next question took %v", b, time.Since(start))
	}
}

// An interrupted gini answers later queries correctly.
func TestSearchSurvivesItsContext(t *testing.T) {
	// gini runs on its own goroutine, and can finish if the one that interrupts it is not scheduled.
	const attempts = 20
	for range attempts {
		s := pigeons(7, solver.Gini)
		ctx, cancel := meter.WithLimit(t.Context(), 0)
		_, found, err := s.Any(ctx)
		cancel()
		if _, foundLater := ask(t, s.Any); found || foundLater {
			t.Fatalf("Any for eight pigeons in seven holes = %v, %v, and then %v; want false both times",
				found, err, foundLater)
		}
		if err != nil {
			return
		}
	}
	t.Errorf("Any past a work limit returned no error in %d attempts, want %v", attempts, meter.ErrExhausted)
}

// A deadline that is not reached affects neither answers nor statistics.
func TestContextDoesNotChangeAnswers(t *testing.T) {
	ctx, cancel := context.WithTimeout(context.Background(), time.Hour)
	defer cancel()
	for _, b := range backends {
		var stats [2]Stats
		var answers [2]string
		for i, ctx := range []context.Context{context.Background(), ctx} {
			w := randcircuit.New(4, failure.Spec{EOT: 6, EFF: 5, Crashes: 2})
			s := NewSearch(w.Circuit, w.Ground, w.Nodes, b)
			s.Require(w.Flood(false))
			for range 3 {
				any, _, err := s.Any(ctx)
				best, found, err2 := s.Best(ctx)
				if err != nil || err2 != nil || !found {
					t.Fatal(err, err2, found)
				}
				answers[i] += fmt.Sprint(any, best)
				s.Exclude(best)
			}
			stats[i] = s.Stats()
		}
		if answers[0] != answers[1] || stats[0] != stats[1] {
			t.Errorf("%v: %v %v, but %v %v with a context that can end", b, answers[0], stats[0], answers[1], stats[1])
		}
	}
}

// A search that was canceled during encoding has incomplete clauses, so it must not answer.
func TestWithin(t *testing.T) {
	for _, b := range backends {
		w := randcircuit.New(10, failure.Spec{EOT: 60, EFF: 60})
		ctx, cancel := context.WithCancel(context.Background())
		s := NewSearch(w.Circuit, w.Ground, w.Nodes, b).Within(ctx)
		cancel()
		var all []circuit.Lit
		for _, f := range w.Ground.Faults(w.Nodes) {
			for _, g := range []failure.Fault{failure.Omit("a", "b", 1), failure.Omit("b", "c", 2)} {
				all = append(all, w.Or(w.Var(f), w.Var(g)))
			}
		}
		s.Require(w.And(all...))
		if m, ok, err := s.Any(context.Background()); ok || err == nil {
			t.Errorf("%v: %v %v %v", b, m, ok, err)
		}
		if m, ok, err := s.Best(context.Background()); ok || err == nil {
			t.Errorf("%v: %v %v %v", b, m, ok, err)
		}
	}
}
