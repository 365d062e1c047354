package eval

// step evaluates one round of all nodes.
//
//	state, inbox ── deductive rules ──▸ complete state ──▸ next state, outbox
//
// Earlier rounds derived the state and inbox for time t. The next state holds at t+1, and the
// outbox arrives at t+1 or later.
func (m *machine) step(t int) {
	m.begin(t)
	if m.walker != nil {
		m.walker.beginRound()
	}
	m.receive()
	m.complete()
	m.marks[t] = m.mark()
	m.reduceRound()
	if m.build.Round != nil && m.err == nil {
		m.fail(m.describeMemoryError(m.build.Round(t, &m.Lineage, m.circuit)))
	}
	if t < m.eot { // @next and @async results at EOT are never read
		m.deriveNextRound()
	}
	m.considerSATSweep()
	if !m.constant {
		m.growth.grow(m)
		if m.options.Progress != nil && m.err == nil {
			m.options.Progress(m.growth)
		}
	}
}

// begin starts round t.
func (m *machine) begin(t int) {
	m.now, m.next, m.skip = t, t+1, nil
	if m.options.SkipObservers && t < m.eot {
		m.skip = m.endOnly
	}
	m.inFlight = m.inFlight[:0]
	m.updateDown()
}

// complete closes the state under the deductive rules, one stratum after the other.
func (m *machine) complete() {
	for i := range m.strata {
		if m.err != nil {
			return
		}
		if m.walker != nil {
			m.walker.decideStratum(i)
		} else {
			m.closeStratum(i)
		}
	}
}

// deriveNextRound applies the @next and @async rules.
func (m *machine) deriveNextRound() {
	for _, r := range m.inductive {
		m.derive(r)
	}
	m.carryStable()
	for _, r := range m.async {
		m.derive(r)
	}
	m.inspectOverflows()
}

// derive applies a rule whose body relations are fully computed.
func (m *machine) derive(r *rule) {
	if m.compact != nil {
		m.deriveCompact(r)
	} else {
		m.evaluate(r, r.plan)
	}
}

// evaluate is derive with one of the rule's plans.
func (m *machine) evaluate(r *rule, p *plan) {
	if len(m.waiting) > 0 {
		m.collectWaiting(r)
	}
	m.apply(p)
	if r.aggregates {
		m.aggregate(r)
	}
}

func (m *machine) skipped(relation int) bool {
	return m.skip != nil && m.skip[relation]
}

// mark is a checkpoint for rewind: the sizes of all lists after a round's deductive rules.
type mark struct {
	facts, firings, premises, groups, bindings, rows, aggregateHeads, lost, overflows, values, ticks int
}

func (m *machine) mark() mark {
	return mark{
		len(m.facts), len(m.firings), len(m.premises), len(m.groups),
		len(m.bindings), len(m.rows), len(m.aggregateHeads), len(m.lost), len(m.overflows), len(m.values.list), m.ticks,
	}
}
