package eval

import (
	"cmp"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// Message is a tuple sent from one location to another, or to itself.
type Message struct {
	Relation datalog.RelID
	From, To datalog.Value
	Sent     int
	// Arrivals lists the arrival times up to EOT, sorted: Sent+1 without faults, and two times if
	// it is duplicated. It is empty if the message is lost, is due after EOT, or finds its receiver
	// down.
	Arrivals []int
	// Args is the tuple that arrives. If the rule aggregates at the receiver, the aggregate column
	// holds this message's contribution.
	Args []datalog.Value
	// Envelope has the columns that Relation has after Args if the message is for a queue.
	Envelope []datalog.Value
	Arrived  bool // whether Arrivals is non-empty
	Rule     int  // the ID of the first rule that sends it
}

// Messages lists the messages of the run, each once, by time, relation, sender and
// tuple. Messages sent at EOT do not matter and are not listed.
func (r *Run) Messages() []Message {
	list := r.sendings()
	once := list[:0]
	for _, m := range list {
		if last := len(once) - 1; last < 0 || compareMessages(once[last], m) != 0 {
			once = append(once, m)
		} else if n := &once[last]; len(m.Arrivals) > 0 && !slices.Contains(n.Arrivals, m.Arrivals[0]) {
			n.Arrivals = append(n.Arrivals, m.Arrivals[0])
			slices.Sort(n.Arrivals)
		}
	}
	for i := 0; i < len(once) && r.sendTimes != nil; i++ {
		m := &once[i]
		m.Arrivals = nil
		for _, d := range r.Deliveries(*m) {
			if d.Arrived() {
				m.Arrivals = append(m.Arrivals, d.Time)
			}
		}
		slices.Sort(m.Arrivals)
		m.Arrived = m.Arrivals != nil
	}
	return once
}

// sendings lists a message for each firing of an @async rule, sorted.
func (r *Run) sendings() (list []Message) {
	for i := range r.firings {
		if r.rules[r.firings[i].rule].Timing == datalog.Asynchronous {
			list = append(list, r.sending(FiringID(i)))
		}
	}
	for _, l := range r.lost {
		list = append(list, r.message(r.rules[l.rule], r.values.list[l.from], int(l.time), r.decode(l.args)))
	}
	slices.SortFunc(list, func(a, b Message) int {
		return cmp.Or(compareMessages(a, b), cmp.Compare(a.Rule, b.Rule), slices.Compare(a.Arrivals, b.Arrivals))
	})
	return list
}

// sending returns the message of a firing, with the one arrival that the firing derives.
func (r *Run) sending(id FiringID) Message {
	f := &r.firings[id]
	m := r.message(r.rules[f.rule], r.Sender(id), int(f.time), r.headOf(id))
	m.Arrivals, m.Arrived = []int{r.headTime(id)}, true
	return m
}

// message returns the message with a rule's head, without its arrivals.
func (e *Evaluator) message(r *rule, from datalog.Value, sent int, head []datalog.Value) Message {
	m := Message{Relation: r.Head.Relation, From: from, To: head[0], Sent: sent, Rule: r.ID}
	m.Args = e.program.Payload(m.Relation, head)
	if len(m.Args) < len(head) {
		m.Envelope = head[len(m.Args):]
	}
	return m
}

// Tuple returns the tuple of m.Relation that arrives.
func (m Message) Tuple() []datalog.Value { return append(slices.Clip(m.Args), m.Envelope...) }

func compareMessages(a, b Message) int {
	return cmp.Or(
		cmp.Compare(a.Sent, b.Sent),
		cmp.Compare(a.Relation, b.Relation),
		a.From.Compare(b.From),
		datalog.CompareTuples(a.Args, b.Args),
	)
}

// headOf returns a firing's head tuple. Aggregate columns hold the aggregated variable's value.
func (r *Lineage) headOf(id FiringID) []datalog.Value {
	f := &r.firings[id]
	if f.head != none {
		return r.Args(f.head)
	}
	start := int(f.next)
	return r.decode(r.aggregateHeads[start : start+len(r.rules[f.rule].head)])
}

// Misdirected lists the messages whose sender or receiver is not a node, sorted and without
// duplicates. They never arrive.
func (l *Lineage) Misdirected() []Misdirected {
	return slices.SortedFunc(maps.Keys(l.Misdirections()), Misdirected.Compare)
}

// Misdirections maps each message of [Lineage.Misdirected] to the conditions under which it is sent.
// In a symbolic evaluation, they can be unsatisfiable.
func (l *Lineage) Misdirections() (sent map[Misdirected][]circuit.Lit) {
	for _, lost := range l.lost {
		if !l.misdirects(lost) {
			continue
		}
		if sent == nil {
			sent = map[Misdirected][]circuit.Lit{}
		}
		m := Misdirected{Rule: int(lost.rule), From: l.values.list[lost.from], To: l.values.list[lost.args[0]]}
		sent[m] = append(sent[m], lost.sent)
	}
	return sent
}

func (l *Lineage) misdirects(lost lostRecord) bool {
	_, fromNode := l.nodeOf[lost.from]
	_, toNode := l.nodeOf[lost.args[0]]
	return !fromNode || !toNode
}

// Misdirected is a message whose sender or receiver is not a node.
type Misdirected struct {
	Rule     int
	From, To datalog.Value
}

// Compare orders messages by rule, sender and receiver.
func (m Misdirected) Compare(other Misdirected) int {
	return cmp.Or(cmp.Compare(m.Rule, other.Rule), m.From.Compare(other.From), m.To.Compare(other.To))
}
