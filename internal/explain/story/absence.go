package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/internal/explain/waits"
	"molly/internal/facts"
)

// followAbsences adds the guard that withholds each absent tuple on which the conflict depends, if a rerun
// confirms it. Confirmed waits take its place.
func (b *builder) followAbsences() {
	if len(b.story.ShownWaits()) > 0 {
		return
	}
	absences, readers := b.absences()
	for _, w := range waits.Withholding(b.ctx, b.question(), absences) {
		s := b.withholder(w.Wait)
		s.essential = true
		EditDetail[RefusalDetail](s).Withholds = &w
		b.link(readers[facts.KeyOf(w.Absent)], Cause{Step: s, Absence: true})
		for _, write := range b.writesIn(b.guardReads(w.Guard)) {
			b.link(&s.Causes, Cause{Step: write})
			write.essential = write.essential || !write.isStart()
		}
	}
}

// absences lists the absent patterns that no refusal explains yet, with the causes of the claim or step that
// needs each. A step of the conflict negates many tuples that nothing should have derived, so only a discarded
// message can explain those.
func (b *builder) absences() (list []waits.Absence, readers map[facts.TupleAt]*[]Cause) {
	readers = map[facts.TupleAt]*[]Cause{}
	isRefusal := func(c Cause) bool { return c.Kind == Refusal && !b.story.IsGuess(c.Step) }
	add := func(a waits.Absence, causes *[]Cause) {
		r, key := a.Relation, facts.KeyOf(a.Fact)
		varies := b.IsSource(r) && !b.Constant[r] && !b.Program.BuiltIn(r)
		if varies && !b.Has(a.Fact) && readers[key] == nil && !slices.ContainsFunc(*causes, isRefusal) {
			list, readers[key] = append(list, a), causes
		}
	}
	for i, c := range b.story.Conflict {
		if !c.Holds {
			add(waits.Absence{Fact: c.Fact}, &b.story.Conflict[i].Causes)
		}
	}
	discards := slices.DeleteFunc(b.story.All(), func(s *Step) bool { return !s.Refusal().Ignored || s.Guard == nil })
	isDiscard := func(w waits.Wait) bool {
		return slices.ContainsFunc(discards, func(s *Step) bool { return s.states(w) })
	}
	for _, s := range b.story.Steps {
		if !s.Conflict || s.Kind != Gain || len(discards) == 0 {
			continue
		}
		for _, f := range b.readsOf(s).firings.List() {
			for _, pattern := range f.bindings[0].Negated() {
				add(waits.Absence{Fact: pattern, Admits: isDiscard}, &s.Causes)
			}
		}
	}
	return list, readers
}

// states reports whether a step is a refusal at the node, round and guard of a block.
func (s *Step) states(w waits.Wait) bool {
	samePlace := s.Node == w.Node && s.Time == w.Guard.Attempt.Time
	return s.Kind == Refusal && samePlace && s.failsAt(w.Guard)
}

// withholder returns the refusal for a block. It creates one if no event of that round has it.
func (b *builder) withholder(w waits.Wait) *Step {
	for _, known := range b.story.All() {
		if known.states(w) && !known.Refusal().Lasting {
			return known
		}
	}
	refusal := b.refusal(w.Node, w.Head, w.Guard, nil)
	refusal.inRun = true
	refusal.basis = func() *reads {
		r := b.guardReads(w.Guard)
		b.readBinding(r, w.Guard.Attempt)
		return r
	}
	b.story.withholders = append(b.story.withholders, refusal)
	return refusal
}

// withWithholders adds the refusals that no moment has to some moments, which must be copies. They depend on
// the invariant, unlike the moments of the run.
func (b *builder) withWithholders(moments []*Moment) []*Moment {
	for _, s := range b.story.withholders {
		i, found := slices.BinarySearchFunc(moments, s.Alone(), compareMoments)
		if !found {
			moments = slices.Insert(moments, i, s.Alone())
			continue
		}
		moments[i].Steps = append(moments[i].Steps, s)
		b.sortSteps(moments[i].Steps)
	}
	return moments
}

// derivesWithin reports whether a node sends or has a tuple of a pattern in some rounds.
func (x *Index) derivesWithin(node string, pattern datalog.Fact, first, last int) bool {
	if x.Sent[pattern.Relation] {
		return slices.ContainsFunc(x.byRelation[pattern.Relation], func(m *Step) bool {
			return m.Node == node && first <= m.Time && m.Time <= last && facts.Covers(pattern, m.Tuple)
		})
	}
	f, held := x.LastHeld(facts.At(pattern, last+1))
	return held && x.Run.Time(f) >= first
}
