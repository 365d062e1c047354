package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/facts"
)

// remarksOn returns the guards that refuse an event, and the tuples that a rule keeps because of it.
func (l *listing) remarksOn(e event, f eval.FactID) (list []*Step) {
	r, relation := l.builder.React(f), l.builder.Run.Relation(f)
	refusals := l.builder.refusalsIn(r, e)
	observed := l.builder.Observer[relation]
	var merges []*Step
	for _, b := range r.Fired {
		head := b.Head()
		id := head.Relation
		observed = observed || (l.builder.IsSource(id) && !l.builder.Stored[id] && l.builder.Observer[id])
		if e.step == nil || e.time == l.last || l.builder.NodeOf(head) != e.node {
			continue
		}
		if !l.builder.Keeps(b) {
			if s := l.builder.merging(b, e.step); s != nil {
				merges = append(merges, s)
			}
		} else if _, isNew := r.Seen[l.builder.Find(facts.At(head, b.Time))[0]]; !isNew {
			list = append(list, l.builder.keeping(b, e.step))
		}
	}
	// A message that is counted, or that an invariant reads, is not ignored. In the last round, its
	// effects are unknown.
	counts := slices.ContainsFunc(refusals, func(s *Step) bool { return s.Guard.Counted != datalog.NoRelation })
	counts = counts || slices.ContainsFunc(l.builder.Rules[relation], func(r *datalog.Rule) bool {
		return r.Timing == datalog.Asynchronous && r.Aggregates()
	})
	message := e.step != nil && (e.step.Kind == Message || e.step.Kind == Handle)
	if message && !counts && (!observed || refusals != nil) && e.time < l.last &&
		!l.builder.HasEffect(f, map[eval.FactID]bool{}) {
		return append(list, l.builder.ignoring(e, refusals))
	}
	for _, s := range refusals {
		if len(s.Guard.Attempt.Failed) == 1 && l.builder.refuses(s) && s.Tuple.Time <= l.last {
			list = append(list, s)
		}
	}
	return append(list, merges...)
}

// refuses reports whether the guard of a refusal tests state. One that tests configuration, lacks a second
// event or belongs to another role is only worth a remark if nothing else becomes of a message.
func (x *Index) refuses(s *Step) bool {
	return x.Possible(s.Guard.Attempt) && !x.AwaitsEvent(s.Guard) && !x.IsOfOtherRole(s.Guard.Attempt)
}

// refusalsIn returns a step for each tuple that a reaction fails to derive or delete, closest first.
func (x *Index) refusalsIn(r facts.Reaction, e event) (list []*Step) {
	// The event acts if a handler fires, or would only store what the node has.
	acts := slices.ContainsFunc(r.Fired, func(b facts.Binding) bool { return x.Acts(b.Rule) }) ||
		slices.ContainsFunc(r.Failed, func(b facts.Binding) bool {
			head, _ := x.Source(b.Group())
			return x.Acts(b.Rule) && x.Stored[head.Relation] && x.Has(facts.At(head, b.Time)) && !x.Deletes(b.Rule)
		})
	for _, b := range r.Failed {
		head, _ := x.Source(b.Group())
		if !x.IsHandler(b.Rule) || x.Location(b) != e.node ||
			slices.ContainsFunc(r.Fired, func(other facts.Binding) bool { return x.IsOtherBranch(other, b) }) {
			continue
		}
		g := x.RootGuard(b, b.Failed[0], 0)
		if g == nil || (!x.Possible(b) && (g.Kind == datalog.Comparison || len(b.Failed) > 1)) ||
			(acts && (x.AwaitsEvent(g) || !x.Possible(b))) {
			continue
		}
		// The rules that read a stored message mostly wait for more, and are tried again in every round.
		direct := slices.ContainsFunc(b.Premises, func(f eval.FactID) bool { return r.Seen[f] })
		if !direct && !x.IsReplaced(g) {
			continue
		}
		g.Keeps = x.Deletes(b.Rule)
		if x.inVain(g, head) || slices.ContainsFunc(list, func(s *Step) bool { return s.failsAt(g) }) {
			continue
		}
		i := slices.IndexFunc(list, func(s *Step) bool {
			return s.Tuple.Equal(head) && s.Guard.Keeps == g.Keeps &&
				len(s.Guard.Attempt.Failed) == 1 && x.refuses(s)
		})
		if s := x.refusal(e.node, head, g, e.step); i >= 0 && len(b.Failed) == 1 && x.refuses(s) {
			list[i].addGuards(g)
		} else {
			list = append(list, s)
		}
	}
	return list
}

