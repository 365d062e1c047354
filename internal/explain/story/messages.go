package story

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/facts"
)

// arrival identifies the deliveries of a tuple from one sender at one time.
type arrival struct {
	from string
	facts.TupleAt
}

// indexScenario creates the steps for the inputs and for the faults of nodes.
func (x *Index) indexScenario() {
	for _, f := range x.Run.Scenario {
		if f.Kind.OfLink() || f.Kind.OfMessage() {
			continue
		}
		s := faultStep(f)
		s.essential = true
		x.events[f] = s
		in, ok := x.Program.InputOf(f)
		if !ok || !f.Kind.OfInput() {
			continue
		}
		supplied := datalog.Fact{Relation: in.Relation, Args: in.Args, Time: f.Time}
		x.inputs[facts.KeyOf(supplied)] = s
		if tuple, ok := x.Source(supplied); ok {
			s.Tuple, s.Node = tuple, x.NodeOf(supplied)
			if x.Program.Relations[in.Relation].Queue > 0 {
				s.Node = x.NodeOf(tuple)
			}
		}
		if f.Kind == failure.Input {
			s.Kind = Input
			s.detail = &InputDetail{}
			x.steps[stepKey{Input, facts.KeyOf(s.Tuple)}] = s
		}
	}
}

func faultStep(f failure.Fault) *Step {
	s := newStep(Fault, f.Location(), f.Time, datalog.Fact{Relation: datalog.NoRelation})
	s.Faults = []failure.Fault{f}
	return s
}

// fates lists what becomes of a message.
type fates func(eval.Message) []failure.Delivery

// arrivalsOnly is the [fates] of a trial, whose scenario does not show which messages it loses.
func arrivalsOnly(m eval.Message) (list []failure.Delivery) {
	for i, time := range m.Arrivals {
		list = append(list, failure.Delivery{Time: time, Copy: i > 0})
	}
	return list
}

// indexMessages creates a step for each delivery between nodes.
func (x *Index) indexMessages(deliveries fates) {
	for _, m := range x.Run.Messages() {
		tuple, ok := x.Source(datalog.Fact{Relation: m.Relation, Args: m.Args})
		from, to := m.From.Text(), m.To.Text()
		if !ok || x.Nodes[from] == 0 || x.Nodes[to] == 0 || (from != to && x.CrashedBefore(from, m.Sent)) {
			continue
		}
		var original *Step
		for _, d := range deliveries(m) {
			s := newStep(Message, from, m.Sent, facts.At(tuple, d.Time))
			s.To = to
			s.Faults = d.Faults()
			detail := EditDetail[MessageDetail](s)
			*detail = MessageDetail{Delivery: d, Arrives: d.Time, sent: m, original: original}
			for d.Arrived() && x.IsPaused(to, detail.Arrives) {
				detail.Arrives++
			}
			if s.Buffered() {
				_, detail.Unread = x.Run.Scenario.OutageAt(to, detail.Arrives)
			}
			s.basis = func() *reads { return x.sending(s, m) }
			x.absorbChoice(s)
			key := arrival{from, facts.KeyOf(s.Tuple)}
			x.arrivals[key] = append(x.arrivals[key], s)
			x.Messages = append(x.Messages, s)
			x.byRelation[tuple.Relation] = append(x.byRelation[tuple.Relation], s)
			x.indexSend(s)
			if original == nil {
				original = s
			}
		}
	}
}

// Ahead returns the delayed message behind which another one waits on a FIFO link, or nil. Both have
// the fault, but the scenario names only the first.
func (x *Index) Ahead(m *Step) (first *Step) {
	delay := m.Message().Delivery.By
	if delay == (failure.Fault{}) || (delay.Kind != failure.Late && delay.Kind != failure.Hold) ||
		delay.Time >= m.Time {
		return nil
	}
	for _, other := range x.Messages {
		named := other.Time == delay.Time && other.Message().Delivery.By == delay
		if named && (first == nil || (other.selected && !first.selected)) {
			first = other
		}
	}
	return first
}

