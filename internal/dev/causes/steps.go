package causes

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
	"molly/internal/facts"
)

func at(f datalog.Fact, time int) datalog.Fact {
	f.Time = time
	return f
}

func (c *checker) holds(f datalog.Fact) bool {
	if p := c.Run.Program(); f.Relation == p.Crash || f.Relation == p.Outage {
		f.Time = 1
	}
	return f.Time >= 1 && f.Time <= c.Run.EOT() && holds(c.Run, f)
}

// steps checks that each claim and each step is in the run, at its node and round.
func (c *checker) steps(ctx context.Context) {
	words := wording.Labeler{Story: c.Story}
	for _, claim := range c.Story.Conflict {
		if c.holds(claim.Fact) != claim.Holds {
			c.report("false conflict", "%s", words.Violation())
		}
	}
	for _, s := range c.Story.All() {
		if s.Node == "" && s.Kind != story.Gain {
			continue
		}
		if problem := cmp.Or(c.step(ctx, s), c.loop(s)); problem != "" {
			c.report("false step", "%s at time %d: %s: %s", s.Node, s.Time, words.Line([]*story.Step{s}), problem)
		}
	}
}

// step returns what is false about a step, or "".
func (c *checker) step(ctx context.Context, s *story.Step) string {
	if s.Kind == story.Fault || (s.Kind == story.Input && s.Faults != nil) {
		if in, ok := c.Run.Program().InputOf(s.Faults[0]); ok && s.Kind == story.Input && !c.offers(in.Relation, in.Args, s.Time) {
			return "the run does not offer it"
		}
		return unless(c.Run.Scenario.Has(s.Faults[0]) && s.Faults[0].Time == s.Time, "it is not in the scenario")
	}
	if s.Kind == story.Timeout {
		for _, view := range s.Timeout().Derives {
			if view.Time != s.Time || !c.holds(view) {
				return "a tuple that it derives does not hold"
			}
		}
		return unless(c.expires(s), "no timer that has run for so long expires")
	}
	if c.Run.Program().Relations[s.Tuple.Relation].For != "" {
		return "it shows a helper relation"
	}
	switch s.Kind {
	case story.Message:
		return c.message(s)
	case story.Gain, story.Loss:
		return c.change(s)
	case story.Refusal:
		return c.refusal(ctx, s)
	case story.Lack:
		return c.lack(s)
	case story.Prepare:
		return c.prepared(s)
	default:
		return unless(s.Tuple.Args[0].Text() == s.Node && c.holds(at(s.Tuple, s.Time)), "the node lacks the tuple")
	}
}

// offers reports whether an input is among the options of its rule, if it has one.
func (c *checker) offers(input datalog.RelID, args []datalog.Value, time int) bool {
	choice := c.Run.Program().Relations[input].Choice
	if choice == nil {
		return true
	}
	options, _ := c.Run.Program().Lookup(choice.Options)
	return c.holds(datalog.Fact{Relation: options, Args: args, Time: time})
}

// option checks that a rule offers a tuple in some rounds, and that the run does not take it.
func (c *checker) option(o *facts.Option) string {
	p := c.Run.Program()
	for id, r := range p.Relations {
		if r.Choice == nil || r.For != p.SourceName(o.Relation) {
			continue
		}
		args := slices.Concat(make([]datalog.Value, r.Arity()-len(o.Args)), o.Args) // any sender
		untaken := true
		for time := o.First; time <= o.Last; time++ {
			taken := !r.Choice.Sent && c.holds(datalog.Fact{Relation: datalog.RelID(id), Args: args, Time: time})
			untaken = untaken && c.offers(datalog.RelID(id), args, time) && !(taken && r.Choice.Optional)
		}
		if untaken {
			return ""
		}
	}
	return "the option is not enabled, or is taken"
}

// loop checks that a step with a period repeats until the violation.
func (c *checker) loop(s *story.Step) string {
	for shift := c.Story.Look(s).Period; shift > 0 && !c.Story.Look(s).Varies && (s.IsChange() || s.Kind == story.Message) &&
		s.Time+shift < c.Story.Violated.Time; shift += c.Story.Look(s).Period {
		later := at(s.Tuple, s.Tuple.Time+shift)
		repeats := c.holds(later) == (s.Kind == story.Gain) && c.holds(later) != c.holds(at(later, later.Time-1))
		if s.Kind == story.Message {
			repeats = slices.ContainsFunc(c.Run.Messages(), func(m eval.Message) bool {
				return c.is(m, s, s.Time+shift)
			})
		}
		if !repeats {
			return fmt.Sprint("it does not repeat at time ", s.Time+shift)
		}
	}
	return ""
}

