package reduce

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"
	"testing"

	"molly/node"
	"molly/node/trace"
)

// adder sums the numbers that it receives. Node 0 starts by sending itself 200.
type adder struct{ toy }

func sendToFirst(n uint64) node.Effect {
	m := node.Message{Type: "add", Body: n, Key: node.Key{Bytes: n, Masked: n}}
	return node.Effect{Send: []node.Message{m}}
}

func (a *adder) Start(json.RawMessage) node.Effect {
	if a.me == 0 {
		return sendToFirst(200)
	}
	return node.Effect{}
}

func (a *adder) Command(_ string, body json.RawMessage) node.Effect {
	n, _ := strconv.ParseUint(string(body), 10, 64) // the test sends only numbers
	return sendToFirst(n)
}

func (a *adder) Deliver(_ int, m node.Message) node.Effect {
	a.state += m.Body.(uint64)
	return node.Effect{}
}

// overflow reports a sum of 100 or more. Odd and even sums are different violations.
type overflow struct{}

func (overflow) Check(w *node.World, e *node.Event) *node.Violation {
	if sum := w.Node(e.Node).(*adder).state; sum >= 100 {
		return &node.Violation{Fingerprint: fmt.Sprint("parity ", sum%2)}
	}
	return nil
}

func TestOptionsDetermineTheMinimum(t *testing.T) {
	s := &node.System{
		Name: "adders", Nodes: []string{"a", "b"}, Order: node.Any,
		New:    func(i int) node.Node { return &adder{toy{me: i}} },
		Oracle: func() node.Oracle { return overflow{} },
	}
	const removal = Externals | Internals
	for _, c := range []struct {
		name, commands, want string
		options              Options
	}{
		{"irrelevant command", "2 150", "150", Options{Stages: removal}},
		{"same violation", "1 150", "1 150", Options{Stages: removal}},
		{"any violation", "1 150", "150", Options{Stages: removal, Any: true}},
		{"recorded transitions", "2 150", "2 150", Options{Stages: removal, NoDiverge: true}},
		{"backtracking to a's own message", "2 150", "", Options{Stages: removal, Schedules: 2}},
		{"smallest payload", "900", "100", Options{Stages: Contents, Any: true}},
	} {
		w := node.NewWorld(s)
		do := func(a node.Action) *node.Event {
			e, err := w.Do(a)
			if err != nil {
				t.Fatal(err)
			}
			return e
		}
		do(node.Action{Kind: node.Start, Node: 0})
		do(node.Action{Kind: node.Start, Node: 1})
		for number := range strings.FieldsSeq(c.commands) {
			e := do(node.Action{Kind: node.Command, Node: 1, Type: "send", Body: []byte(number)})
			do(node.Action{Kind: node.Deliver, Item: e.Sent[0].ID})
		}
		r, err := Reduce(t.Context(), s, trace.Of(w, trace.Header{}), c.options)
		if err != nil {
			t.Fatal(c.name, err)
		}
		var left []string
		for _, record := range r.Trace.Records {
			if record.Do == node.Command {
				left = append(left, string(record.Body))
			}
		}
		if got := strings.Join(left, " "); got != c.want {
			t.Errorf("%s: commands %q remain, want %q", c.name, got, c.want)
		}
	}
}
