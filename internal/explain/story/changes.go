package story

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/eval"
	"molly/failure"
	"molly/internal/facts"
)

// gain returns the step since which a fact of a source relation has held. For a goal, that is its last renewal.
func (x *Index) gain(f eval.FactID) *Step {
	if x.gains[f] == nil {
		x.gains[f] = x.findGain(f)
	}
	return x.gains[f]
}

func (x *Index) findGain(f eval.FactID) *Step {
	if before, held := x.heldBefore(f); held {
		if first := x.gain(before); !x.ofGoal || x.stillSupports(first, f) {
			return first
		}
	}
	return x.gainAt(f)
}

// beginning returns the same tuple in the first round from which it has held without a break.
func (x *Index) beginning(f eval.FactID) eval.FactID {
	for {
		before, held := x.heldBefore(f)
		if !held {
			return f
		}
		f = before
	}
}

// heldBefore returns the same tuple in the previous step of its node.
func (x *Index) heldBefore(f eval.FactID) (_ eval.FactID, held bool) {
	fact := x.Run.Fact(f)
	for time := fact.Time - 1; time >= 1; time-- {
		if before, held := x.Run.Find(fact.Relation, time, fact.Args); held {
			return before, true
		} else if !x.IsPaused(x.NodeOf(fact), time) { // a pause hides derived tuples, but keeps them
			break
		}
	}
	return 0, false
}

// gainAt returns the step that derives a fact in its own round, whether or not it held before.
func (x *Index) gainAt(f eval.FactID) *Step {
	fact := x.Run.Fact(f)
	s, fresh := x.step(Gain, fact)
	if !fresh {
		return s
	}
	EditDetail[ChangeDetail](s).Old = x.Replaced(fact)
	if outage := x.restart(fact); outage != nil && !x.Program.Relations[fact.Relation].Ghost &&
		x.RevertsTo(fact) {
		EditDetail[ChangeDetail](s).Restored = true
		s.basis = func() *reads { return x.undoing(fact, outage) }
		return s
	}
	s.basis = func() *reads { return x.expand(f) }
	b, ok := x.Writing(f)
	written := ok && b.Rule.Timing == datalog.Inductive
	EditDetail[ChangeDetail](s).Unstored = x.Stored[fact.Relation] && !written && !x.IsKept(fact)
	EditDetail[ChangeDetail](s).Given = !ok
	if ok && x.Program.IsDefault(b.Rule) {
		EditDetail[ChangeDetail](s).Defaulted = true
		x.explainDefault(s)
	} else if ok {
		waited := x.Program.Relations[b.Rule.Head.Relation].Purpose == datalog.InboxHelper // for a pause to end
		EditDetail[ChangeDetail](s).OnArrival = b.Rule.Timing == datalog.Asynchronous || (waited && x.Sent[fact.Relation])
		if b.Rule.Timing == datalog.Inductive && !waited {
			s.Time--
		}
		if s.Node == "" && !s.Change().OnArrival {
			s.Node = x.Location(b)
		}
	}
	return s
}

// undoing adds the unsynced change that removed a tuple to the faults that bring the tuple back.
func (x *Index) undoing(tuple datalog.Fact, outage *reads) *reads {
	if f, held := x.LastHeld(tuple); held {
		if undone := x.loss(f); undone != nil {
			undone.essential = true
			outage.add(Cause{Step: undone, Absence: true})
		}
	}
	return outage
}

// explainDefault attributes the return of a default value to the deletion or restart before it.
func (x *Index) explainDefault(s *Step) {
	r := x.restart(facts.At(s.Tuple, s.Time-1))
	if r == nil && s.Change().Old != nil {
		if b, ok := x.Unkept(facts.At(*s.Change().Old, s.Time)); ok {
			s.Time = b.Time
			s.basis = func() *reads {
				r := &reads{}
				x.readObstacles(r, b)
				return r
			}
		}
	} else if r != nil {
		s.basis = func() *reads {
			r.add(Cause{Step: x.erased(s.Tuple), Absence: true})
			return r
		}
	}
}

// erased returns the loss of the value that a default replaces after a restart, or nil. A write in the
// round before the outage never holds, so only its rule shows it.
func (x *Index) erased(fallback datalog.Fact) *Step {
	outage, _ := x.Run.Scenario.OutageAt(x.NodeOf(fallback), fallback.Time-1)
	key := facts.At(x.KeyPattern(fallback), outage.Time)
	for _, w := range x.undoneWrites(outage, key.Relation) {
		if facts.Covers(key, w.tuple) && !facts.Covers(fallback, w.tuple) {
			return x.discarded(w.tuple, w.binding)
		}
	}
	for _, f := range x.Find(facts.At(key, key.Time-1)) {
		if old := x.Run.Fact(f); !facts.Covers(fallback, old) && !x.Has(facts.At(old, key.Time)) {
			return x.loss(f)
		}
	}
	return nil
}

// restart returns the outage that begins at a tuple's node and time, with the writes of its
// relation that it loses, or nil.
func (x *Index) restart(tuple datalog.Fact) *reads {
	outage, down := x.Run.Scenario.OutageAt(x.NodeOf(tuple), tuple.Time)
	if !down {
		return nil
	}
	r := &reads{}
	for _, f := range x.Run.Scenario.Of(failure.LostWrite) {
		if s := x.events[f]; f.Time < tuple.Time && facts.Covers(x.KeyPattern(tuple), s.Tuple) {
			r.add(Cause{Step: s})
		}
	}
	r.add(Cause{Step: x.events[outage]})
	return r
}

