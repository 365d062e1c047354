package story

import (
	"slices"

	"molly/datalog"
	"molly/eval"
	"molly/failure"
)

// gain returns the step since which a fact of a source relation has held.
func (t *teller) gain(f eval.FactID) *Step {
	fact := t.run.Fact(f)
	for time := fact.Time - 1; time >= 1; time-- {
		if before, held := t.run.Find(fact.Relation, time, fact.Args); held {
			f = before
		} else if !t.isPaused(t.nodeOf(fact), time) { // a pause hides derived tuples, but keeps them
			break
		}
	}
	fact = t.run.Fact(f)
	s, fresh := t.step(Gain, fact)
	if !fresh {
		return s
	}
	s.Old = t.replaced(fact)
	if outage := t.restart(fact); outage != nil && !t.program.Relations[fact.Relation].Ghost &&
		t.revertsTo(fact) {
		s.restored = true
		s.basis = func() *reads { return t.undoing(fact, outage) }
		return s
	}
	s.basis = func() *reads { return t.expand(f) }
	if b, ok := t.writing(f); ok && t.program.IsDefault(b.rule) {
		s.defaulted = true
		t.explainDefault(s)
	} else if ok {
		waited := t.program.Relations[b.rule.Head.Relation].Purpose == datalog.InboxHelper // for a pause to end
		s.received = b.rule.Timing == datalog.Asynchronous || waited && t.sent[fact.Relation]
		if b.rule.Timing == datalog.Inductive && !waited {
			s.Time--
		}
		if s.Node == "" && !s.received {
			s.Node = t.location(b)
		}
	}
	return s
}

// undoing adds the unsynced change that removed a tuple to the faults that bring the tuple back.
func (t *teller) undoing(tuple datalog.Fact, outage *reads) *reads {
	if f, held := t.lastHeld(tuple); held {
		if undone := t.loss(f); undone != nil {
			undone.essential = true
			outage.add(Cause{Step: undone, Absence: true})
		}
	}
	return outage
}

// explainDefault attributes the return of a default value to the deletion or restart before it.
func (t *teller) explainDefault(s *Step) {
	r := t.restart(at(s.Tuple, s.Time-1))
	if r == nil && s.Old != nil {
		if b, ok := t.unkept(at(*s.Old, s.Time)); ok {
			s.Time = b.time
			s.basis = func() *reads {
				r := &reads{}
				t.readObstacles(r, b)
				return r
			}
		}
	} else if r != nil {
		s.basis = func() *reads {
			r.add(Cause{Step: t.erased(s.Tuple), Absence: true})
			return r
		}
	}
}

// erased returns the loss of the value that a default replaces after a restart, or nil. A write in the
// round before the outage never holds, so only its rule shows it.
func (t *teller) erased(fallback datalog.Fact) *Step {
	outage, _ := t.run.Scenario.OutageAt(t.nodeOf(fallback), fallback.Time-1)
	key := at(t.keyPattern(fallback), outage.Time)
	for _, rule := range t.writers(key.Relation) {
		start, unifies := t.forHead(rule, key, false)
		if !unifies || rule.Timing != datalog.Inductive || rule.Aggregates() || t.stable[key.Relation] {
			continue
		}
		for _, b := range t.attempts(start, 0) {
			tuple, ok := t.source(b.head())
			if ok && covers(key, tuple) && !covers(fallback, tuple) && !t.has(at(tuple, b.time)) {
				return t.discarded(tuple, b)
			}
		}
	}
	for _, f := range t.find(at(key, key.Time-1)) {
		if old := t.run.Fact(f); !covers(fallback, old) && !t.has(at(old, key.Time)) {
			return t.loss(f)
		}
	}
	return nil
}

// revertsTo reports whether a fault of the disk brings back a tuple.
func (t *teller) revertsTo(fact datalog.Fact) bool {
	d := t.derive(t.find(fact)[0])
	return d != nil && slices.ContainsFunc(d.winners[0].premises, func(p eval.FactID) bool {
		return t.purpose(t.run.Relation(p)) == datalog.RevertedHelper
	})
}

