package provenance

import (
	"cmp"
	"slices"

	"molly/datalog"
	"molly/failure"
	"molly/internal/explain/story"
)

// converter lists the steps of a story with their rules, and with the views that they read.
type converter struct {
	*Summary
	story  *story.Story
	steps  []*listed
	of     map[*story.Step]*listed
	views  map[string]*listed
	beyond int // above every level of the derivation
}

// listed is a [Step] before it has an index.
type listed struct {
	Step
	level   int           // the distance from the essential steps, by which Rank is sorted
	causes  []story.Cause // become Step.Causes
	through []*listed     // further causes
}

func (s *Summary) listSteps(steps []*story.Step) {
	told := s.told()
	c := &converter{Summary: s, story: told, of: map[*story.Step]*listed{}, views: map[string]*listed{}}
	c.beyond = told.MaxLevel() + 1
	for _, step := range steps {
		if !step.IsDetail() && step.Kind != story.Lack && (step.ErasedBy() == nil || step.Change().Discarded) {
			c.convert(step)
		}
	}
	for _, step := range steps {
		c.merge(step)
	}
	for _, claim := range told.Conflict {
		c.addAbsence(claim)
	}
	c.finish()
}

func (c *converter) add(step Step, level int, causes []story.Cause) *listed {
	l := &listed{Step: step, level: level, causes: causes}
	c.steps = append(c.steps, l)
	return l
}

func ruleID(r *datalog.Rule) int {
	if r == nil {
		return NoRuleID
	}
	return r.ID
}

func (c *converter) convert(s *story.Step) {
	own, views := c.story.Firings(s)
	level := s.Level
	if !s.InDerivation() {
		level = 2 * c.beyond
	} else if c.story.Look(s).Hidden && s.Faults == nil {
		level += c.beyond
	}
	var through []*listed
	for _, v := range views {
		through = append(through, c.view(v, level+1))
	}
	step := Step{
		Kind: kindOf(s, own.Rule, c.Program), Node: s.Node, Time: s.Time, Tuple: s.Tuple,
		Rule: ruleID(own.Rule), KeptBy: NoRuleID, Premises: c.story.Premises(own), Replaces: s.Change().Old,
		Conflicting: s.Conflict, Handles: s.Kind == story.Handle, Before: s.Handle().Before, told: s,
	}
	if s.Change().Discarded {
		step.Time-- // the round of the write
	}
	if s.Still().Rival != nil {
		step.Tuple.Time = s.Still().Rival.Tuple.Time // when the write takes effect
	}
	if s.Refusal().Ignored {
		step.Tuple = atTime(s.Trigger.Tuple, s.Time)
	}
	if s.Tuple.Relation != datalog.NoRelation {
		step.State = c.story.IsStored(step.Tuple.Relation)
		step.View = step.Kind == StepDerived && !step.State
	}
	if s.Kind == story.Gain {
		step.KeptBy = ruleID(c.story.KeptBy(s))
	}
	if s.Kind == story.Refusal {
		step.Repeats = c.story.Repeats(s)
	}
	step.Keeps = s.Kind == story.Still && (s.Trigger != nil || s.Still().Overrides)
	step.Tuple.Pos = c.givenAt(step)
	c.addFaults(&step, s.Faults)
	l := c.add(step, level, s.Causes)
	l.through, c.of[s] = through, l
	if s.Refusal().Ignored && c.story.Blocks(s) { // the message is ignored, and the tuple that it would derive is blocked
		blocked := step
		blocked.Kind, blocked.Tuple, blocked.State = StepBlocked, s.Tuple, c.story.IsStored(s.Tuple.Relation)
		c.add(blocked, level+c.beyond, s.Causes)
	}
	if s.Kind == story.Gain && !step.State {
		c.views[c.Program.FormatFact(s.Tuple)] = l
	}
	if s.Change().Old != nil &&
		slices.ContainsFunc(c.Conflict, func(claim Claim) bool { return covers(claim.Fact, *s.Change().Old) }) {
		c.addReplaced(l)
	}
}

// view lists a tuple that a deductive rule derives for a step, once.
func (c *converter) view(v story.Firing, level int) *listed {
	key := c.Program.FormatFact(v.Tuple)
	if c.views[key] == nil {
		var through []*listed
		for _, inner := range c.story.Below(v) {
			through = append(through, c.view(inner, level))
		}
		step := Step{
			Kind: StepDerived, Node: v.Node, Time: v.Tuple.Time, Tuple: v.Tuple,
			Rule: v.Rule.ID, KeptBy: NoRuleID, Premises: c.story.Premises(v), View: true,
		}
		c.views[key] = c.add(step, level, v.Causes)
		c.views[key].through = through
	}
	l := c.views[key]
	l.level = min(l.level, level)
	return l
}

func kindOf(s *story.Step, rule *datalog.Rule, p *datalog.Program) StepKind {
	switch {
	case s.Kind == story.Fault:
		return StepFault
	case s.Kind == story.Timeout:
		return StepTimeout
	case (s.Kind == story.Input || s.Kind == story.Handle) && s.Faults != nil:
		return StepInput
	case s.Kind == story.Input, s.Initial() && rule == nil:
		return StepFact
	case s.Kind == story.Still && s.Trigger == nil && !s.Still().Overrides:
		return StepOld
	case s.Kind == story.Prepare:
		return StepHeld
	case s.Refusal().Ignored:
		return StepIgnored
	case s.Kind == story.Refusal && (s.Guard.Keeps || p.Relations[rule.Head.Relation].Purpose == datalog.DeleteHelper):
		return StepKept
	case s.Kind == story.Refusal:
		return StepBlocked
	case s.Change().Discarded:
		return StepDiscarded
	case s.Kind == story.Loss:
		return StepExpired
	case s.Kind != story.Message:
		return StepDerived
	case s.Message().Delivery.Lost:
		return StepLost
	case s.Message().Delivery.Copy:
		return StepDuplicated
	case s.Message().Delivery.Time > s.Time+1:
		return StepDelayed
	}
	return StepSent
}

