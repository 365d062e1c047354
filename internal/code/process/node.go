package process

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"time"

	"molly/node"
)

// Node adapts a process to node.Node.
type Node struct {
	source    source
	i         int
	names     []string
	content   json.RawMessage
	c         *connection // nil before the start and after a failure
	state     json.RawMessage
	allowExit bool
	dir       string // outlives a process that dies
	code      code   // of the last process
	seed      uint32
	now       time.Duration
	shift     float64 // of now, in milliseconds
}

var _ node.Node = (*Node)(nil)

// source supplies connections, by starting programs or by accepting them over TCP.
type source interface {
	// open returns a process for a node, possibly reused from an earlier execution. A restarted
	// node passes its directory; otherwise dir is "".
	open(i int, dir string) (*connection, error)
	// release returns a healthy process to the pool.
	release(i int, c *connection)
	// stopped reports whether the processes were stopped on purpose.
	stopped() bool
}

// Seed sets the seed of the next request. It has 32 bits, which every language can use exactly.
func (n *Node) Seed(seed uint64) { n.seed = max(1, uint32(seed)) }

// SetClock sets the virtual time of the next request.
func (n *Node) SetClock(now time.Duration) { n.now = now }

// ShiftClock adds a number of milliseconds to the time of the later requests. Searches use it to find
// out whether the process reads its clock.
func (n *Node) ShiftClock(milliseconds float64) { n.shift = milliseconds }

// ask runs a step. A process that fails is stopped.
func (n *Node) ask(r request) node.Effect {
	r.Seed, r.Now = n.seed, float64(n.now)/float64(time.Millisecond)+n.shift
	line, err := n.c.ask(r)
	if err == nil {
		var e node.Effect
		var state json.RawMessage
		if e, state, err = effect(line, n.names); err == nil {
			if state != nil || r.Kind == "start" { // a response without a state leaves it unchanged
				n.state = state
			}
			return e
		}
	}
	// The node may restart. Killing it in mid-step would make its files depend on timing.
	n.c.finishing.Store(n.allowExit && !errors.Is(err, errSilent))
	err, n.c = n.c.abandon(err), nil
	return n.failure(r, err)
}

// failure classifies a failed step as a setup error, a violation or a permitted exit.
func (n *Node) failure(r request, err error) node.Effect {
	e := node.Effect{Broken: fmt.Errorf("process %s: %w", n.names[n.i], err)}
	var misspelt *keyError
	switch {
	case n.source.stopped():
		e.Err = errClosed
	case r.Kind == "start" && !r.Restart, errors.As(err, &misspelt):
		e.Err = e.Broken
	case !n.allowExit:
		problem := "protocol error"
		if errors.Is(err, errExited) {
			problem = "process exited"
		} else if errors.Is(err, errSilent) {
			problem = "process hung"
		}
		e.Violation = &node.Violation{
			Fingerprint: strings.TrimSpace(fmt.Sprintf("%s on %s %s", problem, r.Kind, r.Type)),
			Text:        e.Broken.Error(), Nodes: []int{n.i},
		}
	}
	return e
}

// start runs the first step of an execution or after a crash.
func (n *Node) start(r request) node.Effect {
	r.Kind, r.Name, r.Nodes, r.Content = "start", n.names[n.i], n.names, n.content
	if n.c == nil {
		c, err := n.source.open(n.i, n.dir)
		if err != nil {
			return n.failure(r, err)
		}
		n.c, n.dir, n.code = c, cmp.Or(n.dir, c.dir), c.code
	}
	r.Dir = n.dir
	if !r.Restart || r.Lost {
		if err := empty(n.dir); err != nil {
			return node.Effect{Broken: err, Err: err}
		}
	}
	reused := n.c.reused
	e := n.ask(r)
	if reused && errors.Is(e.Err, errExited) {
		return n.start(r) // it exited after its last response in the previous execution
	}
	return e
}

// startAttempts is how often a node's first request is sent to a new process if it times out.
const startAttempts = 3

// Start starts the process, or resets a reused one. Once a program has started, a slow start is
// probably caused by the machine's load, and is retried.
func (n *Node) Start(content json.RawMessage) node.Effect {
	n.content = content
	e := n.start(request{})
	programs, ours := n.source.(*programSource)
	if !ours {
		return e
	}
	for attempt := 1; attempt < startAttempts && errors.Is(e.Err, errSilent) && programs.started.Load(); attempt++ {
		e = n.start(request{})
	}
	if e.Err == nil {
		programs.started.Store(true)
	}
	return e
}

// Restart resets the process after a crash, or starts a new one if it has exited.
func (n *Node) Restart(lost bool) node.Effect {
	return n.start(request{Restart: true, Lost: lost})
}

// Kill implements node.Process. A process that connected over TCP cannot be started again.
func (n *Node) Kill() {
	if _, ours := n.source.(*programSource); ours && n.c != nil {
		_ = n.c.end() // the error only reports the kill signal
		n.c = nil
	}
}

// Deliver sends a message request.
func (n *Node) Deliver(from int, m node.Message) node.Effect {
	return n.ask(request{Kind: "message", From: n.names[from], Type: m.Type, Body: raw(m.Body)})
}

// Fire sends a timeout request.
func (n *Node) Fire(t node.Timer) node.Effect {
	return n.ask(request{Kind: "timeout", Type: t.Type, Body: raw(t.Body)})
}

// Command sends a command request.
func (n *Node) Command(kind string, body json.RawMessage) node.Effect {
	return n.ask(request{Kind: "command", Type: kind, Body: body})
}

// State returns the state that the process last reported.
func (n *Node) State() any {
	if len(n.state) == 0 {
		return nil
	}
	return n.state
}

// Log implements node.Logger. The log of a process that has failed is a part of its error.
func (n *Node) Log() string {
	if n.c == nil || n.c.stderr == nil {
		return ""
	}
	return n.c.stderr.String()
}

// Close releases the process for the next execution.
func (n *Node) Close() error {
	if n.c != nil {
		n.c.reused = true
		n.source.release(n.i, n.c)
		n.c = nil
	}
	return nil
}

func raw(body any) json.RawMessage {
	text, _ := body.(json.RawMessage)
	return text
}

// decode accepts any JSON as the edited body of a message.
func decode(_ string, text json.RawMessage) (any, error) {
	if !json.Valid(text) {
		return nil, fmt.Errorf("%s is not valid JSON", excerpt(text))
	}
	return body(text), nil
}
