package live

import (
	"hash/crc32"
	"math/rand/v2"
	"slices"
	"time"

	"molly/internal/base/jsonfile"
)

// FaultProbability is the probability that Loss, Duplicate or Reset affects a message.
const FaultProbability = 0.3

const (
	maxDelay    = 500 * time.Millisecond
	maxInFlight = 64 << 20 // bytes
	// virtualLatency keeps a message loop from freezing virtual time.
	virtualLatency = time.Millisecond
)

// A message travels between nodes and services.
type message struct {
	Envelope
	Head
	line     []byte
	from, to int // -1 for a service
	event    int
	copiedBy int // a Duplicate fault
	random   *rand.Rand
	recorded int // the Ref of the step that holds the message, or 0

	request *message // of a service's answer
	stale   bool     // see Event.Stale
}

// faultable reports whether the faults of the network between nodes apply.
func (m *message) faultable() bool { return m.from >= 0 && m.to >= 0 && m.from != m.to }

// receive handles a line of a node's standard output.
func (r *run) receive(node int, line []byte) {
	e, err := ParseEnvelope(line)
	m := &message{Envelope: e, line: line, from: node, to: -1}
	if err != nil {
		r.fail(node, "wrote a line that is not a message: %.200q\n%v\nStandard output takes one JSON "+
			"object with src, dest and body per line; write logs to standard error.",
			line, jsonfile.WithToken(line, err))
		return
	}
	r.lines++
	if r.lines > r.MaxMessages {
		r.trace.Gap = r.blameAndKill(node, "floods the network: the run exceeds --max-messages %d with %.200s",
			r.MaxMessages, line)
		return
	}
	tap(r.Tap.Sent, line)
	m.Head, m.Src = ParseHead(m.Body), r.names[node]
	if m.InReplyTo != nil {
		r.intake[node].replied = true
	}
	if to, ok := r.index[m.Dest]; ok {
		m.to, m.Dest = to, r.names[to]
		r.send(m)
	} else if c := r.clientNamed[m.Dest]; c != nil {
		r.receiveAtClient(c, m)
	} else if slices.Contains(Services, m.Dest) {
		r.send(m)
	} else {
		r.fail(node, "sent a message to the unknown destination %.40q (the nodes are %s to %s): %.200s",
			m.Dest, r.names[0], r.names[r.Nodes-1], line)
	}
}

func (r *run) send(m *message) {
	r.trace.Stats.Messages++
	if m.from < 0 || m.to < 0 {
		r.trace.Stats.ServiceMessages++
	}
	e := Event{Kind: Send, Node: m.Src, To: m.Dest, Input: m.copiedBy, Text: m.Type, Body: m.Body}
	e.Stale = m.stale
	m.event = r.record(e)
	r.inFlight += len(m.line)
	if r.inFlight > maxInFlight && m.from >= 0 {
		r.trace.Gap = r.blameAndKill(m.from, "floods the network: %d MiB are in flight", maxInFlight>>20)
	}
	// Seeding by link and time keeps a message's fate when unrelated inputs are removed.
	link := uint64(crc32.ChecksumIEEE([]byte(m.Src + m.Dest + m.Type)))
	m.random = rand.New(rand.NewPCG(r.Seed^link<<32, uint64(r.now())))
	if r.replay.hold(m, e, r.now()) {
		return
	}
	r.after(r.latency(m), func() {
		r.route(m, func(*Input) bool { return m.random.Float64() < FaultProbability })
	})
}

// DrawLatency returns a random latency, which is longer for a message under Delay.
func (c Config) DrawLatency(random *rand.Rand, delayed bool) time.Duration {
	d := c.Latency
	switch c.LatencyDist {
	case "uniform":
		d = scale(d, 2*random.Float64())
	case "exponential":
		d = scale(d, random.ExpFloat64())
	}
	if delayed {
		d += scale(maxDelay, random.Float64())
	}
	return d
}

func (r *run) latency(m *message) time.Duration {
	delayed := m.copiedBy != 0
	for _, f := range r.faults {
		if f.Fault == Delay && m.faultable() {
			delayed = true
			r.trace.Stats.AddEffect(f)
		}
	}
	extra := r.serviceDelay(m)
	d := r.DrawLatency(m.random, delayed) + extra
	if delayed || extra > 0 {
		r.delayed = max(r.delayed, r.now()+d)
	}
	if r.Exact() {
		return max(d, virtualLatency)
	}
	return d
}

// route delivers or drops a message. strikes decides whether a probabilistic fault affects it.
func (r *run) route(m *message, strikes func(*Input) bool) {
	r.inFlight -= len(m.line)
	e := Event{Kind: Deliver, Node: m.Dest, Ref: m.event}
	if m.to >= 0 && !r.accepts(m) {
		e.Kind = Drop
	}
	if r.OpenFlow() && min(m.from, m.to) == 0 { // control connections are reliable streams
		strikes = func(*Input) bool { return false }
	}
	for _, f := range r.faults {
		switch {
		case e.Kind == Drop:
		case f.Fault == ServiceLoss && r.onServiceLink(m) && strikes(f):
			e.Kind, e.Input = Drop, f.ID
			r.trace.Stats.AddEffect(f)
		case !m.faultable():
		case f.Cuts(m.from, m.to), f.Fault == Loss && strikes(f):
			e.Kind, e.Input = Drop, f.ID
			r.trace.Stats.AddEffect(f)
		case f.Fault == Duplicate && m.copiedBy == 0 && strikes(f):
			e.Input = f.ID
			r.trace.Stats.AddEffect(f)
		}
	}
	r.record(e)
	switch {
	case e.Kind == Drop:
		r.trace.Stats.Dropped++
	case m.to < 0:
		r.serve(m)
	default:
		r.write(m.to, m.line)
		if e.Input != 0 {
			duplicate := *m
			duplicate.copiedBy = e.Input
			r.send(&duplicate)
		}
	}
}

// accepts reports whether the receiver is listening. A restarting node gets no requests from peers.
func (r *run) accepts(m *message) bool {
	if r.status[m.to] == starting && r.started && !r.OpenFlow() {
		return m.InReplyTo != nil || !m.faultable()
	}
	return r.status[m.to] != down
}

func (r *run) serve(m *message) {
	tap(r.Tap.Received, m.line)
	e, stale := r.stores.Serve(m.Envelope)
	line := e.Line()
	tap(r.Tap.Sent, line)
	r.send(&message{
		Envelope: e, Head: ParseHead(e.Body), line: line, from: -1, to: m.from, request: m, stale: stale,
	})
}
