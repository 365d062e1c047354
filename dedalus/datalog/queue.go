package datalog

import (
	"maps"
	"slices"

	"molly/failure"
)

// Queue declares message relations of which a node handles one message per round.
// [Program.WithFaults] rewrites it to plain rules.
type Queue struct {
	Relations []RelID
	Positions []Position // of the relations' names in the declaration
}

// Dequeues reports whether a rule takes a message from a queue.
func (p *Program) Dequeues(r *Rule) bool {
	return r.Timing == Deductive && p.Relations[r.Head.Relation].For == "" && slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Positive && p.Relations[l.Atom.Relation].Purpose == WaitingHelper
	})
}

// Queued is a relation of a queue, with its helpers. Choice is NoRelation if the default order covers
// all of the relation's messages.
type Queued struct{ Relation, Deferred, Choice RelID }

// QueueOf returns the queue that contains a relation, or nil.
func (p *Program) QueueOf(r RelID) (queue []Queued) {
	waiting := p.findHelper(r, WaitingHelper)
	if waiting == NoRelation || p.Relations[waiting].Queue == 0 { // a part waits without a queue of its own
		return nil
	}
	for _, h := range p.Relations {
		if h.Purpose == WaitingHelper && h.Queue == p.Relations[waiting].Queue {
			served, _ := p.Lookup(h.For)
			choice := slices.IndexFunc(p.Relations, func(c Relation) bool { return c.For == h.For && c.Queue > 0 && c.Choice != nil })
			queue = append(queue, Queued{served, p.findHelper(served, DeferredHelper), RelID(choice)})
		}
	}
	return queue
}

// Payload returns a tuple of a relation without its envelope, if it still has one.
func (p *Program) Payload(r RelID, args []Value) []Value {
	h := &p.Relations[r]
	return slices.Clip(args[:min(len(args), h.Arity()-h.Envelope)])
}

// queueMode is the part of a failure model that the rules of a queue depend on.
type queueMode struct {
	fifo       bool // a node handles the messages of a link in the order in which they were sent
	duplicates bool // the links are FIFO, but duplicates ignore their order
	stamped    bool // envelopes have the send time instead of 0
	copies     bool // no sending merges with another; see queue_copies.go
	ranked     bool // envelopes have freshStamp instead of the send time
}

func (p *Program) queueMode(spec failure.Spec) queueMode {
	if p.Queues == nil {
		return queueMode{}
	}
	// If two copies of a header arrive together, only their send times tell their parts apart.
	together := spec.Delay > 0 || spec.Twice || spec.Pauses > 0
	headers := slices.ContainsFunc(p.Parts, func(d Part) bool { return p.isQueued(d.Header) })
	copies := p.KeepsCopies(spec)
	return queueMode{
		fifo: spec.FIFO, duplicates: spec.FIFO && spec.Twice, copies: copies, ranked: copies && spec.EOT == 0,
		stamped: copies || spec.FIFO || (headers && together && !spec.Async),
	}
}

func (p *Program) isQueued(r RelID) bool {
	return slices.ContainsFunc(p.Queues, func(q Queue) bool { return slices.Contains(q.Relations, r) })
}

// WithQueue returns a program in which some messages share one queue, also with those that share a queue with any of them.
// p must not have the rules of a failure model yet.
func (p *Program) WithQueue(messages []RelID) *Program {
	w := p.withSameInputs()
	w.Queues, w.choicesAdded, w.choicesFor = nil, false, choicesFor{}
	var merged Queue
	for _, q := range p.Queues {
		if slices.ContainsFunc(q.Relations, func(r RelID) bool { return slices.Contains(messages, r) }) {
			merged = Queue{slices.Concat(merged.Relations, q.Relations), slices.Concat(merged.Positions, q.Positions)}
		} else {
			w.Queues = append(w.Queues, q)
		}
	}
	for _, r := range messages {
		if !p.isQueued(r) {
			merged = Queue{append(merged.Relations, r), append(merged.Positions, p.Defined(r))}
		}
	}
	w.Queues = append(w.Queues, merged)
	w.queues(p.rewritten.queues.queueMode)
	return w.finish()
}

// rewrittenQueues records the work of [rewriter.queues].
type rewrittenQueues struct {
	queueMode
	fair    bool // the program has a progress property
	helpers map[queueHelper]RelID
}

// queueHelper identifies a helper by the relation that it serves and the suffix of its name.
type queueHelper struct {
	of     RelID
	suffix string
}

