package datalog

import (
	"slices"

	"molly/failure"
)

// WithPool rewrites an asynchronous network to plain rules, for the evaluators and exports that know
// only the faults of links. Relations, rules and inputs keep their numbers. The program must come from
// [Program.WithFaults]; it is returned unchanged if the network is not asynchronous. For a sender S:
//
//	p.sent(S, X) :- the body of each @async rule for p;
//	p(X)@async :- p.sent(S, X), notin p.lose(S, X);
//	p.pool(S, X)@next :- p.sent(S, X), notin crashed(S);
//	p(X) :- member(N, N), p.pool(S, X), p.arrive(S, X);
//
// The pool is a ghost, so it keeps its messages while either end is down. If spec.EOT is 0, the
// caller must supply [Program.Crashed]. A reliable network has another pool: see reliable.go.
func (p *Program) WithPool(spec failure.Spec) *Program {
	if !spec.Async || p.rewritten.pool {
		return p
	}
	q := *p
	q.Relations, q.Rules = slices.Clone(p.Relations), slices.Clone(p.Rules)
	q.rewritten.pool, q.rewritten.crashed, q.rewritten.busyLinks = true, NoRelation, NoRelation
	w := &rewriter{Program: &q, source: "a message can be lost, and can arrive again in any later round"}
	if spec.Reliable {
		w.source = "a message can be delayed, and arrives once"
	}
	pools := map[RelID]RelID{} // by the relation of the faults
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing == Asynchronous && p.PartOf(r.Head.Relation) == nil {
			w.sendThroughPool(i, pools, spec)
		}
	}
	for i := range p.Parts {
		w.sendWithHeader(&p.Parts[i])
	}
	return w.finish()
}

// Pooled reports whether the program comes from [Program.WithPool].
func (p *Program) Pooled() bool { return p.rewritten.pool }

// Crashed returns the relation of the nodes that have crashed permanently, or NoRelation.
func (p *Program) Crashed() RelID {
	if !p.rewritten.pool {
		return NoRelation
	}
	return p.rewritten.crashed
}

func (w *rewriter) sendThroughPool(i int, sentBy map[RelID]RelID, spec failure.Spec) {
	r := *w.edit(i)
	lose, arrive := w.messageHelper(&r, LoseHelper), w.messageHelper(&r, ArriveHelper)
	x, head := w.tuple(lose), r.Head.Relation
	sent, known := sentBy[lose]
	if !known || r.Aggregates() {
		sent = w.messageRelation(lose, SentHelper)
		if r.Aggregates() {
			head = w.aggregateAtReceiver(&r, lose)
		} else {
			sentBy[lose] = sent
		}
		w.add(Asynchronous, holds(head, x[1:]...), holds(sent, x...), not(holds(lose, w.faultTuple(lose)...)))
		w.addPool(head, sent, lose, arrive, spec)
	}
	w.Rules[i] = w.recordSending(r, sent)
}

// recordSending returns a rule that derives the sender and the message of an @async rule.
func (w *rewriter) recordSending(r Rule, sent RelID) Rule {
	r.Source = w.SourceRule(&r)
	columns := append([]Term{*r.Location}, r.Head.terms()...)
	r.Timing, r.Head = Deductive, headOf(sent, columns[:w.Relations[sent].Arity()], r.Head.Pos) // sent may omit the envelope
	return r
}

// sendWithHeader lets the faults of a header H decide when its part X arrives. The history has the
// parts of a header in the pool, because a run aborts if they change:
//
//	p(X)@async :- p.enclosed(S, H, X), notin h.lose(S, H);
//	p(X) :- member(N, N), h.pool(S, H), h.arrive(S, H), p.history(S, H, X);
func (w *rewriter) sendWithHeader(d *Part) {
	if w.hasStamp(w.findHelper(d.Header, LoseHelper)) {
		w.sendWithStampedHeader(d)
		return
	}
	head := d.Relation // or its inbox
	for i, r := range w.Rules {
		if r.Timing == Asynchronous && w.PartOf(r.Head.Relation) == d {
			head, w.Rules[i] = r.Head.Relation, w.recordSending(r, w.findHelper(d.Relation, LeavingHelper))
		}
	}
	e := w.enclosure(d)
	header := func(purpose Purpose) Literal { return holds(w.findHelper(d.Header, purpose), e.withHeader()...) }
	part := func(purpose Purpose) Literal { return holds(w.findHelper(d.Relation, purpose), e.all()...) }
	arrives := holds(head, e.part...)
	if w.Relations[head].Envelope > 0 {
		arrives = holds(head, slices.Concat(e.part, e.sender, []Term{unstamped})...)
	}
	w.add(Asynchronous, arrives, part(EnclosedHelper), not(header(LoseHelper)))
	w.add(Deductive, arrives, holds(w.Member, e.part[0], e.part[0]), header(PoolHelper), header(ArriveHelper), part(HistoryHelper))
}

