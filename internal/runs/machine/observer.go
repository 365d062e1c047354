package machine

import (
	"slices"

	"molly/dedalus/datalog"
)

// Observer evaluates the properties in one execution.
type Observer struct {
	m      *Machine
	views  [][]*Set // by node, of Spec.shown
	merged []*Set   // by shown relation: the union of the views, or nil if it has changed
	status []status // by node
	fixed  database // the program's facts at the nodes that are up
	ghosts database // the results of the latest round's @next rules

	db, previous database // the latest two rounds
	checked      database // the latest round in which the properties were evaluated
	settled      bool     // another round would equal the latest
	changed      bool     // since the properties were evaluated
	held         []bool   // by property
}

// status is the part that a node takes in a round of the observer.
type status uint8

const (
	down    status = iota
	running        // it takes a step, or could take one that changes nothing
	stalled        // its next step would change its view, so it counts as paused
)

// NewObserver returns an observer of nodes that have not started.
func (m *Machine) NewObserver() *Observer {
	n := len(m.Nodes)
	return &Observer{
		m: m, views: make([][]*Set, n), status: make([]status, n), ghosts: make(database, m.relations),
		held: make([]bool, len(m.observer.properties)), merged: make([]*Set, len(m.shown)),
	}
}

func (o *Observer) set(node int, view []*Set, now status) {
	old, before := o.views[node], o.status[node]
	if now == before && slices.Equal(view, old) {
		return
	}
	if (now == down) != (before == down) {
		o.fixed = nil
	}
	for i, s := range view {
		if old == nil || old[i] != s {
			o.merged[i] = nil
		}
	}
	o.views[node], o.status[node] = view, now
	o.changed, o.settled = true, false
}

// Changed reports whether Evaluate has anything new to evaluate.
func (o *Observer) Changed() bool { return o.changed }

// ShowCode records the latest observed state of a node that has no explanation.
func (o *Observer) ShowCode(node int, observed []*Set, t Time, up bool) {
	m := o.m
	view := make([]*Set, len(m.shown))
	// If the effect of a crash is unknown, the node keeps its view, as in a run in which it is paused
	// and crashes just before its restart.
	if up || slices.Contains(m.observer.fates, mixed) {
		copy(view, observed)
		for i, c := range m.clocks {
			view[len(observed)+i] = t.of(c)
		}
		o.set(node, view, running)
		return
	}
	for i, f := range m.observer.fates {
		if f == kept {
			view[i] = observed[i]
		}
	}
	o.set(node, view, down)
}

// ShowState records the state of a spec node between two steps.
func (o *Observer) ShowState(s *State, up bool) error {
	m := o.m
	if _, err := m.View(s); err != nil {
		return err
	}
	switch {
	case !up:
		o.set(s.node, m.downView(m.initialized(s)), down)
	case m.observer.stepwise == nil || m.canIdle(s):
		o.set(s.node, s.view, running)
	default:
		o.set(s.node, s.view, stalled)
	}
	return m.finish()
}

// canIdle reports whether steps without input keep the view of a state, and soon change nothing.
func (m *Machine) canIdle(s *State) bool {
	const maxSteps = 8
	view := s.view
	for range maxSteps {
		outcomes, err := m.Step(s, nil)
		if err != nil || !slices.Equal(outcomes[0].view, view) {
			return false
		}
		next := outcomes[0].Next
		if !s.boot && slices.Equal(next.carried, s.carried) {
			return true
		}
		s = next
	}
	return false
}

// ShowStep lets the ghosts record one step of a spec node.
func (o *Observer) ShowStep(step *Outcome) error {
	if step.view == nil {
		return nil
	}
	o.set(step.Next.node, step.view, running)
	if !o.settled {
		o.changed = true
		o.round()
	}
	return o.m.finish()
}

// at returns the tuples of a set that are located at the nodes with a status.
func (o *Observer) at(which status, s *Set) (located *Set) {
	m := o.m
	for node, status := range o.status {
		if status == which {
			located = m.Union(located, m.locatedAt(m.round(node, 1).db[m.self], s))
		}
	}
	return located
}

