package story

import (
	"cmp"
	"context"
	"math"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// Decision is the step of a violation's cause that a fixed program takes differently, even if the
// fix applies only to that node and round. A step that only follows from an earlier difference is none.
type Decision struct {
	Node string
	Time int
	// Bug and Fix are what only the violating run and only the fixed run do in that step. One of
	// them may be empty.
	Bug, Fix []*Step
	// Refusal is the guard or the renewal by which the fixed run does not take the step, if Fix is empty, or nil.
	Refusal *Step
	// BugRefusal is the same for the violating run, if Bug is empty, or its overridden deletion.
	BugRefusal *Step
	// Triggers are the messages and inputs of that round that the step reads in the violating run.
	Triggers []*Step
	// DelayedUntil is the round in which the fixed program takes the steps of Bug after all, or 0. It is
	// set only if the fix prevents no other step of the conflict.
	DelayedUntil int
	// Keeps means that Bug has the tuples that an outage erases, and that the fixed program keeps them.
	Keeps bool
	// Fixed is the fixed run. [Story.Against] lists its steps.
	Fixed *Story

	violating *Story
	runs      *comparison
}

// Decide finds the deciding step, given the run of the same scenario on a fixed program, without
// changing the story's selection. It returns nil if the violation's cause has no such step, as when
// only the invariants differ.
func (s *Story) Decide(ctx context.Context, fixed *eval.Run) *Decision {
	builders := [2]*builder{s.builder, newBuilder(ctx, fixed, fixed.Deliveries)}
	c := compare(builders[ownRun].History, builders[otherRun].History)
	builders[otherRun].Reconfigured = func(f datalog.Fact) bool {
		found, comparable := c.Across(otherRun, f)
		return !comparable || (found != nil) != builders[otherRun].Has(f)
	}
	for start := range c.differences(s) {
		if d := s.decideFrom(c, builders, start); d != nil {
			return s.beyondDelay(ctx, d, c, builders)
		}
	}
	return nil
}

// decideFrom returns the deciding step on a trail, or nil. The trail may be nil too.
func (s *Story) decideFrom(c *comparison, builders [2]*builder, start *facts.Trail) *Decision {
	if start == nil {
		return nil
	}
	if d := s.decideAtOutage(c, builders, start); d != nil {
		return d
	}
	for _, end := range []*facts.Trail{start.End(), c.lastStep(start)} {
		if d := s.decideAt(c, builders, start, c.FirstInSameState(end)); d != nil {
			return d
		}
	}
	return nil
}

// decideAt returns the step at the origin of a difference, or nil if that is a fact or in the invariant.
func (s *Story) decideAt(c *comparison, builders [2]*builder, start, end *facts.Trail) *Decision {
	queued := c.onlyQueued(builders, end) && end != start && end.Next == nil
	if queued {
		links := start.Links()
		end = links[len(links)-2] // the receiver decides, not the sender
	}
	ending := builders[end.Side]
	if end.Binding.Rule == nil || ending.Location(end.Binding) == "" {
		return nil
	}
	head := end.Binding.Rule.Head.Relation
	isGoal := head == ending.Program.Post || head == ending.Program.Sometimes()
	if ending.Observer[head] && (isGoal || ending.ofInvariant(end.Fact)) {
		return nil
	}
	d := &Decision{Node: ending.Location(end.Binding), Time: end.Binding.Time,
		Fixed: builders[otherRun].story, violating: s, runs: c}
	own, side := c.stepOnTrail(builders, d, append(start.Links(), end))
	if own == nil && !c.removesOnTrail(builders, d, start.Links()) {
		// The rule only confirms a tuple that the other run lacked already.
		if earlier := c.Earlier(end); earlier != nil {
			return s.decideFrom(c, builders, earlier)
		}
	}
	only := [2][]*Step{}
	for i, b := range builders {
		for _, step := range b.stepsAt(d.Node, d.Time) {
			if !c.hasTwin(builders, i, step) {
				only[i] = append(only[i], step)
			}
		}
	}
	if own == nil && only[ownRun] == nil && only[otherRun] == nil {
		own, side = ending.derivation(end.Fact), end.Side
		if own == nil {
			return nil
		}
	}
	if own != nil {
		only[side] = []*Step{own}
		same := slices.DeleteFunc(slices.Clone(only[opposite(side)]), func(other *Step) bool {
			return c.Relation[side][own.Tuple.Relation] != other.Tuple.Relation
		})
		if len(same) > 0 || side == otherRun {
			only[opposite(side)] = same
		}
	}
	d.Bug, d.Fix = only[ownRun], only[otherRun]
	d.Triggers = c.triggers(builders, d, end)
	if len(d.Fix) == 0 {
		d.Refusal = c.refusal(builders, ownRun, d.Bug)
	} else if len(d.Bug) == 0 {
		d.BugRefusal = cmp.Or(s.overrideAt(d.Node, d.Time), c.refusal(builders, otherRun, d.Fix))
	}
	if s.IsAttack() && len(d.Fix) == 0 {
		d.Refusal = c.refusalByGuard(builders, d, end, d.Refusal)
	}
	if queued && len(d.Fix) == 0 {
		d.Refusal = builders[otherRun].handledInstead(c.twin(builders, end.Next.Side,
			builders[end.Next.Side].stepOn(end.Next)))
	}
	if len(d.Fix) == 0 && d.Refusal == nil {
		d.Refusal = c.renewal(builders, ownRun, d.Bug)
	} else if len(d.Bug) == 0 && d.BugRefusal == nil {
		d.BugRefusal = c.renewal(builders, otherRun, d.Fix)
	}
	return d
}

// stepOnTrail returns the step nearest to the origin of a trail that only one run takes in the deciding round,
// and that run. The step can be nil.
func (c *comparison) stepOnTrail(builders [2]*builder, d *Decision, links []*facts.Trail) (_ *Step, side int) {
	for _, link := range slices.Backward(links) {
		step := builders[link.Side].stepOn(link)
		if d.isAt(step) && !c.hasTwin(builders, link.Side, step) {
			return step, link.Side
		}
	}
	return nil, ownRun
}

// removesOnTrail reports whether a trail has a tuple that the other run removes in the deciding round.
func (c *comparison) removesOnTrail(builders [2]*builder, d *Decision, links []*facts.Trail) bool {
	return slices.ContainsFunc(links, func(link *facts.Trail) bool {
		kept := builders[link.Side].Run.Fact(link.Fact)
		before, _ := c.Across(link.Side, facts.At(kept, kept.Time-1))
		return before != nil && builders[link.Side].Stored[kept.Relation] &&
			d.isAt(builders[opposite(link.Side)].loss(before[0]))
	})
}

// isAt reports whether a step, which may be nil, is of the deciding node and round.
func (d *Decision) isAt(s *Step) bool { return s != nil && s.Node == d.Node && s.Time == d.Time }

// derivation returns the step that derives a tuple of a source relation in its own round, or nil. A stored
// tuple that the previous round had too has no such step.
func (x *Index) derivation(f eval.FactID) *Step {
	fact := x.Run.Fact(f)
	isKept := x.Stored[fact.Relation] && x.Has(facts.At(fact, fact.Time-1))
	if !x.IsSource(fact.Relation) || isKept {
		return nil
	}
	return x.gainAt(f)
}

// onlyQueued reports whether a trail ends at a message of the violating run that the fixed run
// sends too, but does not handle at once.
func (c *comparison) onlyQueued(builders [2]*builder, end *facts.Trail) bool {
	m := builders[end.Side].stepOn(end)
	if end.Side != ownRun || m == nil || m.Kind != Message {
		return false
	}
	twin := c.twin(builders, ownRun, m)
	return twin != nil && c.Sides[otherRun].Program.QueueOf(twin.Tuple.Relation) != nil
}

// handledInstead returns the step in which a node leaves an arriving message in its queue, or nil.
func (b *builder) handledInstead(m *Step) *Step {
	for r := range datalog.RelID(len(b.Sent)) {
		for _, tuple := range b.story.Holding(r, m.To, m.Message().Arrives) {
			waiting := b.Deferred(tuple)
			if !slices.ContainsFunc(waiting, func(f datalog.Fact) bool { return facts.Covers(f, m.Tuple) }) {
				continue
			}
			if s := b.triggerOf(b.Find(tuple)[0]); s != nil {
				handle := newStep(Handle, m.To, m.Message().Arrives, tuple)
				handle.Trigger = cmp.Or(s.Trigger, s)
				EditDetail[HandleDetail](handle).Before = waiting
				return handle
			}
		}
	}
	return nil
}

// Taken returns what the violating run does in the deciding step, or why it does nothing.
func (d *Decision) Taken() []*Step {
	if d.BugRefusal != nil {
		return []*Step{d.BugRefusal}
	}
	return d.Bug
}

// Instead returns what the fixed program does in the deciding step, or why it does nothing.
func (d *Decision) Instead() []*Step {
	if d.Refusal != nil {
		return []*Step{d.Refusal}
	}
	return d.Fix
}

// stepOn returns the message or change that a fact on a trail stands for, or nil.
func (x *Index) stepOn(link *facts.Trail) *Step {
	switch rule := link.Binding.Rule; {
	case rule != nil && rule.Timing == datalog.Asynchronous:
		return x.delivery(link.Binding, x.Run.Time(link.Fact))
	case x.Stored[x.Run.Relation(link.Fact)]:
		return x.gain(link.Fact)
	}
	return nil
}

// stepsAt returns the messages and changes of a node in one round.
func (x *Index) stepsAt(node string, time int) []*Step {
	return slices.DeleteFunc(append(x.allChanges(), x.Messages...), func(s *Step) bool {
		return s.Node != node || s.Time != time || s.Change().OnArrival || s.Message().original != nil
	})
}

// hasTwin reports whether the other run has a message or change too.
func (c *comparison) hasTwin(builders [2]*builder, side int, s *Step) bool {
	return c.twin(builders, side, s) != nil
}

// twin returns the same message or change in the other run, or nil.
func (c *comparison) twin(builders [2]*builder, side int, s *Step) *Step {
	other, tuple := builders[opposite(side)], s.Tuple
	if s.Kind == Fault || s.Kind == Timeout || s.IsRemark() {
		return nil
	}
	tuple.Relation = c.Relation[side][tuple.Relation]
	if tuple.Relation == datalog.NoRelation {
		return nil
	}
	now, before := other.Find(tuple), other.Find(facts.At(tuple, tuple.Time-1))
	switch {
	case s.Kind == Message:
		for _, m := range other.arrivals[arrival{s.Node, facts.KeyOf(tuple)}] {
			if m.Time == s.Time {
				return m
			}
		}
	case s.Kind == Gain && now != nil && before == nil:
		return other.gain(now[0])
	case s.Kind == Loss && now == nil && before != nil:
		return other.loss(before[0])
	case s.Kind == Input && now != nil:
		if in := other.steps[stepKey{Input, facts.KeyOf(tuple)}]; in != nil {
			return in
		}
		return other.given(tuple)
	}
	return nil
}

// triggers returns the events of the deciding round that the differing rule reads.
func (c *comparison) triggers(builders [2]*builder, d *Decision, end *facts.Trail) (list []*Step) {
	r := &reads{}
	builders[end.Side].readBinding(r, end.Binding)
	for _, step := range [2][]*Step{d.Bug, d.Fix}[end.Side] {
		r.merge(builders[end.Side].readsOf(step), Cause{})
	}
	for i := 0; i < len(r.causes); i++ {
		cause := r.causes[i]
		step := cause.Step
		if step.Kind == Gain && step.Time == d.Time { // a message that is stored at once
			r.merge(builders[end.Side].readsOf(step), cause)
		}
		current := (step.Kind == Message && step.Message().Arrives == d.Time) ||
			(step.Time == d.Time && (step.Kind == Input || step.Kind == Handle))
		if step.Kind == Handle {
			step = step.Trigger
		}
		if twin := c.twin(builders, end.Side, step); end.Side == otherRun || twin == nil {
			step = twin
		}
		if current && step != nil && !cause.weak && !slices.Contains(list, step) {
			list = append(list, step)
		}
	}
	return list
}

// Contains reports whether some steps show the deciding one: what only the violating run does or,
// if that does nothing, the event that it fails to act on. If the effect comes after the violation, any step
// of that node and round will do.
func (d *Decision) Contains(shown []*Step) bool {
	wanted := d.Bug
	if len(wanted) == 0 {
		wanted = d.Triggers
	}
	if !slices.ContainsFunc(wanted, func(s *Step) bool { return s.inRun || s.selected }) {
		return slices.ContainsFunc(shown, func(s *Step) bool { return s.Node == d.Node && s.Time == d.Time })
	}
	return slices.ContainsFunc(wanted, func(s *Step) bool {
		return slices.Contains(shown, d.violating.Representative(s)) || slices.Contains(shown, s)
	})
}

// Against adds the deciding step to the story and marks it, and lists the steps of the fixed run.
// It reports whether there is such a step; see [Story.Decide].
func (s *Story) Against(ctx context.Context, fixed *eval.Run) bool {
	d := s.Decide(ctx, fixed)
	if d == nil {
		return false
	}
	b := s.builder
	for _, step := range slices.Concat(d.Bug, d.Triggers) {
		b.add(step)
		s.look(step).Marked = len(d.Bug) == 0 || slices.Contains(d.Bug, step)
	}
	if d.BugRefusal != nil && d.BugRefusal.Still().Overrides {
		b.add(d.BugRefusal)
		s.look(d.BugRefusal).Marked = true
	}
	for _, reason := range d.Reasons() {
		b.add(reason)
		s.Show(reason.Node, reason.Time)
	}
	s.Decision = d
	b.sort()
	s.Show(d.Node, d.Time)
	last := s.Violated.Time
	if b.progress() {
		last = fixed.EOT()
	}
	d.Fixed.Violated = Claim{Relation: datalog.NoRelation, Time: last}
	d.Fixed.builder.listRun()
	for _, step := range d.Instead() {
		step = d.Fixed.listed(step)
		d.Fixed.builder.add(step)
		d.Fixed.look(step).Marked = true
	}
	return true
}

// listed returns the refusal of the run that fails at the same guard as a step, or else that step.
func (s *Story) listed(step *Step) *Step {
	for _, known := range s.All() {
		if step.Kind == Refusal && known.Kind == Refusal && known.Node == step.Node && known.Time == step.Time &&
			known.Guard.Key() == step.Guard.Key() {
			return known
		}
	}
	return step
}

// Align applies the author's edit of a story with a [Decision] to the fixed run too, except the marks.
// Both stories show their whole runs, because an omitted step would look like a difference.
func (s *Story) Align() {
	s.LastChanges = nil // both charts must omit the same relations
	s.SliceAbove(math.MaxInt)
	fixed, e := s.Decision.Fixed, s.edit
	e.Mark = nil
	if e.State != nil {
		e.State = []datalog.RelID{}
		for _, r := range s.edit.State {
			if same, ok := fixed.Run.Program().Lookup(s.Run.Program().SourceName(r)); ok {
				e.State = append(e.State, same)
			}
		}
	}
	fixed.Apply(e)
	s.Decision.omitSharedStart()
}

// omitSharedStart omits a tuple from one run if the other omits it as part of its first state. The same tuple
// can follow from an input in one run, and from facts alone in the other.
func (d *Decision) omitSharedStart() {
	builders := [2]*builder{d.violating.builder, d.Fixed.builder}
	for side, b := range builders {
		for _, step := range b.story.All() {
			if step.Kind != Gain || step.Tuple.Time != 1 || step.isStart() {
				continue
			}
			if twin := d.runs.twin(builders, side, step); twin != nil && twin.isStart() {
				b.story.look(step).Omitted = true
			}
		}
	}
}
