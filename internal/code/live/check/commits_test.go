package check

import (
	"fmt"
	"strings"
	"testing"

	"molly/history"
)

func TestCommitted(t *testing.T) {
	// A commit lasts from call to call+10. Entries 0 to 5 exist from the start.
	commit := func(offset, call int, outcome history.Type) history.Operation {
		input := history.Value(fmt.Sprintf(`{"k":%d}`, offset))
		return history.Operation{F: "commit_offsets", Input: input, Call: call, Return: call + 10, Outcome: outcome}
	}
	ok := func(offset, call int) history.Operation { return commit(offset, call, history.OK) }
	type ops = []history.Operation
	for name, c := range map[string]struct {
		commits  ops
		listings string // of two nodes
		lost     bool
	}{
		"forgotten":          {ops{ok(3, 10)}, `{} {}`, true},
		"one node is stale":  {ops{ok(3, 10)}, `{} {"k":3}`, false},
		"one node is silent": {ops{ok(3, 10)}, `{}`, false},
		"last is forgotten":  {ops{ok(2, 10), ok(3, 30)}, `{"k":2} {"k":2}`, true},
		"last wins":          {ops{ok(3, 10), ok(2, 30)}, `{"k":2} {"k":2}`, false},
		"highest wins":       {ops{ok(3, 10), ok(2, 30)}, `{"k":3} {"k":3}`, false},
		"concurrent":         {ops{ok(2, 10), ok(3, 15)}, `{"k":2} {"k":2}`, false},
		"unknown is late":    {ops{commit(2, 10, history.Unknown), ok(3, 30)}, `{"k":2} {"k":2}`, false},
		"unknown is lost":    {ops{commit(3, 10, history.Unknown)}, `{} {}`, false},
		"failed":             {ops{ok(3, 10), commit(2, 30, history.Fail)}, `{"k":2} {"k":2}`, true},
		"offset 0":           {ops{ok(0, 10)}, `{} {}`, false},
		"no such entry":      {ops{ok(9, 10)}, `{} {}`, false},
	} {
		poll := history.Operation{
			F: "poll", Output: `{"k":[[0,1],[1,2],[2,3],[3,4],[4,5],[5,6]]}`, Call: 1, Return: 2, Outcome: history.OK,
		}
		var final ops
		for listing := range strings.FieldsSeq(c.listings) {
			final = append(final, history.Operation{F: "list_committed_offsets", Output: history.Value(listing)})
		}
		if a := Committed(append(ops{poll}, c.commits...), final, 2); (a != nil) != c.lost {
			t.Errorf("%s: got %+v", name, a)
		}
	}
}