func (o *Observer) facts() database {
	m := o.m
	db := make(database, m.relations)
	for f := range m.Program.AllFacts() {
		if f.Args[0].Type() == datalog.Integer || !slices.Contains(m.Nodes, f.Args[0].Text()) {
			db[f.Relation] = m.Union(db[f.Relation], m.SetOf(f.Args))
		}
	}
	for node, status := range o.status {
		for id, s := range m.round(node, 1).db {
			if status != down || (id < int(m.self) && m.Program.Relations[id].Purpose == datalog.RoleHelper) {
				db[id] = m.Union(db[id], s)
			}
		}
	}
	for _, id := range m.shown {
		db[id] = nil
	}
	return db
}

// mayHold reports whether the changes since the last evaluation can make a property hold.
func (o *Observer) mayHold(q *Property) bool {
	if o.checked == nil {
		return true
	}
	return slices.ContainsFunc(q.variants, func(v variant) bool { return o.applyToChanges(v, o.checked) != nil })
}

// applyToChanges returns the tuples that a variant derives from the changes since an earlier round.
func (o *Observer) applyToChanges(v variant, earlier database) *Set {
	now, before := o.db[v.changed.Atom.Relation], earlier[v.changed.Atom.Relation]
	if now == before {
		return nil
	}
	if v.changed.Kind == datalog.Negative {
		now, before = before, now
	}
	o.db[o.m.delta] = o.m.Difference(now, before)
	return o.m.apply(v.rule, o.db, o.db, mode{})
}

// derive returns the result of a rule, but may omit tuples that its head has kept from earlier rounds.
func (o *Observer) derive(r *rule) (result *Set) {
	variants := o.m.observer.incremental[r]
	if variants == nil || o.previous == nil {
		result = o.m.derive(r, o.db)
		if !o.m.passive[r.head] {
			result = o.m.Difference(result, o.at(down, result))
		}
		return result
	}
	for _, v := range variants {
		result = o.m.Union(result, o.applyToChanges(v, o.previous))
	}
	return result
}

// observed returns the tuples of the i-th shown relation at all nodes.
func (o *Observer) observed(i int) *Set {
	if o.merged[i] == nil {
		sets := make([]*Set, 0, 8)
		for _, view := range o.views {
			if view != nil && view[i] != nil {
				sets = append(sets, view[i])
			}
		}
		o.merged[i] = o.m.concatenate(sets)
	}
	return o.merged[i]
}

// round applies the observer rules to the current views.
func (o *Observer) round() {
	m := o.m
	if o.fixed == nil {
		o.fixed = o.facts()
	}
	o.db, o.previous = append(o.previous[:0], o.fixed...), o.db
	db := o.db
	for i, id := range m.shown {
		db[id] = o.observed(i)
	}
	for _, r := range m.observer.next {
		db[r.head] = m.Union(db[r.head], o.ghosts[r.head])
	}
	for i := range m.observer.strata {
		m.closeNaively(&m.observer.strata[i], db, o.derive)
	}
	clear(o.ghosts)
	for _, r := range m.observer.next {
		o.ghosts[r.head] = m.Union(o.ghosts[r.head], m.derive(r, db))
	}
	for _, id := range m.observer.stepwise {
		moving := m.Difference(o.ghosts[id], o.at(stalled, o.ghosts[id]))
		o.ghosts[id] = m.Union(moving, o.at(stalled, db[id]))
	}
	o.settled = !slices.ContainsFunc(m.observer.next, func(r *rule) bool { return o.ghosts[r.head] != db[r.head] })
}

// Evaluate runs the observer rules for two rounds, so that the @next rules of ghosts take effect. It
// yields the index and the smallest tuple of each property that holds for the first time. If yield
// is nil, it only updates the ghosts.
func (o *Observer) Evaluate(yield func(property int, tuple []datalog.Value)) error {
	o.changed = false
	for range 2 {
		if !o.settled {
			o.round()
		}
		if yield != nil {
			o.check(yield)
		}
		if o.settled {
			break
		}
	}
	return o.m.finish()
}

func (o *Observer) check(yield func(property int, tuple []datalog.Value)) {
	m := o.m
	for i := range m.observer.properties {
		q := &m.observer.properties[i]
		if o.held[i] || !o.mayHold(q) {
			continue
		}
		if tuples := m.derive(q.rule, o.db); tuples != nil && m.err == nil {
			o.held[i] = true
			yield(i, m.tuple(m.rows(tuples)[0]))
		}
	}
	o.checked = append(o.checked[:0], o.db...)
}
