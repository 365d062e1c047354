package causes

import (
	"cmp"
	"context"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/decide/conclusion"
	"molly/internal/explain/story"
	"molly/internal/explain/support"
	"molly/viz/scene"
)

// Outcome is a goal that a run reaches, with its steps and its smallest supports.
type Outcome struct {
	Story    *story.Story
	Supports []support.Support
	Complete bool
	Losses   []failure.Fault // the losses of single messages that remove the first support
	Lineage  *scene.Scene    // set by [Outcome.Draw]

	conclusion *conclusion.Conclusion
	tallest    *scene.Scene // the panels at any height
}

// Reach explains a tuple that holds.
func Reach(ctx context.Context, run *eval.Run, tuple datalog.Fact) (o Outcome, err error) {
	if o.Story, err = story.Reach(ctx, run, []datalog.Fact{tuple}); err != nil {
		return o, err
	}
	if err = o.Story.Assess(ctx); err != nil {
		return o, err
	}
	o.Supports, o.Complete, err = support.Enumerate(ctx, run, o.Story.Outcome.Goal, 8)
	if err == nil {
		o.Losses, err = o.Supports[0].Losses(ctx, run, o.Story.Outcome.Goal)
	}
	return o, err
}

// Conclude explains a tuple of post, given the verdict on its program. It finds no supports.
func Conclude(ctx context.Context, run *eval.Run, tuple datalog.Fact, c *conclusion.Conclusion) (o Outcome, err error) {
	if o.Story, err = story.Reach(ctx, run, []datalog.Fact{tuple}); err != nil {
		return o, err
	}
	o.conclusion, o.Story.Outcome.Verdict = c, conclusion.VerdictOf(c)
	return o, o.Story.Assess(ctx)
}

// Check tests an outcome with concrete runs, and its lineage if it is drawn. The faults are tried as cuts
// of one fault.
func (o Outcome) Check(ctx context.Context, faults []failure.Fault) []Problem {
	c := &checker{Explanation: &Explanation{Run: o.Story.Run, Story: o.Story}}
	c.steps(ctx)
	c.supports(ctx, o)
	c.losses(ctx, o)
	c.cut(ctx, faults)
	c.delay(ctx)
	c.labels(ctx, o.Story.Steps)
	for _, r := range o.Story.Outcome.Routes {
		c.route(ctx, r)
	}
	c.Lineage = o.Lineage
	if o.tallest != nil {
		c.panels(ctx, o.tallest)
		c.sufficesAlone(ctx, o.Story.Panels()[0].Steps)
	} else if o.Lineage != nil {
		c.drawnGoal(ctx)
	}
	return c.problems
}

// labels checks the redundancy of each group of messages.
func (c *checker) labels(ctx context.Context, steps []*story.Step) {
	for _, s := range steps {
		if r := s.Message().Redundancy; r != nil && r.Group[0] == s {
			c.redundancy(ctx, r)
			c.attempt(ctx, r)
			c.wholeSpec(ctx, r)
		}
	}
}

// reaches reports whether a run has the goal.
func (c *checker) reaches(run *eval.Run, err error) bool {
	if err != nil {
		c.report("error", "%v", err)
		return false
	}
	goal := c.Story.Outcome.Goal[0]
	for time := 1; time <= run.EOT(); time++ {
		if (goal.Time == 0 || goal.Time == time) && holds(run, at(goal, time)) {
			return true
		}
	}
	return false
}

// maxEnumerated is the most transmissions of which every subset is tried.
const maxEnumerated = 7