// addGuards records premises of other rules that also refuse the tuple.
func (s *Step) addGuards(guards ...*facts.Guard) {
	detail := EditDetail[RefusalDetail](s)
	detail.Others = append(detail.Others, guards...)
}

// ignoring returns the step for a message without effect, with the guards of its closest attempts.
func (x *Index) ignoring(e event, refusals []*Step) *Step {
	if slices.ContainsFunc(refusals, x.refuses) {
		refusals = slices.DeleteFunc(refusals, func(s *Step) bool { return !x.refuses(s) })
	}
	all := slices.Clone(refusals)
	refusals = slices.DeleteFunc(refusals, func(s *Step) bool {
		implies := func(other *Step) bool { return len(other.Guard.Attempt.Failed) == 1 && other.Guard.Implies(s.Guard) }
		return s.Refusal().Others == nil && slices.ContainsFunc(all, implies)
	})
	s := x.refusal(e.node, facts.At(e.step.Tuple, e.time), nil, e.step)
	s.Time = e.time
	EditDetail[RefusalDetail](s).Ignored = true
	for _, other := range refusals {
		if s.Guard == nil {
			s.Tuple, s.Guard = other.Tuple, other.Guard
			s.addGuards(other.Refusal().Others...)
		} else if len(other.Guard.Attempt.Failed) == 1 {
			s.addGuards(slices.DeleteFunc(other.guards(), s.failsAt)...)
		}
	}
	return s
}

// refusal returns a step for a guard that keeps a node from deriving a tuple. The trigger may be nil.
func (x *Index) refusal(node string, head datalog.Fact, g *facts.Guard, trigger *Step) *Step {
	s := newStep(Refusal, node, 0, head)
	s.Guard = g
	if g != nil {
		s.Time = g.Attempt.Time
	}
	if trigger != nil && trigger.Kind != Timeout {
		s.Trigger = trigger
	}
	s.basis = func() *reads {
		r := &reads{}
		r.add(Cause{Step: trigger})
		for _, g := range s.guards() {
			r.merge(x.guardReads(g), Cause{})
		}
		return r
	}
	return s
}

// failsAt reports whether a step has a guard already, possibly from another rule.
func (s *Step) failsAt(g *facts.Guard) bool {
	return slices.ContainsFunc(s.guards(), func(known *facts.Guard) bool {
		if g.Kind == datalog.Comparison {
			sameValue := func(a, b facts.Variable) bool { return a.Value == b.Value }
			return known.Source() == g.Source() && slices.EqualFunc(known.Variables, g.Variables, sameValue)
		}
		return known.Kind == g.Kind && known.Tuple.Equal(g.Tuple)
	})
}

// sameRefusal reports whether another step of the same moment already has the guard of a refusal.
func (s *Step) sameRefusal(other *Step) bool {
	hasGuard := s.Kind == Refusal && s.Guard != nil // a message can be without effect, although no guard fails
	return hasGuard && other.Kind == Refusal && other.failsAt(s.Guard)
}

// keeping returns the remark that a node keeps a tuple on an event.
func (x *Index) keeping(b facts.Binding, trigger *Step) *Step {
	s, fresh := x.step(Still, facts.At(b.Head(), b.Time))
	if fresh {
		s.Trigger = trigger
		s.basis = func() *reads {
			r := &reads{}
			x.readBinding(r, b)
			return r
		}
	}
	return s
}

// inVain reports whether the write or deletion that a guard prevents happens anyway, or is on offer.
func (x *Index) inVain(g *facts.Guard, head datalog.Fact) bool {
	if g.Keeps {
		time := g.Attempt.Time
		return !x.Has(facts.At(head, time)) || (time < x.Run.EOT() && !x.Has(facts.At(head, time+1)))
	}
	return x.derives(head, g.Attempt) || (g.Option == nil && x.IsOffered(head))
}

// derives reports whether the node of a failed attempt derives or sends a pattern in another way.
func (x *Index) derives(head datalog.Fact, attempt facts.Binding) bool {
	if x.Sent[head.Relation] && x.sentAt(x.Location(attempt), facts.At(head, attempt.Time)) != nil {
		return true
	}
	return x.Has(head)
}
