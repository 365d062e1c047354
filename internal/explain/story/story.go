package story

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/base/meter"
	"molly/internal/explain/waits"
	"molly/internal/facts"
	"molly/internal/facts/linear"
)

// The levels of the steps of a derivation. Higher levels are further from these.
const (
	Essential = 0 // the conflict, the faults and inputs, and the remarks
	OnChain   = 1 // the steps that supply the values of the conflict
)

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
	Index    *Index
	Violated Claim // the tuple of never or of a transient relation, or the required tuple that is missing
	// Transient is the declaration that Violated violates, or nil.
	Transient *datalog.Transient
	Order     *linear.Conflict // set if Violated stands for a linearizable declaration
	Conflict  []Claim          // the tuples that together violate the invariant
	Invariant *datalog.Rule    // the rule that reads the conflict, or nil
	Crashes   []datalog.Fact   // the tuples of crash that are part of the conflict
	// Shortfall is the comparison of a count that the invariant fails, or nil.
	Shortfall *facts.Guard
	// Moments are the run up to the violation, by time and node. The story of a goal has none.
	Moments []*Moment
	// Slice is the part of the moments that a cause and a chart show, with the guards that withhold a tuple.
	// Omitted counts the steps and receipts of the handlers that it lacks.
	Slice   []*Moment
	Omitted int
	Lines   []*Line // the slice without its repetition
	Loop    *Loop   // how the run ends, or nil
	Waits   []*Step // the refusals that keep a stuck run from continuing
	// Stuck is how the run continues if it is known never to recover, and otherwise nil.
	Stuck *waits.Loop
	// LastChanges are the steps that bring about the state in which a run is stuck, in order.
	LastChanges []*Step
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

	StoredLabels map[string]string // those of the spec, for the text of an outline

	builder *builder
	// withholders are the refusals that withhold a tuple of the conflict, and that no moment has.
	withholders []*Step
	looks       map[*Step]*Look
	edit        Edit
	closure     map[*Step]bool // see [Story.Closure]
	pinned      []place        // see [Story.Show]
	longest     int            // see [Story.SliceAbove]
	endings     map[*Step]int  // the level from which [Story.Drawn] adds each change
}

// builder builds a story from the steps of its run.
type builder struct {
	*Index
	story    *Story
	followed map[cell]bool
	// setbacks are the refusals with a guard and the erased tuples of the run, by relation and time.
	setbacks  map[datalog.RelID][]*Step
	firsts    map[*Step]*Step   // the representative of each step in the whole run
	refusedIn map[*Step][]*Step // by message, the steps that refuse or ignore it

	parts *facts.Partitions // nil until a slice needs them

	rerunWork  meter.Work // see [Tell]
	longerRuns meter.Work // the work of mayRecover so far
}

func newBuilder(ctx context.Context, run *eval.Run, deliveries fates) *builder {
	s := &Story{Run: run, Effects: map[failure.Fault][]Claim{}, looks: map[*Step]*Look{}, longest: longRun}
	s.Index = newIndex(ctx, run, deliveries, &s.Conflict)
	s.builder = &builder{Index: s.Index, story: s, followed: map[cell]bool{}, rerunWork: waits.DefaultWork}
	return s.builder
}

