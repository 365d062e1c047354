package eval

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// asyncNetwork delivers single messages. It agrees with [datalog.Program.WithPool].
type asyncNetwork struct {
	spec     failure.Spec
	arrivals map[string][]arrival // by message, for those that were sent in the round below
	sent     int
	// delayed has the conditions that some message on a FIFO link is sent, and delayed by a fault of its own.
	delayed map[passage][]circuit.Lit
}

// nameTicks is the work of naming a message.
const nameTicks = 8

// passage is a link with the times at which a message enters and leaves it.
type passage struct {
	from, to string
	sent, at int
}

// useAsync makes the machine apply the faults of single messages, unless the program's rules do.
func (m *machine) useAsync(spec failure.Spec) {
	if spec.Async && !m.program.Pooled() {
		m.unreliable = &asyncNetwork{spec: spec, arrivals: map[string][]arrival{}, delayed: map[passage][]circuit.Lit{}}
	}
}

// asyncArrivals lists the possible arrivals of a message that is sent now, given those that the
// faults of its link allow.
func (m *machine) asyncArrivals(r *rule, sender valueID, head []valueID, onLink []arrival) []arrival {
	n := m.unreliable
	from, to := m.values.list[sender], m.values.list[head[0]]
	_, fromNode := m.nodeOf[sender]
	_, toNode := m.nodeOf[head[0]]
	if m.now >= n.spec.EFF || !fromNode || !toNode || from == to || !n.spec.Lossy.Has(from.Text(), to.Text()) {
		return onLink
	}
	if n.sent != m.now {
		clear(n.arrivals)
		n.sent = m.now
	}
	args := m.decode(head)
	name := m.program.MessageName(r.Head.Relation, from, args)
	if n.spec.FIFO && m.program.PartOf(r.Head.Relation) == nil {
		m.occupyLink(name, from.Text(), to.Text())
	}
	list, known := n.arrivals[name]
	if known {
		return list
	}
	if d := m.program.PartOf(r.Head.Relation); d != nil {
		list = m.partArrivals(d, from, args, onLink)
	} else {
		list = m.messageArrivals(name, from, to, onLink)
	}
	m.tick(nameTicks + n.spec.EFF - m.now)
	n.arrivals[name] = list
	return list
}

// occupyLink records the delays of the message that the current firing sends on a FIFO link.
func (m *machine) occupyLink(name, from, to string) {
	m.walker.decideMessage(name, from)
	n, fires := m.unreliable, m.circuit.And(m.lits...)
	for at := m.next + 2; at <= n.spec.EFF; at++ { // a shorter delay holds up no later message
		if lit := m.circuit.And(fires, m.net.Occurs(failure.HoldMessage(name, m.now, at-m.next))); lit != circuit.False {
			key := passage{from, to, m.now, at}
			n.delayed[key] = append(n.delayed[key], lit)
		}
	}
	m.tick(n.spec.EFF - m.now)
}

// occupied returns the condition that a message of an earlier round is delayed on a FIFO link until a time.
func (m *machine) occupied(from, to string, at int) circuit.Lit {
	n, some := m.unreliable, circuit.False
	for sent := 1; sent < m.now && len(n.delayed) > 0; sent++ {
		key := passage{from, to, sent, at}
		if len(n.delayed[key]) > 1 { // its round is over
			n.delayed[key] = []circuit.Lit{m.circuit.Or(n.delayed[key]...)}
		}
		some = m.circuit.Or(some, m.circuit.Or(n.delayed[key]...))
	}
	return some
}

func (m *machine) messageArrivals(name string, from, to datalog.Value, onLink []arrival) (list []arrival) {
	m.walker.decideMessage(name, from.Text())
	n, c := m.unreliable, m.circuit
	sent := m.crashedSender(from.Text(), to.Text()).Not()
	if n.spec.Reliable {
		return m.heldArrivals(name, from.Text(), to.Text(), sent, onLink)
	}
	kept := m.net.Occurs(failure.LoseMessage(name, m.now)).Not()
	for at := m.next; at <= min(max(m.net.LastArrival(m.now), n.spec.EFF-1), m.eot); at++ {
		lit := c.And(sent, m.net.Occurs(failure.ArriveAt(name, at)), m.net.Down(to.Text(), at).Not())
		if len(onLink) > 0 && onLink[0].at == at {
			lit = c.Or(lit, c.And(onLink[0].lit, kept))
			onLink = onLink[1:]
		}
		if lit != circuit.False {
			list = append(list, arrival{at, lit})
		}
	}
	return list
}