// loss returns the step that ends a fact, which must not hold in the next round. That is the step of
// the tuple that replaces it, if there is one. It is nil if the tuple is only hidden by a pause.
func (x *Index) loss(f eval.FactID) *Step {
	gone := facts.At(x.Run.Fact(f), x.Run.Time(f)+1)
	resumed := gone.Time
	for x.IsPaused(x.NodeOf(gone), resumed) {
		resumed++
	}
	if resumed > gone.Time && (resumed > x.Run.EOT() || x.Has(facts.At(gone, resumed))) {
		return nil
	}
	if added, _ := x.Changed(gone); len(added) == 1 && x.Replaced(added[0]) != nil {
		return x.gain(x.Find(added[0])[0])
	}
	if s := x.discardedSuccessor(gone); s != nil {
		return s
	}
	s, fresh := x.step(Loss, gone)
	if !fresh {
		return s
	}
	// An outage erases a stable tuple only if it also loses the write.
	outage := x.restart(gone)
	erases := outage != nil && (!x.Stable[gone.Relation] || len(outage.causes) > 1)
	if erases && !x.EndsByRule(gone) {
		s.basis = func() *reads { return outage }
		return s
	}
	b, kept := x.Unkept(gone)
	if kept {
		s.Time = b.Time
		if failing := slices.IndexFunc(b.Failed, func(i int) bool { return x.Guard(b, i) != nil }); failing >= 0 {
			s.Guard = x.Guard(b, b.Failed[failing])
		}
	} else if d := x.Derive(f); d != nil && d.Rule.Timing == datalog.Inductive {
		s.Time--
	}
	s.basis = func() *reads {
		r := &reads{}
		if d := x.Derive(f); !kept && d != nil && d.Rule.Timing != datalog.Asynchronous {
			b = d.Winners[0]
			b.Time++
		}
		if b.Rule != nil {
			x.readObstacles(r, b)
		}
		return r
	}
	return s
}

// readObstacles adds the steps that make the atoms of a binding fail.
func (x *Index) readObstacles(r *reads, b facts.Binding) {
	x.readNewObstacles(r, b, map[eval.FactID]bool{})
}

// readNewObstacles skips the ended views that it has seen, because views that share premises have
// exponentially many paths.
func (x *Index) readNewObstacles(r *reads, b facts.Binding, seen map[eval.FactID]bool) {
	for i, l := range b.Rule.Body {
		if l.Kind == datalog.Comparison || l.Atom.At > 0 {
			continue
		}
		pattern := b.Atom(i)
		found := x.Find(pattern)
		if l.Kind == datalog.Negative && found != nil {
			r.merge(x.read(found[0]), Cause{})
		}
		before := x.Find(facts.At(pattern, b.Time-1))
		if l.Kind != datalog.Positive || found != nil || before == nil || seen[before[0]] {
			continue
		}
		seen[before[0]] = true
		if x.Stored[pattern.Relation] {
			r.add(Cause{Step: x.loss(before[0])})
		} else if d := x.Derive(before[0]); d != nil && d.Rule.Timing == datalog.Deductive && x.ctx.Err() == nil {
			for _, earlier := range d.Winners {
				earlier.Time++
				x.readNewObstacles(r, earlier, seen)
			}
			if d.Rule.Aggregates() { // the group now has another value
				for _, other := range x.Find(facts.At(d.Winners[0].Group(), b.Time)) {
					r.merge(x.read(other), Cause{})
				}
			}
		}
	}
}

// changesOf returns the steps that change a source relation at its nodes, up to a time.
func (x *Index) changesOf(relation datalog.RelID, last int) []*Step {
	return slices.DeleteFunc(x.changesUntil(relation, last+1), func(s *Step) bool {
		return s.Node == "" || s.Time > last || x.CrashedBefore(s.Node, s.Time)
	})
}

// changesUntil returns the changes of a source relation that take effect by some time.
func (x *Index) changesUntil(relation datalog.RelID, last int) (list []*Step) {
	seen := map[*Step]bool{nil: true}
	add := func(s *Step) {
		if !seen[s] {
			list, seen[s] = append(list, s), true
		}
	}
	for time := 1; time <= min(last, x.Run.EOT()); time++ {
		added, removed := x.Run.Changes(relation, time)
		for _, args := range added {
			f, _ := x.Run.Find(relation, time, args)
			add(x.gain(f))
		}
		for _, args := range removed {
			f, _ := x.Run.Find(relation, time-1, args)
			add(x.loss(f))
		}
	}
	return list
}

// Forgets reports whether a step is the loss of volatile state, or of its last write, in an outage.
func (x *Index) Forgets(s *Step) bool {
	isErased := s.Change().Discarded || s.ErasedBy() != nil
	return isErased && x.Stored[s.Tuple.Relation] && !x.Stable[s.Tuple.Relation]
}

// allChanges returns the changes of the nodes' stored state.
func (x *Index) allChanges() (list []*Step) {
	for r, stored := range x.Stored {
		if stored && !x.Constant[r] && !x.Program.Relations[r].Ghost {
			list = append(list, x.changesOf(datalog.RelID(r), x.Run.EOT())...)
		}
	}
	return list
}

// isTick reports whether a change only advances a counter or a timer: it follows from the previous
// value of its relation and from the passing of time, not from another step.
func (x *Index) isTick(s *Step) bool {
	tick, known := x.ticks[s]
	if known || s.Kind != Gain || s.Tuple.Time == 1 {
		return tick
	}
	x.ticks[s] = false
	own, driven := false, false
	for _, c := range x.readsOf(s).causes {
		same := c.IsChange() && c.Tuple.Relation == s.Tuple.Relation
		own = own || same
		if max(c.Time, c.Tuple.Time) < s.Time {
			continue
		}
		if !same && !x.isTick(c.Step) && (c.Kind != Gain || c.Tuple.Time > 1) {
			return false
		}
		driven = true
	}
	x.ticks[s] = own && driven
	return own && driven
}
