package sentset

import (
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/eval/circuit"
	"molly/failure"
	"molly/internal/base/meter"
)

// System is one round of all nodes as a circuit, for one universe. The initial state is empty. The
// system is safe if no reachable state has a violation or an escape, under any inputs.
type System struct {
	Model   *Model
	Circuit *circuit.Circuit
	// Latches has the bit of each tuple of the universe. That of tuple i is the circuit's node i+1.
	Latches []Latch
	Inputs  []Input
	// Violations are the conditions for a tuple of never, an overflow, an abort, an ambiguous part
	// or a vague time.
	Violations []circuit.Lit
	// CanOverflow means that some of them are overflows or aborts.
	CanOverflow bool
	PartErrors  []PartError
	Escapes     []Escape
	// Allowed has, by node, the condition that its move stays within the caps. A round that exceeds
	// one has no successor, but its violations count.
	Allowed []circuit.Lit
	// Erases has, by node, the condition that its move stays within them only if an outage follows.
	Erases []circuit.Lit
	// Started is the condition that no node boots.
	Started circuit.Lit
	// Messages has those that a node can receive; see calm.go.
	Messages []Message
	// Joint means that the nodes can only move together; see moves.go.
	Joint bool
	// Tick is the move in which time passes, if the timing is Clocks.
	Tick *Move

	round *eval.Round
}

// Latch is a bit of the state.
type Latch struct {
	Lit, Next circuit.Lit
	Owner     int
}

// Input is a variable that takes any value in each round.
type Input struct {
	Tuple
	Lit  circuit.Lit
	Node int // at which it occurs
	// For a receipt: the latch of the message, and its queue or 0.
	Message, Queue int
}

// Escape is the condition that a round adds a tuple from outside the universe to the state.
type Escape struct {
	Tuple
	Lit   circuit.Lit
	Owner int
}

// Tuples returns the tuples that a tracked relation can have in the round.
func (s *System) Tuples(id datalog.RelID) []eval.Conditional { return s.round.Tuples(id) }

// tupleWork is the work of naming and sorting a tuple, besides that of the evaluator.
const tupleWork = 20

// A growing system can send many parts for each latch. Each needs an escape and conditions for its errors, which take
// partWork once the tables of more than fewParts have outgrown the caches.
const (
	partWork = 120
	fewParts = 4096
)

// Ground returns the system for the current universe. The error is the context's or an
// *eval.LimitError.
func (m *Model) Ground(ctx context.Context) (*System, error) {
	for {
		b := m.newBuilder()
		b.interruptNodes()
		b.giveFacts()
		b.giveClocks()
		b.giveInputs()
		b.receive()
		var err error
		if b.round, err = m.transition.Step(ctx, b.Circuit, &b.env, b.storedTuples()); err != nil {
			return nil, err
		}
		meter.Charge(ctx, tupleWork*meter.Work(len(b.round.Next)+len(b.Latches)+len(b.Inputs)))
		// Each option needs an input, which can lead to further options.
		if !b.findOptions() {
			b.finish()
			meter.Charge(ctx, tupleWork*meter.Work(len(b.leaves)))
			meter.Charge(ctx, partWork*meter.Work(max(len(b.leaves)-fewParts, 0)))
			return b.System, nil
		}
	}
}

// conditional is a tuple with the condition that it holds.
type conditional struct {
	Tuple
	lit circuit.Lit
}

// builder holds the parts of a system under construction.
type builder struct {
	*System
	m       *Model
	env     eval.Environment
	inputs  map[string]circuit.Lit
	escapes map[string]int // the indexes of Escapes

	// listens has, by node, the condition that the inputs ask for neither an outage nor a pause.
	listens []circuit.Lit
	limited []occurrence
	sending []conditional // the messages that some rule sends in the round
	// leaves has, by the key of a header or of a recorded part, the condition that the round sends it.
	leaves map[string]circuit.Lit
	// queued has, by the key of a consumed message, the condition that it stays in its queue.
	queued map[string]circuit.Lit
	// copiesLeft has, by the key of a counted message, its copies without one that the round sends.
	copiesLeft map[string]tally
	// sites has the gates that count as inputs of a node, or of nobody; see [builder.spansNodes].
	sites map[int]int
}

func (m *Model) newBuilder() *builder {
	s := &System{Model: m, Circuit: circuit.New(), Started: circuit.True}
	s.Allowed = slices.Repeat([]circuit.Lit{circuit.True}, len(m.Nodes)+1)
	b := &builder{
		System: s, m: m, inputs: map[string]circuit.Lit{}, escapes: map[string]int{},
		copiesLeft: map[string]tally{}, sites: map[int]int{}, queued: map[string]circuit.Lit{},
		leaves: map[string]circuit.Lit{},
	}
	for _, t := range m.Universe {
		s.Latches = append(s.Latches, Latch{Lit: b.variable(), Next: circuit.False, Owner: m.Owner(t)})
	}
	// The evaluator supplies no facts, because each node has its own time. An outage erases the
	// state when it begins, so the previous round need not know of it.
	b.env.Reached = func(int) circuit.Lit { return circuit.False }
	b.env.DownNext = slices.Repeat([]circuit.Lit{circuit.False}, len(m.Nodes))
	b.env.Arrives = [][][]circuit.Lit{{{circuit.False}}}
	return b
}

