package sentset

import (
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
)

// rewrite takes the network and the timers out of the rules.
//
// It deletes no rule of the protocol, not even those of queues that can no longer fire. Whether a
// rule fires at a node that is down depends on the rules that read its head.
func (m *Model) rewrite(source *datalog.Program) error {
	timers := source.Timers()
	source = source.WithoutTransients().WithoutPartChecks() // see part_errors.go
	p := *source
	p.Relations, p.Stable, p.Rules = slices.Clone(p.Relations), slices.Clone(p.Stable), nil
	if m.IgnoresParts {
		p.Parts = withoutInertParts(source, m.Spec)
	}
	m.Program, m.Caps = &p, maps.Clone(m.Caps)
	if m.Timing > Untimed {
		m.declareClocks()
	}
	for _, rule := range source.Rules {
		rule.Body = slices.Clone(rule.Body)
		switch head := rule.Head.Relation; {
		case head == m.localTime:
			continue // the system supplies it
		case rule.Timing == datalog.Asynchronous:
			if err := m.recordSending(&rule); err != nil {
				return err
			}
		case p.Relations[head].Purpose == datalog.TimeoutHelper && !m.Timing.Counts(durationsOf(timers, head)):
			m.freeTimer(&rule, durationsOf(timers, head))
		}
		m.addRule(rule)
	}
	p.Strata, _ = datalog.Stratify(len(p.Relations), p.Dependencies())
	for i, q := range p.Queues {
		for _, id := range q.Relations {
			m.queueOf[id] = i + 1
		}
	}
	m.declareOrders()
	for _, r := range p.Relations {
		if r.Purpose == datalog.BeginsHelper && m.Spec.Pauses > 0 {
			m.paused, _ = p.Lookup(r.For)
		}
	}
	return nil
}

func (m *Model) addRule(rule datalog.Rule) {
	rule.ID = len(m.Program.Rules)
	m.Program.Rules = append(m.Program.Rules, rule)
}

// helper returns a new relation that serves another, with a name that no program can have.
func (m *Model) helper(of datalog.RelID, purpose datalog.Purpose, types []datalog.Type) datalog.RelID {
	p := m.Program
	name := fmt.Sprint("#", len(p.Relations))
	p.Relations = append(p.Relations, datalog.Relation{Name: name, Types: types, For: p.SourceName(of), Purpose: purpose})
	return datalog.RelID(len(p.Relations) - 1)
}

// recordSending turns p(X)@async at the node S into sends(S, X)@next. The message thus bypasses the
// helpers in which it would wait for its queue, or for the end of a pause.
func (m *Model) recordSending(rule *datalog.Rule) error {
	p, entry := m.Program, rule.Head.Relation
	message := p.Delivered(entry)
	r := p.Relations[message]
	gathers := func(h datalog.Relation) bool { // for the largest or smallest tuple that arrives
		return h.For == r.Name && h.Purpose == datalog.ArrivedHelper && h.Envelope == 0
	}
	home := homeOf(rule)
	switch {
	case slices.ContainsFunc(p.Relations, gathers):
		return obstacle.AsyncAggregate.At(rule.Pos)
	case r.Ghost, r.For != "", home == nil, home.Args[0] != *rule.Location:
		return obstacle.NoPlainMessage.At(rule.Pos)
	}
	if home.Args[0].Kind == datalog.Wildcard {
		home.Args = slices.Clone(home.Args)
		home.Args[0] = datalog.Term{Kind: datalog.Variable, Var: datalog.VarID(len(rule.Vars))}
		rule.Vars, rule.Location = append(slices.Clip(rule.Vars), "#sender"), &home.Args[0]
	}
	sends := m.helper(message, datalog.SentHelper, slices.Concat(p.Relations[home.Relation].Types[:1], r.Types))
	m.messageOf[sends] = message
	rule.Timing, rule.Head.Relation = datalog.Inductive, sends
	rule.Head.Args = slices.Concat([]datalog.HeadTerm{{Term: home.Args[0]}}, rule.Head.Args[:r.Arity()])
	for i := range r.Types {
		if limit, capped := m.Caps[Column{Relation: entry, Index: i}]; capped {
			m.Caps[Column{Relation: sends, Index: i + 1}] = limit
		}
	}
	return nil
}

// homeOf returns the premise that gives a rule its location, or nil.
func homeOf(rule *datalog.Rule) *datalog.Atom {
	for i, l := range rule.Body {
		if l.Kind == datalog.Positive && l.Atom.At == 0 {
			return &rule.Body[i].Atom
		}
	}
	return nil
}

// freeTimer replaces the age in timeout(Key) :- armed(Key), age(Key, After) by an input.
func (m *Model) freeTimer(rule *datalog.Rule, durations datalog.Timer) {
	p, timeout := m.Program, rule.Head.Relation
	types := p.Relations[timeout].Types
	options := *rule
	options.Head.Relation, options.Body = m.helper(timeout, datalog.PossibleHelper, types), rule.Body[:1]
	m.addRule(options)
	m.linkColumns(options.Head.Relation, 0, timeout, 0)

	expires := m.helper(timeout, datalog.TimeoutHelper, types)
	p.Relations[expires].Choice = &datalog.ChoicePoint{
		Options: p.Relations[options.Head.Relation].Name, Optional: true, Repeats: failure.Unlimited, WhileDown: true,
	}
	m.timers[expires] = durations
	age := &rule.Body[1].Atom
	age.Relation, age.Args = expires, age.Args[:len(types)]
}
