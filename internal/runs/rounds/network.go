package rounds

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
)

// Message has the tuples that share a fate: a header with its parts on an asynchronous network, and
// otherwise all that a node sends to another in a round.
type Message struct {
	From, To int
	Name     string // as in the faults of an asynchronous network; otherwise empty
	Bag      *Bag
}

// Transit is a message on its way.
type Transit struct {
	*Message
	Sent int
	due  int  // the time of arrival, or 0 while it is open
	held bool // a reliable network delays it by a fault of its own
}

func (t Transit) holdUntil(arrival int) failure.Fault {
	return failure.HoldMessage(t.Name, t.Sent, arrival-t.Sent-1)
}

// Fate has the faults of a link in one round.
type Fate struct {
	Lost  bool
	Delay int
	Copy  int // the rounds from the original to a duplicate, or 0
}

// link is the state of a link during one delivery.
type link struct {
	fate    Fate
	decided bool
	blocked int // the earliest time at which a message was sent that is still held, or 0
}

// outbox divides the tuples that a node sends into messages.
func (e *Engine) outbox(from int, sent *Bag) []*Message {
	if len(sent.Entries) == 0 || from == len(e.Nodes) {
		return nil
	}
	key := Mix(sent.hash, uint64(from))
	if list, known := e.memo.outboxes[key]; known {
		return list
	}
	var tuples []datalog.Fact
	for _, entry := range sent.Entries {
		for _, args := range e.Tuples(entry) {
			tuples = append(tuples, fact(entry.Relation, args...))
		}
	}
	var list []*Message
	contents := map[Message][]datalog.Fact{}
	for _, f := range tuples {
		m := Message{From: from, To: e.nodeOf(f.Args[0]), Name: e.carrier(from, f, tuples)}
		if contents[m] == nil && m.To < len(e.Nodes) {
			list = append(list, &m)
		}
		contents[m] = append(contents[m], f)
	}
	for _, m := range list {
		m.Bag = e.bagOf(contents[*m]...)
	}
	e.work += namingWork * int64(len(tuples))
	e.memo.bytes += recordBytes * len(list)
	e.memo.outboxes[key] = list
	return list
}

// carrier returns the name of the message that contains one of the sent tuples.
func (e *Engine) carrier(from int, f datalog.Fact, sent []datalog.Fact) string {
	if !e.Spec.Async {
		return ""
	}
	p := e.Program
	if part := p.PartOf(f.Relation); part != nil {
		encloses := func(h datalog.Fact) bool {
			return p.SourceName(h.Relation) == p.SourceName(part.Header) && part.Matches(h.Args, f.Args)
		}
		if i := slices.IndexFunc(sent, encloses); i >= 0 {
			f = sent[i]
		}
	}
	return p.MessageName(f.Relation, datalog.String(e.Nodes[from]), f.Args)
}

// deliver decides the fates that are open, and fills the inboxes.
func (r round) deliver() {
	e, s := r.engine, r.state
	e.work += messageWork * int64(len(s.Flight)+len(e.lossy)/32)
	clear(e.scratch.links)
	if e.Spec.FIFO && e.Spec.Delay > 0 { // even the delay of an idle link holds up later messages
		for i := range e.scratch.links {
			r.fate(i/len(e.Nodes), i%len(e.Nodes))
		}
	}
	e.scratch.flight = e.scratch.flight[:0]
	for _, t := range s.Flight {
		switch {
		case t.due > 0:
			r.schedule(t, t.due)
		case e.Spec.Reliable && r.holds(&t):
			r.schedule(t, 0)
		case t.Sent < s.Time-1: // it was held
			r.schedule(t, s.Time)
		case e.Spec.Async && !e.Spec.Reliable && r.loses(t):
		default:
			r.transmit(t)
		}
	}
	s.Flight = append(s.Flight[:0], e.scratch.flight...)
	if len(s.Pool) > 0 && s.Time < s.EFF {
		r.redeliver()
	}
}

// schedule delivers a message if it is due now, and otherwise keeps it in flight.
func (r round) schedule(t Transit, due int) {
	if due == r.state.Time {
		r.engine.receive(t.Message)
		return
	}
	t.due = due
	r.engine.scratch.flight = append(r.engine.scratch.flight, t)
}

