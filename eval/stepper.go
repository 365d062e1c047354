package eval

import (
	"context"
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval/circuit"
	"molly/failure"
)

// Stepper evaluates one round of one node from a given state and inbox, for simulators, debuggers
// and searches in which each node has its own clock. A [Run] does the same for all nodes in
// lockstep, and a test checks that they agree:
//
//	state, inbox ── deductive rules ──▸ closed state ──▸ next state, outbox
//
// The program is compiled once and the tables are reused, so a Stepper is not safe for concurrent
// use. Create one per goroutine.
type Stepper struct {
	program  *datalog.Program // the original program; the compiled one has table rows instead of absolute times
	clock    clock
	observer []bool                  // by relation: no node state or message depends on it
	protocol []bool                  // by relation: the negation of observer
	history  map[int][]datalog.RelID // for the table row of each time k, the relations that the protocol reads as p@k
	machine  *machine
	values   int // number of interned program constants
	inbox    int // the number of leading firings that stand for received messages of aggregate rules
}

// NewStepper compiles a program for single steps of the given nodes. It returns a *RemoteRuleError
// if a protocol rule is not local to one node. It uses only the limits in o.
func NewStepper(p *datalog.Program, nodes []string, o Options) (*Stepper, error) {
	s := &Stepper{program: p, clock: newClock(p), observer: p.Observed(), history: map[int][]datalog.RelID{}}
	s.protocol = make([]bool, len(s.observer))
	for i, o := range s.observer {
		s.protocol[i] = !o
	}
	e, err := New(s.clock.byRow(p), nodes, o)
	if err != nil {
		return nil, err
	}
	for _, r := range e.rules {
		if r.Timing == datalog.Deductive && s.observer[r.Head.Relation] {
			continue
		}
		location, local := ruleLocation(p, r.Rule)
		if !local {
			return nil, &RemoteRuleError{r.ID, r.Pos}
		}
		if len(r.positives) == 0 {
			r.only = e.values.id(location.Value)
		}
		for _, l := range r.Body {
			if at := l.Atom.At; l.Kind != datalog.Comparison && at > 0 && !slices.Contains(s.history[at], l.Atom.Relation) {
				s.history[at] = append(s.history[at], l.Atom.Relation)
			}
		}
	}
	s.machine = newMachine(context.Background(), e, s.clock.next(), circuit.New())
	s.machine.constant = true
	s.machine.next = s.clock.next()
	s.values = len(s.machine.values.list)
	return s, nil
}

// State is a node's state at the start of a step. It is initially State{Time: 1, Boot: true}, and
// [Stepper.Restart] computes it after an outage. Each step adds the program's own facts.
type State struct {
	Time int  // the node's local time
	Boot bool // the node starts or restarts, so the built-in boot holds
	// Facts holds the results of @next rules for Time, and the earlier facts that the protocol's @k
	// atoms read. They are sorted, so states can be compared directly.
	Facts []datalog.Fact
}

// Step is the result of one step of a node.
type Step struct {
	Next State
	// Sent lists the node's messages, including those to itself and to unknown locations, sorted by
	// relation and tuple and without duplicates. Their arrival fields are unset. An aggregate rule
	// sends one message per binding, and the receiver's step aggregates them.
	Sent []Message

	stepper *Stepper
}

// OverflowError reports an integer overflow in a rule, or another error in the program that a rule
// detects, such as an invalid duration.
type OverflowError struct {
	Rule int
	Time int
	Pos  datalog.Position
	// Reason describes the other error, and Fix suggests a correction. Both are empty for an overflow.
	Reason, Fix string
}

func (e *OverflowError) Error() string {
	if e.Reason != "" {
		return fmt.Sprintf("%s, in the rule at %s; %s", e.Reason, e.Pos.Short(), e.Fix)
	}
	return fmt.Sprintf("64-bit integer overflow at time %d, in the rule at %s", e.Time, e.Pos.Short())
}

// Step runs one step of a node. It closes the program's facts for state.Time, the state and the
// inbox under the protocol's deductive rules, then derives the next state and the outbox. faults
// supplies the crashes and outages that the node observes, and its inputs.
//
// Step is a pure function, but [Step.Facts] and [Step.Firings] work only until the next call. It
// fails with ctx's error, an *OverflowError or a *LimitError, or if the arguments are invalid.
func (s *Stepper) Step(ctx context.Context, node string, state State, inbox []Message, faults []failure.Fault) (*Step, error) {
	m := s.machine
	id, ok := m.values.known(datalog.String(node))
	if _, isNode := m.nodeOf[id]; !ok || !isNode {
		return nil, fmt.Errorf("%q is not a node of this program's steps", node)
	}
	if err := s.begin(ctx, state.Time); err != nil {
		return nil, err
	}
	m.node, m.skip = id, s.observer
	if err := s.enter(state.Facts); err != nil {
		return nil, err
	}
	s.enterFaults([]string{node}, faults)
	s.give(state.Time, faults, func(location valueID) bool { return location == id })
	m.memberAndNow(id, state.Time, circuit.True)
	if boot := m.program.Boot; state.Boot && boot != datalog.NoRelation {
		m.give(givenFact{int(boot), []valueID{id}}, circuit.True)
	}
	if err := s.receive(inbox); err != nil {
		return nil, err
	}
	m.complete()
	m.deriveNextRound()
	if err := s.failed(); err != nil {
		return nil, err
	}
	return &Step{State{Time: state.Time + 1, Facts: s.kept()}, s.sent(), s}, nil
}

