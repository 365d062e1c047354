// Package outline summarizes a violation, or the witness of a claim, in a few milestones.
//
// An outline projects the run onto a vocabulary of relations (vocabulary.go). Each change of the
// vocabulary and each fault of a node is a [Milestone] (projection.go). The steps between them are
// contracted to the messages and inputs that enable them (graph.go, contraction.go), except for
// the junctions, at which a quorum forms or a message is relayed (junctions.go), the deadlines that decide
// the conflict (deadlines.go), and the effects of remote inputs (inputs.go).
// Reruns select the lost messages (losses.go). Nothing is scored
// or cut to a size.
//
// A stuck run has a vocabulary only if no wait is confirmed. Its other milestones are the last changes of
// the state in which it is stuck (stuck.go). One turn of its loop follows (turn.go).
//
// The text (text.go) and the figure have the same words (words.go). A state table takes its
// columns from the same milestones (phases.go).
//
// # Invariants
//
// Package internal/dev/causes checks these on the run, for an outline that hides nothing.
//
//   - The changes give exactly the run's tuples of the vocabulary in every round, at each node that
//     is neither paused nor crashed. For a ghost, they give a subset that includes the conflict.
//   - Each message, input and tuple that a milestone cites is an ancestor of one of its steps.
//   - No timer lies between a milestone and a message that it cites.
//   - A message states its round if it arrives before that of its milestone, or reports an overwritten value.
//   - If a broadcast is shown, so is each of its messages to which a cited message replies.
//   - A stuck run has the removal of each tuple that a wait lacks, and the writes of the values in dispute.
package outline

import (
	"cmp"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/story"
)

// Outline is a summary of a story.
type Outline struct {
	Story      *story.Story
	Vocabulary []datalog.RelID
	Start      []*story.Step // the first tuples of the vocabulary
	Milestones []*Milestone  // in time order
	// Until has the first round in which the tuple of a view no longer holds, by its Gain.
	Until map[*story.Step]int
	Lost  []*story.Step // the lost messages that matter, and that no milestone has

	Waits []*story.Step // the confirmed ones of a stuck run

	operations map[*story.Step]endpoint
}

// Kind is the reason for a milestone.
type Kind string

// The kinds of milestones.
const (
	State    Kind = "state"    // the vocabulary changes, or an operation begins or ends
	Junction Kind = "junction" // a step that connects other milestones
	Input    Kind = "input"    // an input that no other milestone cites
	Fault    Kind = "fault"    // a fault of a node, with the state that it erases
	Wait     Kind = "wait"     // a rule that a stuck run cannot fire; see [Words.Turn]
	Loss     Kind = "loss"     // a lost message; see [Outline.LostRows]
)

// Milestone is a step of one node, or the equal steps of several nodes in one round.
type Milestone struct {
	Kind  Kind
	Time  int
	Nodes []string      // "" for a ghost that belongs to no node
	Steps []*story.Step // empty only if the deciding step does nothing

	Messages []*story.Step  // the trigger or the quorum that enables the steps
	Lost     []*story.Step  // the lost messages of the same broadcasts
	Inputs   []*story.Step  // the inputs and timeouts that lead to the steps
	Reads    []*story.Step  // the writes of the other state that a conflicting or deciding step reads
	Missing  []datalog.Fact // the patterns of the conflict that the node lacks
	Conflict bool
	Deciding bool // a fixed program takes this step differently

	isTimed bool // a timer lies between it and some message
	phase   phase
	chain   []*story.Step // the steps of the node between the messages and Steps
}

// phase orders the milestones of a round.
type phase uint8

const (
	faultPhase phase = iota
	inputPhase
	viewPhase  // the step takes effect in its round
	writePhase // the step takes effect in the next round
	downPhase  // the other nodes still receive what a failing one has sent
)

type place struct {
	time  int
	phase phase
	node  string
	// apart is set for the actions that a fixed program does not take, so that its note is true of all.
	apart bool
}

// builder selects the milestones of a story.
type builder struct {
	*Outline
	*graph
	steps    []*story.Step   // those of the run, in order
	carriers []datalog.RelID // the stored relations that can hold a disputed value
	places   map[place]*Milestone
	owner    map[*story.Step]*Milestone // by its steps
	citer    map[*story.Step]*Milestone // by its messages and inputs
	followed map[*story.Step]bool
	timed    []path // those of the milestones that a timer separates from their messages
}

