package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// Limits on the computation of bounds.
const (
	maxBound      = 20_000 // tuples of a relation
	maxIterations = 300
	// maxTimes limits the round numbers. A lease joins each of them with each deadline.
	maxTimes = 200
)

// Bounds describes a set of states of one node by the carried tuples that all of them have, and those
// that some may have. It ignores how tuples are correlated, so it can only show that something is
// impossible. Integers above a ceiling merge into one value, which makes counters finite.
type Bounds struct {
	node, time int // the earliest time of the states
	boot       bool
	must, may  []*Set
	sent       []*Set // by message relation: what the steps so far may have sent
	ceiling    int32
	view       []*Set // the view that all the states have, as far as it is known
}

// Bound returns the bounds of one state. known has the sets that later calls will pass.
func (m *Machine) Bound(s *State, known []*Set) (b Bounds, ok bool) {
	view, err := m.View(s)
	ceiling := int64(len(m.Nodes) + 1)
	for _, set := range slices.Concat(known, s.carried, view) {
		for i := 0; set != nil && i < len(set.cells); i++ {
			ceiling = max(ceiling, m.get(set.cells[i]).Number())
		}
	}
	p := m.Program
	for f := range p.AllFacts() {
		ceiling = max(ceiling, largest(f.Args))
	}
	for _, in := range m.optional {
		ceiling = max(ceiling, largest(in.Args))
	}
	b = Bounds{s.node, s.time, s.boot, s.carried, s.carried, make([]*Set, len(m.messages)), int32(ceiling), view}
	return b, err == nil && ceiling < 1<<30
}

func largest(tuple []datalog.Value) (n int64) {
	for _, v := range tuple {
		n = max(n, v.Number())
	}
	return n
}

// RestartBounds is Restart for all states within bounds.
func (m *Machine) RestartBounds(b Bounds, lost bool) Bounds {
	b.boot, b.must, b.may, b.view = true, m.stable(b.must, lost), m.stable(b.may, lost), nil
	return b
}

// Verdict is what bounds show about a goal.
type Verdict int

// The verdicts.
const (
	Unknown    Verdict = iota // the bounds exceeded a limit, and must not be used further
	Possible                  // the bounds do not exclude the goal
	Impossible                // no steps reach the goal
)

// Goal is a behavior of the code in one event.
type Goal struct {
	Heard []*Packet // what steps can receive
	View  []*Set
	// Loose marks the observed relations that need not equal their view. It can be nil.
	Loose []bool
	Sends []*Packet
}

func (g *Goal) exact(i int) bool { return g.Loose == nil || !g.Loose[i] }

// Advance returns bounds on the states that reach a goal from b.
func (m *Machine) Advance(b Bounds, g *Goal) (Bounds, Verdict) {
	given := m.givenBounds(b)
	stepping := bounded{given.must, slices.Clone(given.may)}
	for _, in := range g.Heard {
		m.receive(stepping.may, in)
	}
	for _, in := range m.optional {
		if in.Args[0].Text() == m.Nodes[b.node] {
			stepping.may[in.Relation] = m.Union(stepping.may[in.Relation], m.SetOf(in.Args))
		}
	}
	b.must, b.may, b.sent = slices.Clone(b.must), slices.Clone(b.may), slices.Clone(b.sent)
	for round, changed := 0, true; changed && m.err == nil; round++ {
		changed = m.stepBounds(&b, m.closeBounds(stepping, m.strata, b, g)) || m.receiveOwn(stepping.may, b.sent)
		if round == maxIterations || slices.ContainsFunc(b.may, func(s *Set) bool { return s.Len() > maxBound }) {
			m.fail(errImprecise)
		}
	}
	final := m.closeBounds(given, m.viewStrata, b, g)
	verdict := m.narrow(&b, given, final, g)
	if m.finish() != nil {
		return b, Unknown
	}
	return b, verdict
}

// receiveOwn adds the messages that the node may have sent to itself, and reports whether any is new.
func (m *Machine) receiveOwn(may database, sent []*Set) (grew bool) {
	for i, id := range m.messages {
		before := may[id]
		may[id] = m.Union(before, m.locatedAt(may[m.self], sent[i]))
		grew = grew || may[id] != before
	}
	return grew
}

// bounded is a lower and an upper bound on a database.
type bounded struct{ must, may database }

// givenBounds bounds the program's facts and built-in relations in all rounds from b.time on.
func (m *Machine) givenBounds(b Bounds) bounded {
	p, first := m.Program, m.round(b.node, b.time).db
	d := bounded{slices.Clone(first), slices.Clone(first)}
	for f := range p.AllFacts() {
		if f.Args[0] != datalog.String(m.Nodes[b.node]) {
			continue
		}
		if f.Time >= b.time {
			d.may[f.Relation] = m.Union(d.may[f.Relation], m.SetOf(f.Args))
		}
		if !slices.ContainsFunc(p.Lasting, f.Equal) {
			d.must[f.Relation] = nil
		}
	}
	node := first[m.self].cells[0]
	if p.Now != datalog.NoRelation {
		cells := []value{node, large}
		last := min(int(b.ceiling), m.horizon)
		for time := 1; time <= min(last, maxTimes); time++ {
			cells = append(cells, node, value(time))
		}
		d.must[p.Now], d.may[p.Now] = nil, m.set(2, cells)
		if last > maxTimes {
			m.fail(errImprecise)
		}
	}
	if b.boot && p.Boot != datalog.NoRelation {
		d.may[p.Boot] = first[m.self]
	}
	return d
}