func (c *checker) supports(ctx context.Context, o Outcome) {
	var all []failure.Fault
	transmission := map[string]failure.Fault{}
	for _, m := range c.Run.Messages() {
		if m.Arrived && m.From != m.To {
			all = append(all, failure.Omit(m.From.Text(), m.To.Text(), m.Sent))
			transmission[c.key(m.Relation, m.From.Text(), m.Args, m.Sent)] = all[len(all)-1]
		}
	}
	suffices := func(set []failure.Fault) bool {
		return c.reaches(c.Run.Restricted(ctx, func(m eval.Message) bool {
			return m.From == m.To || slices.Contains(set, transmission[c.key(m.Relation, m.From.Text(), m.Args, m.Sent)])
		}))
	}
	for _, s := range o.Supports {
		if !suffices(s) {
			c.report("insufficient support", "%v", s)
		}
		for i := range s {
			if suffices(slices.Delete(slices.Clone(s), i, i+1)) {
				c.report("needless message", "%v in %v", s[i], s)
			}
		}
	}
	all = failure.NewScenario(all...)
	for subset := 0; o.Complete && len(all) <= maxEnumerated && subset < 1<<len(all); subset++ {
		set := slices.DeleteFunc(slices.Clone(all), func(f failure.Fault) bool {
			return subset>>slices.Index(all, f)&1 == 0
		})
		inSet := func(s support.Support) bool {
			return !slices.ContainsFunc(s, func(f failure.Fault) bool { return !slices.Contains(set, f) })
		}
		if !slices.ContainsFunc(o.Supports, inSet) && suffices(set) {
			c.report("missing support", "%v", set)
		}
	}
}

func (c *checker) cut(ctx context.Context, faults []failure.Fault) {
	cut := c.Story.Outcome.Cut
	try := func(more ...failure.Fault) (removes, keepsPre bool) {
		sc := failure.NewScenario(append(more, c.Run.Scenario...)...)
		if sc.Admissible(c.Run.Spec, c.Run.Nodes()) != nil {
			return false, false
		}
		run, err := c.Run.Evaluator.Run(ctx, c.Run.Spec, sc)
		if c.reaches(run, err) || err != nil {
			return false, false
		}
		stays := func(p support.Precondition) bool { return holds(run, p.Pre) }
		return true, slices.ContainsFunc(c.Story.Preconditions(), stays)
	}
	removes, keepsPre := try(slices.Clone(cut.Faults)...)
	if cut.Unknown {
		c.report("unknown cut", "the search for a cut failed")
	} else if cut.Faults != nil && (!removes || (cut.KeepsPre && !keepsPre) || (cut.Vacuous && keepsPre)) {
		c.report("false cut", "%v", cut.Faults)
	}
	if bound := c.Run.Spec.MaxFaults; bound > 0 && c.Run.Scenario.Size() == bound {
		return // a further fault is only admissible if it replaces one
	}
	for _, f := range faults {
		if f.Kind == failure.Input || (len(cut.Faults) == 1 && !cut.Vacuous) {
			continue
		}
		removes, keepsPre := try(f)
		if len(cut.Faults) != 1 && removes && (keepsPre || !cut.KeepsPre) {
			c.report("smaller cut", "%v instead of %v", f, cut.Faults)
		}
		if cut.Vacuous && keepsPre {
			c.report("vacuous cut", "%v leaves pre true, unlike %v", f, cut.Faults)
		}
	}
}

// delay checks that the run of a cut reaches the goal in the stated round, and in none between that and the
// deadline. If no round is stated, it tries a few beyond EOT.
func (c *checker) delay(ctx context.Context) {
	const beyond = 3
	outcome := c.Story.Outcome
	if outcome.Cut.Faults == nil {
		return
	}
	spec, goal := outcome.Cut.Run.Spec, outcome.Goal[0]
	deadline := cmp.Or(goal.Time, spec.EOT)
	spec.EOT = max(spec.EOT+beyond, outcome.DelayedUntil)
	evaluator, err := eval.New(outcome.Cut.Run.Program(), c.Run.Nodes(), eval.Options{})
	if err != nil {
		c.report("error", "%v", err)
		return
	}
	longer, err := evaluator.Run(ctx, spec, outcome.Cut.Run.Scenario)
	if err != nil { // a value can overflow after EOT
		return
	}
	first := 0
	for time := spec.EOT; time > deadline; time-- {
		if holds(longer, at(goal, time)) {
			first = time
		}
	}
	if first != outcome.DelayedUntil {
		c.report("false delay", "the cut delays the goal until round %d, not %d", first, outcome.DelayedUntil)
	}
}

