package live

import (
	"encoding/json"
	"errors"
	"fmt"
	"io/fs"
	"strconv"
	"syscall"
	"time"

	"molly/history"
	"molly/internal/code/live/workload"
)

// A client has at most one outstanding request. Operations that are due meanwhile wait in a queue.
type client struct {
	name    string
	queue   []*Input
	lastID  int
	node    int                   // of the outstanding request
	pending func(json.RawMessage) // takes the reply, or nil if there is none
}

func clientName(index int) string { return fmt.Sprint("c", index) }

// admin returns the client that initializes a node and sends its final reads.
func (r *run) admin(node int) *client { return r.clients[r.Clients+node] }

func (r *run) request(
	c *client, node int, body map[string]any, timeout time.Duration, then func(json.RawMessage),
) {
	c.lastID++
	r.outstanding++
	id := c.lastID
	body["msg_id"], c.node, c.pending = id, node, then
	line := Envelope{c.name, r.names[node], encode(body)}.Line()
	tap(r.Tap.Sent, line)
	r.write(node, line)
	r.after(timeout, func() { r.resolve(c, id, nil) })
}

// resolve ends a request. It ignores late and repeated replies.
func (r *run) resolve(c *client, id int, reply json.RawMessage) {
	if then := c.pending; then != nil && id == c.lastID {
		c.pending = nil
		r.outstanding--
		then(reply)
		r.dispatch(c)
	}
}

func (r *run) dispatch(c *client) {
	for c.pending == nil && len(c.queue) > 0 && r.status[c.queue[0].Node] != starting {
		in := c.queue[0]
		c.queue = c.queue[1:]
		begin, stats := r.now(), &r.trace.Stats
		r.invoke(c, in, func(op history.Operation, answered bool) {
			if stats.Served == nil {
				stats.Served = map[string]bool{}
			}
			node := r.names[in.Node]
			stats.Served[node] = stats.Served[node] || op.Outcome == history.OK
			if !answered && op.Outcome != history.Fail && !stats.Succeeded[op.F] { // Fail: the node was down
				stats.LastError = r.blame(in.Node, "did not answer the request %s", op.F)
			}
			stats.Succeeded[op.F] = stats.Succeeded[op.F] || op.Outcome == history.OK
			switch op.Outcome {
			case history.OK:
				stats.OK++
				stats.Latencies = append(stats.Latencies, r.now()-begin)
				if op.F != history.Read {
					r.afterUpdate()
				}
			case history.Fail:
				stats.Failed++
			default:
				stats.Unknown++
			}
		})
	}
}

// invoke runs an operation and records it in the history and the trace.
func (r *run) invoke(c *client, in *Input, then func(op history.Operation, answered bool)) {
	node := r.names[in.Node]
	actor, id := node, strconv.Itoa(len(r.history.Operations()))
	if r.workload.Sessions {
		actor = c.name
	}
	add := func(e history.Event) history.Operation {
		op, err := r.history.Add(actor, e)
		if err != nil {
			r.err = err
		}
		return op
	}
	op, body := r.workload.Request(*in.Op, actor, r.received)
	call := add(history.Event{Type: history.Invoke, ID: id, F: op.F, Key: op.KeyName(), Value: op.Value})
	ref := r.record(Event{Kind: Invoke, Node: node, Input: in.ID, Text: op.String()})
	r.invocations[call.Call] = ref
	var problem string
	loss, lost := r.replyLoss(in), false
	complete := func(outcome history.Type, value json.RawMessage, answered bool) {
		r.record(Event{
			Kind: Complete, Node: node, Input: in.ID, Ref: ref, Text: string(outcome), Body: value,
			Error: problem, ReplyLost: lost,
		})
		done := add(history.Event{Type: outcome, ID: id, Value: value})
		if !lost {
			r.received = append(r.received, done)
		}
		then(done, answered)
	}
	if r.status[in.Node] == down {
		complete(history.Fail, nil, false)
		return
	}
	timeout := r.RequestTimeout
	if in.ID == 0 { // a short timeout suits faults, but a final operation should get its answer
		timeout = max(timeout, r.Settle/2)
	}
	r.request(c, in.Node, body, timeout, func(reply json.RawMessage) {
		if reply == nil {
			complete(history.Unknown, nil, false)
			return
		}
		outcome, value, err := r.workload.Reply(op, reply)
		if err != nil {
			r.fail(in.Node, "sent an invalid reply to %s: %v\n  %.200s", op.F, err, reply)
			return
		}
		if loss != nil { // only the client misses the reply: an unknown outcome would weaken the check
			lost = true
			r.trace.Stats.AddEffect(loss)
		}
		if outcome == history.OK {
			r.checkSchema(in.Node, op.F, reply)
		} else {
			problem = r.noteError(in, reply)
		}
		complete(outcome, value, true)
	})
}

