// Package serial reduces the runs of a program on an asynchronous network to sequences of moves, each by one
// node. The search of those sequences and the check of its proofs both rest on it.
//
// In a round, each node takes a step, is paused or is down. Its move depends only on its own state and on
// messages of earlier rounds, so the moves of one round can be made one after another. Every run is
// then such a sequence if each [Condition] holds. [Reduce] rejects a program that violates [NoGlobalTime] or
// [CommutingGhosts]. The others are obligations of a search, which [System] and its methods describe: for
// messages (network.go), for the faults of nodes (faults.go) and for progress (progress.go, recovery.go).
//
// The converse does not hold: a sequence can delay any message, and lets any node fall behind, even if
// the failure model does not. A violation therefore counts only if a concrete run confirms it.
package serial

import (
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/failure"
	"molly/internal/spec/obstacle"
	"molly/internal/spec/shortcut"
)

// Condition is a condition under which the sequences of moves cover every run.
type Condition int

// The conditions.
const (
	// CompleteSteps: a step can receive nothing, any set of unqueued messages, and one of each queue.
	CompleteSteps Condition = iota + 1
	// NoGlobalTime: no rule, fact or input depends on the number of the round, except on the first.
	NoGlobalTime
	// JointRounds: the observer's rules see every combination of one move of each node.
	JointRounds
	// CommutingGhosts: the observer has no state. Each ghost belongs to one node, or is the union of the
	// tuples that single nodes have added.
	CommutingGhosts
	// LateSelfMessages: a message from a node to itself can be late if a pause can hold it.
	LateSelfMessages
	// Duplicates: under async=yes, a message between two nodes can be received any number of times.
	Duplicates
	// Outages: a node can go down before any step, and stay down for any number of moves.
	Outages
	// DeclaredFaults: a move can take the options of fault rules, within their budgets.
	DeclaredFaults
	// Crashes: the properties are checked for each set of nodes that can crash.
	Crashes

	// The remaining conditions are for progress.

	// LostMessages: a fair cycle need not receive a letter that a fault can have lost.
	LostMessages
	// ConsumedMessages: a step can take a letter out of the network even if it has no effect.
	ConsumedMessages
	// MergedCopies: a step can take equal letters together if they can merge in a run.
	MergedCopies
	// BoundedBacklog: on a reliable network, a state has every message that waits.
	BoundedBacklog
	// LateViolations: pre and post are also checked in the rounds that can follow a fair cycle.
	LateViolations
	// HeldMessages: a message that a pause holds until EFF arrives a round later. Only the recovery time needs this.
	HeldMessages
)

// ConditionError reports that a program violates a condition.
type ConditionError struct {
	Condition Condition
	Pos       datalog.Position
}

func (e *ConditionError) Error() string { return e.Unwrap().Error() }

// Unwrap returns the obstacle that the user sees.
func (e *ConditionError) Unwrap() error {
	if e.Condition == NoGlobalTime {
		return obstacle.ReadsRound.At(e.Pos)
	}
	return obstacle.SameRound.At(e.Pos)
}

// Column is an argument position of a relation.
type Column struct {
	Relation datalog.RelID
	Index    int
}

// Options describe the runs to reduce.
type Options struct {
	Nodes []string
	Spec  failure.Spec
	// Caps has the largest values that the covered runs store or send, by the head of a rule.
	Caps map[Column]int64
	// Probes are relations that the system must derive although no property depends on them.
	Probes []datalog.RelID
	// Progress selects pre, post and the transient relations instead of the never rules and the claims.
	Progress bool
	// Settle means that no node crashes after EFF.
	Settle bool
	// Waived is ignored by the reduction and the search, so that a test can show that it is needed.
	Waived Condition
}

// System is a program as five sets of rules, in which a relation with a choice point holds any selection of
// its options.
//
// A step of a node evaluates Step on Facts, the node's State, its messages and Receiving. The @next
// rules give its next state. A pause evaluates Pause on Facts, State and Paused. Its @next rules give the next
// state of the ghosts, and the other relations stay as they are. A move that exceeds a cap is the node's last.
//
// A node that is down evaluates Down on Roles, Stopped and the State that [System.Survives]. It keeps the results
// of the @next rules and its [System.Stable] relations, and loses its messages to itself. No sequence and no
// round can exceed one of Budgets.
//
// Observer is evaluated on Roles, the union of the Visible relations in one move of each node, and the
// [System.CrashFacts] of each of the [System.CrashSets]. Monitor is
// evaluated on Memory and the Recorded relations of each move that has any, and gives the next Memory. That
// orders operations which a round leaves concurrent, and so hides no violation of linearizability.
//
// The system is correct if no evaluation overflows or has a tuple in Errors.
type System struct {
	Options
	// Program has the relations of the given program under their numbers, and some more. It has no rules.
	Program *datalog.Program

	Step, Pause, Down, Observer, Monitor []*datalog.Rule
	State, Visible, Recorded, Memory     []datalog.RelID
	Errors                               []datalog.RelID
	Returns                              []datalog.RelID // those of Recorded that hold returns instead of calls
	Unmet, Transients                    []datalog.RelID // see progress.go
	SharedTransients                     []datalog.RelID // the observer's; Unmet has a relation for each
	UnmetPost                            datalog.RelID   // the relation of Unmet for pre and post, or NoRelation
	Budgets                              []Budget

	// Choices has the relations with a choice point. No options depend on their own choice or on a later one.
	Choices []datalog.RelID

	Facts [][]datalog.Fact // by node, including Roles
	Roles []datalog.Fact
	// Paused is NoRelation if nodes cannot pause. A node's first step then receives nothing.
	Paused datalog.RelID
	// Stopped is NoRelation if nodes cannot restart.
	Stopped datalog.RelID
	// Started is in State, and is empty before a node's first step. It is NoRelation if that step is
	// like any other.
	Started datalog.RelID
	// Receiving holds at a node in a step that receives a message, which cannot be in round 1.
	Receiving datalog.RelID
	Queue     map[datalog.RelID]int // the number of the queue of each queued relation, from 1

	modeled     []bool // by relation: it can have tuples, and the rules derive all of them
	empty       []bool // by relation
	stable      []datalog.RelID
	bookkeeping []datalog.RelID // the added state that no outage erases
	crash       datalog.RelID   // NoRelation unless it is modeled
	crashSets   []NodeSet
	punctual    bool // see [System.CountsRounds]
}

