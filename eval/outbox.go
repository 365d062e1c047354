package eval

import (
	"cmp"
	"slices"

	"molly/dedalus/datalog"
)

// This file collects the outputs of a single-node step: the next state, messages and lineage.

// kept lists the node's next state: the results of @next rules, and past facts that p@k reads.
func (s *Stepper) kept() []datalog.Fact {
	m := s.machine
	var ids []FactID
	for row := 2; row <= m.now; row += 2 {
		for _, r := range s.history[row] {
			ids = append(ids, m.table(int(r), row).ids...)
		}
	}
	for r := range m.program.Relations {
		for _, id := range m.table(r, m.next).ids {
			if s.inductive(id) {
				ids = append(ids, id)
			}
		}
	}
	return s.list(ids)
}

// inductive reports whether an inductive rule derives a fact.
func (s *Stepper) inductive(id FactID) bool {
	m := s.machine
	for i := m.facts[id].firings; i != none; i = m.firings[i].next {
		if m.rules[m.firings[i].rule].Timing == datalog.Inductive {
			return true
		}
	}
	return m.facts[id].rows != none // an aggregate result here comes from an @next rule, because receivers aggregate messages
}

// list converts fact IDs to sorted datalog.Facts.
func (s *Stepper) list(ids []FactID) []datalog.Fact {
	m := s.machine
	columns := 0
	for _, id := range ids {
		columns += len(m.row(id))
	}
	values := make([]datalog.Value, 0, columns)
	facts := make([]datalog.Fact, len(ids))
	for i, id := range ids {
		first := len(values)
		for _, v := range m.row(id) {
			values = append(values, m.values.list[v])
		}
		facts[i] = datalog.Fact{Relation: m.Relation(id), Args: values[first:len(values):len(values)], Time: s.clock.time(m.Time(id))}
	}
	slices.SortFunc(facts, datalog.Fact.Compare)
	return facts
}

// sent lists the messages of a step.
func (s *Stepper) sent() []Message {
	m := s.machine
	from := m.values.list[m.node]
	var list []Message
	for i := s.inbox; i < len(m.firings); i++ {
		f := &m.firings[i]
		if r := m.rules[f.rule]; r.Timing == datalog.Asynchronous {
			list = append(list, m.message(r, from, s.clock.present, m.headOf(FiringID(i))))
		}
	}
	slices.SortStableFunc(list, func(a, b Message) int { return cmp.Or(compareMessages(a, b), cmp.Compare(a.Rule, b.Rule)) })
	return slices.CompactFunc(list, func(a, b Message) bool {
		return compareMessages(a, b) == 0 && !m.rules[a.Rule].aggregates && !m.rules[b.Rule].aggregates
	})
}

// Facts returns the facts that hold during the step, sorted, except crash and outage. It must be
// called before the Stepper is used again.
func (s *Step) Facts() []datalog.Fact {
	m := s.stepper.machine
	var ids []FactID
	for r := range m.program.Relations {
		ids = append(ids, m.table(r, m.now).ids...)
	}
	return s.stepper.list(ids)
}

// StepFiring is a rule firing in a step.
type StepFiring struct {
	Rule     int
	Premises []datalog.Fact // the facts of the positive atoms, in body order
	// Head is the derived fact. An aggregate column holds this binding's contribution.
	Head datalog.Fact
}

// Firings returns the step's rule firings in evaluation order. It must be called before the Stepper
// is used again.
func (s *Step) Firings() []StepFiring {
	m := s.stepper.machine
	var list []StepFiring
	for i := s.stepper.inbox; i < len(m.firings); i++ {
		f := m.Firing(FiringID(i))
		r := m.rules[f.Rule]
		head := datalog.Fact{Relation: r.Head.Relation, Args: m.headOf(FiringID(i)), Time: s.stepper.clock.present}
		if r.Timing != datalog.Deductive {
			head.Time++
		}
		list = append(list, StepFiring{f.Rule, s.stepper.facts(f.Premises), head})
	}
	return list
}

func (s *Stepper) facts(ids []FactID) []datalog.Fact {
	m := s.machine
	list := make([]datalog.Fact, len(ids))
	for i, id := range ids {
		list[i] = datalog.Fact{Relation: m.Relation(id), Args: m.Args(id), Time: s.clock.time(m.Time(id))}
	}
	return list
}
