package adapter

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"molly/history"
	"molly/internal/base/lazy"
	"molly/internal/code/live"
	"molly/internal/code/live/wasm"
	"molly/internal/code/live/workload"
	"molly/node"
)

const (
	// wakeTimer stands for the earliest timer of the program.
	wakeTimer = "wake"
	// readTimer reads an eventually consistent node, because nothing else shows its state.
	readTimer    = "read"
	readInterval = 100 * time.Millisecond
	// silentTime is how far an untimed wake-up skips ahead while the program sends nothing.
	silentTime = time.Second
)

// state is what is known about a program from outside.
type state struct {
	Ready bool            `json:"ready"`
	Open  int             `json:"open"` // unanswered requests
	Read  json.RawMessage `json:"read"` // the result of the latest read
}

// A request awaits its reply.
type request struct {
	id   int
	kind string
	then func(json.RawMessage)
}

// answeredBy reports whether a message to the request's client is its reply. The type is enough,
// because each request has its own client, and the programs of stored traces may rely on that.
func (r request) answeredBy(h live.Head) bool {
	return (h.InReplyTo != nil && *h.InReplyTo == r.id) || h.Type == r.kind+"_ok" || h.Type == "error"
}

// programNode is an instance of the program together with its clients.
type programNode struct {
	ctx      context.Context
	program  *wasm.Program
	config   live.Config
	workload *workload.Workload
	index    int

	machine      *wasm.Machine
	log          live.Tail
	seed, digest uint64
	now, wake    time.Duration
	timed        bool
	requests     int
	received     int                // lines
	pending      map[string]request // by client
	lastError    json.RawMessage    // the latest reply to an operation, if that was an error
	state        state
	effect       node.Effect // of the current step
}

func (n *programNode) Seed(seed uint64) { n.seed = seed }
func (n *programNode) State() any       { return n.state }

// Digest hashes the program's inputs, which determine its state.
func (n *programNode) Digest() uint64 { return node.Combine(n.digest, uint64(n.now)) }

func (n *programNode) SetClock(now time.Duration) { n.now, n.timed = max(n.now, now), now > 0 }

func (n *programNode) Close() error {
	if n.machine != nil {
		n.machine.Close()
	}
	return nil
}

func (n *programNode) Restart(bool) node.Effect { return n.Start(nil) }

func (n *programNode) Start(json.RawMessage) node.Effect {
	n.Close()
	n.machine = n.program.Start(n.ctx, n.config, n.index, n.seed, &n.log)
	n.pending, n.state, n.wake = map[string]request{}, state{}, wasm.Never
	names := n.config.Names()
	requests := []map[string]any{{"type": "init", "node_id": names[n.index], "node_ids": names}}
	if n.config.Workload == "broadcast" {
		topology := workload.Topology(n.config.Topology, names)
		requests = append(requests, map[string]any{"type": "topology", "topology": topology})
	}
	n.setUp(requests)
	return n.finish()
}

func (n *programNode) setUp(requests []map[string]any) {
	if len(requests) == 0 {
		n.state.Ready = true
		n.scheduleRead()
		return
	}
	n.request(requests[0], func(reply json.RawMessage) {
		if live.ParseHead(reply).Type == "error" {
			n.effect.Err = n.problem("answered %s with %.200s", requests[0]["type"], reply)
		}
		n.setUp(requests[1:])
	})
}

func (n *programNode) scheduleRead() {
	if n.workload.Converges {
		n.effect.Set = append(n.effect.Set, node.Timer{Type: readTimer, After: readInterval})
	}
}

func (n *programNode) Deliver(_ int, m node.Message) node.Effect {
	n.send(m.Body.(live.Envelope))
	return n.finish()
}

func (n *programNode) Fire(t node.Timer) node.Effect {
	if t.Type == readTimer {
		n.invoke(n.workload.Final)
		n.scheduleRead()
		return n.finish()
	}
	n.now, n.wake = max(n.now, n.wake), wasm.Never
	limit := n.now + silentTime
	for n.run(); !n.timed && len(n.effect.Send)+len(n.effect.Ops) == 0 && n.machine.Due() <= limit; n.run() {
		n.now = n.machine.Due()
	}
	return n.finish()
}

// quotedNumber matches the result of "$n", which a plan can only use inside a string.
var quotedNumber = lazy.Regexp(`"([1-9][0-9]*|0)"`)