// noteError keeps an error reply for the report, and returns its text.
func (r *run) noteError(in *Input, reply json.RawMessage) string {
	var failure struct {
		Code int
		Text string
	}
	_ = json.Unmarshal(reply, &failure) // both fields are optional
	stats, answer := &r.trace.Stats, fmt.Sprintf("answered %s with %.1000s", in.Op.F, reply)
	if failure.Text != "" {
		answer = fmt.Sprintf("answered %s with error %d: %.1000q", in.Op.F, failure.Code, failure.Text)
	}
	if in.Op.F == history.CAS && failure.Code == workload.NotSupported {
		stats.LacksCAS = true
		if in.ID != 0 {
			return failure.Text
		}
	}
	stats.LastError = r.blame(in.Node, "%s", answer)
	if in.ID == 0 && in.Op.F == r.workload.Final.F {
		r.finalErrors[r.names[in.Node]] = answer
	}
	return fmt.Sprintf("%.200s", failure.Text)
}

// drainClients waits for the remaining operations, and skips those that stay queued too long.
func (r *run) drainClients() {
	r.await(r.now()+r.RequestTimeout, r.idle)
	for _, c := range r.clients {
		r.trace.Stats.Skipped += len(c.queue)
		c.queue = nil
	}
	r.loop(r.idle)
}

// boot starts a node and sends init.
func (r *run) boot(node int, then func()) {
	if r.stopped() {
		return
	}
	if err := r.backend.Start(node); err != nil {
		hint := ""
		if r.Processes() && (errors.Is(err, fs.ErrPermission) || errors.Is(err, syscall.ENOEXEC)) {
			hint = "\nA script needs a #! line and chmod +x, or its interpreter: --bin 'python3 node.py'"
		}
		r.fail(node, "cannot start: %v%s", err, hint)
		return
	}
	r.status[node], r.written[node] = starting, 0
	r.setUp(node, map[string]any{"type": "init", "node_id": r.names[node], "node_ids": r.names}, then)
}

// configure sends the topology, if the workload has one, and opens the node to clients.
func (r *run) configure(node int) {
	ready := func() {
		r.status[node] = up
		if r.started {
			r.record(Event{Kind: Ready, Node: r.names[node]})
			for _, c := range r.clients {
				r.dispatch(c)
			}
		}
	}
	if r.Workload != "broadcast" || r.stopped() {
		ready()
		return
	}
	topology := workload.Topology(r.Topology, r.names)
	r.setUp(node, map[string]any{"type": "topology", "topology": topology}, ready)
}

func (r *run) setUp(node int, body map[string]any, then func()) {
	kind := body["type"].(string)
	r.request(r.admin(node), node, body, r.InitTimeout, func(reply json.RawMessage) {
		switch {
		case r.status[node] == down: // killed again
		case reply == nil && r.OpenFlow():
			r.failSlowStart(0, "", "did not complete an OpenFlow handshake within --init-timeout %v", r.InitTimeout)
		case reply == nil && r.trace.Stats.Deviations[strayReply] != "" && !r.started:
			r.failSlowStart(node, "", "did not answer %s within %v\n%s", kind, r.InitTimeout,
				r.trace.Stats.Deviations[strayReply])
		case reply == nil:
			r.failSlowStart(node, "end each message with a newline and flush standard output, or raise "+
				"--init-timeout", "did not answer %s within %v", kind, r.InitTimeout)
		case ParseHead(reply).Type != kind+"_ok":
			r.fail(node, "answered %s with %.200s: expected type %q", kind, reply, kind+"_ok")
		default:
			if kind != "init" { // Maelstrom checks only its type
				r.checkSchema(node, kind, reply)
			}
			r.initialized = r.initialized || !r.OpenFlow() // Molly's own switches always start
			then()
		}
	})
}
