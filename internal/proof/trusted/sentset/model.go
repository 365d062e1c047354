// Package sentset builds the abstract system on which a proof by lemmas rests. A proof trusts it.
//
// A state is a set of tuples: those that the nodes store, all messages that were ever sent, and
// some counters (tuple.go). A round is that of package eval, except that
//
//   - a node receives any of the sent messages, but at most one of each queue (network.go),
//   - a timer can expire whenever its body holds (rules.go), and
//   - a node can be down or paused in any round, if it can be at all (faults.go).
//
// A [Timing] adds clocks (clocks.go), the ages of timers, and the order of queues (queues.go).
//
// So each admissible run is a run of the system, which TestLawAbstraction checks. The converse is false, and a
// violation of the system counts only if a concrete run confirms it.
//
// Only the tuples of a given universe have a bit in the state. That no round leaves the universe is
// a property to prove, like never, overflows, aborts and ambiguous parts (system.go).
package sentset

import (
	"errors"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/proof/trusted/relative"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/shortcut"
)

// Precision selects how closely a system follows the failure model. A lower one covers more
// faults, and usually needs fewer lemmas.
type Precision int

// The precisions.
const (
	// EverSent lets a node restart any number of times.
	EverSent Precision = iota
	// CountedRestarts enforces the limit on restarts.
	CountedRestarts
	// Punctual also delivers each message without a queue at most once, within the maximum delay.
	Punctual
	// Consumed does so for queued messages too, which can then wait for any time.
	Consumed
	// CountedCopies replaces those two on a reliable asynchronous network. It delivers each copy of a
	// message at most once, at any time, unless too many are in flight.
	CountedCopies
)

// Column is an argument position of a relation.
type Column = relative.Column

// Options describe the runs that a system must contain.
type Options struct {
	Nodes     []string
	Spec      failure.Spec // EOT and EFF are ignored
	Precision Precision
	Timing    Timing
	// Floors has those of the times, as in [relative.Problem]. If it is nil, the model chooses them.
	Floors map[string]int64
	// LooseParts selects the smaller system, which is also that of certificates before version 12; see parts.go.
	LooseParts bool
	// IgnoresParts omits the part declarations that change no run under Spec; see inert_parts.go.
	IgnoresParts bool
	// ExactCopies is the number of copies of a message up to which CountedCopies duplicates none.
	ExactCopies int
	// Caps has the largest values that the covered runs store or send.
	Caps map[Column]int64
	// HeldCaps lists the columns of Caps that also limit the tuples which hold within a round.
	HeldCaps []Column
	// Tracked are relations that the system must derive, besides those that safety depends on.
	Tracked  []datalog.RelID
	MaxFacts int // per round, as in [eval.Options]
}

// Model has the rules of a system, and a universe that can grow.
type Model struct {
	Options
	// Program has the relations of the source under their numbers, and some more.
	Program *datalog.Program
	// Universe has the tuples that a state can contain. They keep their indexes.
	Universe []Tuple
	// Times is nil if the timing is Untimed.
	Times *relative.Times

	index           map[string]int // of Universe, by key
	sourceRelations int            // their number
	transition      *eval.Transition
	tracked         []bool                          // by relation
	empty           []bool                          // by relation
	messageOf       map[datalog.RelID]datalog.RelID // by the helper for the tuples that a round sends
	queueOf         map[datalog.RelID]int           // from 1
	timers          map[datalog.RelID]datalog.Timer // by the input that lets one expire
	paused          datalog.RelID                   // NoRelation if nodes cannot pause
	horizon         int                             // all rounds from this time on are alike

	now, localTime datalog.RelID                      // the relative clocks, or NoRelation
	links          [][2]Column                        // of the helpers that repeat the columns of another relation
	orders         map[[2]datalog.RelID]datalog.RelID // see [Model.behind]

	// options has the options of may, fault and choose rules and of timers that were found so far.
	options []Tuple
	offered map[string]bool // their keys
}