// Applies reports whether a story is about something that happens, or about a run that is stuck or
// oscillates. A run that is only late has no outline.
func Applies(s *story.Story) bool {
	return s != nil && (!awaits(s) || s.Stuck != nil || oscillates(s))
}

// awaits reports whether a story is about something that does not happen.
func awaits(s *story.Story) bool { return !s.Violated.Holds || s.Transient != nil }

// Of returns the outline of a story, or nil if it has none or its context has ended.
func Of(s *story.Story) *Outline {
	if !Applies(s) {
		return nil
	}
	return project(s).complete()
}

// OfLong is like [Of], but also returns nil unless the cause is long and the outline is shorter.
func OfLong(s *story.Story) *Outline {
	if !Applies(s) {
		return nil
	}
	rows, long := s.Length()
	if !long || s.MayBeUnsafe() {
		return nil
	}
	b := project(s)
	if len(b.places) >= rows { // a cause folds repetition, and an outline does not
		return nil
	}
	if o := b.complete(); o != nil && len(o.Milestones) < rows {
		return o
	}
	return nil
}

func (b *builder) complete() *Outline {
	b.contract()
	b.citeIgnored()
	b.addContext()
	b.joinTwins()
	b.addLosses()
	if b.Story.Context().Err() != nil {
		return nil
	}
	return b.Outline
}

// at returns the milestone of a place. It creates one of a kind if there is none.
func (b *builder) at(kind Kind, p place) *Milestone {
	if b.places[p] == nil {
		b.places[p] = &Milestone{Kind: kind, Time: p.time, Nodes: []string{p.node}, phase: p.phase}
	}
	return b.places[p]
}

// put returns the milestone of a step. If it has none, it joins that of its node, round and phase.
func (b *builder) put(kind Kind, s *story.Step) *Milestone {
	if b.owner[s] == nil {
		p := place{time: s.Time, phase: phaseOf(kind, s), node: s.Node}
		if _, isOperation := b.operations[s]; isOperation && s.Tuple.Time > s.Time {
			p.time, p.phase = s.Tuple.Time, viewPhase // the history has the round after an @next rule
		}
		m := b.at(kind, p)
		m.Steps = append(m.Steps, s)
		b.owner[s] = m
	}
	if kind == State && b.owner[s].Kind == Junction {
		b.owner[s].Kind = State
	}
	return b.owner[s]
}

func phaseOf(kind Kind, s *story.Step) phase {
	switch {
	case kind == Fault && (s.IsChange() || Stops(s)):
		return downPhase
	case kind == Fault:
		return faultPhase
	case kind == Input:
		return inputPhase
	case readable(s) <= s.Time:
		return viewPhase
	}
	return writePhase
}

// ordered returns the milestones by time, phase and node.
func (b *builder) ordered() []*Milestone {
	nodes := b.index.Nodes
	return slices.SortedFunc(maps.Values(b.places), func(m, n *Milestone) int {
		return cmp.Or(m.Time-n.Time, cmp.Compare(m.phase, n.phase),
			nodes[m.Nodes[0]]-nodes[n.Nodes[0]], cmp.Compare(m.Nodes[0], n.Nodes[0]),
			prefer(n.Deciding, m.Deciding))
	})
}

// isReaction reports whether the rules of a node take a milestone's steps.
func (m *Milestone) isReaction() bool { return m.Kind == State || m.Kind == Junction }

// Steps returns all steps that the outline names.
func (o *Outline) Steps() []*story.Step {
	var list []*story.Step
	for _, m := range o.Milestones {
		list = append(list, slices.Concat(m.Steps, m.Messages, m.Lost, m.Inputs, m.Reads)...)
	}
	return slices.Concat(list, o.Waits)
}

func stepsOf(milestones []*Milestone) (list []*story.Step) {
	for _, m := range milestones {
		list = append(list, m.Steps...)
	}
	return list
}

func filter[T any](list []T, keep func(T) bool) []T {
	return slices.DeleteFunc(slices.Clone(list), func(x T) bool { return !keep(x) })
}

func every[T any](list []T, test func(T) bool) bool {
	return !slices.ContainsFunc(list, func(x T) bool { return !test(x) })
}

// appendNew appends the elements that a list lacks.
func appendNew[T comparable](list []T, more ...T) []T {
	for _, x := range more {
		if !slices.Contains(list, x) {
			list = append(list, x)
		}
	}
	return list
}
