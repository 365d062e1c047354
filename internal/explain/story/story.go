package story

import (
	"cmp"
	"context"
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/linear"
)

// Kind is the kind of a [Step]. Within a round, a node's steps are in this order.
type Kind uint8

// The kinds of steps.
const (
	Fault   Kind = iota // a fault of a node; a fault of a link belongs to its Message
	Input               // an optional input, a choice, or a fact for one time
	Timeout             // a timer expires; the step has no Tuple
	Handle              // the node takes Tuple from its queue, after a wait or out of order
	Still               // the node uses Tuple, which it stored long ago, or keeps it on a Trigger
	Prepare             // the node derives the message Tuple, and a pause begins before it leaves
	Refusal             // Guard keeps the node from deriving Tuple, or Trigger has no effect
	Loss                // Tuple held in the previous round, and no longer does
	Gain                // Tuple did not hold in the previous round, and now does
	Message
)

// The levels of the steps of a derivation. Higher levels are further from these.
const (
	Essential = 0 // the conflict, the faults and inputs, and the remarks
	OnChain   = 1 // the steps that supply the values of the conflict
)

// Step is one thing that a node does, or fails to do, in one round.
type Step struct {
	Kind Kind
	Node string
	Time int
	// Tuple is in a source relation. Its time is when it holds, or for a Loss first does not,
	// which is the round after Time if an @next rule makes the change.
	Tuple datalog.Fact
	// Faults are the entries of the scenario that the step stands for, including inputs.
	Faults []failure.Fault

	Old    *datalog.Fact  // of a Gain: the tuple that it replaces
	Counts []datalog.Fact // of a conflicting Gain: the counts that its rule reads
	Before []datalog.Fact // of a Handle: the messages that keep waiting

	Waited int // of a Timeout: the rounds that the node has counted
	// Discarded is set for a Loss of a tuple that the node writes just before an outage, or that
	// waits in its queue, and that therefore never holds.
	Discarded bool

	// Overrides is set for a Still whose tuple a rule deletes, while another inserts it again.
	Overrides bool
	// Rival is set in addition if no rule deletes the tuple, but this Gain would have replaced it.
	Rival *Step

	// Of a Message. Arrives is when the receiver can read it, which a pause postpones.
	To       string
	Delivery failure.Delivery
	Arrives  int

	// Of a Refusal. Trigger is the message that is refused, if any. Ignored is set if it has no
	// effect at all. Guard is nil if its rules fire but change nothing. Others are the comparisons
	// that fail in other rules for the tuple. A Loss has the Guard that fails to keep its tuple.
	Trigger *Step
	Guard   *Guard
	Others  []*Guard
	Ignored bool

	// Lasting is set for a Refusal of [Story.Waits]. Underway is a message that its guard lacks, and that
	// is still in transit or in a queue, or nil.
	Lasting  bool
	Underway *Step

	// Again lists the later steps for which this one stands in a figure, and Into is the inverse. They
	// are equal unless Varies is set. In that case each number changes by a constant.
	Again  []*Step
	Into   *Step
	Varies bool
	// Period, if not 0, is that of the [Loop] whose first turn has the step.
	Period int
	// Redundancy is set by [Story.Assess] for a message that leads to a goal, if it is known.
	Redundancy *Redundancy

	Causes   []Cause
	Level    int
	Chain    bool // it supplies a value of the conflict
	Conflict bool // it makes a claim of the conflict true
	Marked   bool // the author or [Story.Against] emphasizes it
	// Hidden is set for a step of the derivation that only connects others, such as a counter's step.
	Hidden bool
	// Aside is set for a change outside the derivation that removes one of its tuples.
	Aside bool

	basis     func() *reads // computes what the step reads; nil if nothing
	reads     *reads
	selected  bool  // it is in Story.Steps
	inRun     bool  // it is in a moment, or is a wait
	kept      bool  // the author or [Story.Against] asks for it, so no figure folds or omits it
	overtakes bool  // of a Handle: see leftBehind
	essential bool  // it gets the level Essential
	received  bool  // a Gain that only stores a message of the same relation
	defaulted bool  // a Gain of the default value of a keyed relation
	ballot    bool  // a Gain that only records a message, with its sender, for a count
	restored  bool  // a Gain of an old tuple that an outage brings back from the disk
	passedOn  bool  // a Gain of a value that a chain carries into a message or another relation
	original  *Step // of a duplicate
}

// Cause is a dependency on an earlier step, or on one of the same round.
type Cause struct {
	*Step
	// Absence is set if the dependency passes through a tuple that does not hold.
	Absence bool

	weak bool // the cause is background, such as a value that lost to a maximum
}

