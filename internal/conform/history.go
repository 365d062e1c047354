package conform

import (
	"slices"
	"sync"

	"molly/internal/conform/machine"
	"molly/internal/conform/mapping"
	"molly/node"
)

// observation is one event of a node, as tuples.
type observation struct {
	event *node.Event
	state *record
	fresh []*machine.Packet // what the event gives the node
	heard int               // the length of history.heard after the event
	sends []*machine.Packet // the messages that no earlier event has sent
}

func (o *observation) restarts() bool { return o.event.Kind == node.Restart }

// history is the behavior of one node, and its current explanation.
type history struct {
	*worker
	node   int // in the spec
	events []observation
	heard  []*machine.Packet // in the order of their first arrival
	known  map[*machine.Packet]role

	state *machine.State     // after the spec steps that explain the events
	said  []*machine.Outcome // those of the steps that sent something
	fired machine.Fired
	ended bool // a mismatch has ended the check of this node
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

// follow continues the explanation along the path that ends at a vertex.
func (h *history) follow(v *vertex) {
	if v.parent != nil {
		h.follow(v.parent)
	}
	if v.outcome != nil {
		h.take(v.outcome)
	}
	h.state = v.state
}

// take continues the explanation with one step.
func (h *history) take(o *machine.Outcome) {
	h.state = o.Next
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
	if last.restarts() {
		h.state = h.m.Restart(h.state, last.event.Lost)
	}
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
			h.take(step)
			return nil
		}
	}
	if !unchanged {
		pending.sends = h.unsaid(last.sends)
	}
	local := h.newSearch([]observation{pending}, h.state, nil)
	if end := local.run(localSteps + stepsPerTuple*len(last.fresh)); end != nil {
		h.follow(end)
		return nil
	}
	return h.confirm(local)
}