// redundancy delivers each prefix of a group, and each suffix. Molly tries only the latter in a large
// group.
func (c *checker) redundancy(ctx context.Context, r *story.Redundancy) {
	size := len(r.Group)
	for n := range size + 1 {
		if r.Needed == 0 && n > 0 {
			return // it states nothing about a part of the group
		}
		for _, missing := range [][]*story.Step{r.Group[n:], r.Group[:size-n]} {
			run, err := c.Run.Restricted(ctx, func(m eval.Message) bool {
				return !c.repeats(m, missing) && !r.Without(m)
			})
			reached := c.reachesAll(run, err, r.Goal)
			if reached != (n >= r.Needed) {
				c.report("false redundancy", "%d of %d are needed, but with %d the goal is %v",
					r.Needed, size, n, reached)
			}
		}
	}
}

// repeats reports whether a message is one of some steps, or a retransmission of one.
func (c *checker) repeats(m eval.Message, steps []*story.Step) bool {
	return slices.ContainsFunc(steps, func(s *story.Step) bool { return c.is(m, s, m.Sent) })
}

// reachesAll reports whether a run has the goal, and the further tuples to which a label refers.
func (c *checker) reachesAll(run *eval.Run, err error, goal support.Goal) bool {
	isMissing := func(f datalog.Fact) bool { return !holds(run, f) }
	return c.reaches(run, err) && !slices.ContainsFunc(goal[1:], isMissing)
}

// losses compares the falsifier of a support in an asynchronous network with runs that lack one message.
func (c *checker) losses(ctx context.Context, o Outcome) {
	p := c.Run.Program()
	if c.Run.Scenario.Of(failure.Arrive) != nil || p.Parts != nil {
		return // a lost message may arrive later, or take its parts with it
	}
	key := func(m eval.Message) string { return c.key(m.Relation, m.From.Text(), m.Args, m.Sent) }
	supporting := map[string]bool{}
	for _, m := range c.Run.Messages() {
		supporting[key(m)] = m.Arrived && slices.Contains(o.Supports[0], failure.Omit(m.From.Text(), m.To.Text(), m.Sent))
	}
	for _, lost := range c.Run.Messages() {
		loss := failure.LoseMessage(p.MessageName(lost.Relation, lost.From, lost.Args), lost.Sent)
		removes := supporting[key(lost)] && c.Run.Spec.Allows(loss, c.Run.Nodes()) == nil &&
			!c.reaches(c.Run.Restricted(ctx, func(m eval.Message) bool {
				return m.From == m.To || (supporting[key(m)] && key(m) != key(lost))
			}))
		if removes != slices.Contains(o.Losses, loss) {
			c.report("false falsifier", "%v removes the support %v: %v", loss, o.Supports[0], removes)
		}
	}
}

// attempt checks that the goal survives the loss of a message that is resent. With the label "any of n
// attempts", the message must also suffice without its retransmissions.
func (c *checker) attempt(ctx context.Context, r *story.Redundancy) {
	if !r.Resent || len(r.Group) > 1 {
		return
	}
	s := r.Group[0]
	survives := func(isLost func(time int) bool) bool {
		run, err := c.Run.Restricted(ctx, func(m eval.Message) bool {
			return !r.Without(m) && (!c.is(m, s, m.Sent) || !isLost(m.Sent))
		})
		return c.reachesAll(run, err, r.Goal)
	}
	if !survives(func(time int) bool { return time == s.Time }) {
		c.report("false redundancy", "no copy makes up for the attempt of time %d", s.Time)
	}
	if r.Attempts > 1 && !survives(func(time int) bool { return time != s.Time }) {
		c.report("false redundancy", "the attempt of time %d does not suffice", s.Time)
	}
}
