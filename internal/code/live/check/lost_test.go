package check_test

import (
	"slices"
	"strings"
	"testing"

	"molly/history"
	"molly/internal/code/live/check"
)

func TestLostValuesAreCounted(t *testing.T) {
	var adds, final ops
	for _, v := range []int{1, 2, 2, 3, 4} {
		adds = append(adds, history.Operation{Client: "n0", F: "add", Input: value(v), Outcome: history.OK})
	}
	for node, values := range map[string][]int{"n0": {1, 4}, "n1": {2, 3, 4}, "n2": {1, 2, 3, 4}} {
		final = append(final, history.Operation{Client: node, F: history.Read, Output: value(values)})
	}
	const want = "missing from n1\n3 of 4 acknowledged values are lost: n0 lacks 2, n1 lacks 1"
	a := check.Set(adds, final, nil)
	if a.Lost != 3 || !slices.Equal(a.Nodes, []string{"n0", "n1"}) || !strings.HasSuffix(a.Text, want) {
		t.Errorf("got %+v", a)
	}
}

func TestZeroIsTheLastExample(t *testing.T) {
	var adds ops
	final := ops{{Client: "n0", F: history.Read, Output: value([]int{})}}
	for v, want := range []string{"acknowledged 0,", "acknowledged 1,", "acknowledged 1,"} {
		adds = append(adds, history.Operation{Client: "n0", F: "add", Input: value(v), Outcome: history.OK})
		if a := check.Set(adds, final, nil); a.Lost != len(adds) || !strings.Contains(a.Text, want) {
			t.Errorf("got %+v, want %q", a, want)
		}
	}
}
