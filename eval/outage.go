package eval

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
)

// While a node is down, its rules do not fire, except for observer rules, on which no state or
// message depends. Only the tuples that @next rules put in its stable relations survive: they are
// carried from each round of the outage to the next.
//
// A rule must check that its location is up only if its premise can hold at a node that is down.
// Volatile relations are empty there anyway.

// outageInfo describes how outages affect a rule.
type outageInfo struct {
	premise  int  // index of the positive atom that gives the rule's location, or -1
	mustTest bool // that atom can hold at a node that is down, so the rule must test the node
	observer bool // the rule only serves invariants, so it fires even at a node that is down
	local    bool // the head has the same location as the rule
	stable   bool // the head's relation survives restarts
}

func (c *compiler) outageInfo(r *rule) outageInfo {
	res := outageInfo{
		premise:  -1,
		observer: (r.Timing == datalog.Deductive && c.observerOnly[r.Head.Relation]) || c.program.GhostRule(r.Rule),
		stable:   slices.Contains(c.program.Stable, r.Head.Relation),
	}
	for i, literal := range r.positives {
		if r.Body[literal].Atom.At == 0 {
			res.premise = i
			break
		}
	}
	if res.premise < 0 && len(r.positives) > 0 {
		res.premise = 0
	}
	head := r.Head.Args[0].Term
	if res.premise < 0 {
		res.local = true
		return res
	}
	a := &r.Body[r.positives[res.premise]].Atom
	res.mustTest = a.At > 0 || a.Relation == c.program.Crash || a.Relation == c.program.Outage ||
		slices.Contains(c.program.Stable, a.Relation)
	location := a.Args[0]
	res.local = location.Kind == head.Kind && ((location.Kind == datalog.Variable && location.Var == head.Var) ||
		(location.Kind == datalog.Constant && location.Value == head.Value))
	return res
}

// updateDown computes, for each node, the conditions that it is down now and in the next round.
func (m *machine) updateDown() {
	if !m.outages {
		return
	}
	m.downNow, m.downNext = m.downNow[:0], m.downNext[:0]
	for _, name := range m.nodes {
		if !m.constant { // one run only looks up its own outages
			m.tick(m.now * (m.eot - m.now))
		}
		if m.err != nil { // the work is the number of possible outages that span this round
			m.downNow, m.downNext = append(m.downNow, circuit.False), append(m.downNext, circuit.False)
			continue
		}
		m.downNow = append(m.downNow, m.net.Down(name, m.now))
		m.downNext = append(m.downNext, m.net.Down(name, m.next))
	}
}

// at returns a location's entry in a per-node list of "is down" conditions. A location that is not
// a node is never down.
func (m *machine) at(down []circuit.Lit, location valueID) circuit.Lit {
	if node, isNode := m.nodeOf[location]; isNode {
		return down[node]
	}
	return circuit.False
}

// isUp returns the condition that a location is up now.
func (m *machine) isUp(location valueID) circuit.Lit {
	if !m.outages {
		return circuit.True
	}
	return m.at(m.downNow, location).Not()
}

// located returns the location at which the current binding fires. If the rule has no positive
// atom, it returns head, the location of the derived tuple.
func (m *machine) located(r *rule, head valueID) valueID {
	if r.outage.premise < 0 {
		return head
	}
	return m.row(m.matched[r.outage.premise])[0]
}

// requireUp adds the conditions that the node that fires a rule, and the node that gets its head,
// are up. It returns false if that is impossible.
func (m *machine) requireUp(r *rule, head valueID) bool {
	res := &r.outage
	if res.observer {
		return true
	}
	location := m.located(r, head)
	if (res.mustTest || res.premise < 0) && !m.require(m.at(m.downNow, location).Not()) {
		return false
	}
	switch {
	case r.Timing == datalog.Asynchronous:
		return true // the delivery condition already covers the receiver
	case r.Timing == datalog.Deductive:
		return res.local || m.require(m.at(m.downNow, head).Not())
	case !res.stable:
		return m.require(m.at(m.downNext, head).Not())
	}
	return res.local || m.require(m.circuit.Or(m.at(m.downNow, head).Not(), m.at(m.downNext, head).Not()))
}

// require adds lit to the current binding's condition, and returns false if lit is false.
func (m *machine) require(lit circuit.Lit) bool {
	if lit != circuit.True {
		m.lits = append(m.lits, lit)
	}
	return lit != circuit.False
}

// carryStable carries the stable tuples of nodes that are down into the next round.
func (m *machine) carryStable() {
	if !m.outages || (m.constant && !slices.Contains(m.downNow, circuit.True)) {
		return
	}
	for _, r := range m.stableRules {
		relation := int(r.Head.Relation)
		for _, id := range m.table(relation, m.now).ids {
			down := m.at(m.downNow, m.row(id)[0])
			if down == circuit.False {
				continue
			}
			lit := m.circuit.And(down, m.written(id))
			if lit == circuit.False {
				continue
			}
			m.tick(1)
			m.matched, m.absent = append(m.matched[:0], id), m.absent[:0]
			m.conclude(r, m.row(id), m.next, lit)
		}
	}
}

// written returns the condition that a fact is on stable storage: an @next rule derived it, or it
// was carried through an outage.
func (m *machine) written(id FactID) circuit.Lit {
	f := &m.facts[id]
	relation := m.Relation(id)
	if !m.observerOnly[relation] {
		return f.lit // no other rule can derive it at a node that is down
	}
	if m.compact != nil { // no message reaches a node that is down
		return constant(m.table(int(relation), m.now).find(m.row(id)) < m.compact.written[relation])
	}
	lits := m.lits[:0]
	for i := f.firings; i != none; i = m.firings[i].next {
		if m.rules[m.firings[i].rule].Timing == datalog.Inductive {
			lits = append(lits, m.firings[i].lit)
		}
	}
	for i := f.rows; i != none; i = m.rows[i].next {
		if m.rules[m.groups[m.rows[i].group].rule].Timing == datalog.Inductive {
			lits = append(lits, m.rows[i].lit)
		}
	}
	m.lits = lits
	return m.circuit.Or(lits...)
}