// absorbChoice lets a message stand for the input that makes its sender send it.
func (x *Index) absorbChoice(m *Step) {
	for _, f := range x.Run.Scenario {
		in := x.events[f]
		if in == nil || in.Kind != Input || in.Node != m.Node || in.Time != m.Time ||
			!facts.Covers(in.Tuple, m.Tuple) {
			continue
		}
		supplied, _ := x.Program.InputOf(f)
		if choice := x.Program.Relations[supplied.Relation].Choice; choice != nil && choice.Sent {
			m.Faults = append(m.Faults, f)
			x.events[f] = m
			EditDetail[InputDetail](in).absorbed = true
		}
	}
}

// sending returns what the sender of a message reads. A lost message has no firing in the run, so
// the binding is searched for.
func (x *Index) sending(s *Step, m eval.Message) *reads {
	r := &reads{}
	rule := x.Program.Rule(m.Rule)
	start, _ := x.ForHead(rule, datalog.Fact{Args: m.Tuple(), Time: m.Sent + 1}, true)
	facts.Bind([]datalog.Term{*rule.Location}, []datalog.Value{m.From}, start.Vars)
	for _, b := range x.Attempts(start, 0) {
		if slices.Equal(b.Head().Args, m.Tuple()) {
			x.readBinding(r, b)
			x.noteFiring(r, b.Head(), []facts.Binding{b})
			break
		}
	}
	if outage, _ := x.Run.Scenario.OutageAt(s.To, s.Message().Arrives); s.Message().Unread {
		r.add(Cause{Step: x.events[outage]})
	}
	for _, f := range s.Message().Delivery.Faults() {
		if f.Kind.OfNode() {
			r.add(Cause{Step: x.events[f]})
		}
	}
	return r
}

// preparing returns the step in which a node derives a message that a pause keeps from leaving.
func (x *Index) preparing(held datalog.Fact, b facts.Binding, basis *reads) *reads {
	tuple, _ := x.Source(facts.At(held, b.Time))
	s, _ := x.step(Prepare, tuple)
	s.Node, s.To, s.essential = x.Location(b), x.NodeOf(tuple), true
	s.basis = func() *reads { return basis }
	return &reads{causes: []Cause{{Step: s}}}
}

// delivery returns the message of an @async binding that arrives at a time, or nil.
func (x *Index) delivery(b facts.Binding, time int) *Step {
	tuple, _ := x.Source(facts.At(b.Head(), time))
	var found *Step
	for _, m := range x.arrivals[arrival{x.Location(b), facts.KeyOf(tuple)}] {
		if m.Message().Delivery.Arrived() && (found == nil || m.Time == b.Time) {
			found = m
		}
	}
	return found
}

func (x *Index) indexSend(m *Step) {
	if key := m.sentAs(m.Time); x.sends[key] == nil {
		x.sends[key] = m
	}
	if key := m.sentAs(0); !m.Lost() {
		x.firstArrivals[key] = min(m.Message().Arrives, cmp.Or(x.firstArrivals[key], m.Message().Arrives))
	}
}

// sentAs identifies the sender and tuple of a message, with some time.
func (s *Step) sentAs(time int) arrival { return arrival{s.Node, facts.KeyOf(facts.At(s.Tuple, time))} }

// sentAt returns the first delivery of a tuple that a node sends at the tuple's time, or nil.
func (x *Index) sentAt(from string, tuple datalog.Fact) *Step {
	if !slices.ContainsFunc(tuple.Args, facts.IsAny) {
		return x.sends[arrival{from, facts.KeyOf(tuple)}]
	}
	for _, m := range x.byRelation[tuple.Relation] {
		if m.Time == tuple.Time && m.Node == from && facts.Covers(tuple, m.Tuple) {
			return m
		}
	}
	return nil
}

