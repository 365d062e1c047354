package history

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
)

// bruteForce tries every order of the ok operations and of every subset of the unknown ones.
func bruteForce(state Value, ops []Operation) bool {
	if !slices.ContainsFunc(ops, func(op Operation) bool { return op.Outcome == OK }) {
		return true
	}
	for i, op := range ops {
		precedes := func(other Operation) bool { return other.Outcome == OK && other.Return < op.Call }
		if op.Outcome == Fail || slices.ContainsFunc(ops, precedes) {
			continue
		}
		next, legal := op.Input, true
		switch op.F {
		case Read:
			next, legal = state, op.Output == state
		case CAS:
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
		var h History
		var busy [3]bool
		for range 12 {
			client := r.IntN(len(busy))
			e := Event{Type: Invoke, F: []string{Read, Write, Write, CAS}[r.IntN(4)]}
			e.Value = fmt.Append(nil, r.IntN(3))
			if busy[client] {
				e.Type = []Type{OK, OK, Fail, Unknown}[r.IntN(4)]
			} else if e.F == CAS {
				e.Value = fmt.Appendf(nil, "[%d, %d]", r.IntN(3), r.IntN(3))
			}
			busy[client] = !busy[client]
			if _, err := h.Add(fmt.Sprint(client), e); err != nil {
				t.Fatal(err)
			}
		}
		got, err := Register().Linearizable(h.Operations(), "")
		if want := bruteForce(Null, h.Operations()); got != want || err != nil {
			t.Fatalf("seed %d: got %v, %v; want %v: %v", seed, got, err, want, h.Operations())
		}
		verdicts[got]++
	}
	if min(verdicts[true], verdicts[false]) < 1000 {
		t.Errorf("unbalanced verdicts: %v", verdicts)
	}
}

func TestMalformedHistories(t *testing.T) {
	var h History
	add := func(kind Type, want string) {
		t.Helper()
		if _, err := h.Add("c", Event{Type: kind, ID: "1"}); !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("%s: got %v, want %s", kind, err, want)
		}
	}
	add(OK, "not open")
	add(Invoke, "<nil>")
	add(Invoke, "still open")
	h.Restart("c")
	add(Invoke, "<nil>")
	add("done", "expected invoke, ok")
	add(OK, "<nil>")
	add(OK, "not open")
	if ops := h.Operations(); ops[0].Outcome != Unknown || ops[1].Outcome != OK {
		t.Errorf("got %v", ops)
	}
}

func TestCanonical(t *testing.T) {
	got, err := Canonical(json.RawMessage(`{"b": 9007199254740993, "a": [1, 2]}`))
	if got != `{"a":[1,2],"b":9007199254740993}` || err != nil {
		t.Errorf("got %s, %v", got, err)
	}
}
