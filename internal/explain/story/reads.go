package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/internal/explain/trail"
	"molly/internal/facts"
)

// reads is what a derivation depends on, with its views and helpers looked through.
type reads struct {
	causes  []Cause
	counts  []datalog.Fact       // the tuples of source relations that count
	firings *trail.Trail[firing] // the rules of the source program that it passes through, premises first
	period  int                  // see [Index.Period]
	timers  []datalog.RelID      // those without `after`, which have no step
}

func (r *reads) add(c Cause) {
	if c.Step == nil {
		return
	}
	i := slices.IndexFunc(r.causes, func(known Cause) bool { return known.Step == c.Step })
	if i < 0 {
		r.causes = append(r.causes, c)
		return
	}
	known := &r.causes[i]
	// One direct use makes a cause direct, whatever its other uses are.
	known.Absence = known.Absence && c.Absence
	known.weak = known.weak && c.weak
	known.renews = known.renews && c.renews
	known.votes = known.votes || c.votes
}

// merge adds other reads, with the flags of as in addition to their own.
func (r *reads) merge(other *reads, as Cause) {
	for _, c := range other.causes {
		c.Absence = c.Absence || as.Absence
		c.weak = c.weak || as.weak
		c.renews = c.renews || as.renews
		r.add(c)
	}
	for _, count := range other.counts {
		if !as.weak && !as.Absence && !slices.ContainsFunc(r.counts, count.Equal) {
			r.counts = append(r.counts, count)
		}
	}
	if !as.weak {
		r.firings = r.firings.Join(other.firings)
	}
	if !as.weak && !as.Absence {
		r.period = max(r.period, other.period)
		for _, timer := range other.timers {
			if !slices.Contains(r.timers, timer) {
				r.timers = append(slices.Clip(r.timers), timer)
			}
		}
	}
}

func (x *Index) readsOf(s *Step) *reads {
	if s.reads == nil {
		s.reads = &reads{} // ends the recursion if the basis reaches this step again
		if s.basis != nil {
			s.reads = s.basis()
		}
	}
	return s.reads
}

// read returns the steps by which a fact holds.
func (x *Index) read(f eval.FactID) *reads {
	if r := x.collected[f]; r != nil {
		return r
	}
	r := &reads{}
	x.collected[f] = r // ends a cycle through negations
	switch relation := x.Run.Relation(f); {
	case relation == x.Program.Crash || relation == x.Program.Outage || relation == x.Program.Boot:
		r.add(Cause{Step: x.observedFailure(x.Run.Fact(f))})
	case x.ctx.Err() != nil:
	case x.Purpose(relation) == datalog.TimeoutHelper:
		*r = *x.timeout(f)
	case x.Stored[relation] && !x.Constant[relation], x.repeatsConflict(f):
		r.add(Cause{Step: x.gain(f)})
	default:
		*r = *x.expand(f)
	}
	return r
}

// repeatsConflict reports whether a fact is an earlier occurrence of a view that the conflict has.
func (x *Index) repeatsConflict(f eval.FactID) bool {
	fact := x.Run.Fact(f)
	return x.IsView(fact.Relation) && slices.ContainsFunc(*x.conflict, func(c Claim) bool {
		return c.Holds && facts.Covers(c.Fact, fact) && fact.Time < c.Time && !x.Has(facts.At(fact, fact.Time+1))
	})
}

// expand returns what the derivation of a fact reads.
func (x *Index) expand(f eval.FactID) *reads {
	r, fact, d := &reads{}, x.Run.Fact(f), x.Derive(f)
	if d == nil || d.Rule.Everywhere {
		r.add(Cause{Step: x.given(fact)})
		return r
	}
	for i, b := range slices.Concat(d.Winners, d.Losers) {
		one := &reads{}
		if d.Rule.Timing == datalog.Asynchronous {
			one.add(Cause{Step: x.delivery(b, fact.Time)})
		} else {
			x.readBinding(one, b)
		}
		for k, c := range one.causes {
			one.causes[k].votes = c.votes || (d.Rule.Aggregates() && !c.Absence && x.isVote(c.Step))
		}
		if i >= len(d.Winners) { // name only the messages that lost; old values of a maximum are no news
			one.causes = slices.DeleteFunc(one.causes, func(c Cause) bool { return !x.isVote(c.Step) })
		}
		r.merge(one, Cause{weak: i >= len(d.Winners)})
	}
	if d.Rule.Aggregates() && !facts.IsAdditive(d.Rule) {
		r.merge(x.suppressing(x.Rivals(f)), Cause{Absence: true})
	}
	if d.Rule.Timing != datalog.Asynchronous {
		x.noteFiring(r, fact, d.Winners)
	}
	if x.Purpose(fact.Relation) == datalog.OutboxHelper &&
		d.Rule.Timing == datalog.Inductive && x.Copied(d.Rule) < 0 {
		return x.preparing(fact, d.Winners[0], r)
	}
	if !x.IsSource(fact.Relation) {
		return r
	}
	if x.Program.Dequeues(d.Rule) {
		return x.handling(fact, r)
	}
	if x.Counted(fact.Relation, len(fact.Args)-1) != datalog.NoRelation {
		r.counts = []datalog.Fact{fact}
	}
	return r
}