// New returns the model of a program, which must come from [datalog.Program.WithFaults] for runs of
// any length. Its universe is empty. An error explains why there is no model.
func New(p *datalog.Program, o Options) (*Model, error) {
	if err := supports(p, o); err != nil {
		return nil, err
	}
	m := &Model{
		Options: o, index: map[string]int{}, offered: map[string]bool{}, paused: datalog.NoRelation,
		messageOf: map[datalog.RelID]datalog.RelID{}, queueOf: map[datalog.RelID]int{},
		timers: map[datalog.RelID]datalog.Timer{}, now: datalog.NoRelation, localTime: datalog.NoRelation,
		sourceRelations: len(p.Relations),
	}
	if err := m.rewrite(p); err != nil {
		return nil, err
	}
	if err := m.track(); err != nil {
		return nil, err
	}
	var err error
	m.transition, err = eval.NewTransition(m.Program, o.Nodes, o.MaxFacts)
	return m, err
}

func supports(p *datalog.Program, o Options) error {
	has := func(purpose datalog.Purpose) bool {
		return slices.ContainsFunc(p.Relations, func(r datalog.Relation) bool { return r.Purpose == purpose })
	}
	switch {
	case o.Precision < EverSent || o.Precision > CountedCopies:
		return fmt.Errorf("the precision %d is unknown", o.Precision)
	case o.Timing < Untimed || o.Timing > AllTimers:
		return fmt.Errorf("the timing %d is unknown", o.Timing)
	case o.Timing > Untimed && o.Precision == CountedCopies, o.Timing == Clocks && o.Precision >= Punctual:
		return errors.New("the timing does not fit the network")
	case o.Spec.Restarts > 0 && p.HasUnsynced():
		return obstacle.SyncedRelation.New()
	case o.Spec.Pauses > 0 && !has(datalog.BeginsHelper):
		return errors.New("the program lacks the rules for pauses")
	case has(datalog.TimedHelper), p.Queues == nil && has(datalog.WaitingHelper):
		// Messages would bypass these helpers, and the network does not replace them.
		return errors.New("the program has the rules of an earlier release")
	case o.Precision == CountedCopies && !o.Spec.Reliable:
		return errors.New("the failure model lacks the setting async=reliable")
	case o.Precision == CountedCopies:
		return shortcut.CountedMessages.Supports(p, o.Spec)
	case o.Precision >= Punctual:
		return shortcut.ConsumedMessages.Supports(p, o.Spec)
	}
	return shortcut.SentMessages.Supports(p, o.Spec)
}

// Add returns the index of a tuple, after adding it to the universe if it is new.
func (m *Model) Add(t Tuple) int {
	key := t.Key()
	if _, known := m.index[key]; !known {
		m.index[key] = len(m.Universe)
		m.Universe = append(m.Universe, t)
	}
	return m.index[key]
}

// Index returns the index of a tuple, if the universe has it.
func (m *Model) Index(t Tuple) (index int, known bool) {
	index, known = m.index[t.Key()]
	return index, known
}

// Tracks reports whether the system derives all tuples of a relation, or their images if they have times.
// It omits the relations on which nothing depends, the ages of free timers, and the helpers in which messages wait.
//
// The times in now and crash are not those of the run, and outage is empty. The relations pre and
// post lack the tuples that transient declarations add.
func (m *Model) Tracks(id datalog.RelID) bool {
	return id != datalog.NoRelation && int(id) < len(m.tracked) && m.tracked[id]
}

// IsEmpty reports whether a relation is known to have no tuple in any run.
func (m *Model) IsEmpty(id datalog.RelID) bool { return m.empty[id] }

// HasRealValues reports whether a column of a tracked relation has the values of the run, unlike one of times.
func (m *Model) HasRealValues(c Column) bool {
	_, isTime := m.Times.Floor(c)
	builtIn := c == Column{Relation: m.Program.Now, Index: 1} || c == Column{Relation: m.Program.Crash, Index: 2}
	return !isTime && !builtIn
}

// Node returns the index of a location. All locations that are no nodes share the index len(Nodes).
func (m *Model) Node(location datalog.Value) int {
	if i := slices.Index(m.Nodes, location.Text()); i >= 0 && location.Type() == datalog.Text {
		return i
	}
	return len(m.Nodes)
}

// location is the inverse of [Model.Node].
func (m *Model) location(node int) datalog.Value {
	if node == len(m.Nodes) {
		return datalog.Int(0)
	}
	return datalog.String(m.Nodes[node])
}

// Owner returns the node whose moves change a tuple of the state.
func (m *Model) Owner(t Tuple) int {
	if t.Kind.IsMessage() {
		return m.Node(m.Sender(t))
	}
	return m.Node(t.Args[0])
}
