package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
)

// refusal returns the guard by which the other run does not take one of a side's steps, or nil.
func (c *comparison) refusal(tellers [2]*teller, side int, steps []*Step) *Step {
	other := tellers[1-side]
	other.edited = func(r *datalog.Rule) bool { return !c.sides[side].hasRule(other.program, r) }
	defer func() { other.edited = nil }() // the lines of a run do not depend on the comparison
	for _, step := range steps {
		tuple := step.Tuple
		tuple.Relation = c.relation[side][tuple.Relation]
		if tuple.Relation == datalog.NoRelation {
			continue
		}
		own, _ := tellers[side].story.Firings(step)
		rules := c.counterparts(side, step, own.Rule)
		r := other.refusalOf(step.Node, step.Time, tuple, rules)
		// The exact values may need a message that nobody sends. Ask why the one that arrives yields nothing.
		if r != nil && other.awaitsEvent(r.Guard) {
			if wider := other.refusalOf(step.Node, step.Time, other.keyPattern(tuple), rules); wider != nil &&
				!other.awaitsEvent(wider.Guard) {
				r = wider
			}
		}
		if r != nil && (side == 1 || c.sharesOperands(r.Guard)) {
			return r
		}
	}
	return nil
}

// counterparts returns the rules of the other program that can stand for the rule of a step, which may
// be nil: the same rule, or else those that differ or react to the same event, or likewise to none.
// Any other rule for the relation fails too, but for a reason that is unrelated to the fix.
func (c *comparison) counterparts(side int, step *Step, own *datalog.Rule) (list []*datalog.Rule) {
	here, there := c.sides[side], c.sides[1-side]
	rulesFor := (*schema).writers
	if step.Kind == Loss {
		rulesFor = (*schema).deleters
	}
	var events []datalog.RelID
	if own != nil {
		_, events = here.below([]*datalog.Rule{own})
	}
	var spontaneous []*datalog.Rule
	for _, rule := range rulesFor(there.schema, c.relation[side][step.Tuple.Relation]) {
		same := func(r *datalog.Rule) bool { return here.program.FormatRule(r) == there.program.FormatRule(rule) }
		if own != nil && same(own) {
			return []*datalog.Rule{rule}
		}
		_, others := there.below([]*datalog.Rule{rule})
		shared := slices.ContainsFunc(others, func(r datalog.RelID) bool {
			return slices.Contains(events, c.relation[1-side][r])
		})
		if shared || !slices.ContainsFunc(rulesFor(here.schema, step.Tuple.Relation), same) {
			list = append(list, rule)
		} else if own != nil && events == nil && others == nil && !there.readsBoot(rule) {
			spontaneous = append(spontaneous, rule)
		}
	}
	if list == nil {
		return spontaneous
	}
	return list
}

// hasRule reports whether a rule of another program is in this one too.
func (s *schema) hasRule(other *datalog.Program, r *datalog.Rule) bool {
	head, found := s.program.Lookup(other.Relations[r.Head.Relation].Name)
	return found && slices.ContainsFunc(s.rules[head], func(own *datalog.Rule) bool {
		return s.program.FormatRule(own) == other.FormatRule(r)
	})
}

func (s *schema) readsBoot(r *datalog.Rule) bool {
	return slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Relation == s.program.Boot
	})
}

// sharesOperands reports whether the violating run has the state that a guard of the fixed run
// compares. Otherwise the guard's values would contradict the figure.
func (c *comparison) sharesOperands(g *Guard) bool {
	fixed := c.sides[1]
	return !slices.ContainsFunc(g.operands, func(f eval.FactID) bool {
		found, comparable := c.across(1, fixed.run.Fact(f))
		return comparable && found == nil && !fixed.constant[fixed.run.Relation(f)]
	})
}

// refusalOf returns the guard that keeps a node from storing, deleting or sending a tuple in a round,
// or nil. It prefers an attempt that has its messages, and then the closest one.
func (t *teller) refusalOf(node string, time int, tuple datalog.Fact, rules []*datalog.Rule) (best *Step) {
	lowest := 0
	for _, rule := range rules {
		want := at(tuple, time)
		if rule.Timing != datalog.Deductive {
			want.Time++
		}
		for _, b := range t.failedAttemptsAt(node, rule, want) {
			g := t.rootGuard(b, b.failed[0], 0)
			if g == nil {
				continue
			}
			g.Keeps = t.deletes(rule)
			cost := len(b.failed)
			if t.awaitsEvent(g) {
				cost += maxFailures
			}
			if (best == nil || cost < lowest) && !t.inVain(g, tuple) {
				best, lowest = &Step{Kind: Refusal, Node: node, Time: time, Tuple: tuple, Guard: g}, cost
			}
		}
	}
	return best
}

// failedAttemptsAt lists the attempts of one node. The head of a message need not name its sender.
func (t *teller) failedAttemptsAt(node string, rule *datalog.Rule, want datalog.Fact) []binding {
	start, unifies := t.forHead(rule, want, false)
	if !unifies || rule.Location == nil ||
		!bind([]datalog.Term{*rule.Location}, []datalog.Value{datalog.String(node)}, start.vars) {
		return nil
	}
	list := slices.DeleteFunc(t.attempts(start, maxFailures), func(b binding) bool {
		head, _ := t.source(b.group())
		return b.failed == nil || !agree(head.Args, want.Args) || !t.possible(b)
	})
	slices.SortStableFunc(list, closerFirst)
	return list
}