// Observe applies the observer rules, such as those for pre and post, to the facts of all nodes at
// a time. Facts of earlier times serve @k atoms. Each node observes the given crashes and outages
// and, unless it is down, has the program's facts and the given inputs for that time. The result
// has no next state and no outbox.
func (s *Stepper) Observe(ctx context.Context, time int, facts []datalog.Fact, faults []failure.Fault) (*Step, error) {
	if err := s.begin(ctx, time); err != nil {
		return nil, err
	}
	m := s.machine
	m.node, m.skip = noValue, s.protocol
	if err := s.enter(facts); err != nil {
		return nil, err
	}
	s.enterFaults(m.nodes, faults)
	var down []valueID
	for _, f := range faults {
		if f.Kind == failure.Outage && f.Time <= time && time < f.Until {
			down = append(down, m.values.id(datalog.String(f.Node)))
		}
	}
	s.give(time, faults, func(location valueID) bool { return !slices.Contains(down, location) })
	for _, name := range m.nodes {
		if node := m.values.id(datalog.String(name)); !slices.Contains(down, node) {
			m.memberAndNow(node, time, circuit.True)
		}
	}
	m.complete()
	if err := s.failed(); err != nil {
		return nil, err
	}
	return &Step{stepper: s}, nil
}

// Restart returns a node's state when its outage ends at the given time. next is its state when the
// outage began. Tuples on stable storage survive, and also count as having held at each time k
// during the outage that a protocol rule reads as p@k.
func (s *Stepper) Restart(next State, time int) State {
	var list []datalog.Fact
	for _, f := range next.Facts {
		if f.Time < next.Time {
			list = append(list, f)
			continue
		}
		if !slices.Contains(s.program.Stable, f.Relation) {
			continue
		}
		for _, at := range s.clock.absolute {
			if row, _ := s.clock.row(at); next.Time <= at && at < time && slices.Contains(s.history[row], f.Relation) {
				f.Time = at
				list = append(list, f)
			}
		}
		f.Time = time
		list = append(list, f)
	}
	slices.SortFunc(list, datalog.Fact.Compare)
	return State{Time: time, Boot: true, Facts: list}
}

// begin empties the tables for a step at a time.
func (s *Stepper) begin(ctx context.Context, time int) error {
	if time < 1 {
		return fmt.Errorf("a step at time %d: times start at 1", time)
	}
	m := s.machine
	m.ctx, m.err = ctx, nil
	m.facts, m.firings, m.premises = m.facts[:0], m.firings[:0], m.premises[:0]
	m.groups, m.bindings, m.rows = m.groups[:0], m.bindings[:0], m.rows[:0]
	m.aggregateHeads, m.overflows = m.aggregateHeads[:0], m.overflows[:0]
	clear(m.overflowed)
	for i := range m.tables {
		if m.tables[i].n > 0 {
			m.tables[i].reset()
		}
	}
	const many = 4096
	if len(m.values.list) > s.values+many {
		m.values.forget(s.values)
	}
	s.clock.present, s.inbox = time, 0
	m.now, _ = s.clock.row(time)
	m.present = time
	return context.Cause(ctx)
}

// failed returns the step's error, if any.
func (s *Stepper) failed() error {
	m := s.machine
	if m.err != nil {
		if limit, ok := errors.AsType[*LimitError](m.err); ok {
			limit.Time = s.clock.present
		}
		return m.err
	}
	if len(m.overflows) > 0 {
		r := m.rules[m.overflows[0].Rule]
		err := &OverflowError{Rule: r.ID, Time: s.clock.present, Pos: r.Pos}
		if r.Aborts {
			err.Reason, err.Fix = m.overflows[0].Reason, m.program.AbortFix(r.Rule)
		} else if m.overflows[0].ByZero {
			err.Reason, err.Fix = fmt.Sprintf("division by zero at time %d", err.Time), datalog.DivisionFix
		}
		return err
	}
	return nil
}
