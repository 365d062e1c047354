package check_test

import (
	"slices"
	"strings"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
)

func TestModels(t *testing.T) {
	sequence := func(clients string, txns ...history.Value) (h ops) {
		for i, txn := range txns {
			h = append(h, history.Operation{
				Client: clients[i : i+1], F: "txn", Input: txn, Output: txn, Outcome: history.OK, Call: 2*i + 1, Return: 2*i + 2,
			})
		}
		return h
	}
	const write, stale = `[["append",1,1]]`, `[["r",1,null]]`
	lostUpdate := sequence("ab", `[["r",1,null],["append",1,1]]`, `[["r",1,null],["append",1,2]]`)
	reversed := sequence("aab", write, `[["append",1,2]]`, `[["r",1,[2,1]]]`)
	for _, c := range []struct {
		history     ops
		model, want string
	}{
		{sequence("aa", write, stale), "serializable", ""},
		{sequence("aa", write, stale), "strong-session-serializable", "G2-process"},
		{sequence("ab", write, stale), "strong-session-serializable", ""},
		{sequence("ab", write, stale), "strong-snapshot-isolation", "G-nonadjacent-realtime"},
		{sequence("ab", write, stale), "strong-read-committed", ""},
		{sequence("ab", write, stale), "cursor-stability", ""},
		{reversed, "PL-1", ""},
		{reversed, "strong-session-read-uncommitted", "G0-process"},
		{lostUpdate, "repeatable-read", "G-nonadjacent"},
		{lostUpdate, "cursor-stability", "undecided"},
		{lostUpdate, "monotonic-atomic-view", ""},
		{lostUpdate, "update-atomic", "undecided"},
		{sequence("ab", write, stale), "update-atomic", ""},
	} {
		got := ""
		if a, err := check.Consistent(c.history, true, []string{c.model}); a != nil {
			got = a.Kind
		} else if err != nil {
			got = "undecided"
		}
		if got != c.want {
			t.Errorf("%s: got %q, want %q for %v", c.model, got, c.want, c.history)
		}
	}
}

func TestAllNamesOfElle(t *testing.T) {
	// These are the names in elle.consistency-model/all-models.
	const elle = `
		1SR PL-1 PL-2 PL-2+ PL-2.99 PL-2L PL-3 PL-3U PL-CS PL-FCV PL-MSR PL-SI PL-SS PRAM causal
		causal-cerone conflict-serializable consistent-view cursor-stability
		forward-consistent-view linearizable monotonic-atomic-view monotonic-reads
		monotonic-snapshot-read monotonic-view monotonic-writes parallel-snapshot-isolation
		prefix read-atomic read-committed read-uncommitted read-your-writes repeatable-read
		sequential serializable session-serializable snapshot-isolation strict-serializable
		strong-PL-1 strong-PL-2 strong-read-committed strong-read-uncommitted
		strong-serializable strong-session-PL-1 strong-session-PL-2
		strong-session-read-committed strong-session-read-uncommitted
		strong-session-serializable strong-session-snapshot-isolation strong-snapshot-isolation
		update-atomic update-serializable view-serializable writes-follow-reads`
	want := append(strings.Fields(elle), "ROLA") // a released name for update-atomic
	slices.Sort(want)
	if got := check.Models(); !slices.Equal(got, want) {
		t.Errorf("got the models\n%v, want\n%v", got, want)
	}
}

func TestRepeatedSetValues(t *testing.T) {
	add := history.Operation{Client: "n0", F: "add", Input: "1", Outcome: history.OK}
	refused := add
	refused.Outcome = history.Fail
	if a := check.Set(append(ops{add, add, refused}, finalRead([]int{1})...), finalRead([]int{1}), nil); a != nil {
		t.Error(a)
	}
	if a := check.Set(append(ops{add, add}, finalRead([]int{1, 1})...), nil, nil); a == nil || a.Kind != "duplicate-value" {
		t.Error(a)
	}
}

func TestRegisterWitnesses(t *testing.T) {
	var h ops
	for i, op := range [][3]history.Value{
		{"write", "1"}, {"read", "null", "1"}, {"write", "2"}, {"write", "3"}, {"read", "null", "3"}, {"read", "null", "2"},
	} {
		h = append(h, history.Operation{F: string(op[0]), Input: op[1], Output: op[2], Outcome: history.OK, Call: 2*i + 1, Return: 2*i + 2})
	}
	if a, _ := check.Registers(h); a == nil || len(a.Ops) != 3 || a.Ops[0].Input != "2" {
		t.Error(a)
	}
}