// Tracks reports whether the system derives a relation. It omits those that are always empty, those on
// which no property depends, and the helpers of queues and pauses.
func (s *System) Tracks(id datalog.RelID) bool { return s.modeled[id] }

// IsEmpty reports whether a relation is known to have no tuple in any run.
func (s *System) IsEmpty(id datalog.RelID) bool { return s.empty[id] }

// Exceeds reports whether a tuple that is stored or sent exceeds a cap.
func (s *System) Exceeds(id datalog.RelID, tuple []datalog.Value) bool {
	for i, v := range tuple {
		if limit, capped := s.Caps[Column{id, i}]; capped && v.Number() > limit {
			return true
		}
	}
	return false
}

// Reduce returns the system of a program, which must come from [datalog.Program.WithFaults] for runs of any
// length. An error explains why there is none.
func Reduce(p *datalog.Program, o Options) (*System, error) {
	if err := Supports(p, o.Spec); err != nil {
		return nil, err
	}
	r := newReducer(p.WithoutTransients(), o)
	r.transients = p.Transients
	r.punctual = o.Spec.Reliable && shortcut.RecoveryTime.Supports(p, o.Spec) == nil
	r.exemptsCrashes = o.Progress && exemptsCrashes(p)
	for _, pass := range []func() error{
		r.copyRules, r.addFacts, r.addOutages, r.addInputs, r.addProgress,
		r.slice, r.split, r.orderChoices, r.listCrashSets, r.checkCaps,
	} {
		if err := pass(); err != nil {
			return nil, err
		}
	}
	return r.System, nil
}

// reducer builds a system.
type reducer struct {
	*System
	source *datalog.Program
	rules  []*datalog.Rule
	self   datalog.RelID // holds at each node, with its name
	given  []bool        // by relation: it has tuples that no rule derives
	// problems has the reason why a relation cannot be modeled, which matters only if it is needed.
	problems map[datalog.RelID]error

	firesIfDown    map[*datalog.Rule]bool
	transients     []datalog.Transient             // source lacks them
	unmetOf        map[datalog.RelID]datalog.RelID // by transient relation
	exemptsCrashes bool
}

func newReducer(p *datalog.Program, o Options) *reducer {
	bare := datalog.NewProgram()
	bare.Relations = slices.Clone(p.Relations)
	s := &System{
		Options: o, Program: bare, Facts: make([][]datalog.Fact, len(o.Nodes)),
		Paused: datalog.NoRelation, Stopped: datalog.NoRelation, crash: datalog.NoRelation,
		UnmetPost: datalog.NoRelation, Queue: map[datalog.RelID]int{},
	}
	s.Caps = maps.Clone(o.Caps)
	r := &reducer{
		System: s, source: p, given: make([]bool, len(p.Relations)), problems: map[datalog.RelID]error{},
		firesIfDown: map[*datalog.Rule]bool{}, unmetOf: map[datalog.RelID]datalog.RelID{},
	}
	r.self = r.relation(datalog.Text)
	r.Started = r.relation(datalog.Text)
	r.Receiving = r.relation(datalog.Text)
	r.given[r.Receiving] = true
	for i, q := range p.Queues {
		for _, id := range q.Relations {
			s.Queue[id] = i + 1
		}
	}
	for _, h := range p.Relations {
		if h.Purpose == datalog.BeginsHelper && o.Spec.Pauses > 0 {
			s.Paused, _ = p.Lookup(h.For)
			r.given[s.Paused] = true
		}
	}
	return r
}

// violates records that a relation violates a condition, unless that is waived.
func (r *reducer) violates(id datalog.RelID, c Condition, at datalog.Position) {
	if r.Waived != c {
		r.problems[id] = &ConditionError{c, at}
	}
}
