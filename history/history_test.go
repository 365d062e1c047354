package history_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"molly/history"
)

// bruteForce tries every order of the ok operations and of every subset of the unknown ones.
func bruteForce(state history.Value, ops []history.Operation) bool {
	if !slices.ContainsFunc(ops, func(op history.Operation) bool { return op.Outcome == history.OK }) {
		return true
	}
	for i, op := range ops {
		precedes := func(other history.Operation) bool { return other.Outcome == history.OK && other.Return < op.Call }
		if op.Outcome == history.Fail || slices.ContainsFunc(ops, precedes) {
			continue
		}
		next, legal := op.Input, true
		switch op.F {
		case history.Read:
			next, legal = state, op.Output == state
		case history.CAS:
			next, legal = op.Input[3:4], op.Input[1:2] == state
		}
		if legal && bruteForce(next, slices.Delete(slices.Clone(ops), i, i+1)) {
			return true
		}
	}
	return false
}

func TestAgreesWithBruteForce(t *testing.T) {
	verdicts := map[bool]int{}
	for seed := range uint64(5000) {
		r := rand.New(rand.NewPCG(seed, 1))
		var h history.History
		var busy [3]bool
		for range 12 {
			client := r.IntN(len(busy))
			e := history.Event{Type: history.Invoke, F: []string{history.Read, history.Write, history.Write, history.CAS}[r.IntN(4)]}
			e.Value = fmt.Append(nil, r.IntN(3))
			if busy[client] {
				e.Type = []history.Type{history.OK, history.OK, history.Fail, history.Unknown}[r.IntN(4)]
			} else if e.F == history.CAS {
				e.Value = fmt.Appendf(nil, "[%d, %d]", r.IntN(3), r.IntN(3))
			}
			busy[client] = !busy[client]
			if _, err := h.Add(fmt.Sprint(client), e); err != nil {
				t.Fatal(err)
			}
		}
		got, err := history.Register().Linearizable(h.Operations(), "")
		if want := bruteForce(history.Null, h.Operations()); got != want || err != nil {
			t.Fatalf("seed %d: got %v, %v; want %v: %v", seed, got, err, want, h.Operations())
		}
		verdicts[got]++
	}
	if min(verdicts[true], verdicts[false]) < 1000 {
		t.Errorf("unbalanced verdicts: %v", verdicts)
	}
}

func TestMalformedHistories(t *testing.T) {
	var h history.History
	add := func(kind history.Type, want string) {
		t.Helper()
		if _, err := h.Add("c", history.Event{Type: kind, ID: "1"}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", kind, err, want)
		}
	}
	add(history.OK, "not open")
	add(history.Invoke, "<nil>")
	add(history.Invoke, "still open")
	h.Restart("c")
	add(history.Invoke, "<nil>")
	add("done", "expected invoke, ok")
	add(history.OK, "<nil>")
	add(history.OK, "not open")
	if ops := h.Operations(); ops[0].Outcome != history.Unknown || ops[1].Outcome != history.OK {
		t.Errorf("got %v", ops)
	}
}

func TestCanonical(t *testing.T) {
	got, err := history.Canonical(json.RawMessage(`{"b": 9007199254740993, "a": [1, 2]}`))
	if got != `{"a":[1,2],"b":9007199254740993}` || err != nil {
		t.Errorf("got %s, %v", got, err)
	}
}
