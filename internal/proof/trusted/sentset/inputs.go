package sentset

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
)

// This file supplies the facts and the inputs. Each location counts its own rounds up to the
// horizon, including those in which it is down or paused, so that nodes can move one at a time.

// reached returns the condition that the time at a location is at least the given one.
func (b *builder) reached(location datalog.Value, time int) circuit.Lit {
	if time <= 1 {
		return circuit.True
	}
	return b.get(b.m.about(b.m.Node(location), Time, time))
}

func (b *builder) at(location datalog.Value, time int) circuit.Lit {
	return b.Circuit.And(b.reached(location, time), b.reached(location, time+1).Not())
}

func (b *builder) giveFacts() {
	m, p := b.m, b.m.Program
	for _, f := range p.Facts {
		b.give(f.Relation, f.Args, b.at(f.Args[0], f.Time))
	}
	for _, f := range p.Lasting {
		b.give(f.Relation, f.Args, b.reached(f.Args[0], f.Time))
	}
	for node := range m.Nodes {
		here := m.location(node)
		for time := 1; time < m.horizon; time++ {
			b.give(p.Now, m.about(node, Time, time).Args, b.at(here, time))
		}
		b.give(p.Now, m.about(node, Time, m.horizon).Args, b.reached(here, m.horizon))
	}
	for node := range len(m.Nodes) + 1 {
		// The universe of a certificate can have later times, which its claims needed.
		here := m.location(node)
		for time := 2; time <= m.horizon || b.reached(here, time) != circuit.False; time++ {
			b.set(m.about(node, Time, time), b.reached(here, time-1))
		}
	}
}

// occurrence is the condition that an input with a limit occurs.
type occurrence struct {
	Tuple
	lit   circuit.Lit
	limit int
}

func (b *builder) giveInputs() {
	m, p, c := b.m, b.m.Program, b.Circuit
	for _, in := range p.Inputs {
		if !m.isMayFact(in) || !m.Tracks(in.Relation) {
			continue
		}
		window := b.reached(in.Args[0], in.Times[0])
		if !in.Open {
			window = circuit.False
			for _, time := range in.Times {
				window = c.Or(window, b.at(in.Args[0], time))
			}
		}
		t := Tuple{Takes, in.Relation, in.Args}
		b.giveLimited(t, c.And(b.input(Input{Tuple: t}), window), in.Repeats)
	}
	budgets := map[datalog.RelID]tally{}
	for _, t := range m.options {
		request := b.input(Input{Tuple: t})
		switch point := p.Relations[t.Relation].Choice; {
		case point.Fault.IsDeclared():
			if budgets[t.Relation] == nil {
				budgets[t.Relation] = b.spent(Faults, t.Relation, point.Repeats+1)
			}
			occurs := b.grant(budgets[t.Relation], request, m.Node(t.Args[0]))
			b.limited = append(b.limited, occurrence{t, occurs, point.Repeats + 1})
			b.give(t.Relation, t.Args, occurs)
		case point.Optional:
			b.giveLimited(t, request, point.Repeats)
		default:
			b.give(t.Relation, t.Args, request)
		}
	}
}

// giveLimited gives an input, unless it has occurred as often as it may.
func (b *builder) giveLimited(t Tuple, request circuit.Lit, repeats int) {
	if repeats < failure.Unlimited {
		request = b.Circuit.And(request, b.get(t.as(Uses, repeats+1)).Not())
		b.limited = append(b.limited, occurrence{t, request, repeats + 1})
	}
	b.give(t.Relation, t.Args, request)
}

// findOptions records the options of the round, and reports whether one is new.
func (b *builder) findOptions() bool {
	m, known := b.m, len(b.m.options)
	for id := range datalog.RelID(len(m.Program.Relations)) {
		r := &m.Program.Relations[id]
		if r.Choice == nil || !m.Tracks(id) {
			continue
		}
		kind := Chooses
		if r.Purpose == datalog.TimeoutHelper {
			kind = Expires
		} else if r.Choice.Optional {
			kind = Takes
		}
		for _, f := range b.round.Tuples(m.optionsOf(id)) {
			if t := (Tuple{kind, id, f.Args}); !m.offered[t.Key()] {
				m.offered[t.Key()] = true
				m.options = append(m.options, t)
			}
		}
	}
	return len(m.options) > known
}

// countInputs counts the limited inputs. One that its rule does not offer has no effect, and is free.
func (b *builder) countInputs() {
	m := b.m
	faults := map[datalog.RelID][][]circuit.Lit{} // by node
	for _, o := range b.limited {
		point := m.Program.Relations[o.Relation].Choice
		if point != nil {
			option := eval.Conditional{Relation: m.optionsOf(o.Relation), Args: o.Args}
			o.lit = b.Circuit.And(o.lit, option.In(b.round.Tuples(option.Relation)))
		}
		if point == nil || !point.Fault.IsDeclared() {
			b.count(o.as(Uses), o.limit, o.lit)
			continue
		}
		if faults[o.Relation] == nil {
			faults[o.Relation] = make([][]circuit.Lit, len(m.Nodes)+1)
		}
		events := &faults[o.Relation][m.Node(o.Args[0])]
		*events = append(*events, o.lit)
	}
	for _, id := range slices.Sorted(maps.Keys(faults)) {
		for node, events := range faults[id] {
			counter := m.about(node, Faults)
			counter.Relation = id
			b.count(counter, m.Program.Relations[id].Choice.Repeats+1, events...)
		}
	}
}