// closeBounds applies deductive rules to given tuples and the carried ones.
func (m *Machine) closeBounds(given bounded, strata []stratum, b Bounds, g *Goal) bounded {
	d := bounded{slices.Clone(given.must), slices.Clone(given.may)}
	for i, id := range m.carried {
		d.must[id], d.may[id] = m.Union(d.must[id], b.must[i]), m.Union(d.may[id], b.may[i])
	}
	for _, id := range m.Observed {
		m.clip(d, id, b, g)
	}
	for i := range strata {
		t := &strata[i]
		if t.choice != nil {
			d.may[t.Relations[0]] = d.may[t.choice.options]
		}
		m.closeNaively(t, d.must, func(r *rule) *Set { return m.deriveBound(r, d, false, b.ceiling) })
		m.closeNaively(t, d.may, func(r *rule) *Set { return m.deriveBound(r, d, true, b.ceiling) })
		for _, id := range t.Relations {
			m.clip(d, id, b, g)
			if m.Program.Relations[id].Purpose == datalog.GroupHelper {
				// Counting for more groups changes no result, and keeps a certain count from seeming 0.
				d.must[id] = m.filter(d.may[id], func(row []value) bool { return !slices.Contains(row, large) })
			}
		}
	}
	return d
}

// clip removes the values of a monotone column that no path from the bounds to the goal has.
func (m *Machine) clip(d bounded, id datalog.RelID, b Bounds, g *Goal) {
	for _, c := range m.monotone {
		if m.Observed[c.view] != id {
			continue
		}
		if b.view != nil && b.view[c.view] != nil {
			low := m.least(b.view[c.view], c.column)
			d.may[id] = m.filter(d.may[id], func(row []value) bool {
				return row[c.column] == large || m.compare(row[c.column], low) >= 0
			})
		}
		if goal := g.View[c.view]; c.single && goal != nil && g.exact(c.view) {
			high := m.least(goal, c.column)
			d.may[id] = m.filter(d.may[id], func(row []value) bool {
				return row[c.column] != large && m.compare(row[c.column], high) <= 0
			})
		}
	}
}

func (m *Machine) deriveBound(r *rule, d bounded, upper bool, ceiling int32) *Set {
	var must, may *Set
	if !upper || r.aggregates {
		must = m.apply(r, d.must, d.may, mode{false, ceiling})
	}
	if upper || r.aggregates {
		may = m.apply(r, d.may, d.must, mode{true, ceiling})
	}
	if r.aggregates {
		must, may = m.aggregateBounds(r, must, may, ceiling)
	}
	if upper {
		return may
	}
	return must
}

// stepBounds widens b by the states after one more step, and reports whether it changed.
func (m *Machine) stepBounds(b *Bounds, d bounded) (changed bool) {
	must, may := make([]*Set, len(m.carried)), slices.Clone(b.may)
	for _, r := range m.next {
		i := m.slot[r.head]
		must[i] = m.Union(must[i], m.deriveBound(r, d, false, b.ceiling))
		may[i] = m.Union(may[i], m.deriveBound(r, d, true, b.ceiling))
	}
	for i := range must {
		must[i] = m.intersection(b.must[i], must[i])
	}
	changed = !slices.Equal(must, b.must) || !slices.Equal(may, b.may)
	b.must, b.may = must, may
	if changed {
		return true
	}
	for _, r := range m.sends {
		i := slices.Index(m.messages, r.head)
		b.sent[i] = m.Union(b.sent[i], m.deriveBound(r, d, true, b.ceiling))
	}
	return false
}

// narrow compares the bounds on the view with the goal, and restricts b to the states that have it.
func (m *Machine) narrow(b *Bounds, given, final bounded, g *Goal) Verdict {
	for _, p := range g.Sends {
		if !b.sent[slices.Index(m.messages, p.Relation)].has(p.Tuple.cells) {
			return Impossible
		}
	}
	view := slices.Clone(g.View)
	for i, id := range m.Observed {
		if !g.exact(i) {
			view[i] = nil
			continue
		}
		if view[i].Extra(final.may[id]) > 0 || final.must[id].Extra(view[i]) > 0 {
			return Impossible
		}
		if b.view != nil && b.view[i] != view[i] {
			b.boot = false // the node has taken a step
		}
		slot := m.slot[id]
		if slot < 0 {
			continue
		}
		derivable := given.may[id]
		for _, t := range m.viewStrata {
			for _, r := range t.rules {
				if r.head == id {
					derivable = m.Union(derivable, m.deriveBound(r, final, true, b.ceiling))
				}
			}
		}
		b.may[slot] = m.intersection(b.may[slot], view[i])
		b.must[slot] = m.Union(b.must[slot], m.Difference(view[i], derivable))
	}
	b.view = view
	return Possible
}
