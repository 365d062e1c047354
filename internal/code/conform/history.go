package conform

import (
	"slices"
	"sync"
	"time"

	"molly/internal/code/conform/mapping"
	"molly/internal/runs/machine"
	"molly/node"
)

// observation is one event of a node, as tuples.
type observation struct {
	event *node.Event
	state *record
	fresh []*machine.Packet // what the event gives the node
	heard int               // the length of history.heard after the event
	sends []*machine.Packet // the messages that no earlier event has sent
	time  machine.Time

	// The current explanation of the event. A later event can revise it.
	steps []*machine.Outcome
	after *machine.State
}

func (o *observation) restarts() bool { return o.event.Kind == node.Restart }

// continues reports whether every step that is possible at the end of the previous event is also
// possible at the start of this one.
func (o *observation) continues(previous *observation) bool {
	return !o.restarts() && o.time == previous.time
}

// history is the behavior of one node, and its current explanation.
//
// Invariant: unless ended is set, the steps of all events form one run of the spec node. At the end of
// each event, that run shows the code's state and has sent all the code's messages so far.
type history struct {
	*worker
	node   int // in the spec
	events []observation
	heard  []*machine.Packet // in the order of their first arrival
	known  map[*machine.Packet]role

	state *machine.State     // after the spec steps that explain the events
	said  []*machine.Outcome // those of the steps that sent something
	own   inbox              // after the steps
	fired machine.Fired
	local time.Duration // the node's clock at the latest event

	revised bool // the latest event has changed the explanation of earlier ones
	ended   bool // a mismatch has ended the check of this node
}

// inbox has the messages that a spec node has sent to itself and not yet received, oldest first. Code
// often handles those with a function call, so they need no delivery. An inbox is immutable.
type inbox []*machine.Packet

// after returns the inbox after a step that has received in.
func (b inbox) after(in *machine.Packet, step *machine.Outcome) inbox {
	if i := slices.Index(b, in); i >= 0 {
		b = slices.Concat(b[:i], b[i+1:])
	}
	for _, p := range step.Own {
		if !slices.Contains(b, p) {
			b = append(slices.Clip(b), p)
		}
	}
	return b
}

func (b inbox) within(other inbox) bool {
	return !slices.ContainsFunc(b, func(p *machine.Packet) bool { return !slices.Contains(other, p) })
}

// enter returns the state and the inbox with which a spec node begins an event.
func (h *history) enter(o *observation, state *machine.State, own inbox) (*machine.State, inbox) {
	if o.restarts() {
		state, own = h.m.Restart(state, o.event.Lost), nil
	}
	return h.m.At(state, o.time), own
}

// role records whether a node has received a packet, sent it, or both.
type role uint8

const (
	received role = 1 << iota
	sent
)

func (w *worker) newHistory(specNode int) *history {
	return &history{worker: w, node: specNode, known: map[*machine.Packet]role{}, state: w.m.Start(specNode)}
}

// add appends an event. It passes the records of its cause and its messages to use.
func (h *history) add(e *node.Event, state *record, use func(*record)) (err error) {
	o := observation{event: e, state: state, fresh: state.packets}
	h.local = max(h.local, e.At+e.Skew)
	if o.time, err = h.time(e.Node, e.At, h.local); err != nil {
		return err
	}
	var cause *record
	if e.Kind == node.Command {
		cause, err = h.record(datum{source: mapping.Command, to: e.Node, kind: e.Type, body: string(e.Body)})
	} else if e.Kind == node.Deliver || e.Kind == node.Fire {
		cause, err = h.item(e.Item)
	}
	if err != nil {
		return err
	}
	if cause != nil {
		use(cause)
		o.fresh = append(slices.Clip(cause.packets), o.fresh...)
	}
	for _, p := range o.fresh {
		if h.known[p]&received == 0 {
			h.known[p] |= received
			h.heard = append(h.heard, p)
		}
	}
	o.heard = len(h.heard)
	for _, it := range e.Sent {
		message, err := h.item(it)
		if err != nil {
			return err
		} else if message == nil {
			continue
		}
		use(message)
		h.inFlight[it] = message
		for _, p := range message.owed {
			if h.known[p]&sent == 0 {
				h.known[p] |= sent
				o.sends = append(o.sends, p)
			}
		}
	}
	h.events = append(h.events, o)
	return nil
}