// writing returns the binding that writes a new fact, behind the helpers that pass it on.
func (t *teller) writing(f eval.FactID) (binding, bool) {
	d := t.derive(f)
	if d == nil {
		return binding{}, false
	}
	b := d.winners[0]
	if i := t.copied(b.rule); i >= 0 && b.rule.Timing == datalog.Deductive {
		if from := t.find(b.atom(i)); from != nil && from[0] < f {
			return t.writing(from[0])
		}
	}
	return b, true
}

// changed returns the tuples with the key of a tuple that appear and disappear at its time.
func (t *teller) changed(tuple datalog.Fact) (added, removed []datalog.Fact) {
	key := t.keyPattern(tuple)
	only := func(time, other int) (list []datalog.Fact) {
		for _, f := range t.find(at(key, time)) {
			if _, both := t.run.Find(key.Relation, other, t.run.Args(f)); !both {
				list = append(list, t.run.Fact(f))
			}
		}
		return list
	}
	if tuple.Time == 1 {
		return nil, nil
	}
	return only(key.Time, key.Time-1), only(key.Time-1, key.Time)
}

// replaced returns the only tuple that makes way for a new one, or nil.
func (t *teller) replaced(tuple datalog.Fact) *datalog.Fact {
	added, removed := t.changed(tuple)
	if len(added) == 1 && len(removed) == 1 && t.stored[tuple.Relation] && !t.hasBystander(tuple, removed[0]) &&
		(t.program.Relations[tuple.Relation].Key != nil || !t.independent(tuple, removed[0])) {
		return &removed[0]
	}
	return nil
}

// independent reports whether a tuple has its own reason to end: a delete rule, or a premise that the
// write of another tuple does not read.
func (t *teller) independent(added, removed datalog.Fact) bool {
	if _, explicit := t.deletion(removed); explicit {
		return true
	}
	write, written := t.writing(t.find(added)[0])
	keep, deleted := t.unkept(at(removed, added.Time))
	if !written || !deleted {
		return false
	}
	var obstacles []eval.FactID
	for _, pattern := range keep.negated() {
		obstacles = append(obstacles, t.find(pattern)...)
	}
	reasons := append(t.withPremises(obstacles), t.find(removed)...)
	shared := func(f eval.FactID) bool { return slices.Contains(reasons, f) }
	return obstacles != nil && !slices.ContainsFunc(t.withPremises(write.premises), shared)
}

// withPremises returns some facts and those that their views read, except configuration.
func (h *history) withPremises(facts []eval.FactID) (list []eval.FactID) {
	for work := slices.Clone(facts); len(work) > 0; work = work[1:] {
		f := work[0]
		if h.constant[h.run.Relation(f)] || slices.Contains(list, f) {
			continue
		}
		list = append(list, f)
		if d := h.derive(f); d != nil && d.rule.Timing == datalog.Deductive {
			for _, b := range d.winners {
				work = append(work, b.premises...)
			}
		}
	}
	return list
}

// hasBystander reports whether a third tuple with the same key is as similar to a new tuple as the
// removed one is. The relation is then a set, and the new tuple replaces nothing.
func (t *teller) hasBystander(added, removed datalog.Fact) bool {
	shared := func(args []datalog.Value) (n int) {
		for i, v := range args {
			if v == added.Args[i] {
				n++
			}
		}
		return n
	}
	return slices.ContainsFunc(t.find(t.keyPattern(added)), func(f eval.FactID) bool {
		n := shared(t.run.Args(f))
		return n < len(added.Args) && n >= shared(removed.Args)
	})
}

