package eval

import (
	"slices"
	"sort"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// network gives the conditions for message delivery, node failures and inputs. A *circuit.Network
// returns symbolic literals for a whole failure model, and givenFaults returns constants.
type network interface {
	// Arrives is the condition that a message sent at one time arrives exactly at another.
	Arrives(from, to string, sent, at int) circuit.Lit
	// Lost is the condition that an omission or the sender's crash drops a message.
	Lost(from, to string, sent int) circuit.Lit
	// LastArrival is the latest possible arrival time for a given send time.
	LastArrival(sent int) int
	// Down is the condition that a node is down at a time.
	Down(node string, time int) circuit.Lit
	// Boots is the condition that a node starts or restarts at a time.
	Boots(node string, time int) circuit.Lit
	// Crash is the condition that a node crashes exactly at a time.
	Crash(node string, time int) circuit.Lit
	// Outage is the condition that a node goes down at from and restarts at until.
	Outage(node string, from, until int) circuit.Lit
	// Occurs returns the condition that an input of the program occurs.
	Occurs(failure.Fault) circuit.Lit
}

// givenFaults is the network of one concrete scenario.
type givenFaults struct {
	failure.Scenario
	spec     failure.Spec
	failures failure.Scenario // its crashes and outages
}

// between returns the faults of some rounds. A solver's model of a long run can have too many faults
// to scan them all for each message.
func (g givenFaults) between(first, last int) failure.Scenario {
	from := func(time int) int {
		return sort.Search(len(g.Scenario), func(i int) bool { return g.Scenario[i].Time >= time })
	}
	return g.Scenario[from(first):from(last+1)]
}

func (g givenFaults) Arrives(from, to string, sent, at int) circuit.Lit {
	arrives := g.Lost(from, to, sent) == circuit.False
	if arrives && g.LastArrival(sent) > sent+1 {
		arrives = slices.Contains(g.between(sent-g.spec.Delay, sent).Arrivals(g.spec, from, to, sent), at)
	}
	if !arrives {
		return circuit.False
	}
	return g.Down(to, at).Not()
}

func (g givenFaults) Lost(from, to string, sent int) circuit.Lit {
	return constant(!g.failures.Delivers(from, to, sent) || !g.between(sent, sent).Delivers(from, to, sent))
}

func (g givenFaults) LastArrival(sent int) int {
	return sent + 1 + g.spec.Delay + g.spec.CopyDelay()
}

func (g givenFaults) Down(node string, time int) circuit.Lit {
	_, down := g.failures.OutageAt(node, time)
	return constant(down)
}

func (g givenFaults) Boots(node string, time int) circuit.Lit {
	return constant(g.failures.Boots(node, time))
}

func (g givenFaults) Crash(node string, time int) circuit.Lit {
	return constant(g.Has(failure.CrashAt(node, time)))
}

func (g givenFaults) Outage(node string, from, until int) circuit.Lit {
	return constant(g.Has(failure.OutageOf(node, from, until)))
}

func (g givenFaults) Occurs(f failure.Fault) circuit.Lit { return constant(g.Has(f)) }

func constant(holds bool) circuit.Lit {
	if holds {
		return circuit.True
	}
	return circuit.False
}

// link caches a message's possible arrivals between two nodes, as machine.inFlight[first:end].
type link struct {
	sent       int32 // the send time that the cache is valid for; 0 if it is empty
	first, end int32
}

// arrival is a possible arrival time, with its condition.
type arrival struct {
	at  int
	lit circuit.Lit
}

// arrivals lists the possible arrivals, up to EOT, of a message sent now. There are none if either
// end is not a node. The result is valid until the round ends.
func (m *machine) arrivals(from, to valueID) []arrival {
	f, isNode := m.nodeOf[from]
	if !isNode {
		return nil
	}
	t, isNode := m.nodeOf[to]
	if !isNode {
		return nil
	}
	if m.links[f] == nil {
		m.links[f] = make([]link, len(m.nodes))
	}
	l := &m.links[f][t]
	if l.sent != int32(m.now) {
		l.sent, l.first = int32(m.now), int32(len(m.inFlight))
		if w := m.walker; w != nil {
			w.inject(w.adversary.Link(m.nodes[f], m.nodes[t], m.now))
		}
		for at := m.next; at <= min(m.net.LastArrival(m.now), m.eot) && m.err == nil; at++ {
			m.tick(at - m.now)
			if lit := m.net.Arrives(m.nodes[f], m.nodes[t], m.now, at); lit != circuit.False {
				m.inFlight = append(m.inFlight, arrival{at, lit})
			}
		}
		l.end = int32(len(m.inFlight))
	}
	return m.inFlight[l.first:l.end]
}

// send derives the head of an asynchronous rule once for each possible arrival time.
func (m *machine) send(r *rule, head []valueID) {
	from := m.location(r)
	arrivals := m.arrivals(from, head[0])
	if m.unreliable != nil {
		arrivals = m.asyncArrivals(r, from, head, arrivals)
	}
	delivered := m.delivered(r, from, head)
	if len(arrivals) == 0 || delivered == circuit.False {
		m.lose(r, from, head)
		return
	}
	lits := len(m.lits)
	for _, a := range arrivals {
		m.lits = append(m.lits[:lits], a.lit)
		if delivered != circuit.True {
			m.lits = append(m.lits, delivered)
		}
		lit := m.circuit.And(m.lits...)
		if r.terminal {
			m.circuit.MarkRelaxable(lit, a.lit)
		}
		if lit != circuit.False && from != head[0] {
			m.exchange(from, lit)
			m.exchange(head[0], lit)
		}
		switch {
		case lit == circuit.False:
		case !r.aggregates:
			m.conclude(r, head, a.at, lit)
		default:
			f := m.record(r, none, a.at, lit)
			if a.at == m.next {
				m.collect(r, head, f)
			} else {
				w := waiting{r.ID, a.at}
				m.waiting[w] = append(m.waiting[w], f)
			}
		}
	}
	m.lits = m.lits[:lits]
}

// exchange records a condition under which a node exchanges a message with another.
func (m *machine) exchange(node valueID, lit circuit.Lit) {
	list := &m.exchanges[m.nodeOf[node]]
	if n := len(*list); n == 0 || ((*list)[n-1] != circuit.True && (*list)[n-1] != lit) {
		*list = append(*list, lit)
	}
}

// waiting is the key for an aggregate rule's in-flight bindings: the rule and the arrival time.
type waiting struct{ rule, at int }

// collectWaiting adds to an @async aggregate rule's groups the delayed bindings that were sent in
// earlier rounds and arrive in the next.
func (m *machine) collectWaiting(r *rule) {
	for _, f := range m.waiting[waiting{r.ID, m.next}] {
		start := int(m.firings[f].next)
		m.collect(r, m.aggregateHeads[start:start+len(r.head)], f)
	}
}

func (m *machine) lose(r *rule, from valueID, args []valueID) {
	l := lostRecord{rule: int32(r.ID), time: int32(m.now), from: from, args: slices.Clone(args)}
	if m.misdirects(l) {
		l.sent = m.circuit.And(m.lits...)
	}
	m.lost = append(m.lost, l)
	if len(m.lost) > m.options.MaxFacts {
		m.fail(m.limitError("lost messages"))
	}
}

// enterFaults fills the timeless relations crash(Observer, Node, Time) and outage(Observer,
// Node, From, Until).
func (m *machine) enterFaults() {
	if m.readCrash {
		for _, name := range m.nodes {
			for time := 1; time <= m.eot && m.err == nil; time++ {
				m.observe(m.program.Crash, m.net.Crash(name, time), name, time)
			}
		}
	}
	if m.readOutage {
		for _, name := range m.nodes {
			for from := 1; from <= m.eot && m.err == nil; from++ {
				if m.constant && m.net.Down(name, from) == circuit.False {
					continue // or a long run would take quadratic time
				}
				for until := from + 1; until <= m.eot && m.err == nil; until++ {
					m.observe(m.program.Outage, m.net.Outage(name, from, until), name, from, until)
				}
			}
		}
	}
}

// observe adds a tuple of the built-in crash or outage at every node, under the condition lit.
func (m *machine) observe(relation datalog.RelID, lit circuit.Lit, node string, times ...int) {
	m.tick(1)
	if lit == circuit.False {
		return
	}
	m.tick(len(m.nodes))
	m.head = append(m.head[:0], 0, m.values.id(datalog.String(node)))
	for _, t := range times {
		m.head = append(m.head, m.values.number(int64(t)))
	}
	for _, observer := range m.nodes {
		m.head[0] = m.values.id(datalog.String(observer))
		id, _ := m.insert(m.table(int(relation), 0), m.head)
		m.facts[id].lit = lit
	}
}