// hasSaid reports whether the current explanation has sent a message.
func (h *history) hasSaid(p *machine.Packet) bool {
	for _, o := range slices.Backward(h.said) {
		if h.m.Sends(o, p) {
			return true
		}
	}
	return false
}

// unsaid returns the messages that the current explanation has not sent.
func (h *history) unsaid(messages []*machine.Packet) (list []*machine.Packet) {
	for _, p := range messages {
		if !h.hasSaid(p) {
			list = append(list, p)
		}
	}
	return list
}

// follow continues the explanation along the path that a search for the latest events has found.
func (h *history) follow(s *search, v *vertex) {
	if v.parent != nil {
		h.follow(s, v.parent)
	}
	event := &h.events[len(h.events)-len(s.levels)+v.level]
	if v.outcome == nil {
		event.steps = nil
	} else {
		h.take(event, v.input, v.outcome)
	}
	h.state, h.own, event.after = v.state, v.own, v.state
}

// take continues the explanation of an event with one step.
func (h *history) take(event *observation, in *machine.Packet, o *machine.Outcome) {
	h.state, h.own = o.Next, h.own.after(in, o)
	event.steps, event.after = append(event.steps, o), o.Next
	h.fired.Merge(&o.Fired)
	if !o.Silent() {
		h.said = append(h.said, o)
	}
}

// shows reports whether a state of the spec has the observed state of an event.
func (h *history) shows(state *machine.State, o *observation) bool {
	view, err := h.m.View(state) // the search reports the error
	return err == nil && slices.Equal(view, o.state.view)
}

// directStep returns a step that explains an event by receiving its first tuple, or nil. Most events
// that need a step have one, and it is much cheaper than a search.
func (h *history) directStep(o *observation) *machine.Outcome {
	if len(o.fresh) == 0 {
		return nil
	}
	outcomes, err := h.m.Step(h.state, o.fresh[0])
	if err != nil {
		return nil // the search reports it
	}
	for _, step := range outcomes {
		unsent := func(p *machine.Packet) bool { return !h.m.Sends(step, p) }
		if !slices.ContainsFunc(o.sends, unsent) && h.shows(step.Next, o) {
			return step
		}
	}
	return nil
}

// mismatch is an event for which no explanation was found.
type mismatch struct {
	local *search // the search from the current explanation
	*verdict
}

// verdict is the part of a mismatch that executions with the same history share.
type verdict struct {
	doubt string // why the mismatch is not confirmed, or ""

	describe sync.Once
	whyNot   string // set by describe
}

// explain extends the explanation to the latest event, or revises it. It returns nil if it can.
func (h *history) explain() *mismatch {
	last := &h.events[len(h.events)-1]
	h.state, h.own = h.enter(last, h.state, h.own)
	last.after, h.revised = h.state, false
	pending := *last
	unchanged := h.shows(h.state, last)
	if unchanged {
		pending.sends = h.unsaid(last.sends)
		if pending.sends == nil {
			return nil
		}
	}
	// With a waiver, the spec may not have to move even though the views differ.
	if unchanged || !slices.Contains(h.loose, true) {
		if step := h.directStep(&pending); step != nil {
			h.take(last, last.fresh[0], step)
			return nil
		}
	}
	if !unchanged {
		pending.sends = h.unsaid(last.sends)
	}
	local := h.searchLatest(pending)
	if end := local.run(localSteps + stepsPerTuple*len(last.fresh)); end != nil {
		h.follow(local, end)
		return nil
	}
	return h.confirm(local)
}