// givenAt returns the position of the fact or input that supplies the tuple of a step, if any.
func (c *converter) givenAt(step Step) (pos datalog.Position) {
	for _, f := range step.told.Faults {
		if in, ok := c.Program.InputOf(f); ok && f.Kind.OfInput() {
			return in.Pos
		}
	}
	for _, f := range slices.Concat(c.Program.Facts, c.Program.Lasting) {
		stated := step.Kind == StepFact && c.Program.SourceName(f.Relation) == c.Program.SourceName(step.Tuple.Relation)
		if stated && f.Time <= step.Time && slices.Equal(c.Program.Payload(f.Relation, f.Args), step.Tuple.Args) {
			pos = f.Pos
		}
	}
	return pos
}

func (c *converter) addFaults(step *Step, faults []failure.Fault) {
	for _, f := range faults {
		if f.Kind == failure.Input {
			step.Input = f
		} else {
			step.Faults = append(step.Faults, f)
		}
	}
	first := append(slices.Clip(step.Faults), step.Input)[0]
	if first != (failure.Fault{}) && !(step.IsMessage() && first.Kind.OfNode()) { // a crash has its own step
		step.Effects = claims(c.story.Effects[first])
	}
}

func claims(list []story.Claim) (out []Claim) {
	for _, c := range list {
		out = append(out, Claim{c.Fact, c.Holds})
	}
	return out
}

// addReplaced lists the end of a tuple that the conflict lacks, after the write that replaces it.
func (c *converter) addReplaced(write *listed) {
	step := Step{
		Kind: StepExpired, Node: write.Node, Time: write.Tuple.Time, Tuple: atTime(*write.Replaces, write.Tuple.Time),
		Rule: NoRuleID, KeptBy: NoRuleID, ReplacedBy: new(write.Tuple), State: true,
	}
	c.add(step, write.level+1, nil).through = []*listed{write}
}

// merge adds a step that is not listed to the one that stands for it: an erased tuple to its outage,
// and the storing of a message to that message.
func (c *converter) merge(s *story.Step) {
	if outage := c.of[s.ErasedBy()]; outage != nil {
		if !s.Change().Discarded {
			c.of[s], outage.causes = outage, append(slices.Clip(outage.causes), s.Causes...)
		}
		if (s.Change().Discarded || c.story.IsStored(s.Tuple.Relation)) &&
			!slices.Contains(c.Program.Stable, s.Tuple.Relation) {
			outage.Erased = append(outage.Erased, s.Tuple)
		}
		return
	}
	for _, cause := range s.Causes {
		if m := c.of[cause.Step]; c.of[s] == nil && m != nil && m.IsMessage() && covers(m.Tuple, s.Tuple) {
			m.KeptBy = ruleID(c.story.KeptBy(s))
		}
	}
}

func (c *converter) addAbsence(claim story.Claim) {
	if !claim.Holds {
		step := Step{
			Kind: StepMissing, Time: claim.Time, Tuple: claim.Fact, Rule: NoRuleID, KeptBy: NoRuleID,
			Conflicting: true, State: c.story.IsStored(claim.Relation),
		}
		if node := locationOf(claim.Fact); slices.Contains(c.story.Run.Nodes(), node) {
			step.Node = node
		}
		c.add(step, story.Essential, claim.Causes)
	}
}

// finish sorts and ranks the steps, and replaces their links with indices.
func (c *converter) finish() {
	slices.SortStableFunc(c.steps, func(a, b *listed) int {
		if (a.Node == "") != (b.Node == "") { // the steps of no node come last
			return cmp.Or(a.Time-b.Time, cmp.Compare(b.Node, a.Node))
		}
		return cmp.Or(a.Time-b.Time, cmp.Compare(a.Node, b.Node))
	})
	rank := 0
	byLevel := func(a, b *listed) int { return a.level - b.level }
	for _, l := range slices.SortedStableFunc(slices.Values(c.steps), byLevel) {
		if l.level > story.Essential {
			rank++
			l.Rank = rank
		}
	}
	index := map[*listed]int{}
	for i, l := range c.steps {
		index[l] = i
	}
	c.index = map[*story.Step]int{}
	for s, l := range c.of {
		c.index[s] = index[l]
	}
	for _, l := range c.steps {
		causes := l.through
		for _, link := range story.Links(l.causes, func(s *story.Step) bool { return c.of[s] != nil }) {
			causes = append(causes, c.of[link.Step])
		}
		for _, cause := range causes {
			if cause != l && cause.Time <= l.Time && !slices.Contains(l.Causes, index[cause]) {
				l.Causes = append(l.Causes, index[cause])
			}
		}
		for _, vote := range c.story.Votes(l.told) {
			l.Votes = append(l.Votes, c.index[vote])
		}
		c.Steps = append(c.Steps, l.Step)
	}
}
