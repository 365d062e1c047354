package predicate_test

import (
	"encoding/json"
	"strings"
	"testing"

	"molly/node"
	"molly/node/predicate"
)

type stated struct {
	fixed
	state string
}

func (n stated) State() any { return json.RawMessage(n.state) }

func TestSuspectConditions(t *testing.T) {
	for _, c := range []struct{ never, other, gap, warning string }{
		{`all.n > 1`, `{"n":0}`, "", ""},
		{`all.n > 1`, `{"acked":true}`, "includes b", ""},
		{`all.n > 1`, `{"role":"backup"}`, "", "includes b"},
		{`all.n > 1`, `null`, "", "includes b"},
		{`any.n > 2`, `{"acked":true}`, "", ""},
		{`a.role == "laeder"`, `{}`, `did you mean "leader"?`, ""},
		{`a.role == "broken"`, `{}`, "", ""},
		{`all.role == "reader"`, `{"role":"reader"}`, "", ""},
	} {
		states := []string{`{"n":2,"role":"leader"}`, c.other}
		s := &node.System{
			Nodes: []string{"a", "b"}, New: func(i int) node.Node { return stated{state: states[i]} },
			Setup: []node.Action{{Kind: node.Start, Node: 0}, {Kind: node.Start, Node: 1}},
		}
		if err := predicate.NeverAll(s, []string{c.never}); err != nil {
			t.Fatal(err)
		}
		w, err := node.Begin(s)
		if err != nil {
			t.Fatal(err)
		}
		coverage := node.NewCoverage()
		coverage.Add(w, 0)
		check := func(got []string, want string) {
			if (len(got) == 0) != (want == "") || !strings.Contains(strings.Join(got, ""), want) {
				t.Errorf("%s with %s: got %q, want %q", c.never, c.other, got, want)
			}
		}
		check(coverage.Gaps(), c.gap)
		check(coverage.AllWarnings(), c.warning)
	}
}