// handling returns what a node reads when it takes a message from a queue: the message itself, or a
// step that shows that the message has waited or is out of order.
func (x *Index) handling(tuple datalog.Fact, waiting *reads) *reads {
	i := slices.IndexFunc(waiting.causes, func(c Cause) bool { return c.Kind == Message })
	chosen := x.steps[stepKey{Input, facts.KeyOf(tuple)}]
	if chosen != nil && chosen.input().absorbed { // the sender's choice of an equal message
		chosen = nil
	}
	if i < 0 {
		return waiting
	}
	passed := x.leftBehind(waiting.causes[i].Step, tuple)
	if chosen == nil && passed == nil && (waiting.causes[i].Message().Arrives == tuple.Time ||
		x.IsPart(tuple.Relation)) {
		return waiting
	}
	s, _ := x.step(Handle, tuple)
	s.Trigger = waiting.causes[i].Step
	EditDetail[HandleDetail](s).Before = x.Deferred(tuple)
	EditDetail[HandleDetail](s).overtakes = passed != nil
	s.basis = func() *reads {
		r := &reads{causes: []Cause{{Step: s.Trigger}}}
		if passed != nil {
			r.causes = append(r.causes, Cause{Step: passed, Absence: true})
		}
		return r
	}
	if chosen != nil {
		s.Faults, s.essential = chosen.Faults, true
		x.events[chosen.Faults[0]] = s
	}
	return &reads{causes: []Cause{{Step: s}}}
}

// leftBehind returns an earlier message of the same sender that a handled one overtakes, or nil. The
// default order can cause that, so no input shows it.
func (x *Index) leftBehind(message *Step, handled datalog.Fact) *Step {
	for _, waiting := range x.Deferred(handled) {
		for _, m := range slices.Backward(x.Messages) {
			if m.Node == message.Node && !m.Lost() && m.Message().Arrives <= handled.Time &&
				facts.Covers(waiting, m.Tuple) {
				if m.Time < message.Time {
					return m
				}
				break
			}
		}
	}
	return nil
}

// receipt returns a step of the conflict in which a node handles a message.
func (x *Index) receipt(f eval.FactID) *Step {
	s := x.triggerOf(f)
	if message := s; s.Kind == Message {
		s, _ = x.step(Handle, x.Run.Fact(f))
		s.Trigger = message
		s.basis = func() *reads { return &reads{causes: []Cause{{Step: message}}} }
	}
	s.Conflict, s.essential = true, true
	return s
}

// triggerOf returns the message, handling or input that delivers a fact in the fact's round, or nil.
func (x *Index) triggerOf(f eval.FactID) *Step {
	for _, c := range x.expand(f).causes {
		current := c.Kind == Handle || (c.Kind == Message && c.Message().Arrives == x.Run.Time(f)) ||
			(c.Kind == Input && c.Time == x.Run.Time(f))
		if current && facts.Covers(c.Tuple, x.Run.Fact(f)) { // not a contribution to an aggregate
			return c.Step
		}
	}
	return nil
}

// SamePayload reports whether two messages differ at most in their receivers.
func (x *Index) SamePayload(a, b *Step) bool {
	return a.Tuple.Relation == b.Tuple.Relation && slices.Equal(a.Tuple.Args[1:], b.Tuple.Args[1:])
}

// Anonymous returns the tuple of a message without its sender.
func Anonymous(m *Step) datalog.Fact {
	tuple := m.Tuple
	tuple.Args = slices.Clone(tuple.Args)
	if i := slices.Index(tuple.Args[1:], datalog.String(m.Node)); i >= 0 {
		tuple.Args[1+i] = datalog.Value{}
	}
	return tuple
}

// LastDelivered returns the last message that matches the tuple of a wait and that its node has sent, if
// that message has arrived.
func (s *Story) LastDelivered(wait *Step) *Step {
	var last *Step
	for _, m := range s.Index.Messages {
		if wait.Refusal().Lasting && m.Node == wait.Node && facts.Covers(wait.Tuple, m.Tuple) &&
			(last == nil || m.Time > last.Time) {
			last = m
		}
	}
	if last == nil || last.Lost() || last.Message().Arrives > s.Violated.Time {
		return nil
	}
	return last
}
