package causes

import (
	"context"
	"fmt"
	"maps"
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/explain/story"
	"molly/internal/explain/wording"
)

// completeness checks that the moments of a cause are the whole run, that its slice is closed, and that
// its lines lose only repetition.
func (c *checker) completeness(ctx context.Context) {
	var steps []*story.Step
	for _, m := range c.Story.Moments {
		steps = append(steps, m.Steps...)
	}
	for _, f := range c.Run.Scenario {
		shown := slices.ContainsFunc(steps, func(s *story.Step) bool { return slices.Contains(s.Faults, f) })
		if !shown && !c.isVoid(ctx, f) {
			c.report("missing fault", "%v", f)
		}
	}
	c.allMessages(steps)
	c.receipts(steps)
	c.replay(steps)
	c.slice()
	c.folding()
	c.locality(ctx)
}

// isVoid reports whether an entry of the scenario is an input or a declared fault without which the
// source relations and the messages are the same.
func (c *checker) isVoid(ctx context.Context, f failure.Fault) bool {
	if f.Kind != failure.Input && f.Kind != failure.Declared {
		return false
	}
	without := slices.DeleteFunc(slices.Clone(c.Run.Scenario), func(other failure.Fault) bool { return other == f })
	other, err := c.Run.Evaluator.Run(ctx, c.Run.Spec, without)
	if err != nil {
		return false
	}
	describe := func(run *eval.Run) (lines []string) {
		for id, r := range run.Program().Relations {
			if r.For == "" {
				lines = append(lines, fmt.Sprint(run.History(datalog.RelID(id), 1, run.EOT())))
			}
		}
		for _, m := range run.Messages() {
			lines = append(lines, c.key(m.Relation, m.From.Text(), m.Args, m.Sent))
		}
		return slices.Sorted(slices.Values(lines))
	}
	return slices.Equal(describe(other), describe(c.Run))
}

// isRunning reports whether a location is a node that has not crashed before a round.
func (c *checker) isRunning(node string, time int) bool {
	crash, crashes := c.Run.Scenario.CrashTime(node)
	return slices.Contains(c.Run.Nodes(), node) && (!crashes || time <= crash)
}

func (c *checker) allMessages(steps []*story.Step) {
	p := c.Run.Program()
	for _, m := range c.Run.Messages() {
		if m.Sent >= c.Story.Violated.Time || !c.isRunning(m.From.Text(), m.Sent) || !c.isRunning(m.To.Text(), 0) {
			continue
		}
		for _, d := range c.Run.Deliveries(m) {
			sends := func(s *story.Step) bool {
				return s.Kind == story.Message && s.Message().Delivery == d && c.is(m, s, s.Time)
			}
			if !slices.ContainsFunc(steps, sends) {
				c.report("missing message", "%s", c.key(m.Relation, m.From.Text(), p.Payload(m.Relation, m.Args), m.Sent))
			}
		}
	}
}

// receipts checks that each receipt has an earlier send, and each message that a node reads a receipt.
func (c *checker) receipts(steps []*story.Step) {
	received := map[*story.Step]bool{}
	for _, m := range c.Story.Moments {
		messages := slices.Clone(m.Received)
		for _, s := range m.Steps {
			if s.Kind == story.Handle {
				messages = append(messages, s.Trigger)
			}
		}
		c.namedOnce(m)
		for _, s := range messages {
			received[s] = true
			if !slices.Contains(steps, s) || s.Time >= m.Time || s.Message().Arrives > m.Time ||
				s.To != m.Node || s.Lost() {
				c.report("unsent message", "%s receives a message of time %d at time %d", m.Node, s.Time, m.Time)
			}
		}
	}
	for _, s := range steps {
		due := s.Kind == story.Message && !s.Lost() && s.Message().Arrives < c.Story.Violated.Time &&
			c.isRunning(s.To, s.Message().Arrives)
		if due && !received[s] && c.Run.Program().QueueOf(s.Tuple.Relation) == nil {
			c.report("missing receipt", "%s at time %d, from %s", s.To, s.Message().Arrives, s.Node)
		}
	}
}

