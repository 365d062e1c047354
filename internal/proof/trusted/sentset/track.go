package sentset

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/spec/clock"
	"molly/internal/spec/obstacle"
)

// maxHorizon limits the times that a program names, because each node has a bit for each round.
const maxHorizon = 64

// track finds the relations that can matter, and refuses the program unless it can model them all.
func (m *Model) track() error {
	p, live := m.Program, m.findTracked()
	if m.Timing > Untimed {
		rules := m.trackedRules(live)
		for _, i := range rules {
			m.readRelativeClock(&p.Rules[i])
		}
		// The rewriting splits a rule, and no part may show the reason to refuse it. So both versions are checked.
		if err := m.checkRules(rules); err != nil {
			return err
		}
		if err := m.makeRelative(rules); err != nil {
			return err
		}
		live = m.findTracked()
	}
	if err := m.checkRules(m.trackedRules(live)); err != nil {
		return err
	}
	m.empty = make([]bool, len(p.Relations))
	for id, r := range p.Relations { // a helper that is empty here can have tuples in a run
		m.tracked[id] = m.tracked[id] && (live[id] || r.For == "")
		m.empty[id] = !live[id] && r.For == ""
	}
	return m.findHorizon()
}

// trackedRules returns the indexes of the rules that can derive a tracked relation.
func (m *Model) trackedRules(live []bool) (list []int) {
	for i := range m.Program.Rules {
		if rule := &m.Program.Rules[i]; m.tracked[rule.Head.Relation] && canFire(rule, live) {
			list = append(list, i)
		}
	}
	return list
}

func (m *Model) checkRules(rules []int) error {
	for _, i := range rules {
		if err := m.checkRule(&m.Program.Rules[i]); err != nil {
			return err
		}
	}
	return nil
}

// findTracked marks the relations that can matter, and returns those that may have tuples.
func (m *Model) findTracked() (live []bool) {
	p, live := m.Program, m.nonempty()
	roots := append([]datalog.RelID{p.Never}, m.Tracked...)
	if m.Times != nil {
		roots = append(roots, m.Times.Vague)
	}
	for _, d := range p.Parts {
		roots = append(roots, d.Relation, d.Header)
	}
	for i := range p.Rules {
		rule := &p.Rules[i]
		countsAge := p.Relations[rule.Head.Relation].Purpose == datalog.TickHelper && !rule.Aborts
		if rule.MayOverflow() && canFire(rule, live) && !countsAge { // durations are small
			roots = append(roots, rule.Head.Relation)
		}
	}
	for known := -1; known < len(roots); {
		known = len(roots)
		m.tracked = p.Cone(roots, func(r *datalog.Rule, _ *datalog.Literal) bool { return canFire(r, live) })
		m.eachFeed(func(from, to datalog.RelID) {
			if m.tracked[to] && !m.tracked[from] {
				roots = append(roots, from)
			}
		})
		roots = append(roots, m.untrackedRivals()...)
	}
	return live
}

// eachFeed lists the dependencies that no rule states: from the sent tuples to their message
// relation, and from the options of an input to that input.
func (m *Model) eachFeed(yield func(from, to datalog.RelID)) {
	for id := range datalog.RelID(len(m.Program.Relations)) {
		if message, sends := m.messageOf[id]; sends {
			yield(id, message)
		} else if m.Program.Relations[id].Choice != nil {
			yield(m.optionsOf(id), id)
		}
	}
}

func (m *Model) optionsOf(input datalog.RelID) datalog.RelID {
	options, _ := m.Program.Lookup(m.Program.Relations[input].Choice.Options)
	return options
}

// nonempty marks the relations that may have tuples.
func (m *Model) nonempty() []bool {
	p := m.Program
	live := make([]bool, len(p.Relations))
	for id := range datalog.RelID(len(live)) {
		live[id] = p.BuiltIn(id) || id == m.paused || m.isClock(id)
	}
	for _, f := range slices.Concat(p.Facts, p.Lasting) {
		live[f.Relation] = true
	}
	for _, in := range p.Inputs {
		live[in.Relation] = live[in.Relation] || m.isMayFact(in)
	}
	for before := []bool(nil); !slices.Equal(before, live); {
		before = slices.Clone(live)
		for i, rule := range p.Rules {
			live[rule.Head.Relation] = live[rule.Head.Relation] || canFire(&p.Rules[i], live)
		}
		m.eachFeed(func(from, to datalog.RelID) { live[to] = live[to] || live[from] })
	}
	return live
}

func (m *Model) isMayFact(in datalog.Input) bool {
	return m.Program.Relations[in.Relation].Choice == nil && !in.Fault.Kind.IsDeclared()
}

func canFire(rule *datalog.Rule, live []bool) bool {
	return !slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && !live[l.Atom.Relation]
	})
}

// checkRule refuses a rule whose tuples the system could get wrong.
func (m *Model) checkRule(rule *datalog.Rule) error {
	p, head := m.Program, rule.Head.Relation
	m.horizon = max(m.horizon, clock.Horizon(p, rule))
	if p.LocalTime != "" && p.Relations[head].Name == p.LocalTime {
		return obstacle.ReadsLocalTime.In(p.LocalTime)
	}
	for _, l := range rule.Body {
		if l.Kind == datalog.Comparison {
			continue
		}
		a := l.Atom
		timesCrash := a.Relation == p.Crash && m.Spec.Crashes > 0 && a.Args[2].Kind != datalog.Wildcard
		readsOutage := a.Relation == p.Outage && m.Spec.Restarts > 0
		if a.At > 0 || timesCrash || readsOutage || m.horizon > maxHorizon {
			return obstacle.ReadsRound.At(rule.Pos)
		}
	}
	_, sends := m.messageOf[head]
	if rule.Timing != datalog.Inductive || sends || p.GhostRule(rule) || m.Spec.Restarts == 0 {
		return nil
	}
	if home := homeOf(rule); home != nil && home.Args[0] != rule.Head.Args[0].Term {
		return obstacle.StoresRemotely.At(rule.Pos)
	}
	return nil
}

// survives reports whether a node that is down keeps the stored tuples of a relation.
func (m *Model) survives(id datalog.RelID) bool {
	return m.Program.Relations[id].Ghost || slices.Contains(m.Program.Stable, id)
}

// findHorizon raises the horizon above the times of facts and inputs.
func (m *Model) findHorizon() error {
	p := m.Program
	raise := func(id datalog.RelID, time int) {
		if m.tracked[id] {
			m.horizon = max(m.horizon, time)
		}
	}
	m.horizon = max(m.horizon, 1)
	for _, f := range p.Facts {
		raise(f.Relation, f.Time+1)
	}
	for _, f := range p.Lasting {
		raise(f.Relation, f.Time)
	}
	for _, in := range p.Inputs {
		if m.isMayFact(in) && in.Open {
			raise(in.Relation, in.Times[0])
		} else if m.isMayFact(in) {
			raise(in.Relation, slices.Max(in.Times)+1)
		}
	}
	if m.horizon > maxHorizon {
		return obstacle.LateFact.Above(maxHorizon)
	}
	return nil
}