// Claim states that a tuple holds, or that nothing matches a pattern.
type Claim struct {
	datalog.Fact
	Holds  bool
	Causes []Cause
	Until  int // of an effect: the last time at which it matters
}

// Story is the explanation of a violation, or of a goal that holds.
type Story struct {
	Run      *eval.Run
	Violated Claim // the tuple of never or of a transient relation, or the required tuple that is missing
	// Transient is the declaration that Violated violates, or nil.
	Transient *datalog.Transient
	Order     *linear.Conflict // set if Violated stands for a linearizable declaration
	Conflict  []Claim          // the tuples that together violate the invariant
	Invariant *datalog.Rule    // the rule that reads the conflict, or nil
	Crashes   []datalog.Fact   // the tuples of crash that are part of the conflict
	// Shortfall is the comparison of a count that the invariant fails, or nil.
	Shortfall *Guard
	// Moments are the run up to the violation, by time and node. The story of a goal has none.
	Moments []*Moment
	Lines   []*Line // the moments without their repetition
	Loop    *Loop   // how the run ends, or nil
	Waits   []*Step // the refusals that keep a stuck run from continuing
	// Steps are the derivation of the conflict, which a lineage draws, sorted by time, kind and node.
	Steps []*Step
	State []datalog.RelID // the relations that change, or those that the author chooses
	// Redundant lists faults and inputs that can all be removed without ending the violation.
	Redundant []failure.Fault
	// Effects has the causal chain from a fault or input to the violation. Each claim is true in
	// this run, and false in the run without that fault.
	Effects  map[failure.Fault][]Claim
	Decision *Decision // set by [Story.Against]
	Outcome  *Outcome  // set by [Reach]
	Missed   bool      // Violated is a goal that the author asks about, not a property

	teller  *teller
	edit    Edit
	endings map[*Step]int // the level from which [Story.Drawn] adds each change
}

// teller builds a story. It creates each step of the run once.
type teller struct {
	*history
	story *Story

	messages  []*Step
	arrivals  map[arrival][]*Step
	events    map[failure.Fault]*Step // the faults of nodes, and the inputs
	inputs    map[tupleAt]*Step
	steps     map[stepKey]*Step
	collected map[eval.FactID]*reads
	ticks     map[*Step]bool
	followed  map[cell]bool
}

type stepKey struct {
	kind Kind
	tupleAt
}

func newTeller(ctx context.Context, run *eval.Run) *teller {
	t := &teller{
		history:  newHistory(ctx, run, newSchema(run.Program())),
		arrivals: map[arrival][]*Step{}, events: map[failure.Fault]*Step{},
		inputs: map[tupleAt]*Step{}, steps: map[stepKey]*Step{},
		collected: map[eval.FactID]*reads{}, ticks: map[*Step]bool{},
		followed: map[cell]bool{},
	}
	t.story = &Story{Run: run, Effects: map[failure.Fault][]Claim{}, teller: t}
	t.indexScenario()
	t.indexMessages()
	return t
}

// Tell explains a violation: a tuple of never or of a transient relation that holds in the run, or a
// required tuple that does not. It costs at most one concrete run per fault. The error is the context's.
func Tell(ctx context.Context, run *eval.Run, violated datalog.Fact) (*Story, error) {
	t := newTeller(ctx, run)
	s := t.story
	s.Violated = Claim{Fact: violated, Holds: t.has(violated)}
	t.findConflict()
	t.explainConflict()
	t.listRun()
	t.findWaits()  // in the last turn of the loop
	t.markChains() // finds the old tuples, to which connectFaults links the lost updates
	t.connectFaults()
	t.linkRemarks()
	t.markChains()  // again, for the roots that faults and remarks add
	t.hideDetails() // before the levels, because a hidden step adds no distance
	t.assignLevels()
	t.findEndings()
	t.sort()
	return s, context.Cause(ctx)
}

// Whole lists a run without a violation. Its story has no derivation.
func Whole(ctx context.Context, run *eval.Run) (*Story, error) {
	t := newTeller(ctx, run)
	t.story.Violated = Claim{Fact: datalog.Fact{Relation: datalog.NoRelation, Time: run.EOT()}}
	t.listRun()
	return t.story, context.Cause(ctx)
}

// step returns the step of a kind for a tuple, and whether it is new.
func (t *teller) step(kind Kind, tuple datalog.Fact) (*Step, bool) {
	key := stepKey{kind, keyOf(tuple)}
	if s := t.steps[key]; s != nil {
		return s, false
	}
	t.steps[key] = &Step{Kind: kind, Node: t.nodeOf(tuple), Time: tuple.Time, Tuple: tuple}
	return t.steps[key], true
}