// namedOnce checks that the text of a moment does not both handle and receive a message.
func (c *checker) namedOnce(m *story.Moment) {
	phrases := wording.Prose{Story: c.Story}.Phrases([]*story.Moment{m})[0]
	for _, p := range phrases {
		receives := func(other wording.Phrase) bool { return slices.Contains(other.Received, p.Step.Trigger) }
		if p.Step != nil && p.Step.Kind == story.Handle && slices.ContainsFunc(phrases, receives) {
			c.report("repeated receipt", "%s at time %d %s", m.Node, m.Time, p.Text)
		}
	}
}

// replay applies the changes of the cause to the first state, as a reader would: a new value of a key ends
// the others, unless the cause writes them again. The result must be the state of the run in each round,
// and agree with what the moments read.
func (c *checker) replay(steps []*story.Step) {
	p := c.Run.Program()
	name := func(f datalog.Fact) string { return p.FormatFact(at(f, 0)) }
	state := map[string]datalog.Fact{}
	for time := 1; time <= c.Story.Violated.Time; time++ {
		actual := c.storedAt(time)
		if time == 1 {
			maps.Copy(state, actual)
		}
		c.replaceKeys(state, steps, time)
		for _, s := range steps {
			if !s.IsChange() || s.Tuple.Time != time || !c.Story.IsStored(s.Tuple.Relation) {
				continue
			}
			if s.Change().Old != nil {
				delete(state, name(*s.Change().Old))
			}
			delete(state, name(s.Tuple))
			if s.Kind == story.Gain {
				state[name(s.Tuple)] = s.Tuple
			}
		}
		for _, tuples := range []map[string]datalog.Fact{state, actual} {
			for text, f := range tuples {
				_, shown := state[text]
				if _, holds := actual[text]; shown != holds && c.isActive(f.Args[0].Text(), time) {
					c.report("missing change", "at time %d, %s is shown: %v", time, text, shown)
				}
			}
		}
		for _, m := range c.Story.Moments {
			if m.Time == time {
				c.reads(m, state)
			}
		}
	}
}

// replaceKeys removes the old values of each key that gets a new one at a time, except those that are
// written again.
func (c *checker) replaceKeys(state map[string]datalog.Fact, steps []*story.Step, time int) {
	sameKey := func(a, b datalog.Fact) bool {
		key := c.Run.Program().Relations[a.Relation].Key
		return a.Relation == b.Relation && key != nil && a.Args[0] == b.Args[0] &&
			!slices.ContainsFunc(key, func(column int) bool { return a.Args[column] != b.Args[column] })
	}
	for _, write := range steps {
		if write.Kind != story.Gain || write.Tuple.Time != time || time == 1 {
			continue
		}
		maps.DeleteFunc(state, func(_ string, old datalog.Fact) bool {
			return sameKey(old, write.Tuple) && !slices.ContainsFunc(steps, func(s *story.Step) bool {
				return s.Still().Rival != nil && s.Still().Rival.Tuple.Time == time &&
					at(s.Tuple, 0).Equal(at(old, 0))
			})
		})
	}
}

// isActive reports whether the stored tuples of a node are visible: a pause hides the derived ones.
func (c *checker) isActive(node string, time int) bool {
	return c.isRunning(node, time) && !slices.ContainsFunc(c.Run.Scenario.Of(failure.Pause), func(f failure.Fault) bool {
		return f.Node == node && f.Time <= time && time < f.Until
	})
}

func (c *checker) storedAt(time int) map[string]datalog.Fact {
	p, tuples := c.Run.Program(), map[string]datalog.Fact{}
	for r := range datalog.RelID(len(p.Relations)) {
		for _, f := range c.Run.At(r, time) {
			if c.Story.IsStored(r) {
				tuples[p.FormatFact(at(c.Run.Fact(f), 0))] = c.Run.Fact(f)
			}
		}
	}
	return tuples
}