// readBinding adds what the literals of a binding read, except those that fail.
func (x *Index) readBinding(r *reads, b facts.Binding) {
	for _, p := range b.Premises {
		r.merge(x.read(p), Cause{renews: x.isRenewed(p)})
	}
	for _, pattern := range b.Negated() {
		if x.Purpose(pattern.Relation) == datalog.RejectedHelper {
			r.add(Cause{Step: x.choice(pattern)})
		} else if x.IsSource(pattern.Relation) && !x.Has(pattern) {
			r.merge(x.lapsed(pattern), Cause{Absence: true})
		}
	}
	r.merge(x.suppressing(x.Uncounted(b)), Cause{Absence: true})
}

// choice returns the input that keeps an option from being rejected, or nil. The chosen tuple does not
// identify that input, because several senders or rules can choose the same one.
func (x *Index) choice(rejected datalog.Fact) *Step {
	for _, rule := range x.Rules[rejected.Relation] {
		for _, l := range rule.Body {
			if l.Kind != datalog.Negative || x.Purpose(l.Atom.Relation) != datalog.ChoiceHelper {
				continue
			}
			preferred := datalog.Fact{Relation: l.Atom.Relation, Args: rejected.Args, Time: rejected.Time}
			if s := x.inputs[facts.KeyOf(preferred)]; s != nil && !s.input().absorbed {
				return s
			}
		}
	}
	return nil
}

// given returns the step that supplies a base fact, or nil for configuration and clocks.
func (x *Index) given(fact datalog.Fact) *Step {
	if s := x.inputs[facts.KeyOf(fact)]; s != nil {
		if s.input().absorbed {
			return nil
		}
		return s
	}
	tuple, ok := x.Source(fact)
	if !ok || !x.Input[tuple.Relation] || x.NodeOf(tuple) == "" {
		return nil
	}
	for x.Has(facts.At(fact, tuple.Time-1)) { // a fact for a range of times
		tuple.Time--
	}
	for x.IsPaused(x.NodeOf(tuple), tuple.Time) { // the fact waits for its node
		tuple.Time++
	}
	if !x.Has(tuple) {
		return nil
	}
	s, _ := x.step(Input, tuple)
	return s
}

// observedFailure returns the fault behind a tuple of crash, outage or boot, or nil.
func (x *Index) observedFailure(f datalog.Fact) *Step {
	node, time := f.Args[0].Text(), f.Time-1
	if f.Relation != x.Program.Boot {
		node, time = f.Args[1].Text(), int(f.Args[2].Number())
	}
	for _, fault := range x.Run.Scenario {
		begins := f.Relation != x.Program.Boot && fault.Time == time
		if fault.Kind.OfNode() && fault.Node == node &&
			(begins || (f.Relation == x.Program.Boot && fault.Until == f.Time)) {
			return x.events[fault]
		}
	}
	return nil
}

// lapsed returns the steps without which a negated pattern would hold: the removals of stored
// tuples, or the tuples that a view negates in turn, as in "no vote is missing".
func (x *Index) lapsed(pattern datalog.Fact) *reads {
	return x.suppressing(x.Suppressed(pattern))
}

// suppressing returns the steps that suppress some tuples. Those behind a premise are background.
func (x *Index) suppressing(list []facts.Suppression) *reads {
	r, implied := &reads{}, x.beforeRemovals(list)
	for _, s := range list {
		if !s.Removed {
			r.merge(x.read(s.By), Cause{weak: s.Nested})
		} else if loss := x.loss(s.By); !implied[loss] {
			r.add(Cause{Step: loss, weak: s.Nested})
		}
	}
	return r
}

// beforeRemovals returns the steps on which several removals depend, back to the first of them.
// Without it, each request of a sequential client would read the ends of all earlier ones.
func (x *Index) beforeRemovals(list []facts.Suppression) map[*Step]bool {
	var work []*Step
	first := x.Run.EOT()
	for _, s := range list {
		if !s.Removed || len(list) == 1 {
			continue
		}
		// A removal in the reader's own round may read facts whose reads are still incomplete.
		if loss := x.loss(s.By); loss != nil && loss.Time == x.Run.Time(s.By) {
			work = append(work, loss)
			first = min(first, loss.Time)
		}
	}
	ancestors := map[*Step]bool{}
	for ; len(work) > 0; work = work[1:] {
		for _, c := range x.readsOf(work[0]).causes {
			if !ancestors[c.Step] && c.Step != work[0] && first <= c.Time && c.Time <= work[0].Time {
				ancestors[c.Step] = true
				work = append(work, c.Step)
			}
		}
	}
	return ancestors
}

// guardReads returns the steps by which a guard fails.
func (x *Index) guardReads(g *facts.Guard) *reads {
	r := &reads{}
	if g.Option != nil {
		x.readBinding(r, g.Attempt)
		return r
	}
	switch g.Kind {
	case datalog.Negative:
		r.merge(x.read(x.Find(g.Tuple)[0]), Cause{})
	case datalog.Positive:
		r.merge(x.lapsed(g.Tuple), Cause{Absence: true})
		r.merge(x.ended(g.Tuple), Cause{Absence: true})
		if other, ok := x.Instead(g.Tuple); ok {
			r.merge(x.read(other), Cause{})
		}
	case datalog.Comparison:
		for _, p := range g.Operands {
			r.merge(x.read(p), Cause{})
		}
	}
	return r
}

// ended returns the changes of state since which a missing view no longer holds.
func (x *Index) ended(view datalog.Fact) *reads {
	r := &reads{}
	if f, held := x.LastHeld(view); held && x.IsView(view.Relation) && !x.IsMomentary(view.Relation) {
		if loss := x.loss(f); loss != nil {
			r.merge(x.readsOf(loss), Cause{})
		}
	}
	return r
}
