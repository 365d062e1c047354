// Package openflow simulates OpenFlow 1.0 switches and hosts around a real controller.
//
// Node n0 is the controller and the other nodes are switches. Control messages and packets are
// wrapped in JSON and pass through the event loop, which applies faults and orders them in a replay.
// Port i of a switch leads to switch i, and port HostPorts+i to host i, which starts at switch i.
package openflow

import (
	"context"
	"encoding/json"
	"errors"
	"io"
	"net"
	"slices"
	"strconv"
	"time"

	"molly/internal/code/live"
	"molly/internal/code/live/awake"
	"molly/internal/code/live/openflow/ofp"
	"molly/internal/code/live/workload"
)

// Controller is a running controller.
type Controller interface {
	// Dial opens the connection of a switch.
	Dial() (net.Conn, error)
	Stop()
}

// Launcher starts a controller, which calls exited if it dies.
type Launcher func(ctx context.Context, c live.Config, log io.Writer, exited func(string)) (Controller, error)

// body is the union of the messages between nodes and from clients.
type body struct {
	Type string `json:"type"`
	// Match has the fields that a replay compares: addresses, ports and commands, but no
	// transaction IDs, cookies or buffer IDs.
	Match string `json:"match,omitempty"`
	Tag   uint32 `json:"tag,omitempty"` // of the ping that a frame belongs to

	Connection int          `json:"connection,omitempty"`
	Sequence   int          `json:"sequence,omitempty"`
	Control    *ofp.Message `json:"control,omitempty"`
	Frame      []byte       `json:"frame,omitempty"`

	ID        int     `json:"msg_id,omitempty"`
	InReplyTo int     `json:"in_reply_to,omitempty"`
	Key       int     `json:"key,omitempty"`
	Violation *string `json:"violation,omitempty"`
}

type envelope struct {
	Src  string `json:"src"`
	Dest string `json:"dest"`
	Body body   `json:"body"`
}

// network implements live.Backend and live.Network.
type network struct {
	ctx    context.Context
	config live.Config
	clock  *awake.Clock
	cancel func() // ends ctx

	launch      Launcher
	controller  Controller
	stop        func() // discards the controller's pending events
	log         live.Tail
	connections int

	switches []*datapath // by node; nil for n0 and while down
	links    map[string][]string
	cut      [][]bool
	location []int  // by host: its switch
	greeted  []bool // by node: it has completed a handshake

	outputs []live.Output
	events  chan func() // from other goroutines
}

var _ live.Network = (*network)(nil)

// Open is a live.Opener.
func (launch Launcher) Open(ctx context.Context, c live.Config) (live.Backend, error) {
	ctx, cancel := context.WithCancel(ctx)
	n := &network{
		ctx: ctx, cancel: cancel, config: c, clock: awake.NewClock(ctx),
		launch: launch, events: make(chan func(), 1024),
		switches: make([]*datapath, c.Nodes), greeted: make([]bool, c.Nodes),
		links: workload.Topology(c.Topology, c.Names()[1:]),
	}
	for host := range c.Nodes {
		n.location = append(n.location, host)
	}
	return n, nil
}

// post runs a function in the event loop, unless ctx ends first.
func (n *network) post(ctx context.Context, f func()) {
	select {
	case <-ctx.Done():
	case n.events <- func() {
		if ctx.Err() == nil {
			f()
		}
	}:
	}
}

func (n *network) emit(from int, to string, b body) {
	line, _ := json.Marshal(envelope{live.Name(from), to, b})
	n.outputs = append(n.outputs, live.Output{Node: from, Data: line})
}

func (n *network) reject(reason string) {
	n.outputs = append(n.outputs, live.Output{Kind: live.Broken, Data: []byte(reason)})
}

func (n *network) Start(node int) (err error) {
	if node > 0 {
		n.switches[node] = &datapath{network: n, id: node, table: table{seed: n.config.Seed + uint64(node)}}
		return nil
	}
	var life context.Context
	life, n.stop = context.WithCancel(n.ctx)
	emit := func(out live.Output) { n.post(life, func() { n.outputs = append(n.outputs, out) }) }
	log := io.MultiWriter(&n.log, n.config.LogWriter(0, emit))
	n.controller, err = n.launch(life, n.config, log, func(status string) {
		emit(live.Output{Kind: live.Exited, Data: []byte(status)})
	})
	return err
}