// restart returns the outage that begins at a tuple's node and time, with the writes of its
// relation that it loses, or nil.
func (t *teller) restart(tuple datalog.Fact) *reads {
	outage, down := t.run.Scenario.OutageAt(t.nodeOf(tuple), tuple.Time)
	if !down {
		return nil
	}
	r := &reads{}
	for _, f := range t.run.Scenario.Of(failure.LostWrite) {
		if s := t.events[f]; f.Time < tuple.Time && covers(t.keyPattern(tuple), s.Tuple) {
			r.add(Cause{Step: s})
		}
	}
	r.add(Cause{Step: t.events[outage]})
	return r
}

// loss returns the step that ends a fact, which must not hold in the next round. That is a Gain if
// another tuple replaces it. It is nil if the tuple is only hidden by a pause.
func (t *teller) loss(f eval.FactID) *Step {
	gone := at(t.run.Fact(f), t.run.Time(f)+1)
	resumed := gone.Time
	for t.isPaused(t.nodeOf(gone), resumed) {
		resumed++
	}
	if resumed > gone.Time && (resumed > t.run.EOT() || t.has(at(gone, resumed))) {
		return nil
	}
	if added, _ := t.changed(gone); len(added) == 1 && t.replaced(added[0]) != nil {
		return t.gain(t.find(added[0])[0])
	}
	s, fresh := t.step(Loss, gone)
	if !fresh {
		return s
	}
	// An outage erases a stable tuple only if it also loses the write.
	if outage := t.restart(gone); outage != nil && (!t.stable[gone.Relation] || len(outage.causes) > 1) {
		s.basis = func() *reads { return outage }
		return s
	}
	b, kept := t.unkept(gone)
	if kept {
		s.Time = b.time
		if failing := slices.IndexFunc(b.failed, func(i int) bool { return t.guard(b, i) != nil }); failing >= 0 {
			s.Guard = t.guard(b, b.failed[failing])
		}
	} else if d := t.derive(f); d != nil && d.rule.Timing == datalog.Inductive {
		s.Time--
	}
	s.basis = func() *reads {
		r := &reads{}
		if d := t.derive(f); !kept && d != nil && d.rule.Timing != datalog.Asynchronous {
			b = d.winners[0]
			b.time++
		}
		if b.rule != nil {
			t.readObstacles(r, b)
		}
		return r
	}
	return s
}

// unkept returns the attempt that fails to carry a tuple into its round.
func (t *teller) unkept(gone datalog.Fact) (binding, bool) {
	keeping := slices.DeleteFunc(slices.Clone(t.rules[gone.Relation]), func(r *datalog.Rule) bool {
		return t.copied(r) < 0 || !r.Pos.IsValid()
	})
	if slices.ContainsFunc(keeping, (*datalog.Rule).Generated) { // other rules only restate what a declaration keeps
		keeping = slices.DeleteFunc(keeping, func(r *datalog.Rule) bool { return !r.Generated() })
	}
	attempts := t.failedAttempts(keeping, gone)
	for _, b := range attempts {
		if !slices.Contains(b.failed, t.copied(b.rule)) {
			return b, true
		}
	}
	for _, b := range attempts {
		if from := b.atom(t.copied(b.rule)); t.purpose(from.Relation) == datalog.StoredHelper && from.Relation != gone.Relation {
			return t.unkept(from)
		}
	}
	return binding{}, false
}

// readObstacles adds the steps that make the atoms of a binding fail.
func (t *teller) readObstacles(r *reads, b binding) {
	for i, l := range b.rule.Body {
		if l.Kind == datalog.Comparison || l.Atom.At > 0 {
			continue
		}
		pattern := b.atom(i)
		found := t.find(pattern)
		if l.Kind == datalog.Negative && found != nil {
			r.merge(t.read(found[0]), Cause{})
		}
		before := t.find(at(pattern, b.time-1))
		if l.Kind != datalog.Positive || found != nil || before == nil {
			continue
		}
		if t.stored[pattern.Relation] {
			r.add(Cause{Step: t.loss(before[0])})
		} else if d := t.derive(before[0]); d != nil && d.rule.Timing == datalog.Deductive && t.ctx.Err() == nil {
			for _, earlier := range d.winners {
				earlier.time++
				t.readObstacles(r, earlier)
			}
			if d.rule.Aggregates() { // the group now has another value
				for _, other := range t.find(at(d.winners[0].group(), b.time)) {
					r.merge(t.read(other), Cause{})
				}
			}
		}
	}
}