// Tell explains a violation: a tuple of never or of a transient relation that holds in the run, or a
// required tuple that does not. It costs at most one concrete run per fault, and the tests of
// [waits.Find] and [waits.Withholding]. rerunWork limits those tests, and each other search that extends the run; 0 selects
// [waits.DefaultWork]. The error is the context's.
func Tell(ctx context.Context, run *eval.Run, violated datalog.Fact, rerunWork meter.Work) (*Story, error) {
	if ctx.Err() != nil {
		return nil, context.Cause(ctx)
	}
	b := newBuilder(ctx, run, run.Deliveries)
	b.rerunWork = cmp.Or(rerunWork, b.rerunWork)
	s := b.story
	s.Violated = Claim{Fact: violated, Holds: b.Has(violated)}
	passes := []func(){
		b.findConflict,
		b.explainConflict,
		b.findWithholding,
		b.listRun,
		b.findWaits,  // in the last turn of the loop
		b.markChains, // finds the old tuples, to which connectFaults links the lost updates
		b.connectFaults,
		b.findLastRemovals,
		b.linkRemarks,
		b.followAbsences, // those that no remark explains
		b.linkFutileRetries,
		b.markChains,  // again, for the roots that faults and remarks add
		b.hideDetails, // before the levels, because a hidden step adds no distance
		b.hideRenewals,
		b.assignLevels,
		b.findEndings,
		b.sort,
		b.reduce,
	}
	for _, pass := range passes {
		pass()
		if ctx.Err() != nil {
			return nil, context.Cause(ctx)
		}
	}
	return s, nil
}

// Whole lists a run without a violation. Its story has no derivation.
func Whole(ctx context.Context, run *eval.Run) (*Story, error) {
	b := newBuilder(ctx, run, run.Deliveries)
	b.story.Violated = Claim{Relation: datalog.NoRelation, Time: run.EOT()}
	b.listRun()
	return b.story, context.Cause(ctx)
}

// include adds a step to the derivation and, transitively, its causes.
func (b *builder) include(s *Step) *Step {
	if s.selected || b.ctx.Err() != nil {
		return s
	}
	b.includeAlone(s)
	if s.Message().original != nil {
		b.include(s.Message().original).essential = true
	}
	for _, c := range b.readsOf(s).causes {
		b.link(&s.Causes, c)
	}
	if ahead := b.Ahead(s); ahead != nil {
		b.link(&s.Causes, Cause{Step: ahead, Absence: true})
		ahead.essential = true
	}
	s.Causes = slices.DeleteFunc(s.Causes, func(c Cause) bool { return c.Step == s })
	return s
}

// includeAlone adds a step to the derivation without its causes.
func (b *builder) includeAlone(s *Step) {
	if !s.selected {
		s.selected = true
		b.story.Steps = append(b.story.Steps, s)
	}
}

// link selects a cause and adds it to a list.
func (b *builder) link(causes *[]Cause, c Cause) {
	if c.Step == nil {
		return
	}
	b.include(c.Step)
	if !slices.ContainsFunc(*causes, func(known Cause) bool { return known.Step == c.Step }) {
		*causes = append(*causes, c)
	}
}

func (b *builder) sort() { b.sortSteps(b.story.Steps) }

// Shown lists the steps of the derivation at a level of detail.
func (s *Story) Shown(level int) (list []*Step) {
	for _, step := range s.Steps {
		if !s.look(step).Hidden && !s.IsGuess(step) && step.Level <= level {
			list = append(list, step)
		}
	}
	return list
}

// AfterCrash returns the first step of the conflict of a safety violation that a node takes after its crash, or nil.
func (s *Story) AfterCrash() *Step {
	for _, step := range s.Steps {
		isOwn := step.Conflict && step.Kind == Gain && s.Index.NodeOf(step.Tuple) == step.Node
		if isOwn && !s.builder.progress() && s.Outcome == nil && s.Index.CrashedBefore(step.Node, step.Time) {
			return step
		}
	}
	return nil
}

// MaxLevel returns the level at which [Story.Shown] leaves out only hidden steps.
func (s *Story) MaxLevel() int {
	level := OnChain
	for _, step := range s.Steps {
		level = max(level, step.Level)
	}
	return level
}

// All lists the steps of the run, of its waits and of the derivation, in the order of [Story.Steps].
func (s *Story) All() []*Step {
	list := slices.Concat(s.Waits, s.withholders)
	for _, m := range s.Moments {
		list = append(list, m.Steps...)
	}
	for _, step := range s.Steps {
		if !step.inRun {
			list = append(list, step)
		}
	}
	s.builder.sortSteps(list)
	return list
}
