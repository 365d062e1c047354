package dedalus

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"time"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/node"
)

// Node is a node of a program that runs asynchronously.
type Node struct {
	target *target
	name   string
	next   eval.State     // the state for the next step
	inbox  []eval.Message // the messages for the next step
	closed []datalog.Fact // all that held at its last step, sorted
	past   []datalog.Fact // the facts at the absolute times that rules read
	silent int            // the local time from which it sends nothing to others, or 0
}

var (
	_ node.Node   = (*Node)(nil)
	_ node.Editor = (*Node)(nil)
)

// Time is the local time of the node's last step; 0 before the first.
func (n *Node) Time() int { return n.next.Time - 1 }

// Holds is all that held at the node's last step, sorted. It must not be changed.
func (n *Node) Holds() []datalog.Fact { return n.closed }

// Silenced reports whether the node has crashed in the sense of [Silence].
func (n *Node) Silenced() bool { return n.silent != 0 }

// durable returns the facts that the node has put on stable storage.
func (n *Node) durable() (list []datalog.Fact) {
	p := n.target.program
	for _, f := range n.next.Facts {
		if n.Time() == 0 || f.Time != n.next.Time || !slices.Contains(p.Stable, f.Relation) {
			continue
		}
		if r := p.Relations[f.Relation]; r.Purpose == datalog.StoredHelper {
			f.Relation, _ = p.Lookup(r.For)
		}
		list = append(list, f)
	}
	return list
}

// tickPeriod is the default time between the steps of a node in a timed simulation.
const tickPeriod = 10 * time.Millisecond

// ticking returns the timer for the next step, or nil after the last.
func (n *Node) ticking() []node.Timer {
	if until := n.target.options.Until; until > 0 && n.next.Time > until {
		return nil
	}
	return []node.Timer{{Type: Tick, Key: node.Key{Bytes: 1, Masked: 1}, After: tickPeriod}}
}

// Start sets the first tick. It ignores the content.
func (n *Node) Start(json.RawMessage) node.Effect {
	n.next = eval.State{Time: 1, Boot: true}
	return node.Effect{Set: n.ticking()}
}

// Deliver puts a message and its parts into the inbox.
func (n *Node) Deliver(from int, m node.Message) node.Effect {
	r, ok := n.target.program.Lookup(m.Type)
	body, is := m.Body.(Tuple)
	if !ok || !is {
		panic(fmt.Sprintf("a message %s that no rule sends", m.Type))
	}
	n.inbox = append(n.inbox, n.target.incoming(r, n.target.nodes[from], n.name, body))
	n.inbox = append(n.inbox, body.parts...)
	return node.Effect{}
}

// Commands other than tuples. Their names are built-ins or have a hyphen, so they cannot clash with
// a relation.
const (
	// Silence is a crash in the sense of package failure: from its next step on, the node sends
	// nothing to others, and rules that read crash see it. In contrast, node.Crash stops the node.
	Silence = "crash"
	// SetClock sets the local time of the next step forward. Its body is the time.
	SetClock = "now"
	// Resume ends a pause. It is like SetClock, but the node keeps all of its state.
	Resume = "resume-at"
)

// Command adds a tuple to the next step, or handles Silence, SetClock or Resume.
func (n *Node) Command(kind string, body json.RawMessage) node.Effect {
	switch kind {
	case Silence:
		if n.silent == 0 {
			n.silent = n.next.Time
		}
		return node.Effect{}
	case SetClock, Resume:
		return n.setClock(kind, body)
	}
	r, args, err := n.target.tuple(kind, body)
	if err != nil {
		return node.Effect{Rejected: err}
	}
	if args[0] != datalog.String(n.name) {
		return node.Effect{Rejected: fmt.Errorf("%s belongs to another node", datalog.FormatTuple(kind, args))}
	}
	n.next.Facts = sorted(append(slices.Clone(n.next.Facts), datalog.Fact{Relation: r, Args: args, Time: n.next.Time}))
	return node.Effect{}
}

// sorted sorts facts and removes duplicates.
func sorted(list []datalog.Fact) []datalog.Fact {
	slices.SortFunc(list, datalog.Fact.Compare)
	return slices.CompactFunc(list, func(a, b datalog.Fact) bool { return a.Compare(b) == 0 })
}

// Fire is one local step.
func (n *Node) Fire(node.Timer) node.Effect {
	var effect node.Effect
	err := n.target.with(func(s *eval.Stepper) error {
		step, err := s.Step(context.Background(), n.name, n.next, n.inbox, nil)
		if err != nil {
			return err
		}
		n.closed = step.Facts()
		if slices.Contains(n.target.absolute, n.next.Time) {
			n.past = append(n.past, n.closed...)
		}
		effect.Send = slices.DeleteFunc(n.target.pack(step.Sent), func(m node.Message) bool {
			return n.silent != 0 && n.target.nodes[m.To] != n.name
		})
		n.next, n.inbox = step.Next, nil
		return nil
	})
	if err != nil {
		return node.Effect{Broken: err, Err: err}
	}
	effect.Set = n.ticking()
	return effect
}

// setClock advances the node's clock as if it had been down (SetClock) or paused (Resume) until then.
func (n *Node) setClock(kind string, body json.RawMessage) node.Effect {
	var time int
	if err := json.Unmarshal(body, &time); err != nil || time < n.next.Time {
		return node.Effect{Notes: []string{fmt.Sprintf("the clock must be set to %d or later, not %s", n.next.Time, body)}}
	}
	if kind == Resume {
		n.next = postponed(n.next, time)
	} else if err := n.target.with(func(s *eval.Stepper) error { n.next = s.Restart(n.next, time); return nil }); err != nil {
		return node.Effect{Broken: err, Err: err}
	}
	if len(n.ticking()) == 0 {
		return node.Effect{Clear: []string{Tick}}
	}
	return node.Effect{}
}

// postponed moves the next step to a later time.
func postponed(next eval.State, time int) eval.State {
	facts := slices.Clone(next.Facts)
	for i, f := range facts {
		if f.Time == next.Time {
			facts[i].Time = time
		}
	}
	return eval.State{Time: time, Boot: next.Boot, Facts: sorted(facts)}
}

// Restart keeps the stable tuples and discards the inbox.
func (n *Node) Restart(lost bool) node.Effect {
	n.inbox, n.closed = nil, nil
	if lost {
		n.next, n.past = eval.State{Time: n.next.Time, Boot: true}, nil
	} else if err := n.target.with(func(s *eval.Stepper) error { n.next = s.Restart(n.next, n.next.Time); return nil }); err != nil {
		return node.Effect{Broken: err, Err: err}
	}
	return node.Effect{Set: n.ticking()}
}