func (n *network) Kill(node int) {
	if s := n.switches[node]; s != nil {
		s.disconnect()
		n.switches[node] = nil
	} else if node == 0 && n.controller != nil {
		n.stop()
		defer n.controller.Stop()
		n.controller = nil
	}
	n.outputs = slices.DeleteFunc(n.outputs, func(out live.Output) bool { return out.Node == node })
	n.reconcile()
}

func (n *network) SetCuts(cut [][]bool) {
	n.cut = cut
	n.reconcile()
}

// Disrupts implements live.Network. A cut takes a link or a control connection down even if it is idle.
func (n *network) Disrupts(cuts func(from, to int) bool) bool {
	for from := range n.switches {
		for to := range n.switches {
			control := from == 0 || to == 0
			linked := control || slices.Contains(n.links[live.Name(from)], live.Name(to))
			if linked && cuts(from, to) {
				return true
			}
		}
	}
	return false
}

// reachable reports whether no cut separates two nodes. A one-way cut takes the whole link down.
func (n *network) reachable(a, b int) bool { return n.cut == nil || (!n.cut[a][b] && !n.cut[b][a]) }

// reconcile updates the ports and the control connections after a change of the network.
func (n *network) reconcile() {
	for _, s := range n.switches {
		if s == nil {
			continue
		}
		if n.controller == nil || !n.reachable(0, s.id) {
			s.disconnect()
		} else if s.channel == nil {
			s.connect()
		}
		s.updatePorts()
	}
}

func (n *network) Send(node int, line []byte) error {
	var e envelope
	if err := json.Unmarshal(line, &e); err != nil {
		return err
	}
	from, _ := strconv.Atoi(e.Src[1:])
	switch b := e.Body; {
	case b.Frame != nil:
		n.switches[node].receive(uint16(from), b.Frame)
	case b.Control == nil:
		return n.serve(node, e.Src, b)
	case node == 0:
		return n.switches[from].toController(b)
	default:
		n.switches[node].fromController(b)
	}
	return nil
}

// serve handles a request of a client.
func (n *network) serve(node int, client string, b body) error {
	reply := body{Type: b.Type + "_ok", InReplyTo: b.ID}
	switch {
	case b.Type == "check":
		violation, err := n.check(node)
		if err != nil {
			return err
		}
		reply.Violation = &violation
	case b.Type == "init" && node > 0 && !n.greeted[node]:
		// A controller that never completes a handshake must not pass.
		n.switches[node].onHandshake = func() { n.greeted[node] = true; n.emit(node, client, reply) }
		n.reconcile()
		return nil
	case b.Type == "init":
	case node == 0 || b.Key < 1 || b.Key >= len(n.switches):
		return errors.New("has no such host or switch")
	case b.Type == "migrate":
		n.location[node] = b.Key
	default:
		n.hostSend(node, ping{Ethernet: ethernet(node, b.Key), Tag: b.Tag})
	}
	n.emit(node, client, reply)
	n.reconcile()
	return nil
}

func (n *network) Next(deadline time.Duration) (live.Output, bool) {
	for len(n.outputs) == 0 {
		select {
		case event := <-n.events:
			event()
		case <-time.After(deadline - n.Now()):
			return live.Output{}, false
		case <-n.ctx.Done():
			return live.Output{}, false
		}
	}
	out := n.outputs[0]
	n.outputs = n.outputs[1:]
	return out, true
}

func (n *network) Pause(int, bool) error { return errors.New("workload openflow has no pause fault") }
func (n *network) Bypassed() bool        { return false }
func (n *network) Now() time.Duration    { return n.clock.Now() }
func (n *network) Stderr(int) string     { return n.log.String() }

func (n *network) Close() {
	n.Kill(0)
	n.cancel()
}