// transmit applies the faults of its link to a message of the previous round.
func (r round) transmit(t Transit) {
	fate := r.fate(t.From, t.To)
	if fate.Lost {
		return
	}
	due := r.state.Time + fate.Delay
	if r.state.busy != nil {
		due = max(due, r.state.busy[t.From*len(r.engine.Nodes)+t.To])
	}
	r.schedule(t, due)
	if fate.Copy > 0 {
		r.schedule(t, due+fate.Copy)
	}
}

// fate asks the adversary about a link, at most once in a round.
func (r round) fate(from, to int) Fate {
	e, s := r.engine, r.state
	index, sent := from*len(e.Nodes)+to, s.Time-1
	l := &e.scratch.links[index]
	inTime := 1 <= sent && sent < s.EFF
	if l.decided || !e.lossy[index] || !inTime || s.down(from, sent) || s.crashed(from, sent) {
		return l.fate
	}
	l.decided = true
	wanted := r.adversary.Link(s, from, to)
	if wanted.Lost && !e.Spec.NoLoss && e.hasRoom(s) {
		l.fate.Lost = true
		s.record(failure.Omit(e.Nodes[from], e.Nodes[to], sent))
		return l.fate
	}
	if 0 < wanted.Delay && wanted.Delay <= e.Spec.Delay && e.hasRoom(s) {
		l.fate.Delay = wanted.Delay
		s.record(failure.LateBy(e.Nodes[from], e.Nodes[to], sent, wanted.Delay))
		if e.Spec.FIFO {
			busy := make([]int, len(e.lossy))
			copy(busy, s.busy)
			busy[index] = max(busy[index], s.Time+wanted.Delay)
			s.busy = busy
		}
	}
	if 0 < wanted.Copy && wanted.Copy <= e.Spec.CopyDelay() && e.hasRoom(s) {
		l.fate.Copy = wanted.Copy
		s.record(failure.TwiceBy(e.Nodes[from], e.Nodes[to], sent, wanted.Copy))
	}
	return l.fate
}

// holds reports whether a reliable asynchronous network delays a message for another round.
func (r round) holds(t *Transit) bool {
	e, s := r.engine, r.state
	l := &e.scratch.links[t.From*len(e.Nodes)+t.To]
	if e.Spec.FIFO && 0 < l.blocked && l.blocked < t.Sent {
		return true
	}
	possible := e.Lossy(t.From, t.To) && s.Time < s.EFF && (t.held || e.hasRoom(s))
	if !possible || !r.adversary.Withholds(s, *t) {
		if t.held {
			t.held = false
			s.record(t.holdUntil(s.Time))
		}
		return false
	}
	if !t.held {
		t.held = true
		s.Size++
	}
	l.blocked = t.Sent
	return true
}

// loses reports whether an unreliable asynchronous network keeps a new message from arriving on time.
func (r round) loses(t Transit) bool {
	e, s := r.engine, r.state
	if !e.Lossy(t.From, t.To) || t.Sent >= s.EFF {
		return false
	}
	lost := e.hasRoom(s) && r.adversary.Withholds(s, t)
	if lost {
		s.record(failure.LoseMessage(t.Name, t.Sent))
	}
	e.work += int64(len(s.Pool)) / 8
	arrives := !lost && !s.down(t.To, s.Time)
	if !slices.ContainsFunc(s.Pool, t.same) {
		s.Pool = append(s.Pool, t.Message)
		if !arrives {
			s.Missing = append(s.Missing, t.Message)
		}
	} else if arrives {
		s.found(t.Message)
	}
	return lost
}

func (m *Message) same(other *Message) bool {
	return m.From == other.From && m.To == other.To && m.Name == other.Name
}

// found removes a message from those that are missing.
func (s *State) found(m *Message) {
	if i := slices.IndexFunc(s.Missing, m.same); i >= 0 {
		s.Missing = slices.Concat(s.Missing[:i], s.Missing[i+1:])
	}
}

func (r round) redeliver() {
	e, s := r.engine, r.state
	for _, m := range r.adversary.Redeliver(s) {
		if e.hasRoom(s) {
			s.record(failure.ArriveAt(m.Name, s.Time))
			s.found(m)
			e.receive(m)
		}
	}
}