func unless(condition bool, problem string) string {
	if condition {
		return ""
	}
	return problem
}

// is reports whether a message of the run, which may travel in a helper relation, is that of a step.
func (c *checker) is(m eval.Message, s *story.Step, sent int) bool {
	p, extra := c.Run.Program(), len(m.Args)-len(s.Tuple.Args)
	return m.From.Text() == s.Node && m.To.Text() == s.To && m.Sent == sent &&
		p.SourceName(m.Relation) == p.SourceName(s.Tuple.Relation) && slices.Equal(m.Args[extra:], s.Tuple.Args)
}

func (c *checker) message(s *story.Step) string {
	if crash, crashes := c.Run.Scenario.CrashTime(s.Node); crashes && crash < s.Time && s.Node != s.To {
		return "its sender has crashed"
	}
	found := slices.ContainsFunc(c.Run.Messages(), func(m eval.Message) bool {
		fated := c.restricted || slices.Contains(c.Run.Deliveries(m), s.Message().Delivery)
		return c.is(m, s, s.Time) && fated &&
			(s.Lost() || slices.Contains(m.Arrivals, s.Message().Delivery.Time))
	})
	return unless(found, "the run has no such delivery")
}

// lack checks that a node lacks a tuple and the view that it names, or does not send a message.
func (c *checker) lack(s *story.Step) string {
	if s.To != "" {
		sends := func(m eval.Message) bool { return c.is(m, s, s.Time) }
		return unless(!slices.ContainsFunc(c.Run.Messages(), sends), "the node sends the message")
	}
	if view := s.Lack().Negated; view != nil && c.holds(at(*view, s.Time)) {
		return "the negated view holds"
	}
	return unless(!c.holds(at(s.Tuple, s.Time)), "the node has the tuple")
}

// prepared checks that a message waits in its sender's outbox from the next round on.
func (c *checker) prepared(s *story.Step) string {
	p := c.Run.Program()
	for id, r := range p.Relations {
		if r.Purpose != datalog.OutboxHelper || p.SourceName(datalog.RelID(id)) != p.SourceName(s.Tuple.Relation) {
			continue
		}
		added, _ := c.Run.Changes(datalog.RelID(id), s.Time+1)
		for _, args := range added {
			args := p.Payload(datalog.RelID(id), args)
			if args[0].Text() == s.Node && slices.Equal(args[len(args)-len(s.Tuple.Args):], s.Tuple.Args) {
				return ""
			}
		}
	}
	return "no pause holds the message"
}

func (c *checker) change(s *story.Step) string {
	now, before := c.holds(s.Tuple), c.holds(at(s.Tuple, s.Tuple.Time-1))
	_, down := c.Run.Scenario.OutageAt(s.Node, s.Time)
	node := s.Tuple.Args[0].Text()
	located := slices.Contains(c.Run.Nodes(), node) && !c.Run.Program().Relations[s.Tuple.Relation].Ghost
	switch {
	case s.Time != s.Tuple.Time && s.Time != s.Tuple.Time-1, located && node != s.Node:
		return "it is misplaced"
	case s.Change().Old != nil && (!c.holds(at(*s.Change().Old, s.Tuple.Time-1)) ||
		c.holds(at(*s.Change().Old, s.Tuple.Time))):
		return "it does not replace the old tuple"
	case s.Change().Discarded:
		return unless(!now && !before && down, "no outage discards it")
	case s.Kind == story.Loss:
		return unless(before && !now, "the tuple does not disappear")
	case slices.ContainsFunc(s.Change().Counts, func(count datalog.Fact) bool { return !c.holds(count) }):
		return "a count is wrong"
	}
	return unless(now && (!before || c.derivedAgain(s)), "the tuple does not appear")
}

