package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// arrival identifies the deliveries of a tuple from one sender at one time.
type arrival struct {
	from string
	tupleAt
}

// indexScenario creates the steps for the inputs and for the faults of nodes.
func (t *teller) indexScenario() {
	for _, f := range t.run.Scenario {
		if f.Kind.OfLink() || f.Kind.OfMessage() {
			continue
		}
		s := &Step{Kind: Fault, Node: f.Location(), Time: f.Time, Faults: []failure.Fault{f}, essential: true}
		s.Tuple.Relation = datalog.NoRelation
		t.events[f] = s
		in, ok := t.program.InputOf(f)
		if !ok || !f.Kind.OfInput() {
			continue
		}
		supplied := datalog.Fact{Relation: in.Relation, Args: in.Args, Time: f.Time}
		t.inputs[keyOf(supplied)] = s
		if tuple, ok := t.source(supplied); ok {
			s.Tuple, s.Node = tuple, t.nodeOf(supplied)
			if t.program.Relations[in.Relation].Queue > 0 {
				s.Node = t.nodeOf(tuple)
			}
		}
		if f.Kind == failure.Input {
			s.Kind = Input
			t.steps[stepKey{Input, keyOf(s.Tuple)}] = s
		}
	}
}

// indexMessages creates a step for each delivery between nodes.
func (t *teller) indexMessages() {
	for _, m := range t.run.Messages() {
		tuple, ok := t.source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		from, to := m.From.Text(), m.To.Text()
		if !ok || t.nodes[from] == 0 || t.nodes[to] == 0 || from != to && t.crashedBefore(from, m.Sent) {
			continue
		}
		var original *Step
		for _, d := range t.run.Deliveries(m) {
			s := &Step{
				Kind: Message, Node: from, To: to, Time: m.Sent, Tuple: at(tuple, d.Time),
				Delivery: d, Arrives: d.Time, Faults: d.Faults(), original: original,
			}
			for d.Arrived() && t.isPaused(to, s.Arrives) {
				s.Arrives++
			}
			s.basis = func() *reads { return t.sending(s, m) }
			t.absorbChoice(s)
			key := arrival{from, keyOf(s.Tuple)}
			t.arrivals[key] = append(t.arrivals[key], s)
			t.messages = append(t.messages, s)
			if original == nil {
				original = s
			}
		}
	}
}

// ahead returns the delayed message behind which another one waits on a FIFO link, or nil. Both have
// the fault, but the scenario names only the first.
func (t *teller) ahead(m *Step) (first *Step) {
	delay := m.Delivery.By
	if delay == (failure.Fault{}) || delay.Kind != failure.Late && delay.Kind != failure.Hold || delay.Time >= m.Time {
		return nil
	}
	for _, other := range t.messages {
		named := other.Time == delay.Time && other.Delivery.By == delay
		if named && (first == nil || other.selected && !first.selected) {
			first = other
		}
	}
	return first
}

// absorbChoice lets a message stand for the input that makes its sender send it.
func (t *teller) absorbChoice(m *Step) {
	for _, f := range t.run.Scenario {
		in := t.events[f]
		if in == nil || in.Kind != Input || in.Node != m.Node || in.Time != m.Time || !covers(in.Tuple, m.Tuple) {
			continue
		}
		supplied, _ := t.program.InputOf(f)
		if choice := t.program.Relations[supplied.Relation].Choice; choice != nil && choice.Sent {
			m.Faults = append(m.Faults, f)
			t.events[f], in.Hidden = m, true
		}
	}
}

// sending returns what the sender of a message reads. A lost message has no firing in the run, so
// the binding is searched for.
func (t *teller) sending(s *Step, m eval.Message) *reads {
	r := &reads{}
	rule := t.program.Rule(m.Rule)
	start, _ := t.forHead(rule, datalog.Fact{Args: m.Tuple(), Time: m.Sent + 1}, true)
	bind([]datalog.Term{*rule.Location}, []datalog.Value{m.From}, start.vars)
	for _, b := range t.attempts(start, 0) {
		if slices.Equal(b.head().Args, m.Tuple()) {
			t.readBinding(r, b)
			t.noteFiring(r, b.head(), []binding{b})
			break
		}
	}
	for _, f := range s.Delivery.Faults() {
		if f.Kind.OfNode() {
			r.add(Cause{Step: t.events[f]})
		}
	}
	return r
}

// preparing returns the step in which a node derives a message that a pause keeps from leaving.
func (t *teller) preparing(held datalog.Fact, b binding, basis *reads) *reads {
	tuple, _ := t.source(at(held, b.time))
	s, _ := t.step(Prepare, tuple)
	s.Node, s.To, s.essential = t.location(b), t.nodeOf(tuple), true
	s.basis = func() *reads { return basis }
	return &reads{causes: []Cause{{Step: s}}}
}