func (c *checker) reads(m *story.Moment, state map[string]datalog.Fact) {
	for _, read := range c.Story.Reads(m, m.Steps) {
		shown := !c.Story.IsStored(read.Relation) && c.holds(read.Fact)
		for _, f := range state {
			shown = shown || (f.Relation == read.Relation && slices.EqualFunc(read.Args, f.Args, func(p, v datalog.Value) bool {
				return p == v || p == datalog.Value{}
			}))
		}
		if shown != read.Holds && c.isActive(m.Node, m.Time) {
			c.report("false read", "%s", c.Run.Program().FormatFact(read.Fact))
		}
	}
}

// folding checks that each step and receipt of the slice is in a line, or repeats one that is.
func (c *checker) folding() {
	type item struct {
		*story.Step
		received bool
	}
	items := func(m *story.Moment) (list []item) {
		for i, s := range slices.Concat(m.Received, m.Steps) {
			list = append(list, item{s, i < len(m.Received)})
		}
		return list
	}
	printed := map[item]bool{}
	for _, l := range c.Story.Lines {
		for _, it := range items(l.Moment) {
			printed[it] = true
		}
		exact := !l.Varies
		for i, later := range slices.Concat(l.Again, l.Turns) {
			for _, it := range items(later) {
				// The last round is incomplete, so no line names its numbers.
				same := exact && (i < len(l.Again) || (later.Time < c.Story.Violated.Time && l.Again == nil))
				printed[it] = printed[it] || slices.ContainsFunc(items(l.Moment), func(first item) bool {
					return first.received == it.received && repeats(first.Step, it.Step, same)
				})
			}
		}
	}
	for _, m := range c.Story.Slice {
		for _, it := range items(m) {
			folded := c.Story.Loop != nil && m.Time >= c.Story.Loop.Start+c.Story.Loop.Period && c.repeatsTurn(m, it.Step)
			if !printed[it] && !folded && !(it.received && m.Time == c.Story.Violated.Time) {
				c.report("dropped step", "no line has a step of %s at time %d", m.Node, m.Time)
			}
		}
	}
}

// repeatsTurn reports whether the first turn of the loop has a step of a later moment.
func (c *checker) repeatsTurn(later *story.Moment, s *story.Step) bool {
	loop := c.Story.Loop
	return slices.ContainsFunc(c.Story.Slice, func(m *story.Moment) bool {
		return m.Node == later.Node && m.Time == loop.Start+(later.Time-loop.Start)%loop.Period &&
			slices.ContainsFunc(slices.Concat(m.Received, m.Steps), func(first *story.Step) bool { return repeats(first, s, !loop.Varies) })
	})
}

// repeats reports whether two steps are equal or, unless exact is set, differ only in numbers.
func repeats(a, b *story.Step, exact bool) bool {
	x, y := a.Subject(), b.Subject()
	return a.Kind == b.Kind && a.Node == b.Node && a.To == b.To &&
		a.Message().Delivery.Lost == b.Message().Delivery.Lost &&
		x.Relation == y.Relation && slices.EqualFunc(x.Args, y.Args, func(v, w datalog.Value) bool {
		return v == w || (!exact && v.Type() == datalog.Integer)
	})
}

// locality checks that the steps before the violation are those of the run without any invariant.
func (c *checker) locality(ctx context.Context) {
	whole, err := story.Whole(ctx, c.Run)
	if err != nil {
		c.report("error", "%v", err)
		return
	}
	steps := func(s *story.Story) (list []string) {
		for _, m := range s.Moments {
			for _, step := range m.Steps {
				// The conflict adds the views and the messages that the invariant reads.
				own := step.Kind != story.Handle && (!step.IsChange() || s.IsStored(step.Tuple.Relation))
				if own && (m.Node == "" || c.isRunning(m.Node, m.Time)) && m.Time < c.Story.Violated.Time && !(step.Initial() && step.Tuple.Time == 1) {
					list = append(list, fmt.Sprint(m.Node, m.Time, wording.Prose{Story: s}.Actions([]*story.Step{step})))
				}
			}
		}
		return slices.Sorted(slices.Values(list))
	}
	if a, b := steps(c.Story), steps(whole); !slices.Equal(a, b) {
		c.report("nonlocal line", "with the invariant\n%q\nwithout\n%q", a, b)
	}
}
