package rounds

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// An Adversary proposes the faults and inputs of the round s.Time. The engine ignores those that the failure
// model does not admit.
type Adversary interface {
	// Interrupt returns the pauses that begin now, and crashes and outages that begin now or later. Only an
	// outage that is announced a round ahead can lose writes. Properties see a failure once it is announced.
	Interrupt(s *State) []failure.Fault
	// Link decides about the messages that were sent on a link in the previous round.
	Link(s *State, from, to int) Fate
	// Withholds reports whether an asynchronous network keeps a message from arriving now.
	Withholds(s *State, t Transit) bool
	// Redeliver returns messages of s.Pool that arrive now.
	Redeliver(s *State) []*Message
	// Take appends the indexes of the options that occur, in increasing order.
	Take(s *State, d *Decision, taken []int) []int
}

// Event is an input that a node has taken, or a message that it has received or sent.
type Event struct {
	Node   int
	Tuples *Bag
	Sent   *Message // nil unless the node has sent the tuples
}

// Events returns the events of the latest call of Advance. They are valid until the next call.
func (e *Engine) Events() []Event { return e.scratch.events }

// round is one call of Advance.
type round struct {
	engine    *Engine
	state     *State
	adversary Adversary
}

// Advance executes the next round. After an error, such as an overflow, only the Time and the Faults of
// the state are valid.
func (e *Engine) Advance(s *State, a Adversary) error {
	if e.memo.bytes+e.machine.Size() > e.MemoBytes {
		e.Forget()
	}
	s.Time++
	s.Changed = false
	e.scratch.events = e.scratch.events[:0]
	r, facts, inboxes := round{e, s, a}, e.factsAt(s.Time), e.scratch.inboxes
	for node := range inboxes {
		inboxes[node] = append(inboxes[node][:0], facts[node].own)
	}
	for _, f := range a.Interrupt(s) {
		r.interrupt(f)
	}
	r.deliver()
	if offers := e.offersAt(s.Time); offers.Options != nil {
		for _, i := range r.ask(offers) {
			e.give(offers.Options[i].Node, offers.Options[i].bag)
		}
	}

	ghosts := &s.Stored[len(inboxes)]
	e.sharePast(*ghosts)
	e.scratch.seen = append(e.scratch.seen[:0], *ghosts, s.crashes)
	if s.Time >= s.EFF {
		e.scratch.seen = append(e.scratch.seen, e.calm)
	}
	for node := range inboxes {
		if s.down(node, s.Time) {
			r.stayDown(node)
		} else if s.CrashesHalt && s.crashed(node, s.Time) {
			r.stayHalted(node, facts[node])
		} else if err := r.takeStep(node, facts[node]); err != nil {
			return err
		}
	}
	o, err := r.step(theObserver, e.scratch.seen)
	*ghosts = o.next
	starved := s.Starves
	s.Status = o.Status
	s.Starves = starved || (o.Starves && s.Time >= s.EFF)
	return err
}

func (e *Engine) give(node int, b *Bag) { e.scratch.inboxes[node] = append(e.scratch.inboxes[node], b) }

func (e *Engine) receive(m *Message) {
	e.give(m.To, m.Bag)
	e.scratch.events = append(e.scratch.events, Event{Node: m.To, Tuples: m.Bag})
}

func (e *Engine) hasRoom(s *State) bool { return e.Spec.MaxFaults == 0 || s.Size < e.Spec.MaxFaults }

func (r round) takeStep(node int, facts given) error {
	e, s := r.engine, r.state
	e.lifecycle(s, node)
	e.give(node, s.Stored[node])
	o, err := r.step(node, e.scratch.inboxes[node])
	if err != nil {
		return err
	}
	s.Changed = s.Changed || s.Stored[node] != o.next
	s.Stored[node] = o.next
	e.scratch.seen = append(e.scratch.seen, o.shown, facts.clock)
	crashed := s.crashed(node, s.Time)
	for _, m := range o.sent {
		if !crashed || m.To == node {
			s.Flight = append(s.Flight, Transit{Message: m, Sent: s.Time})
			e.scratch.events = append(e.scratch.events, Event{Node: node, Tuples: m.Bag, Sent: m})
		}
	}
	return nil
}