// delivery returns the message of an @async binding that arrives at a time, or nil.
func (t *teller) delivery(b binding, time int) *Step {
	tuple, _ := t.source(at(b.head(), time))
	var found *Step
	for _, m := range t.arrivals[arrival{t.location(b), keyOf(tuple)}] {
		if m.Delivery.Arrived() && (found == nil || m.Time == b.time) {
			found = m
		}
	}
	return found
}

// sentAt returns the first delivery of a tuple that a node sends at the tuple's time, or nil.
func (t *teller) sentAt(from string, tuple datalog.Fact) *Step {
	i := slices.IndexFunc(t.messages, func(m *Step) bool {
		return m.Node == from && m.Time == tuple.Time && covers(tuple, m.Tuple)
	})
	if i < 0 {
		return nil
	}
	return t.messages[i]
}

// lastDelivered returns the last message that matches the tuple of a wait and that its node has sent, if
// that message has arrived.
func (t *teller) lastDelivered(wait *Step) *Step {
	var last *Step
	for _, m := range t.messages {
		if wait.Lasting && m.Node == wait.Node && covers(wait.Tuple, m.Tuple) && (last == nil || m.Time > last.Time) {
			last = m
		}
	}
	if last == nil || last.Lost() || last.Arrives > t.story.Violated.Time {
		return nil
	}
	return last
}

// handling returns what a node reads when it takes a message from a queue: the message itself, or a
// step that shows that the message has waited or is out of order.
func (t *teller) handling(tuple datalog.Fact, waiting *reads) *reads {
	i := slices.IndexFunc(waiting.causes, func(c Cause) bool { return c.Kind == Message })
	chosen := t.steps[stepKey{Input, keyOf(tuple)}]
	if chosen != nil && chosen.Hidden { // the sender's choice of an equal message
		chosen = nil
	}
	if i < 0 {
		return waiting
	}
	passed := t.leftBehind(waiting.causes[i].Step, tuple)
	if chosen == nil && passed == nil && (waiting.causes[i].Arrives == tuple.Time || t.isPart(tuple.Relation)) {
		return waiting
	}
	s, _ := t.step(Handle, tuple)
	s.Trigger, s.Before = waiting.causes[i].Step, t.deferred(tuple)
	s.overtakes = passed != nil
	s.basis = func() *reads {
		r := &reads{causes: []Cause{{Step: s.Trigger}}}
		if passed != nil {
			r.causes = append(r.causes, Cause{Step: passed, Absence: true})
		}
		return r
	}
	if chosen != nil {
		s.Faults, s.essential = chosen.Faults, true
		t.events[chosen.Faults[0]] = s
	}
	return &reads{causes: []Cause{{Step: s}}}
}

// leftBehind returns an earlier message of the same sender that a handled one overtakes, or nil. The
// default order can cause that, so no input shows it.
func (t *teller) leftBehind(message *Step, handled datalog.Fact) *Step {
	for _, waiting := range t.deferred(handled) {
		for _, m := range slices.Backward(t.messages) {
			if m.Node == message.Node && !m.Lost() && m.Arrives <= handled.Time && covers(waiting, m.Tuple) {
				if m.Time < message.Time {
					return m
				}
				break
			}
		}
	}
	return nil
}

// deferred lists the messages that keep waiting while a node handles one.
func (t *teller) deferred(handled datalog.Fact) (list []datalog.Fact) {
	for _, q := range t.program.QueueOf(handled.Relation) {
		for _, f := range t.run.At(q.Deferred, handled.Time) {
			if tuple, _ := t.source(t.run.Fact(f)); tuple.Args[0] == handled.Args[0] {
				list = append(list, tuple)
			}
		}
	}
	return list
}

func (s *schema) isPart(r datalog.RelID) bool {
	return slices.ContainsFunc(s.program.Parts, func(p datalog.Part) bool { return s.served[p.Relation] == r })
}

// receipt returns a step of the conflict in which a node handles a message.
func (t *teller) receipt(f eval.FactID) *Step {
	s := t.triggerOf(f)
	if message := s; s.Kind == Message {
		s, _ = t.step(Handle, t.run.Fact(f))
		s.Trigger = message
		s.basis = func() *reads { return &reads{causes: []Cause{{Step: message}}} }
	}
	s.Conflict, s.essential = true, true
	return s
}

// triggerOf returns the message, handling or input that delivers a fact in the fact's round, or nil.
func (t *teller) triggerOf(f eval.FactID) *Step {
	for _, c := range t.expand(f).causes {
		current := c.Kind == Handle || c.Kind == Message && c.Arrives == t.run.Time(f) ||
			c.Kind == Input && c.Time == t.run.Time(f)
		if current && covers(c.Tuple, t.run.Fact(f)) { // not a contribution to an aggregate
			return c.Step
		}
	}
	return nil
}

func (t *teller) samePayload(a, b *Step) bool {
	return a.Tuple.Relation == b.Tuple.Relation && slices.Equal(a.Tuple.Args[1:], b.Tuple.Args[1:])
}
