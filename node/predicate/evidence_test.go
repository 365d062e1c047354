package predicate_test

import (
	"encoding/json"
	"testing"

	"molly/node"
	"molly/node/predicate"
)

type holder struct {
	node.Node
	state string
}

func (holder) Start(json.RawMessage) node.Effect { return node.Effect{} }
func (h holder) State() any                      { return json.RawMessage(h.state) }

func TestViolationShowsValues(t *testing.T) {
	states := []string{`{"n":1,"log":["x"]}`, `{"n":2,"log":[]}`, `{"n":3,"log":["y"],"holds":{"p":[["c",1],["c",2]]}}`}
	for condition, want := range map[string]string{
		`any.log[0] != any.log[0]`:      `a.log[0] is "x", c.log[0] is "y"`,
		`any.n > 2`:                     `c.n is 3`,
		`all.n > 0`:                     `a.n is 1, b.n is 2, c.n is 3`,
		`a.n == 7 or c.n > a.n`:         `c.n is 3, a.n is 1`,
		`c.n > 0 and not any.n > 3`:     `c.n is 3, a.n is 1, b.n is 2`,
		`c.n > 0 and not b.log[0] == 1`: `c.n is 3, b.log[0] is missing`,
		`some p(_, 2)`:                  `c has p("c", 2)`,

		`c.n > 0 and not (a.n == 1 and b.n == 1)`: `c.n is 3, b.n is 2`,
	} {
		s := &node.System{Nodes: []string{"a", "b", "c"}, New: func(i int) node.Node { return holder{state: states[i]} }}
		if err := predicate.NeverAll(s, []string{condition}); err != nil {
			t.Fatal(err)
		}
		w := node.NewWorld(s)
		for i := range states {
			if _, err := w.Do(node.Action{Kind: node.Start, Node: i}); err != nil {
				t.Fatal(err)
			}
		}
		if v := w.Violation(); v == nil || v.Text != condition+" holds: "+want || v.Fingerprint != "never "+condition {
			t.Errorf("%s: got %+v, want %s", condition, v, want)
		}
	}
}