// lifecycle tells a node that is up whether it has just started, or is about to go down.
func (e *Engine) lifecycle(s *State, node int) {
	if node == len(e.Nodes) {
		return
	}
	if s.Time == 1 || s.down(node, s.Time-1) {
		e.give(node, e.bagOf(fact(e.Program.Boot, datalog.String(e.Nodes[node]))))
	}
	if s.down(node, s.Time+1) {
		e.give(node, e.bagOf(fact(e.Program.Failing(), datalog.String(e.Nodes[node]))))
	}
}

// stayDown keeps the stable tuples of a node, and the first offset of its clock.
func (r round) stayDown(node int) {
	e, s, p := r.engine, r.state, r.engine.Program
	var kept []Entry
	for _, entry := range s.Stored[node].Entries {
		if slices.Contains(p.Stable, entry.Relation) || p.HoldsWhileDown(entry.Relation) {
			kept = append(kept, entry)
		}
	}
	for _, b := range e.scratch.inboxes[node][1:] { // the first has the facts
		if len(b.Entries) == 1 && p.HoldsWhileDown(b.Entries[0].Relation) {
			kept = append(kept, b.Entries[0])
		}
	}
	s.Stored[node] = e.intern(kept)
	s.Changed = true
	e.scratch.seen = append(e.scratch.seen, s.Stored[node])
}

// stayHalted shows the observer the last state of a node, which neither receives nor changes anything.
func (r round) stayHalted(node int, facts given) {
	e := r.engine
	r.adversary = &Script{}
	o, _ := r.step(node, []*Bag{facts.own, r.state.Stored[node]}) // only a real step reports an error
	e.scratch.seen = append(e.scratch.seen, o.shown, facts.clock)
}

// interrupt applies a crash, an outage or a pause, if it is admissible.
func (r round) interrupt(f failure.Fault) {
	e, s := r.engine, r.state
	node := slices.Index(e.Nodes, f.Node)
	switch {
	case f.Until > s.EFF || !e.hasRoom(s):
		return
	case f.Kind == failure.Pause:
		possible := e.Spec.Pausable.Has(f.Node) && (!f.Unsent || e.Spec.PausesHoldMessages())
		if !possible || s.Pauses >= e.Spec.Pauses || f.Until <= f.Time {
			return
		}
		s.Pauses++
		e.give(node, e.bagOf(e.Program.PauseInput(f)))
	default:
		failures := append(slices.Clip(s.Failures), Failure{node, f.Time, f.Until})
		faults, tuples := e.describe(failures)
		if failure.Scenario(faults).Admissible(e.Spec, e.Nodes) != nil {
			return
		}
		s.Failures = failures
		s.crashes = e.bagOf(tuples...)
	}
	s.Events++
	s.record(f)
}

// describe returns some failures as faults, and as the watched tuples of crash and outage.
func (e *Engine) describe(failures []Failure) (faults []failure.Fault, tuples []datalog.Fact) {
	for _, f := range failures {
		fault, relation := failure.CrashAt(e.Nodes[f.Node], f.From), e.Program.Crash
		args := []datalog.Value{datalog.String(fault.Node), datalog.Int(int64(f.From))}
		if f.Until > 0 {
			fault, relation = failure.OutageOf(fault.Node, f.From, f.Until), e.Program.Outage
			args = append(args, datalog.Int(int64(f.Until)))
		}
		faults = append(faults, fault)
		if !slices.Contains(e.shown, relation) {
			continue
		}
		for _, observer := range e.Nodes {
			tuples = append(tuples, fact(relation, append([]datalog.Value{datalog.String(observer)}, args...)...))
		}
	}
	return faults, tuples
}