func (n *programNode) Command(f string, body json.RawMessage) node.Effect {
	op := workload.Op{F: f}
	if len(body) > 0 && json.Unmarshal(body, &op) != nil {
		return node.Effect{Rejected: fmt.Errorf(`%s: expected a body such as {"key":1,"value":2}`, f)}
	}
	if n.workload.Validate(op) != nil || f == history.Write || f == "cas" {
		op.Value = quotedNumber().ReplaceAll(op.Value, []byte("$1"))
	}
	if err := n.workload.Validate(op); err != nil {
		return node.Effect{Rejected: err}
	}
	if !n.state.Ready {
		return node.Effect{Rejected: n.problem("has not answered init")}
	}
	n.invoke(op)
	return n.finish()
}

func (n *programNode) invoke(op workload.Op) {
	op, body := n.workload.Request(op, "", nil)
	id := strconv.Itoa(n.requests)
	n.effect.Ops = append(n.effect.Ops,
		history.Event{Type: history.Invoke, ID: id, F: op.F, Key: op.KeyName(), Value: op.Value})
	n.request(body, func(reply json.RawMessage) {
		outcome, value, err := n.workload.Reply(op, reply)
		if err != nil {
			n.effect.Err = n.problem("sent an invalid reply to %s: %v: %.200s", op.F, err, reply)
			return
		}
		n.lastError = nil
		if outcome != history.OK {
			n.lastError = reply
		}
		if op.F == history.Read && outcome == history.OK {
			n.state.Read = value
		}
		n.effect.Ops = append(n.effect.Ops, history.Event{Type: outcome, ID: id, Value: value})
	})
}

// request uses a new client, because a client has only one outstanding request. Its number modulo
// the number of nodes is its node.
func (n *programNode) request(body map[string]any, then func(json.RawMessage)) {
	client := fmt.Sprint("c", n.requests*n.config.Nodes+n.index)
	n.requests++
	body["msg_id"] = n.requests
	n.pending[client] = request{n.requests, body["type"].(string), then}
	text, _ := json.Marshal(body) // its raw parts have been parsed
	n.send(live.Envelope{Src: client, Dest: live.Name(n.index), Body: text})
}

func (n *programNode) send(m live.Envelope) {
	if m.Dest != live.Name(n.index) {
		if r, ok := n.pending[m.Dest]; ok && r.answeredBy(live.ParseHead(m.Body)) {
			delete(n.pending, m.Dest)
			r.then(m.Body)
		}
		return
	}
	line := m.Line()
	n.digest = node.Combine(n.Digest(), node.Hash(line))
	n.received++
	if err := n.machine.Send(live.WithID(line, n.received*n.config.Nodes+n.index)); err != nil {
		n.effect.Err = n.problem("%v", err)
	}
}

func (n *programNode) problem(format string, args ...any) error {
	return fmt.Errorf("%s %s%s", live.Name(n.index), fmt.Sprintf(format, args...), &n.log)
}

// run lets the program work until it needs more input or time.
func (n *programNode) run() {
	for n.machine.Due() <= n.now {
		for _, out := range n.machine.Step(n.now) {
			switch {
			case out.Kind == live.Stdout:
				n.route(out.Data)
			case out.Kind == live.Broken:
				n.effect.Err = n.problem("%s", out.Data)
			case !n.state.Ready:
				n.effect.Err = n.problem("exited during initialization (%s)", out.Data)
			default:
				n.effect.Broken = n.problem("exited (%s)", out.Data)
				n.effect.Violation = &node.Violation{Fingerprint: "node-exit", Text: n.effect.Broken.Error()}
			}
		}
	}
}

func (n *programNode) route(line []byte) {
	m, err := live.ParseEnvelope(line)
	to := slices.Index(n.config.Names(), m.Dest)
	number, isClient := strings.CutPrefix(m.Dest, "c")
	if client, err := strconv.Atoi(number); isClient && err == nil {
		to = client % n.config.Nodes
	} else if slices.Contains(live.Services, m.Dest) {
		to = n.config.Nodes
	}
	switch {
	case err != nil || to < 0:
		n.effect.Err = n.problem("wrote a line that is not a message to a known destination: %.200q", line)
	case isClient && to == n.index:
		n.send(m)
	default:
		n.effect.Send = append(n.effect.Send, wrap(to, m))
	}
}

func wrap(to int, m live.Envelope) node.Message {
	kind := cmp.Or(live.ParseHead(m.Body).Type, "message")
	return node.Message{To: to, Type: kind, Body: m, Size: len(m.Body)}
}

// finish runs the program and returns the effect of the step.
func (n *programNode) finish() (e node.Effect) {
	n.run()
	switch due := n.machine.Due(); due {
	case n.wake:
	case wasm.Never:
		n.effect.Clear = []string{wakeTimer}
	default:
		n.effect.Set = append(n.effect.Set, node.Timer{Type: wakeTimer, After: due - n.now, Reset: true})
	}
	e, n.effect = n.effect, node.Effect{}
	n.wake, n.state.Open = n.machine.Due(), len(n.pending)
	return e
}