func (p *Program) queuesMissing(spec failure.Spec) bool {
	done := &p.rewritten.queues
	return p.Queues != nil && (done.helpers == nil || done.queueMode != p.queueMode(spec))
}

// queueing is the rewriting of one queue.
type queueing struct {
	w *rewriter
	*rewrittenQueues
	number   int // from 1
	inboxes  []*inbox
	position Position // of the rules that add creates
	ordering bool     // the rules that all FIFO relations share have been added
}

// inbox holds the terms and helpers for one relation of a queue. A message is a tuple followed by its
// envelope: the sender, and the send time or 0.
type inbox struct {
	relation                            RelID
	position                            Position
	tuple                               []Term
	gathered                            bool // the receiver aggregates the tuples, so it counts as their sender
	arrived, backlog, waiting, deferred RelID
}

// The variables that the rules of queues share. The columns of tuples are numbered from 0.
var (
	receiver  = variableTerm(0)
	sender    = Term{Kind: Variable, Var: -1}
	stamp     = Term{Kind: Variable, Var: -2}
	older     = Term{Kind: Variable, Var: -3}
	barrier   = Term{Kind: Variable, Var: -4}
	unstamped = integerTerm(0)
)

func enveloped(tuple []Term, time Term) []Term { return append(slices.Clip(tuple), sender, time) }

func (b *inbox) message() []Term { return enveloped(b.tuple, stamp) }

// queues rewrites the queues, and replaces the rules of an earlier call. For a message M of a
// relation p, with the tuple X:
//
//	p.arrived(M)@async :- the body of each @async rule for p;
//	p.waiting(M) :- p.arrived(M) or p.backlog(M);
//	p.deferred(M) :- p.waiting(M), notin p.taken(M);
//	p.backlog(M)@next :- p.waiting(M), p.deferred(M);
//	p(X) :- p.waiting(M), notin p.deferred(M);
//
// Invariant: in each round, a node that has waiting messages takes exactly one of them, and the others
// form the next backlog. The last rule reads p.deferred instead of p.taken, so that the lineage of p(X)
// is the path of its message, without the rules that chose it.
//
// The files queue_*.go define p.taken, the order of FIFO links, fairness and parts.
func (w *rewriter) queues(mode queueMode) {
	done := &w.rewritten.queues
	if done.helpers == nil {
		done.helpers, done.fair = map[queueHelper]RelID{}, w.HasInvariant() || w.JudgesPersistence()
	}
	done.helpers, done.queueMode = maps.Clone(done.helpers), mode
	for i, declared := range w.Queues {
		q := &queueing{w: w, rewrittenQueues: done, number: i + 1}
		for j, r := range declared.Relations {
			q.open(r, declared.Positions[j])
		}
		for _, b := range q.inboxes {
			q.at(b)
			q.wait(b)
			q.take(b)
			q.waitWithHeader(b)
		}
	}
}

// at attributes the following rules to the declaration of a relation.
func (q *queueing) at(b *inbox) {
	q.w.source, q.position = "queue "+q.w.Relations[b.relation].Name+";", b.position
}

func (q *queueing) add(timing Timing, head Literal, body ...Literal) *Rule {
	q.w.add(timing, head, body...)
	r := &q.w.Rules[len(q.w.Rules)-1]
	r.Pos, r.Head.Pos = q.position, q.position
	for i := range r.Vars {
		r.Vars[i] = "X" + Int(int64(i+1)).String()
	}
	return r
}

// named returns a helper of a relation, which it adds on first use. The helper has the relation's
// columns, and then those of an envelope.
func (q *queueing) named(of RelID, suffix string, purpose Purpose, envelope ...Type) RelID {
	id := q.declare(of, suffix, purpose, slices.Concat(q.w.Relations[of].Types, envelope))
	q.w.Relations[id].Envelope = len(envelope)
	return id
}

func (q *queueing) declare(of RelID, suffix string, purpose Purpose, types []Type) RelID {
	key, name := queueHelper{of, suffix}, q.w.Relations[of].Name
	if _, known := q.helpers[key]; !known {
		q.helpers[key] = q.w.relation(Relation{Name: name + "." + suffix, Types: types, For: name, Purpose: purpose})
	}
	return q.helpers[key]
}

// marking returns a helper that holds some of the messages of a relation.
func (q *queueing) marking(b *inbox, purpose Purpose) RelID {
	return q.named(b.relation, string(purpose), purpose, Text, Integer)
}

