package dedalus

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/node"
	"molly/provenance"
)

// History records the inputs of each step of each node, for explanations. It is built by replaying
// the execution, so normal runs need not store them.
type History struct {
	target  *target
	world   *node.World
	names   []string // of the nodes, and "" for the observer
	events  []*node.Event
	steps   [][]*step // by node, in the order of their local times
	stops   [][]*step // by node: the first step that it missed after each crash, with its stable tuples
	sent    map[node.ID]*sending
	inbound [][]*sending     // by receiver, in the order of their creation
	faults  failure.Scenario // the crashes and outages

	observed       []bool // see [datalog.Program.Observed]
	observedEvents int    // the number of events that precede the observer's last step
}

// step is a local step of a node.
type step struct {
	node   int
	event  int // the index of its tick event
	begins eval.State
	silent int  // the time of the node's crash in the sense of [Silence], or 0
	down   bool // the node missed the step, and event is its crash
	inbox  []entry
	facts  []datalog.Fact // computed on demand
	fired  []eval.StepFiring
}

// entry is a message in an inbox.
type entry struct {
	eval.Message
	item  *node.Item
	event int // the index of its delivery event
}

// sending records the fate of a message.
type sending struct {
	item      *node.Item
	by        *step // nil for a duplicated or edited message
	from      node.ID
	created   int   // the index of the event that created it
	delivered *step // the step that consumed it or will
	event     int   // the index of its delivery or drop; -1 if pending
	dropped   bool
	missed    int // if it was dropped while its receiver was down: the receiver's next time
}

// NewHistory builds the history of a world whose system comes from this package.
func NewHistory(w *node.World) (*History, error) {
	if len(w.System.Nodes) == 0 {
		return nil, errors.New("the system has no nodes")
	}
	first, ok := w.Node(0).(*Node)
	if !ok {
		return nil, fmt.Errorf("%s has no lineage: it is not a Dedalus program", w.System.Name)
	}
	names := append(slices.Clip(w.System.Nodes), "")
	h := &History{
		target: first.target, world: w, names: names, events: w.Events(), observed: first.target.program.Observed(),
		steps: make([][]*step, len(names)), stops: make([][]*step, len(names)),
		sent: map[node.ID]*sending{}, inbound: make([][]*sending, len(names)),
	}
	system := *w.System
	system.Oracle = nil
	again := node.NewWorld(&system)
	defer again.Close()
	checker := &oracle{target: h.target, downSince: map[string]int{}}
	waiting := make([][]entry, len(h.names)) // by node: its inbox
	for _, e := range h.events {
		var s *step
		switch e.Kind {
		case node.Fire:
			n := Of(again, e.Node)
			s = &step{node: e.Node, event: e.Index, begins: n.next, silent: n.silent, inbox: waiting[e.Node]}
			for _, x := range s.inbox {
				h.sent[x.item.ID].delivered = s
			}
			waiting[e.Node] = nil
		case node.Crash, node.SetState:
			waiting[e.Action.Node] = nil
		}
		if _, err := again.Do(e.Action); err != nil {
			return nil, fmt.Errorf("cannot replay event %d: %w", e.Index, err)
		}
		checker.note(again, e)
		if e.Kind == node.Crash || e.Broken != nil {
			n := Of(again, e.Node)
			h.stops[e.Node] = append(h.stops[e.Node], &step{node: e.Node, event: e.Index, begins: n.next, down: true, facts: n.durable()})
		}
		if s != nil && Of(again, e.Node).next.Time == s.begins.Time+1 {
			h.steps[e.Node] = append(h.steps[e.Node], s)
		}
		for _, it := range e.Sent {
			x := &sending{item: it, by: s, created: e.Index, event: -1}
			if e.Item != nil && s == nil {
				x.from = e.Item.ID
			}
			h.sent[it.ID] = x
			h.inbound[it.To] = append(h.inbound[it.To], x)
		}
		switch e.Kind {
		case node.Deliver:
			inbox := Of(again, e.Node).inbox
			for _, m := range inbox[len(inbox)-1-len(e.Item.Body.(Tuple).parts):] {
				waiting[e.Node] = append(waiting[e.Node], entry{m, e.Item, e.Index})
			}
			h.sent[e.Item.ID].event = e.Index
		case node.Drop:
			x := h.sent[e.Item.ID]
			x.event, x.dropped = e.Index, true
			if again.Status(e.Item.To) == node.Down {
				x.missed = Of(again, e.Item.To).next.Time
			}
		case node.SetState:
			for _, m := range Of(again, e.Node).inbox {
				it := &node.Item{ID: e.ID, From: e.Node, To: e.Node, Type: h.target.messageType(m.Relation)}
				if h.sent[it.ID] == nil {
					h.sent[it.ID] = &sending{item: it, event: e.Index}
				}
				waiting[e.Node] = append(waiting[e.Node], entry{m, it, e.Index})
			}
		}
	}
	h.faults = checker.faults
	return h, nil
}

