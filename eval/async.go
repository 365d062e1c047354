package eval

import (
	"slices"

	"molly/circuit"
	"molly/datalog"
	"molly/failure"
)

// asyncNetwork delivers single messages. It agrees with [datalog.Program.WithPool].
type asyncNetwork struct {
	spec     failure.Spec
	arrivals map[string][]arrival // by message, for those that were sent in the round below
	sent     int
}

// useAsync makes the machine apply the faults of single messages, unless the program's rules do.
func (m *machine) useAsync(spec failure.Spec) {
	if spec.Async && !m.program.Pooled() {
		m.unreliable = &asyncNetwork{spec: spec, arrivals: map[string][]arrival{}}
	}
}

// asyncArrivals lists the possible arrivals of a message that is sent now, given its arrival on a
// reliable link.
func (m *machine) asyncArrivals(r *rule, sender valueID, head []valueID, punctual []arrival) []arrival {
	n, c := m.unreliable, m.circuit
	from, to := m.values.list[sender], m.values.list[head[0]]
	if m.now >= n.spec.EFF || !datalog.Unreliable(n.spec, m.nodes, from, to) {
		return punctual
	}
	if n.sent != m.now {
		clear(n.arrivals)
		n.sent = m.now
	}
	name := m.program.MessageName(r.Head.Relation, from, m.decode(head))
	list, known := n.arrivals[name]
	if known {
		return list
	}
	sent := m.net.Lost(from.Text(), to.Text(), m.now).Not()
	for at := m.next; at <= min(max(m.next, n.spec.EFF-1), m.eot); at++ {
		arrives := m.net.Occurs(failure.ArriveAt(name, at))
		if at == m.next {
			arrives = c.Or(arrives, m.net.Occurs(failure.LoseMessage(name, m.now)).Not())
		}
		if lit := c.And(sent, arrives, m.net.Down(to.Text(), at).Not()); lit != circuit.False {
			list = append(list, arrival{at, lit})
		}
	}
	m.tick(len(list))
	n.arrivals[name] = list
	return list
}

// attributeArrivals keeps, for each arrival of a message that was sent several times, only the
// firings that [Run.Deliveries] attributes it to. The others would duplicate its lineage.
func (r *Run) attributeArrivals() {
	r.sendTimes = map[string][]int{}
	for _, m := range r.sendings() {
		name := r.program.MessageName(m.Relation, m.From, m.Args)
		if !slices.Contains(r.sendTimes[name], m.Sent) {
			r.sendTimes[name] = append(r.sendTimes[name], m.Sent)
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
