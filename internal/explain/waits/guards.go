package waits

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/base/meter"
	"molly/internal/explain/waiver"
	"molly/internal/facts"
)

// guard is a premise of the source that alone fails in some rule instances of the last turn.
type guard struct {
	premise   waiver.Premise
	rules     []*datalog.Rule
	instances []Wait
}

// guards returns the candidates that waive a guard.
func (q *inquiry) guards() (abnormal, normal []candidate) {
	for _, g := range q.failingGuards(q.premisesOf) {
		if q.isNormal(g) {
			normal = append(normal, q.waivers(g))
		} else {
			abnormal = append(abnormal, q.waivers(g))
		}
	}
	return abnormal, normal
}

// failingGuards lists the guards of the rules on which the goal depends, in the order of the source.
func (q *inquiry) failingGuards(premisesOf func(*datalog.Rule) []waiver.Premise) (list []*guard) {
	p := q.History.Program
	relevant := p.Cone([]datalog.RelID{q.Goal.Relation}, nil)
	for i := range p.Rules {
		rule := &p.Rules[i]
		if !relevant[rule.Head.Relation] || !q.isOfProtocol(rule) {
			continue
		}
		for _, premise := range premisesOf(rule) {
			instances := q.instancesOf(rule, premise)
			if instances == nil {
				continue
			}
			at := slices.IndexFunc(list, func(g *guard) bool { return g.premise == premise })
			if at < 0 {
				at = len(list)
				list = append(list, &guard{premise: premise})
			}
			list[at].rules = append(list[at].rules, rule)
			list[at].instances = append(list[at].instances, instances...)
		}
	}
	return list
}

// isOfProtocol excludes the views that only define a property. Waiving their guards would prove nothing.
func (q *inquiry) isOfProtocol(rule *datalog.Rule) bool {
	h, head := q.History, rule.Head.Relation
	defines := h.IsView(head) && rule.Timing == datalog.Deductive && (h.Observer[head] || head == q.Goal.Relation)
	return h.IsHandler(rule) && !defines && !h.Program.IsMayRule(rule)
}

// premisesOf lists the premises of a rule that test state. If the rule cannot do without one, it
// lists each of its columns instead.
func (q *inquiry) premisesOf(rule *datalog.Rule) (list []waiver.Premise) {
	h := q.History
	varies := func(l datalog.Literal) bool {
		return l.Kind == datalog.Positive && !h.Constant[l.Atom.Relation] && !facts.IsStamp(h.Program, rule, l)
	}
	for _, l := range rule.Body {
		if !q.testsState(l) || q.ctx.Err() != nil {
			continue
		}
		premise := waiver.PremiseOf(l)
		isAttempt := l.Kind == datalog.Negative || slices.ContainsFunc(premise.Relax(*rule).Body, varies)
		if isAttempt && q.isWaivable(premise) {
			list = append(list, premise)
			continue
		}
		for premise.Column = 1; l.Kind == datalog.Positive && premise.Column < len(l.Atom.Args); premise.Column++ {
			if q.isWaivable(premise) {
				list = append(list, premise)
			}
		}
	}
	return list
}

func (q *inquiry) isWaivable(premise waiver.Premise) bool {
	if q.readers == nil {
		q.readers = waiver.ReadersIn(q.History.Program)
	}
	return q.readers.Waivable(premise)
}

func (q *inquiry) testsState(l datalog.Literal) bool {
	h, r := q.History, l.Atom.Relation
	if l.Kind == datalog.Comparison {
		return true
	}
	derived := h.IsSource(r) && !h.Constant[r] && !h.Program.BuiltIn(r) && len(h.Rules[r]) > 0
	return derived && l.Atom.At == 0 && (l.Kind == datalog.Negative || !q.isEvent(r))
}

// isEvent reports whether a relation holds only on a message, an input, a restart or a periodic timer.
func (q *inquiry) isEvent(r datalog.RelID) bool {
	h := q.History
	if q.needsEvent == nil {
		q.needsEvent = h.AnyBelow(func(rule *datalog.Rule) bool { return q.timerOf(rule).Every > 1 }, h.IsMomentary)
	}
	needsNone := func(rule *datalog.Rule) bool { return !q.needsEvent(rule) }
	return h.IsMomentary(r) || (h.IsView(r) && !slices.ContainsFunc(h.Rules[r], needsNone))
}

