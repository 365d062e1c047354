package eval

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// This file loads the inputs of a single-node step: facts, messages and faults.

// enter loads facts into the step's tables. In a step of one node, they must be at that node.
func (s *Stepper) enter(facts []datalog.Fact) error {
	for _, f := range facts {
		if f.Time < 1 || f.Time > s.clock.present {
			return fmt.Errorf("%s is not a fact of a step at time %d", s.program.FormatFact(f), s.clock.present)
		}
		if row, read := s.clock.row(f.Time); read {
			if err := s.add(f.Relation, row, f.Args); err != nil {
				return err
			}
		}
	}
	return nil
}

func (s *Stepper) add(r datalog.RelID, row int, args []datalog.Value) error {
	if err := s.check(r, args); err != nil {
		return err
	}
	s.machine.enterTuple(r, row, args)
	return nil
}

// check rejects a tuple with the wrong arity, types or location.
func (s *Stepper) check(r datalog.RelID, args []datalog.Value) error {
	if r < 0 || int(r) >= len(s.program.Relations) {
		return fmt.Errorf("the program has no relation with number %d", r)
	}
	types := s.program.Relations[r].Types
	fits := len(args) == len(types)
	for i := 0; fits && i < len(types); i++ {
		fits = types[i] == datalog.Unknown || args[i].Type() == types[i]
	}
	if !fits {
		return fmt.Errorf("%s does not fit the columns of its relation", datalog.FormatTuple(s.program.Relations[r].Name, args))
	}
	m := s.machine
	if m.node != noValue && args[0] != m.values.list[m.node] {
		return fmt.Errorf("%s is not at %s", datalog.FormatTuple(s.program.Relations[r].Name, args), m.values.list[m.node])
	}
	return nil
}

// enterTuple inserts a tuple and returns its fact. row is the time, as mapped by [clock.row].
func (m *machine) enterTuple(r datalog.RelID, row int, args []datalog.Value) FactID {
	id, _ := m.insert(m.table(int(r), row), m.intern(args))
	return id
}

// intern returns the tuple's value IDs in a buffer that the next call overwrites.
func (m *machine) intern(args []datalog.Value) []valueID {
	m.head = m.head[:0]
	for _, v := range args {
		m.head = append(m.head, m.values.id(v))
	}
	return m.head
}

// enterFaults adds the tuples of the built-in relations crash and outage at the given nodes.
func (s *Stepper) enterFaults(observers []string, faults []failure.Fault) {
	m := s.machine
	for _, f := range faults {
		for _, o := range observers {
			switch {
			case f.Kind == failure.Crash && m.readCrash:
				m.enterTuple(m.program.Crash, 0, []datalog.Value{
					datalog.String(o), datalog.String(f.Node), datalog.Int(int64(f.Time)),
				})
			case f.Kind == failure.Outage && m.readOutage:
				m.enterTuple(m.program.Outage, 0, []datalog.Value{
					datalog.String(o), datalog.String(f.Node), datalog.Int(int64(f.Time)), datalog.Int(int64(f.Until)),
				})
			}
		}
	}
}

// give loads the program's facts for a time, and the optional inputs that occur according to
// faults. It skips the locations that the function here rejects.
func (s *Stepper) give(time int, faults []failure.Fault, here func(location valueID) bool) {
	m := s.machine
	for g := range m.givenAt(time) {
		if here(g.tuple[0]) {
			m.give(g, circuit.True)
		}
	}
	for _, l := range m.lasting {
		role := s.program.Relations[l.relation].Purpose == datalog.RoleHelper
		if l.from <= time && (role || here(l.tuple[0])) {
			m.give(l.givenFact, circuit.True)
		}
	}
	for _, in := range m.inputs[time] {
		if here(in.tuple[0]) && slices.Contains(faults, in.occurrence) {
			m.give(in.givenFact, circuit.True)
		}
	}
}

// receive adds messages, and aggregates those whose rule has an aggregate head.
func (s *Stepper) receive(inbox []Message) error {
	m := s.machine
	var aggregating []*rule
	for _, msg := range inbox {
		r := s.aggregating(msg)
		if r == nil {
			if err := s.add(msg.Relation, m.now, msg.Tuple()); err != nil {
				return err
			}
		} else if !slices.Contains(aggregating, r) {
			aggregating = append(aggregating, r)
		}
	}
	for _, r := range aggregating {
		for _, msg := range inbox {
			if s.aggregating(msg) != r {
				continue
			}
			if msg.Args[0] != m.values.list[m.node] {
				return fmt.Errorf("%s is not for %s", datalog.FormatTuple(s.program.Relations[msg.Relation].Name, msg.Args), m.values.list[m.node])
			}
			m.intern(msg.Tuple())
			m.matched, m.absent = m.matched[:0], m.absent[:0]
			m.collect(r, m.head, m.record(r, none, m.now, circuit.True))
		}
		s.inbox = len(m.firings)
		m.next = m.now
		m.aggregate(r)
		m.next = s.clock.next()
	}
	return nil
}

// aggregating returns the message's rule if the receiver must aggregate it, or nil.
func (s *Stepper) aggregating(msg Message) *rule {
	if msg.Rule < 0 || msg.Rule >= len(s.machine.rules) {
		return nil
	}
	r := s.machine.rules[msg.Rule]
	if r.Timing != datalog.Asynchronous || !r.aggregates || r.Head.Relation != msg.Relation || len(msg.Tuple()) != len(r.head) {
		return nil
	}
	return r
}
