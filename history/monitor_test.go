package history_test

import (
	"fmt"
	"iter"
	"math/rand/v2"
	"testing"

	"molly/history"
	"molly/internal/dev/volume"
)

// counter is a model without pruning, in which every operation changes the state: each adds 1 and
// returns the sum.
var counter = &history.Model{Initial: "0", Step: func(state history.Value, op history.Operation) (history.Value, bool) {
	var n int
	fmt.Sscan(string(state), &n)
	next := history.Value(fmt.Sprint(n + 1))
	return next, op.Outcome != history.OK || op.Output == next
}}

// A service is a simulated server. Each operation takes effect at a random time while it is open.
type service struct {
	counts                bool // it is a counter, not a register
	clients, keys, values int
	unknown, wrong        float64 // the shares of completions that time out, or are false
}

// run yields the client and the event of each invocation and completion.
func (s service) run(r *rand.Rand, steps int) iter.Seq2[string, history.Event] {
	return func(yield func(string, history.Event) bool) {
		state := map[string]history.Value{}
		pending := make([]func() history.Event, s.clients) // applies the operation, and returns its completion
		done := make([]*history.Event, s.clients)
		for range steps {
			c := r.IntN(s.clients)
			var e history.Event
			switch {
			case pending[c] == nil:
				e, pending[c] = s.invoke(r, state)
			case r.Float64() < s.unknown:
				e, pending[c], done[c] = history.Event{Type: history.Unknown}, nil, nil
			case done[c] == nil:
				done[c] = new(pending[c]())
				continue
			default:
				e, pending[c], done[c] = *done[c], nil, nil
				if r.Float64() < s.wrong {
					e = history.Event{Type: []history.Type{history.OK, history.Fail}[r.IntN(2)], Value: fmt.Append(nil, r.IntN(s.values))}
				}
			}
			if !yield(fmt.Sprint(c), e) {
				return
			}
		}
	}
}

func (s service) invoke(r *rand.Rand, state map[string]history.Value) (history.Event, func() history.Event) {
	e := history.Event{Type: history.Invoke, Key: fmt.Sprint(r.IntN(s.keys)), F: []string{history.Read, history.Write, history.CAS}[r.IntN(3)]}
	e.Value = fmt.Append(nil, r.IntN(s.values))
	if e.F == history.CAS {
		e.Value = fmt.Appendf(nil, "[%d,%d]", r.IntN(s.values), r.IntN(s.values))
	}
	return e, func() history.Event {
		m := s.model()
		if state[e.Key] == "" {
			state[e.Key] = m.Initial
		}
		next, legal := m.Step(state[e.Key], history.Operation{F: e.F, Input: history.Value(e.Value)})
		if !legal {
			return history.Event{Type: history.Fail}
		}
		state[e.Key] = next
		return history.Event{Type: history.OK, Value: []byte(next)}
	}
}

func (s service) model() *history.Model {
	if s.counts {
		return counter
	}
	return history.Register()
}

// The monitor agrees with a check of the whole history, also if checks are skipped or have failed.
func TestMonitorAgreesWithWholeHistories(t *testing.T) {
	verdicts, refuted := map[bool]int{}, 0
	for seed := range uint64(volume.Tiered(200, 1000, 20_000)) {
		r := rand.New(rand.NewPCG(seed, 2))
		s := service{counts: seed%4 == 0, clients: 1 + r.IntN(4), keys: 1 + r.IntN(2), values: 2 + r.IntN(4), unknown: 0.04, wrong: 0.08}
		var h history.History
		monitor := history.NewMonitor(s.model())
		for client, e := range s.run(r, 70) {
			op, err := h.Add(client, e)
			if err != nil {
				t.Fatal(err)
			}
			monitor.Add(op)
			if op.Return == 0 || r.IntN(4) == 0 {
				continue
			}
			got, err := monitor.Linearizable(op.Key)
			want, wantErr := s.model().Linearizable(h.Operations(), op.Key)
			if got != want || err != nil || wantErr != nil {
				t.Fatalf("seed %d: got %v, %v; want %v, %v: %v", seed, got, err, want, wantErr, h.Operations())
			}
			verdicts[got]++
			if monitor.Refutes(op.Key, r.IntN) {
				refuted++
				if want {
					t.Fatalf("seed %d: a window refutes a linearizable history: %v", seed, h.Operations())
				}
			}
		}
	}
	if min(verdicts[true], verdicts[false]) < 300 || refuted < 30 {
		t.Errorf("unbalanced verdicts: %v, of which windows refute %d", verdicts, refuted)
	}
}

func TestMonitorWorkIsLinear(t *testing.T) {
	const length = 6000
	model, steps := countingRegister()
	var h history.History
	monitor := history.NewMonitor(model)
	for client, e := range (service{clients: 4, keys: 1, values: 5, unknown: 0.02}).run(rand.New(rand.NewPCG(1, 3)), length) {
		op, err := h.Add(client, e)
		if err != nil {
			t.Fatal(err)
		}
		monitor.Add(op)
		if ok, err := monitor.Linearizable(op.Key); !ok {
			t.Fatalf("%v is not linearizable: %v", op, err)
		}
	}
	if *steps > 10*length {
		t.Errorf("%d model steps for %d steps of the service", *steps, length)
	}
}

// A stale read at the end of a long history is refuted without a search of the whole history.
func TestLateViolationIsLocal(t *testing.T) {
	const writes = 5000
	model, steps := countingRegister()
	var h history.History
	monitor := history.NewMonitor(model)
	do := func(f, input, output string) {
		for _, e := range []history.Event{{Type: history.Invoke, F: f, Value: []byte(input)}, {Type: history.OK, Value: []byte(output)}} {
			op, err := h.Add("c", e)
			if err != nil {
				t.Fatal(err)
			}
			monitor.Add(op)
		}
	}
	for i := range writes {
		do(history.Write, fmt.Sprint(i), "")
	}
	do(history.Read, "", "7")
	*steps = 0
	if ok, err := monitor.Linearizable(""); ok || err != nil || *steps >= writes {
		t.Errorf("got %v, %v after %d model steps", ok, err, *steps)
	}
}

// countingRegister returns the register model and the number of its steps so far.
func countingRegister() (*history.Model, *int) {
	model, steps := history.Register(), new(0)
	step := model.Step
	model.Step = func(state history.Value, op history.Operation) (history.Value, bool) {
		*steps++
		return step(state, op)
	}
	return model, steps
}