// include adds a step to the derivation and, transitively, its causes.
func (t *teller) include(s *Step) *Step {
	if s.selected || t.ctx.Err() != nil {
		return s
	}
	t.includeAlone(s)
	if s.original != nil {
		t.include(s.original).essential = true
	}
	for _, c := range t.readsOf(s).causes {
		t.link(&s.Causes, c)
	}
	if ahead := t.ahead(s); ahead != nil {
		t.link(&s.Causes, Cause{Step: ahead, Absence: true})
		ahead.essential = true
	}
	s.Causes = slices.DeleteFunc(s.Causes, func(c Cause) bool { return c.Step == s })
	return s
}

// includeAlone adds a step to the derivation without its causes.
func (t *teller) includeAlone(s *Step) {
	if !s.selected {
		s.selected = true
		t.story.Steps = append(t.story.Steps, s)
	}
}

// link selects a cause and adds it to a list.
func (t *teller) link(causes *[]Cause, c Cause) {
	if c.Step == nil {
		return
	}
	t.include(c.Step)
	if !slices.ContainsFunc(*causes, func(known Cause) bool { return known.Step == c.Step }) {
		*causes = append(*causes, c)
	}
}

func (t *teller) sort() { t.sortSteps(t.story.Steps) }

func (t *teller) sortSteps(steps []*Step) {
	slices.SortStableFunc(steps, func(a, b *Step) int {
		return cmp.Or(
			a.Time-b.Time, a.phase()-b.phase(), int(a.Kind)-int(b.Kind), t.nodes[a.Node]-t.nodes[b.Node],
			int(a.Tuple.Relation-b.Tuple.Relation), t.nodes[a.To]-t.nodes[b.To],
			datalog.CompareTuples(a.Tuple.Args, b.Tuple.Args), a.Arrives-b.Arrives,
		)
	})
}

// phase orders the steps of a round by kind, and changes by when they take effect. A conflicting
// change comes after those on which it may depend.
func (s *Step) phase() int {
	const perKind = 4
	if s.Kind == Refusal && !s.Ignored { // it may read the changes of its round
		return perKind*int(Message) - 1
	}
	if s.Rival != nil { // it follows every change
		return perKind*int(Message) - 1
	}
	if !s.IsChange() {
		return perKind * int(s.Kind)
	}
	phase := perKind*int(Loss) + 2*(s.Tuple.Time-s.Time)
	if s.Conflict {
		phase++
	}
	return phase
}

// Lost reports whether the step is a message that does not arrive during the run.
func (s *Step) Lost() bool { return s.Kind == Message && !s.Delivery.Arrived() }

// Late reports whether the step is a message that is not due in the next round.
func (s *Step) Late() bool { return s.Kind == Message && s.Arrives > s.Time+1 }

// IsChange reports whether the step changes stored state or a conflicting tuple.
func (s *Step) IsChange() bool { return s.Kind == Gain || s.Kind == Loss }

// IsRemark reports whether the step explains why something does not change, or changes late.
func (s *Step) IsRemark() bool { return s.Kind == Still || s.Kind == Prepare || s.Kind == Refusal }

// Initial reports whether the step only gives a node its first state. A replacement in round 1 is
// already a step of the protocol.
func (s *Step) Initial() bool {
	return s.Kind == Gain && s.Time == 1 && s.Old == nil && !slices.ContainsFunc(s.Causes, func(c Cause) bool {
		return c.Kind != Gain || len(c.Causes) > 0
	})
}

// Shown lists the steps of the derivation at a level of detail.
func (s *Story) Shown(level int) (list []*Step) {
	for _, step := range s.Steps {
		if !step.Hidden && step.Level <= level {
			list = append(list, step)
		}
	}
	return list
}

// MaxLevel returns the level at which [Story.Shown] leaves out only hidden steps.
func (s *Story) MaxLevel() int {
	level := OnChain
	for _, step := range s.Steps {
		level = max(level, step.Level)
	}
	return level
}

// Carrier lets an exported type pass its story to other packages of this module, by embedding.
type Carrier struct{ story *Story }

// Carry wraps a story.
func Carry(s *Story) Carrier { return Carrier{s} }

func (c Carrier) carried() *Story { return c.story }

// Of returns the story of a value that embeds a [Carrier], or nil.
func Of(v interface{ carried() *Story }) *Story { return v.carried() }

// All lists the steps of the run, of its waits and of the derivation, in the order of [Story.Steps].
func (s *Story) All() []*Step {
	list := slices.Clone(s.Waits)
	for _, m := range s.Moments {
		list = append(list, m.Steps...)
	}
	for _, step := range s.Steps {
		if !step.inRun {
			list = append(list, step)
		}
	}
	s.teller.sortSteps(list)
	return list
}

// InDerivation reports whether a step is among [Story.Steps].
func (s *Step) InDerivation() bool { return s.selected }