// sendWithStampedHeader is sendWithHeader for a queue that keeps copies. A part must arrive with the
// envelope E of its header, so a punctual one is sent by its own rule:
//
//	p.held(S, X) :- p.enclosed(S, H, X), h.lose(S, H);
//	p(X, E)@async :- body, notin p.held(S, X);
//	p(X, E) :- member(N, N), h.pool(S, H, E), p.history(S, H, X);
func (w *rewriter) sendWithStampedHeader(d *Part) {
	e, head := w.enclosure(d), d.Relation
	held := w.messageRelation(w.findHelper(d.Relation, LeavingHelper), PossibleHelper)
	for i, r := range w.Rules {
		if r.Timing == Asynchronous && w.PartOf(r.Head.Relation) == d {
			head = r.Head.Relation
			edited := w.edit(i)
			edited.Body = append(edited.Body, not(holds(held, append([]Term{*r.Location}, r.Head.terms()[:len(e.part)]...)...)))
		}
	}
	header := func(purpose Purpose, time Term) Literal {
		return holds(w.findHelper(d.Header, purpose), append(e.withHeader(), e.sender[0], time)...)
	}
	part := func(purpose Purpose) Literal { return holds(w.findHelper(d.Relation, purpose), e.all()...) }
	time := variableTerm(len(e.all()))
	arrives := holds(head, append(slices.Clip(e.part), e.sender[0], time)...)
	w.add(Deductive, holds(held, e.withPart()...), part(EnclosedHelper), header(LoseHelper, unstamped))
	w.add(Deductive, arrives, holds(w.Member, e.part[0], e.part[0]), header(PoolHelper, time), part(HistoryHelper))
}

func (w *rewriter) messageRelation(like RelID, purpose Purpose) RelID {
	served, _ := w.Lookup(w.SourceName(like))
	return w.helper(served, purpose, w.Relations[like].Types...)
}

// aggregateAtReceiver computes a rule's aggregate from a new relation of messages, and returns that.
func (w *rewriter) aggregateAtReceiver(r *Rule, lose RelID) RelID {
	bindings := w.helper(r.Head.Relation, BindingHelper, w.Relations[lose].Types[1:]...)
	x := w.tuple(bindings)
	total := w.rule(Deductive, holds(r.Head.Relation, x...), holds(bindings, x...))
	for i, column := range r.Head.Args {
		total.Head.Args[i].Aggregate = column.Aggregate
	}
	w.Rules = append(w.Rules, total)
	return bindings
}

func (w *rewriter) addPool(head, sent, lose, arrive RelID, spec failure.Spec) {
	x, pool := w.tuple(sent), w.messageRelation(sent, PoolHelper)
	w.Relations[pool].Ghost = true
	enters := []Literal{holds(sent, x...), compare(x[0], NotEqual, x[1])}
	if spec.Crashes > 0 {
		enters = append(enters, not(holds(w.crashedNodes(lose, spec.EOT == 0), x[0])))
	}
	switch {
	case !spec.Reliable:
		w.add(Inductive, holds(pool, x...), enters...)
		w.add(Inductive, holds(pool, x...), holds(pool, x...))
	case spec.EOT == 0 && w.ListsCopies(lose, spec):
		w.listCopies(pool, lose, arrive, enters)
	case spec.EOT == 0:
		w.countCopies(pool, arrive, append(enters, holds(lose, x...)))
	default:
		w.countDown(pool, lose, arrive, enters, spec.FIFO)
	}
	w.builtin(&w.Member, "member", head, Text, Text)
	w.add(Deductive, holds(head, x[1:]...), holds(w.Member, x[1], x[1]), holds(pool, x...), holds(arrive, x...))
	if !spec.Reliable || (spec.EOT == 0 && !w.ListsCopies(lose, spec)) {
		w.offer(lose, sent, failure.Lose)
		w.offer(arrive, pool, failure.Arrive)
	}
}

// offer makes the tuples of a relation options of a fault.
func (w *rewriter) offer(fault, tuples RelID, kind failure.Kind) {
	if w.Relations[fault].Choice == nil {
		w.Relations[fault].Choice = &ChoicePoint{
			Options: w.Relations[tuples].Name, Optional: true, Repeats: failure.Unlimited, WhileDown: true, Fault: kind,
		}
		return
	}
	// Several pools share the fault, so its options are their union.
	x := w.tuple(tuples)
	first, _ := w.Lookup(w.Relations[fault].Choice.Options)
	union := w.messageRelation(tuples, PossibleHelper)
	w.add(Deductive, holds(union, x...), holds(first, x...))
	w.add(Deductive, holds(union, x...), holds(tuples, x...))
	w.Relations[fault].Choice.Options = w.Relations[union].Name
}

// crashedNodes returns the relation crashed(N) :- now(N, T), crash(N, N, C), C <= T.
func (w *rewriter) crashedNodes(reader RelID, unbounded bool) RelID {
	done := &w.rewritten
	if done.crashed != NoRelation {
		return done.crashed
	}
	done.crashed = w.helper(reader, CrashedHelper, Text)
	if !unbounded {
		w.builtin(&w.Now, "now", reader, Text, Integer)
		w.builtin(&w.Crash, "crash", reader, Text, Text, Integer)
		node, now, time := variableTerm(0), variableTerm(1), variableTerm(2)
		w.add(Deductive, holds(done.crashed, node), holds(w.Now, node, now), holds(w.Crash, node, node, time), compare(time, LessEqual, now))
	}
	return done.crashed
}