// timerOf returns the timer of a rule, or a zero value.
func (q *inquiry) timerOf(rule *datalog.Rule) datalog.Timer {
	for _, t := range q.timers {
		if reads(rule, t.Timeout) {
			return t
		}
	}
	return datalog.Timer{}
}

func (q *inquiry) instancesOf(rule *datalog.Rule, premise waiver.Premise) (list []Wait) {
	for _, b := range q.refusals(q.History, rule, premise, q.lastTurn()) {
		w, ok := q.waitAt(b, q.History.Guard(b, b.Failed[0]))
		isOption := q.History.PassedOver(b, 0) != nil // it is taken, not waived
		if ok && !isOption && !q.History.IsOfOtherRole(b) {
			list = append(list, w)
		}
	}
	return list
}

// refusals returns the instances of a rule in some rounds in which only one premise fails. They skip the
// rule's timer, which the premise keeps from running, and a count that is computed only if it holds.
func (q *inquiry) refusals(
	h *facts.History, rule *datalog.Rule, premise waiver.Premise, times []int,
) (list []facts.Binding) {
	literal := slices.IndexFunc(rule.Body, premise.Is)
	relaxed := premise.Relax(*rule)
	relaxed.Body = slices.DeleteFunc(relaxed.Body, func(l datalog.Literal) bool {
		r := l.Atom.Relation
		return l.Kind == datalog.Positive && (h.Purpose(r).OfTimer() || isCountedOnlyIf(h, r, premise))
	})
	for _, time := range times {
		isEmpty := func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && l.Atom.At == 0 && len(h.Run.At(l.Atom.Relation, time)) == 0
		}
		if slices.ContainsFunc(relaxed.Body, isEmpty) || q.ctx.Err() != nil {
			continue
		}
		attempts := h.Attempts(facts.NewBinding(&relaxed, time), 0)
		meter.Charge(q.ctx, lookupWork*meter.Work(len(rule.Body)*(1+len(attempts))))
		for _, b := range attempts {
			b.Rule, b.Failed = rule, []int{literal}
			isNew := rule.Timing == datalog.Asynchronous || !h.Has(b.Head())
			if isNew && h.Fails(b, literal) && h.Possible(b) && !h.CrashedBefore(h.Location(b), time+1) {
				list = append(list, b)
			}
		}
	}
	return list
}

func isCountedOnlyIf(h *facts.History, count datalog.RelID, premise waiver.Premise) bool {
	if purpose := h.Purpose(count); purpose != datalog.CountHelper && purpose != datalog.NonzeroHelper {
		return false
	}
	rules, _ := h.Below(h.Rules[count])
	return slices.ContainsFunc(rules, func(r *datalog.Rule) bool { return slices.ContainsFunc(r.Body, premise.Is) })
}

// waivers returns the tests of a guard: once at each node, and then at all of them for a turn and for good.
func (q *inquiry) waivers(g *guard) (c candidate) {
	// Of the heads of one rule, a message says most about what another node lacks.
	slices.SortStableFunc(g.instances, func(v, w Wait) int {
		a, b := v.Guard.Attempt, w.Guard.Attempt
		if a.Time != b.Time {
			return b.Time - a.Time
		}
		return int(b.Rule.Timing) - int(a.Rule.Timing)
	})
	timer := q.timerOf(g.rules[0]).After
	var nodes []string
	for _, w := range g.instances {
		if slices.Contains(nodes, w.Node) {
			continue
		}
		nodes = append(nodes, w.Node)
		time := w.Guard.Attempt.Time
		once := waiver.Lift{Premise: g.premise, Nodes: []string{w.Node}, Time: q.loop.inLoop(time), Rounds: 1 + timer}
		elsewhere := func(other Wait) bool { return other.Node != w.Node || other.Guard.Attempt.Time != time }
		c = append(c, trial{WaivedOnce, once, slices.DeleteFunc(slices.Clone(g.instances), elsewhere)})
	}
	forGood := waiver.Lift{Premise: g.premise, Nodes: nodes, Time: q.loop.Start}
	if len(c[0].instances) < len(g.instances) {
		forTurn := forGood
		forTurn.Rounds = q.Period + timer
		c = append(c, trial{WaivedForTurn, forTurn, g.instances})
	}
	return append(c, trial{WaivedForGood, forGood, g.instances})
}

func reads(rule *datalog.Rule, r datalog.RelID) bool {
	return slices.ContainsFunc(rule.Body, func(l datalog.Literal) bool {
		return l.Kind != datalog.Comparison && l.Atom.Relation == r
	})
}