// heldArrivals is messageArrivals for a reliable network, in which the longest delay counts.
func (m *machine) heldArrivals(name, from, to string, sent circuit.Lit, onLink []arrival) (list []arrival) {
	c := m.circuit
	lits, held := map[int]circuit.Lit{}, circuit.False
	for at := m.unreliable.spec.EFF; at > m.next; at-- {
		hold := c.Or(m.net.Occurs(failure.HoldMessage(name, m.now, at-m.next)), m.occupied(from, to, at))
		lits[at] = c.And(sent, hold, held.Not(), m.net.Down(to, at).Not())
		held = c.Or(held, hold)
	}
	for _, a := range onLink {
		lit := c.And(a.lit, held.Not())
		if late, known := lits[a.at]; known {
			lit = c.Or(lit, late)
		}
		lits[a.at] = lit
	}
	for _, at := range slices.Sorted(maps.Keys(lits)) {
		if lits[at] != circuit.False {
			list = append(list, arrival{at, lits[at]})
		}
	}
	return list
}

// crashedSender returns the condition that the sender on a link has crashed by now.
func (m *machine) crashedSender(from, to string) circuit.Lit {
	if m.unreliable.spec.NoLoss {
		return m.net.Lost(from, to, m.now)
	}
	crashed := circuit.False
	for t := 1; t <= m.now; t++ {
		crashed = m.circuit.Or(crashed, m.net.Crash(from, t))
	}
	return crashed
}

// partArrivals lists the arrivals of the header that is sent with a part. The header can depend on
// the scenario.
func (m *machine) partArrivals(d *datalog.Part, from datalog.Value, args []datalog.Value, onLink []arrival) (list []arrival) {
	c := m.circuit
	headers := m.matchingHeaders(m.table(int(m.program.Leaving(d)), m.now).ids, d, from, args)
	for _, id := range headers {
		name := m.program.MessageName(d.Header, from, m.Args(id)[1:])
		for _, a := range m.messageArrivals(name, from, args[0], onLink) {
			if len(headers) > 1 { // otherwise it is implied, because a part without a header aborts the run
				a.lit = c.And(a.lit, m.Lit(id))
			}
			if i := slices.IndexFunc(list, func(b arrival) bool { return b.at == a.at }); i >= 0 {
				list[i].lit = c.Or(list[i].lit, a.lit)
			} else {
				list = append(list, a)
			}
		}
	}
	return list
}

// matchingHeaders selects the headers of a part from facts of [datalog.Program.Leaving].
func (l *Lineage) matchingHeaders(leaving []FactID, d *datalog.Part, from datalog.Value, part []datalog.Value) (list []FactID) {
	for _, id := range leaving {
		if sent := l.Args(id); sent[0] == from && d.Matches(sent[1:], part) {
			list = append(list, id)
		}
	}
	return list
}

// carrier returns the name by which faults refer to a message. For a part, that is the name of the
// header that is sent with it.
func (r *Run) carrier(m Message) string {
	if d := r.program.PartOf(m.Relation); d != nil {
		if headers := r.matchingHeaders(r.At(r.program.Leaving(d), m.Sent), d, m.From, m.Args); headers != nil {
			return r.program.MessageName(d.Header, m.From, r.Args(headers[0])[1:])
		}
	}
	return r.program.MessageName(m.Relation, m.From, m.Args)
}

// attributeArrivals keeps, for each arrival of a message that was sent several times, only the
// firings that [Run.Deliveries] attributes it to. The others would duplicate its lineage.
func (r *Run) attributeArrivals() {
	r.sendTimes, r.linkHolds = map[string][]int{}, map[[2]datalog.Value][]failure.Fault{}
	for _, m := range r.sendings() { // in the order of time
		name := r.carrier(m)
		if times := r.sendTimes[name]; len(times) == 0 || times[len(times)-1] != m.Sent {
			r.sendTimes[name] = append(times, m.Sent)
		}
		if hold, held := r.Scenario.HoldOf(name, m.Sent); held && r.Spec.FIFO {
			link := [2]datalog.Value{m.From, m.To}
			r.linkHolds[link] = append(r.linkHolds[link], hold)
		}
	}
	for i := range r.facts {
		for link := &r.facts[i].firings; *link != none; {
			if id := *link; r.rules[r.firings[id].rule].Timing == datalog.Asynchronous && !r.attributed(FiringID(id)) {
				*link = r.firings[id].next
			} else {
				link = &r.firings[id].next
			}
		}
	}
}

func (r *Run) attributed(id FiringID) bool {
	m := r.sending(id)
	return slices.ContainsFunc(r.Deliveries(m), func(d failure.Delivery) bool { return d.Arrived() && d.Time == m.Arrivals[0] })
}