// changesOf returns the steps that change a source relation at its nodes, up to a time.
func (t *teller) changesOf(relation datalog.RelID, last int) []*Step {
	return slices.DeleteFunc(t.changesUntil(relation, last+1), func(s *Step) bool {
		return s.Node == "" || s.Time > last || t.crashedBefore(s.Node, s.Time)
	})
}

// changesUntil returns the changes of a source relation that take effect by some time.
func (t *teller) changesUntil(relation datalog.RelID, last int) (list []*Step) {
	seen := map[*Step]bool{nil: true}
	add := func(s *Step) {
		if !seen[s] {
			list, seen[s] = append(list, s), true
		}
	}
	for time := 1; time <= min(last, t.run.EOT()); time++ {
		added, removed := t.run.Changes(relation, time)
		for _, args := range added {
			f, _ := t.run.Find(relation, time, args)
			add(t.gain(f))
		}
		for _, args := range removed {
			f, _ := t.run.Find(relation, time-1, args)
			add(t.loss(f))
		}
	}
	return list
}

// discardedBy returns the writes and the waiting messages that an outage drops before they take effect.
func (t *teller) discardedBy(outage failure.Fault) (list []*Step) {
	for id, served := range t.served {
		backlog := t.purpose(datalog.RelID(id)) == datalog.BacklogHelper
		if served == datalog.NoRelation || !backlog && (!t.stored[served] || t.stable[served]) {
			continue
		}
		for _, rule := range t.rules[id] {
			if rule.Timing != datalog.Inductive || rule.Aggregates() ||
				!backlog && (t.copied(rule) >= 0 || !slices.Contains(t.writers(served), rule)) {
				continue
			}
			for _, b := range t.attempts(newBinding(rule, outage.Time-1), 0) {
				tuple, _ := t.source(b.head())
				if t.nodeOf(tuple) == outage.Node && !t.has(tuple) && !t.has(at(tuple, b.time)) {
					list = append(list, t.discarded(tuple, b))
				}
			}
		}
	}
	return list
}

// allChanges returns the changes of the nodes' stored state.
func (t *teller) allChanges() (list []*Step) {
	for r, stored := range t.stored {
		if stored && !t.constant[r] && !t.program.Relations[r].Ghost {
			list = append(list, t.changesOf(datalog.RelID(r), t.run.EOT())...)
		}
	}
	return list
}

// isTick reports whether a change only advances a counter or a timer: it follows from the previous
// value of its relation and from the passing of time, not from another step.
func (t *teller) isTick(s *Step) bool {
	tick, known := t.ticks[s]
	if known || s.Kind != Gain || s.Tuple.Time == 1 {
		return tick
	}
	t.ticks[s] = false
	own, driven := false, false
	for _, c := range t.readsOf(s).causes {
		same := c.IsChange() && c.Tuple.Relation == s.Tuple.Relation
		own = own || same
		if max(c.Time, c.Tuple.Time) < s.Time {
			continue
		}
		if !same && !t.isTick(c.Step) && (c.Kind != Gain || c.Tuple.Time > 1) {
			return false
		}
		driven = true
	}
	t.ticks[s] = own && driven
	return own && driven
}

// discarded returns the step for a write that an outage in the next round undoes.
func (t *teller) discarded(fact datalog.Fact, write binding) *Step {
	s, _ := t.step(Loss, fact)
	s.Discarded = true
	s.basis = func() *reads {
		r := t.restart(fact)
		t.readBinding(r, write)
		t.noteFiring(r, write.head(), []binding{write})
		return r
	}
	return s
}