func (b *builder) variable() circuit.Lit {
	return b.Circuit.Var(failure.Choose("", b.Circuit.Len(), 0))
}

// input returns the variable for an input.
func (b *builder) input(in Input) circuit.Lit {
	key := in.Key()
	if _, known := b.inputs[key]; !known {
		in.Lit, in.Node = b.variable(), b.m.Node(in.Args[0])
		b.inputs[key] = in.Lit
		b.Inputs = append(b.Inputs, in)
	}
	return b.inputs[key]
}

// get returns the condition that the state has a tuple.
func (b *builder) get(t Tuple) circuit.Lit {
	if i, known := b.m.index[t.Key()]; known {
		return b.Latches[i].Lit
	}
	return circuit.False
}

// set adds a condition under which the next state has a tuple, after any tick that is part of the round.
func (b *builder) set(t Tuple, when circuit.Lit) {
	if b.m.Timing.InLockstep() {
		var remains bool
		if t, remains = b.m.AfterTick(t); !remains {
			return
		}
	}
	key := t.Key()
	if i, known := b.m.index[key]; known {
		b.Latches[i].Next = b.Circuit.Or(b.Latches[i].Next, when)
	} else if i, known := b.escapes[key]; known {
		b.Escapes[i].Lit = b.Circuit.Or(b.Escapes[i].Lit, when)
	} else if when != circuit.False {
		b.escapes[key] = len(b.Escapes)
		b.Escapes = append(b.Escapes, Escape{t, when, b.m.Owner(t)})
	}
}

// give adds a tuple to the round. The evaluator withholds it from a node that is down.
func (b *builder) give(id datalog.RelID, args []datalog.Value, when circuit.Lit) {
	if b.m.Tracks(id) {
		b.env.Inputs = append(b.env.Inputs, eval.Conditional{Relation: id, Args: args, Lit: when})
	}
}

// storedTuples returns the tuples with which the round begins.
func (b *builder) storedTuples() (list []eval.Conditional) {
	for i, t := range b.m.Universe {
		if t.Kind != Stored {
			continue
		}
		kept := b.Latches[i].Lit
		if !b.m.survives(t.Relation) {
			kept = b.Circuit.And(kept, b.isDown(b.Latches[i].Owner).Not())
		}
		list = append(list, eval.Conditional{Relation: t.Relation, Args: t.Args, Lit: kept})
	}
	return eval.Unite(b.Circuit, list)
}

// finish derives the next state and the violations from the evaluated round.
func (b *builder) finish() {
	m, c := b.m, b.Circuit
	erased := slices.Repeat([]circuit.Lit{circuit.False}, len(b.Allowed))
	for _, f := range b.round.Next {
		message, sends := m.messageOf[f.Relation]
		switch node := m.Node(f.Args[0]); {
		case !m.Tracks(f.Relation) || (sends && !m.Tracks(message)):
		case m.exceedsCap(f) && !sends && !m.survives(f.Relation) && m.canRestart(node):
			erased[node] = c.Or(erased[node], f.Lit)
		case m.exceedsCap(f):
			b.Allowed[node] = c.And(b.Allowed[node], f.Lit.Not())
		case sends:
			b.send(Tuple{Sent, message, slices.Concat(f.Args[1:], f.Args[:1])}, f.Lit)
		default:
			b.set(Tuple{Stored, f.Relation, f.Args}, f.Lit)
		}
	}
	b.Erases = erased
	b.eraseEarly(erased)
	b.listSendings()
	b.applyHeldCaps()
	b.countInputs()
	for _, f := range b.round.Tuples(m.Program.Never) {
		b.forbid(f.Lit)
	}
	if m.Times != nil {
		for _, f := range b.round.Tuples(m.Times.Vague) {
			b.forbid(f.Lit)
		}
	}
	b.forbid(b.round.Overflow)
	b.forbid(b.round.OverflowNext)
	b.CanOverflow = b.round.Overflow != circuit.False || b.round.OverflowNext != circuit.False
	b.sendParts()
	b.addTick()
	b.Joint = m.Precision >= Punctual || m.Timing.InLockstep() || b.spansNodes()
	if b.Joint {
		b.Allowed = slices.Repeat([]circuit.Lit{c.And(b.Allowed...)}, len(b.Allowed))
	}
	for i, e := range b.Escapes {
		b.Escapes[i].Lit = c.And(e.Lit, b.Allowed[e.Owner])
	}
	b.forbidPartErrors()
}

// applyHeldCaps disallows the moves in which a tuple of the round itself exceeds a cap.
func (b *builder) applyHeldCaps() {
	for _, column := range b.m.HeldCaps {
		for _, f := range b.round.Tuples(column.Relation) {
			if node := b.m.Node(f.Args[0]); b.m.Tracks(f.Relation) && b.m.exceedsCap(f) {
				b.Allowed[node] = b.Circuit.And(b.Allowed[node], f.Lit.Not())
			}
		}
	}
}

func (b *builder) forbid(condition circuit.Lit) {
	if condition != circuit.False {
		b.Violations = append(b.Violations, condition)
	}
}

func (m *Model) exceedsCap(f eval.Conditional) bool {
	for i, v := range f.Args {
		if limit, capped := m.Caps[Column{Relation: f.Relation, Index: i}]; capped && v.Number() > limit {
			return true
		}
	}
	return false
}