// shared returns a helper of the whole queue, applied to the receiver and other shared variables.
func (q *queueing) shared(suffix string, more ...Term) Literal {
	first := q.inboxes[0].relation
	types := q.w.Relations[first].Types[:1:1]
	for _, t := range more {
		if t == sender {
			types = append(types, Text)
		} else {
			types = append(types, Integer)
		}
	}
	return holds(q.declare(first, suffix, TurnHelper, types), append([]Term{receiver}, more...)...)
}

func (q *queueing) open(r RelID, position Position) {
	b := &inbox{relation: r, position: position, tuple: q.w.tuple(r)}
	q.at(b)
	// The rules of another mode go, but its helpers stay, because relations must keep their numbers.
	q.w.Rules = slices.DeleteFunc(q.w.Rules, func(r Rule) bool { return r.Source == q.w.source })
	b.arrived, b.gathered = q.divert(r)
	b.backlog = q.marking(b, BacklogHelper)
	b.waiting = q.marking(b, WaitingHelper)
	b.deferred = q.marking(b, DeferredHelper)
	q.w.Relations[b.waiting].Queue = q.number
	q.inboxes = append(q.inboxes, b)
}

// divert sends the messages of a relation, with their envelopes, to a helper. It also reports whether
// the receiver aggregates them.
func (q *queueing) divert(r RelID) (arrived RelID, gathered bool) {
	arrived = q.named(r, "arrived", ArrivedHelper, Text, Integer)
	delivers := func(rule Rule) bool {
		// The only deductive rules of a queued relation take the largest or smallest arriving tuple.
		own := rule.Timing == Asynchronous || (rule.Timing == Deductive && q.w.isQueued(r))
		return rule.Head.Relation == arrived || (rule.Head.Relation == r && own)
	}
	gathered = slices.ContainsFunc(q.w.Rules, func(rule Rule) bool { return delivers(rule) && rule.Aggregates() })
	for i := range q.w.Rules {
		if !delivers(q.w.Rules[i]) {
			continue
		}
		rule := q.w.edit(i)
		from, time := *rule.Location, unstamped
		if gathered {
			from = rule.Head.Args[0].Term
		} else if q.ranked {
			time = integerTerm(freshStamp)
		} else if q.stamped {
			time = rule.newVariable("_Sent")
			q.w.builtin(&q.w.Now, "now", r, Text, Integer)
			rule.Body = append(rule.Body, holds(q.w.Now, from, time))
		}
		columns := q.w.Relations[r].Arity() // an earlier call may have added an envelope
		rule.Head.Relation = arrived
		rule.Head.Args = append(rule.Head.Args[:columns:columns], HeadTerm{Term: from}, HeadTerm{Term: time})
	}
	return arrived, gathered
}

// newVariable adds a variable to a rule that comes from [rewriter.edit].
func (r *Rule) newVariable(name string) Term {
	for slices.Contains(r.Vars, name) {
		name += "_"
	}
	r.Vars = append(r.Vars, name)
	return variableTerm(len(r.Vars) - 1)
}

// wait adds the rules that keep a message until it is taken.
func (q *queueing) wait(b *inbox) {
	m := b.message()
	waits, deferred := holds(b.waiting, m...), holds(b.deferred, m...)
	q.add(Deductive, holds(b.relation, b.tuple...), waits, not(deferred))
	q.add(Deductive, waits, holds(b.backlog, m...))
	q.enter(b, b.tuple, holds(b.arrived, m...), func(time Term) Literal {
		return holds(b.waiting, enveloped(b.tuple, time)...)
	})
	q.add(Deductive, deferred, waits, not(holds(q.marking(b, TakenHelper), m...)))
	q.add(Inductive, holds(b.backlog, m...), waits, deferred)
	if q.inOrder(b) {
		q.orderLinks(b)
	}
}

// enter adds the rules by which an arriving header or part begins to wait. Unless the queue keeps
// copies, a message that has no place in the order of its link loses its send time. It then merges with
// a waiting copy, so retransmissions cannot make the queue grow without bound.
func (q *queueing) enter(b *inbox, header []Term, arrives Literal, waits func(time Term) Literal) {
	if premises, possible := q.unordered(b); possible {
		q.add(Deductive, waits(unstamped), append([]Literal{arrives}, premises...)...)
	}
	if q.keepsCopies(b) {
		q.add(Deductive, waits(stamp), arrives)
	} else if q.inOrder(b) {
		merged := holds(q.marking(b, MergedHelper), enveloped(header, stamp)...)
		q.add(Deductive, waits(stamp), append(q.original(arrives), not(merged))...)
	}
}
