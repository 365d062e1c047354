package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/facts"
)

// refusal returns the guard by which the other run does not take one of a side's steps, or nil.
func (c *comparison) refusal(builders [2]*builder, side int, steps []*Step) *Step {
	other := builders[opposite(side)]
	other.Edited = func(r *datalog.Rule) bool { return !c.Sides[side].HasRule(other.Program, r) }
	defer func() { other.Edited = nil }() // the lines of a run do not depend on the comparison
	for _, step := range steps {
		tuple := step.Tuple
		tuple.Relation = c.Relation[side][tuple.Relation]
		if tuple.Relation == datalog.NoRelation {
			continue
		}
		own, _ := builders[side].story.Firings(step)
		rules := c.counterparts(side, step, own.Rule)
		r := other.refusalOf(step.Node, step.Time, tuple, rules)
		// The exact values may need a message that nobody sends. Ask why the one that arrives yields nothing.
		if r != nil && other.AwaitsEvent(r.Guard) {
			if wider := other.refusalOf(step.Node, step.Time, other.KeyPattern(tuple), rules); wider != nil &&
				!other.AwaitsEvent(wider.Guard) {
				r = wider
			}
		}
		if r != nil && (side == otherRun || c.SharesOperands(r.Guard)) {
			return r
		}
	}
	return nil
}

// renewal returns the write by which the other run keeps a tuple that one of a side's steps loses, or nil. It
// changes nothing, so that run has no step for it.
func (c *comparison) renewal(builders [2]*builder, side int, steps []*Step) *Step {
	other := builders[opposite(side)]
	for _, loss := range steps {
		kept, _ := c.Across(side, loss.Tuple)
		if loss.Kind != Loss || kept == nil || !other.Stored[other.Run.Relation(kept[0])] {
			continue
		}
		write, written := other.Writing(kept[0])
		tuple := facts.At(other.Run.Fact(kept[0]), loss.Time)
		if !written || write.Rule.Generated() || other.Copied(write.Rule) >= 0 || !other.Has(tuple) {
			continue
		}
		if write.Time != loss.Time || other.Location(write) != loss.Node {
			continue
		}
		s, fresh := other.step(Still, tuple)
		if fresh {
			s.basis = func() *reads { return other.expand(kept[0]) }
		}
		EditDetail[StillDetail](s).Renews = true
		return s
	}
	return nil
}

// counterparts returns the rules of the other program that can stand for the rule of a step, which may
// be nil: the same rule, or else those that differ or react to the same event, or likewise to none.
// Any other rule for the relation fails too, but for a reason that is unrelated to the fix.
func (c *comparison) counterparts(side int, step *Step, own *datalog.Rule) (list []*datalog.Rule) {
	here, there := c.Sides[side], c.Sides[opposite(side)]
	rulesFor := (*facts.Schema).Writers
	if step.Kind == Loss {
		rulesFor = (*facts.Schema).Deleters
	}
	var events []datalog.RelID
	if own != nil {
		_, events = here.Below([]*datalog.Rule{own})
	}
	var spontaneous []*datalog.Rule
	for _, rule := range rulesFor(there.Schema, c.Relation[side][step.Tuple.Relation]) {
		same := func(r *datalog.Rule) bool { return here.Program.FormatRule(r) == there.Program.FormatRule(rule) }
		if own != nil && same(own) {
			return []*datalog.Rule{rule}
		}
		_, others := there.Below([]*datalog.Rule{rule})
		shared := slices.ContainsFunc(others, func(r datalog.RelID) bool {
			return slices.Contains(events, c.Relation[opposite(side)][r])
		})
		if shared || !slices.ContainsFunc(rulesFor(here.Schema, step.Tuple.Relation), same) {
			list = append(list, rule)
		} else if own != nil && events == nil && others == nil && !there.ReadsBoot(rule) {
			spontaneous = append(spontaneous, rule)
		}
	}
	if list == nil {
		return spontaneous
	}
	return list
}

// refusalOf returns the guard that keeps a node from storing, deleting or sending a tuple in a round,
// or nil. It prefers an attempt that has its messages, and then the closest one.
func (x *Index) refusalOf(node string, time int, tuple datalog.Fact, rules []*datalog.Rule) (best *Step) {
	lowest := 0
	for _, rule := range rules {
		want := facts.At(tuple, time)
		if rule.Timing != datalog.Deductive {
			want.Time++
		}
		for _, b := range x.FailedAttemptsAt(node, rule, want) {
			g := x.RootGuard(b, b.Failed[0], 0)
			isOff := func(literal int) bool {
				guard := x.Guard(b, literal)
				return guard != nil && guard.IsSwitch()
			}
			if g == nil || slices.ContainsFunc(b.Failed, isOff) {
				continue
			}
			g.Keeps = x.Deletes(rule)
			cost := len(b.Failed)
			if x.AwaitsEvent(g) {
				cost += facts.MaxFailures
			}
			if (best == nil || cost < lowest) && !x.inVain(g, tuple) {
				best = newStep(Refusal, node, time, tuple)
				best.Guard = g
				lowest = cost
			}
		}
	}
	return best
}
