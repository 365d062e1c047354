package rounds

import (
	"slices"

	"molly/failure"
)

// State is a run between two rounds. The fate of the last round's messages is still open.
//
// Invariant: Faults returns an admissible scenario whose run has this state.
type State struct {
	Time int // the latest round that has begun
	// EFF is that of the engine. A caller can lower it to any time after Time that admits Faults.
	EFF    int
	Status // of the round Time, except that Starves covers all rounds from EFF on

	// CrashesHalt stops crashed nodes, which otherwise go on receiving messages. It departs from the
	// semantics and from the invariant, to test whether a violation needs their steps.
	CrashesHalt bool

	// Stored has the tuples that @next rules have derived: by node, then for the locations that are no
	// nodes, and then the ghosts.
	Stored []*Bag
	// Flight has the messages that are on their way, in the order of sending.
	Flight []Transit
	// Changed means that the latest round has changed Stored, or that a node was down.
	Changed bool

	Size   int // the number of faults
	Events int // the occurrences of may and fault clauses, crashes, outages and pauses
	Pauses int // the number of pauses

	// Copies of a state share the following lists, so they are never changed in place.

	// Pool has the messages that an unreliable asynchronous network can deliver at any time, and Missing
	// those of them that it has not delivered yet.
	Pool, Missing []*Message
	Failures      []Failure
	used          []int // a budget for each occurrence of a limited option
	busy          []int // by FIFO link: the latest arrival so far; nil if none is late
	history       *event

	crashes *Bag // the tuples of crash and outage
}

// Failure is a crash or an outage, which may lie ahead.
type Failure struct {
	Node        int
	From, Until int // Until is 0 for a crash
}

// event is a list of faults and inputs, latest first.
type event struct {
	fault   failure.Fault
	earlier *event
}

// Start returns the state before the first round.
func (e *Engine) Start() *State {
	empty := e.bagOf()
	return &State{EFF: max(e.Spec.EFF, 1), Stored: slices.Repeat([]*Bag{empty}, len(e.Nodes)+2), crashes: empty}
}

// Set makes s an independent copy of another state, and reuses its memory.
func (s *State) Set(other *State) {
	stored, flight := s.Stored[:0], s.Flight[:0]
	*s = *other
	s.Stored = append(stored, other.Stored...)
	s.Flight = append(flight, other.Flight...)
	// Only the original may append to the shared arrays.
	s.Pool = slices.Clip(s.Pool)
	s.Missing = slices.Clip(s.Missing)
}

func (s *State) record(f failure.Fault) {
	s.history = &event{f, s.history}
	if f.Kind.IsFault() && f.Kind != failure.Hold { // a delay counts when it begins
		s.Size++
	}
}

// Faults returns the scenario so far, without the numbers of its inputs. A message that is still held
// arrives in the next round.
func (s *State) Faults() failure.Scenario {
	var list []failure.Fault
	for e := s.history; e != nil; e = e.earlier {
		list = append(list, e.fault)
	}
	for _, t := range s.Flight {
		if t.held {
			list = append(list, t.holdUntil(s.Time+1))
		}
	}
	return failure.NewScenario(list...)
}

// Tuples counts the stored tuples and the messages, as a measure of the state's memory.
func (s *State) Tuples() int {
	n := len(s.Flight) + len(s.Pool)
	for _, b := range s.Stored {
		for _, entry := range b.Entries {
			n += entry.Set.Len()
		}
	}
	return n
}

// Limited counts the events of which a run can have only a certain number.
func (s *State) Limited() int { return len(s.Failures) + s.Pauses + len(s.used) }

func (s *State) down(node, time int) bool {
	return slices.ContainsFunc(s.Failures, func(f Failure) bool {
		return f.Node == node && f.From <= time && time < f.Until
	})
}

func (s *State) crashed(node, time int) bool {
	return slices.ContainsFunc(s.Failures, func(f Failure) bool {
		return f.Node == node && f.From <= time && f.Until == 0
	})
}