// derivedAgain reports whether a step renews a tuple for a goal, or derives a view of the conflict in the round in
// which never holds. No rule carries such a tuple over, so that is true even if the previous round had it.
func (c *checker) derivedAgain(s *story.Step) bool {
	if c.Story.Outcome != nil {
		return !c.Story.Index.Carried[s.Tuple.Relation]
	}
	p, violated := c.Run.Program(), c.Story.Violated
	carried := slices.ContainsFunc(p.WithoutFaults().Rules, func(r datalog.Rule) bool {
		return p.SourceName(r.Head.Relation) == p.SourceName(s.Tuple.Relation) && r.Timing == datalog.Inductive &&
			p.Relations[r.Head.Relation].Purpose.HasTuples()
	})
	return s.Conflict && !carried && violated.Relation == p.Never && s.Time == violated.Time
}

func (c *checker) refusal(ctx context.Context, s *story.Step) string {
	if m := s.Refusal().Underway; m != nil && c.holds(at(m.Tuple, s.Time)) {
		return "the message is not underway"
	}
	if g := s.Guard; g != nil && g.Option != nil {
		if problem := c.option(g.Option); problem != "" {
			return problem
		}
	} else if g != nil && (!c.fails(g) || g.Tuple.Time > s.Time) {
		return "the guard does not fail"
	}
	if s.Trigger != nil && (!c.holds(at(s.Trigger.Tuple, s.Time)) || s.Trigger.Tuple.Args[0].Text() != s.Node) {
		return "the node does not get the message"
	}
	if s.Refusal().Ignored {
		return c.ignored(ctx, s)
	}
	if s.Guard.Keeps {
		return unless(c.holds(at(s.Tuple, s.Time)) && c.holds(at(s.Tuple, min(s.Time+1, c.Run.EOT()))), "the tuple is not kept")
	}
	if !c.holds(s.Tuple) {
		return ""
	}
	sends := func(m eval.Message) bool { // another node may have sent an equal message
		return m.From.Text() == s.Node && m.Sent == s.Time && c.Run.Program().SourceName(m.Relation) == c.Run.Program().SourceName(s.Tuple.Relation) &&
			slices.EqualFunc(m.Args[len(m.Args)-len(s.Tuple.Args):], s.Tuple.Args, func(v, w datalog.Value) bool { return v == w || w == datalog.Value{} })
	}
	return unless(!c.Story.IsStored(s.Tuple.Relation) && s.Tuple.Time > s.Time && !slices.ContainsFunc(c.Run.Messages(), sends), "the tuple is derived")
}

// ignored repeats the run without a message, and compares the receiver's step.
func (c *checker) ignored(ctx context.Context, s *story.Step) string {
	m, p := s.Trigger, c.Run.Program()
	// Removing a message that waits, or arrives twice, would also change other steps.
	if m.Kind != story.Message || m.Message().Delivery.Time != s.Time || m.Faults != nil ||
		p.QueueOf(m.Tuple.Relation) != nil ||
		c.Run.Spec.Twice || c.Run.Spec.Async {
		return ""
	}
	other, err := c.Run.Restricted(ctx, func(sent eval.Message) bool { return !c.is(sent, m, m.Time) })
	if err != nil {
		return err.Error()
	}
	step := func(run *eval.Run) (text string) {
		for r := range p.Relations {
			if c.Story.IsStored(datalog.RelID(r)) {
				text += fmt.Sprint(run.History(datalog.RelID(r), s.Time, s.Time+1))
			}
		}
		for _, sent := range run.Messages() {
			if sent.Sent == s.Time {
				text += fmt.Sprint(sent.Relation, sent.From, sent.Args)
			}
		}
		return text
	}
	return unless(step(other) == step(c.Run), "the message has an effect")
}

func (c *checker) expires(s *story.Step) bool {
	p := c.Run.Program()
	for id, r := range p.Relations {
		if r.Purpose != datalog.TimeoutHelper || datalog.RelID(id) != s.Timeout().Timer {
			continue
		}
		for _, f := range c.Run.At(datalog.RelID(id), s.Time) {
			if c.Run.Args(f)[0].Text() == s.Node &&
				c.holds(at(p.Armed(c.Run.Fact(f)), s.Time-s.Timeout().Waited)) {
				return true
			}
		}
	}
	return false
}
