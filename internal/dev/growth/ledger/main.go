// Command ledger is a Go target with runs of any length. Two clients write and read a register in turn.
//
// With OPS=1 in the environment, they report their operations. With LIMIT=N, the Nth request is a
// violation, so the shortest failure has about 2N events.
package main

import (
	"os"
	"strconv"

	"molly/node"
	"molly/node/actor"
	"molly/node/host"
)

var (
	limit, _  = strconv.Atoi(os.Getenv("LIMIT"))
	reportOps = os.Getenv("OPS") != ""
)

// A Request writes its value, or reads if that is 0.
type Request struct{ Value int }

// A Reply has the value of the register.
type Reply struct{ Value int }

type server struct{ Handled, Value int }

func (*server) Start(*actor.Context)         {}
func (*server) Timer(*actor.Context, string) {}

func (s *server) Message(c *actor.Context, from string, message any) {
	s.Handled++
	if r := message.(Request); r.Value != 0 {
		s.Value = r.Value
	}
	c.Send(from, Reply{s.Value})
}

// A client writes in its odd operations, and reads in the others.
type client struct{ Operation int }

func (x *client) Start(c *actor.Context)     { x.next(c) }
func (*client) Timer(*actor.Context, string) {}

func (x *client) Message(c *actor.Context, _ string, message any) {
	var result any
	if x.Operation%2 == 0 {
		result = message.(Reply).Value
	}
	if reportOps {
		c.OK(x.Operation, result)
	}
	x.next(c)
}

func (x *client) next(c *actor.Context) {
	x.Operation++
	function, argument, request := "read", any(nil), Request{}
	if x.Operation%2 == 1 {
		function, argument, request = "write", x.Operation, Request{x.Operation}
	}
	if reportOps {
		c.Invoke(x.Operation, function, "x", argument)
	}
	c.Send("s", request)
}

type invariant struct{ node.StateInvariant }

func (invariant) Check(w *node.World, _ *node.Event) *node.Violation {
	if limit > 0 && actor.Of[*server](w, 0).Handled >= limit {
		return &node.Violation{Fingerprint: "full", Text: "the ledger is full", Nodes: []int{0}}
	}
	return nil
}

func system() (*node.System, error) {
	return actor.System(actor.Config{
		Name:  "ledger",
		Nodes: []string{"s", "a", "b"},
		New: func(name string) actor.Actor {
			if name == "s" {
				return &server{}
			}
			return &client{}
		},
		Messages: []any{Request{}, Reply{}},
		Oracle:   func() node.Oracle { return invariant{} },
	}), nil
}

func main() { host.Main(host.Target{Name: "ledger", System: system}) }
