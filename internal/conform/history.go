package conform

import (
	"slices"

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

// follow continues the explanation along the path that ends at a vertex.
func (h *history) follow(v *vertex) {
	if v.parent != nil {
		h.follow(v.parent)
	}
	h.state = v.state
	if v.outcome == nil {
		return
	}
	h.fired.Merge(&v.outcome.Fired)
	if !v.outcome.Silent() {
		h.said = append(h.said, v.outcome)
	}
}

// mismatch is an event for which no explanation was found.
type mismatch struct {
	local *search // the search from the current explanation
	// doubt is why the mismatch is not confirmed, or "".
	doubt string
}

// explain extends the explanation to the latest event, or revises it. It returns nil if it can.
func (h *history) explain() *mismatch {
	last := &h.events[len(h.events)-1]
	if last.restarts() {
		h.state = h.m.Restart(h.state, last.event.Lost)
	}
	var owed []*machine.Packet
	for _, p := range last.sends {
		if !h.hasSaid(p) {
			owed = append(owed, p)
		}
	}
	if view, err := h.m.View(h.state); err == nil && owed == nil && slices.Equal(view, last.state.view) {
		return nil
	}
	pending := *last
	pending.sends = owed
	local := h.newSearch([]observation{pending}, h.state, nil)
	if end := local.run(localSteps + stepsPerTuple*len(last.fresh)); end != nil {
		h.follow(end)
		return nil
	}
	return h.confirm(local)
}
