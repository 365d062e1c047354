package story

import (
	"slices"

	"molly/datalog"
	"molly/internal/explain/facts"
	"molly/internal/explain/waits"
)

// absence is a pattern without which the run would not have its conflict.
type absence struct {
	datalog.Fact
	causes *[]Cause // those of the claim or step that needs it to be absent
}

// followAbsences adds the guard that withholds each absent tuple of the conflict, or one that a step of the
// conflict negates, if a rerun confirms it. Confirmed waits take its place.
func (b *builder) followAbsences() {
	if len(b.story.ShownWaits()) > 0 {
		return
	}
	absences := b.absences()
	var patterns []datalog.Fact
	for _, a := range absences {
		patterns = append(patterns, a.Fact)
	}
	for _, w := range waits.Withholding(b.ctx, b.question(), patterns) {
		s := b.withholder(w)
		s.essential = true
		EditDetail[RefusalDetail](s).Withholds = &w
		b.link(absences[slices.IndexFunc(patterns, w.Absent.Equal)].causes, Cause{Step: s, Absence: true})
		for _, write := range b.writesIn(b.guardReads(w.Guard)) {
			b.link(&s.Causes, Cause{Step: write})
			write.essential = write.essential || !write.isStart()
		}
	}
}

// absences lists the absent patterns of the conflict and of its steps that no step explains yet.
func (b *builder) absences() (list []absence) {
	add := func(pattern datalog.Fact, causes *[]Cause) {
		r := pattern.Relation
		isKnown := slices.ContainsFunc(list, func(a absence) bool { return a.Equal(pattern) })
		isRefused := slices.ContainsFunc(*causes, func(c Cause) bool { return c.Kind == Refusal && !b.story.IsGuess(c.Step) })
		if b.IsSource(r) && !b.Constant[r] && !b.Program.BuiltIn(r) && !b.Has(pattern) && !isKnown && !isRefused {
			list = append(list, absence{pattern, causes})
		}
	}
	for i, c := range b.story.Conflict {
		if !c.Holds {
			add(c.Fact, &b.story.Conflict[i].Causes)
		}
	}
	for _, s := range b.story.Steps {
		if !s.Conflict || s.Kind != Gain {
			continue
		}
		for _, f := range b.readsOf(s).firings {
			for _, pattern := range f.bindings[0].Negated() {
				add(pattern, &s.Causes)
			}
		}
	}
	return list
}

// withholder returns the refusal of the run for a block. It adds one if no event of that round has it.
func (b *builder) withholder(w waits.Withheld) *Step {
	s := b.story
	m := &Moment{Node: w.Node, Time: w.Guard.Attempt.Time}
	i, found := slices.BinarySearchFunc(s.Moments, m, compareMoments)
	if !found {
		s.Moments = slices.Insert(s.Moments, i, m)
	}
	m = s.Moments[i]
	for _, known := range m.Steps {
		if known.Kind == Refusal && known.failsAt(w.Guard) {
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
	m.Steps = append(m.Steps, refusal)
	b.sortSteps(m.Steps)
	b.fold(s.Moments)
	b.indexRun()
	return refusal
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
