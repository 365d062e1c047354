package explore

import (
	"encoding/json"
	"net"
	"slices"
	"testing"
	"time"

	"molly/internal/code/process"
	"molly/node"
)

// pipeListener accepts in-memory connections.
type pipeListener chan net.Conn

func (l pipeListener) Close() error   { close(l); return nil }
func (l pipeListener) Addr() net.Addr { return nil }

func (l pipeListener) Accept() (net.Conn, error) {
	if conn, ok := <-l; ok {
		return conn, nil
	}
	return nil, net.ErrClosed
}

// asProcesses moves the nodes of a system behind the process protocol. The cached search then
// cannot see their memory, and identifies them by their histories.
func asProcesses(t *testing.T, s *node.System) (stop func()) {
	listener := make(pipeListener, len(s.Nodes))
	for i := range s.Nodes {
		ours, theirs := net.Pipe()
		listener <- ours
		go serve(theirs, s.Nodes, i, s.New)
	}
	remote, stop, err := process.Listen(t.Context(), listener, s.Nodes, s.Order, process.Limits{Answer: time.Minute}, nil)
	if err != nil {
		t.Fatal(err)
	}
	s.New, s.Worlds, s.Remote = remote.New, remote.Worlds, remote.Remote
	return stop
}

// serve runs node i on a connection.
func serve(conn net.Conn, names []string, i int, create func(int) node.Node) {
	type object = map[string]any
	in, out := json.NewDecoder(conn), json.NewEncoder(conn)
	var n node.Node
	for reply := (object{"msgtype": "register", "name": names[i]}); out.Encode(reply) == nil; {
		var r struct {
			Msgtype, From, Type string
			Restart, Lost       bool
			Seed                uint64
		}
		if in.Decode(&r) != nil {
			return
		}
		if r.Msgtype == "start" && !r.Restart {
			n = create(i)
		}
		toy, ok := n.(*hidden)
		if !ok {
			toy = &n.(*exposed).hidden
		}
		var e node.Effect
		toy.seed = r.Seed
		switch {
		case r.Restart:
			// A process must not remember anything, and the searches check that.
			toy.Steps, toy.ops = 0, nil
			e = n.Restart(r.Lost)
		case r.Msgtype == "start":
			e = n.Start(nil)
		case r.Msgtype == "message":
			e = n.Deliver(slices.Index(names, r.From), node.Message{Type: r.Type})
		case r.Msgtype == "timeout":
			e = n.Fire(node.Timer{Type: r.Type})
		default:
			e = n.Command(r.Type, nil)
		}
		var messages, timeouts []object
		for _, m := range e.Send {
			messages = append(messages, object{"to": names[m.To], "type": m.Type})
		}
		for _, timer := range e.Set {
			timeouts = append(timeouts, object{"type": timer.Type, "body": timer.Body})
		}
		reply = object{
			"msgtype": "response", "state": &toy.toyNode,
			"messages": messages, "timeouts": timeouts, "cleared": e.Clear, "ops": e.Ops,
		}
	}
}