// search returns the position of a local time among the steps of a node.
func (h *History) search(n, time int) (i int, found bool) {
	return slices.BinarySearchFunc(h.steps[n], time, func(s *step, t int) int { return s.begins.Time - t })
}

// at returns the step of a node at a local time, or nil. If the node was down, the step has only its
// stable tuples.
func (h *History) at(n, time int) *step {
	if i, found := h.search(n, time); found {
		return h.steps[n][i]
	}
	if _, down := h.outage(n, time); !down {
		return nil
	}
	for _, stop := range slices.Backward(h.stops[n]) {
		if stop.begins.Time <= time {
			missed := *stop
			missed.begins = postponed(stop.begins, time)
			return &missed
		}
	}
	return nil
}

// before returns the node's previous step, or nil.
func (h *History) before(s *step) *step {
	if i, _ := h.search(s.node, s.begins.Time); i > 0 {
		return h.steps[s.node][i-1]
	}
	return nil
}

// outage returns the fault that keeps a node down at a local time. It is a crash if the node has not restarted.
func (h *History) outage(n, time int) (_ failure.Fault, down bool) {
	name := h.names[n]
	if f, down := h.faults.OutageAt(name, time); down {
		return f, true
	}
	if n == h.observer() || h.world.Status(n) != node.Down {
		return failure.Fault{}, false
	}
	if since := Of(h.world, n).next.Time; since <= time {
		return failure.CrashAt(name, since), true
	}
	return failure.Fault{}, false
}

// original follows a duplicated or edited message back to the one that a step sent. It returns nil if there is none.
func (h *History) original(m *sending) *sending {
	seen := map[node.ID]bool{}
	for m != nil && m.by == nil && !seen[m.item.ID] {
		seen[m.item.ID] = true
		m = h.sent[m.from]
	}
	if m == nil || m.by == nil {
		return nil
	}
	return m
}

// open computes a step's facts and firings.
func (h *History) open(s *step) error {
	if s.facts != nil || s.down || s.node == h.observer() {
		return nil
	}
	return h.target.with(func(stepper *eval.Stepper) error {
		var inbox []eval.Message
		for _, x := range s.inbox {
			inbox = append(inbox, x.Message)
		}
		done, err := stepper.Step(context.Background(), h.names[s.node], s.begins, inbox, nil)
		if err != nil {
			return err
		}
		s.facts, s.fired = done.Facts(), done.Firings()
		return nil
	})
}

// has reports whether a tuple holds at a step.
func (s *step) has(f datalog.Fact) bool {
	return slices.ContainsFunc(s.facts, func(g datalog.Fact) bool { return same(f, g) })
}

// same reports whether two facts have the same relation and tuple.
func same(f, g datalog.Fact) bool {
	return f.Relation == g.Relation && datalog.CompareTuples(f.Args, g.Args) == 0
}

// Firing is a rule that fired in a step.
type Firing struct {
	Rule     string   `json:"rule"`
	Place    string   `json:"place"`
	Head     string   `json:"head"`
	Premises []string `json:"premises"`
	Then     string   `json:"then"` // when the head holds: now, next, or where it is sent
}

// Firings are the rules that fired in a node's step at a local time.
func (h *History) Firings(n, time int) ([]Firing, error) {
	s := h.at(n, time)
	if s == nil {
		return nil, fmt.Errorf("%s took no step at time %d", h.names[n], time)
	}
	if err := h.open(s); err != nil {
		return nil, err
	}
	p := h.target.program
	var list []Firing
	for _, f := range s.fired {
		rule := p.Rule(f.Rule)
		x := Firing{Rule: p.SourceRule(rule), Place: rule.Origin().Short(), Head: h.tuple(f.Head), Then: "now"}
		switch rule.Timing {
		case datalog.Inductive:
			x.Then = "next"
		case datalog.Asynchronous:
			x.Then = "sent to " + f.Head.Args[0].Text()
		}
		for _, premise := range f.Premises {
			x.Premises = append(x.Premises, h.tuple(premise))
		}
		list = append(list, x)
	}
	return list, nil
}

// tuple writes a tuple or pattern. A tuple of a helper relation is described in the source's terms.
func (h *History) tuple(f datalog.Fact) string {
	subject, predicate := provenance.Phrase(h.target.program, f, true)
	return strings.TrimSpace(subject + " " + predicate)
}
