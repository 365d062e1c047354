package datalog

import "slices"

// DoubtfulKeys lists the keyed relations whose rules do not rule out two values for one key.
func (p *Program) DoubtfulKeys() (list []RelID) {
	t := newTheory(p)
	for id, r := range p.Relations {
		if r.Key != nil && t.uniqueKeys()[id] == nil {
			list = append(list, RelID(id))
		}
	}
	return list
}

// Writers lists the rules that write new values of a keyed relation, for this round or the next.
func (p *Program) Writers(keyed RelID) (list []*Rule) {
	for i := range p.Rules {
		r := &p.Rules[i]
		h := p.Relations[r.Head.Relation]
		writesNow := r.Head.Relation == keyed && r.Timing == Deductive && p.writes(r)
		if writesNow || (h.For == p.Relations[keyed].Name && h.Purpose == UpdateHelper) {
			list = append(list, r)
		}
	}
	return list
}

// KeyConflict fires if a key of a relation has two values. They are the premises of the violation.
func KeyConflict(keyed RelID) Probe {
	return func(x *probing) { x.forbidConflict(keyed, keyed, keyed) }
}

// KeyConflictBy is like [KeyConflict], but one of [Program.Writers] must write the first value.
func KeyConflictBy(keyed RelID, writer *Rule) Probe {
	return func(x *probing) { x.forbidConflict(keyed, x.written(keyed, writer), writer.Head.Relation) }
}

// KeyConflictAmong is like [KeyConflict], but some of [Program.Writers] must write both values.
func KeyConflictAmong(keyed RelID, writers []*Rule) Probe {
	return func(x *probing) {
		// A write for this round does not conflict with one for the next.
		isNow := func(r *Rule) bool { return r.Head.Relation == keyed }
		isNext := func(r *Rule) bool { return !isNow(r) }
		for _, others := range []func(*Rule) bool{isNow, isNext} {
			if group := slices.DeleteFunc(slices.Clone(writers), others); len(group) > 0 {
				written := x.written(keyed, group...)
				x.forbidConflict(keyed, written, written)
			}
		}
	}
}

// written adds a helper with the tuples that some rules derive.
func (x *probing) written(keyed RelID, writers ...*Rule) RelID {
	written := x.w.helper(keyed, "written")
	for _, r := range writers {
		x.w.copyRule(r.ID, written, Deductive)
	}
	return written
}

// forbidConflict fires if two relations with the columns of a keyed one have different values for one key.
func (x *probing) forbidConflict(keyed, first, second RelID) {
	one, other := x.w.pair(keyed, x.w.Relations[keyed].Key)
	differs := NotEqual
	if first == second {
		differs = Less // each pair once
	}
	for column := range one {
		if one[column] != other[column] {
			x.forbid(holds(first, one...), holds(second, other...), compare(one[column], differs, other[column]))
		}
	}
}

// pair returns the variables for two tuples of a relation that agree in some columns.
func (w *rewriter) pair(r RelID, shared []int) (one, other []Term) {
	one, other = w.tuple(r), w.tuple(r)
	for column := range other {
		if !slices.Contains(shared, column) {
			other[column] = variableTerm(len(one) + column)
		}
	}
	return one, other
}

// UnqueuedMessages lists the relations that a rule reads, directly or through views, and that could be put
// in a queue.
func (p *Program) UnqueuedMessages(r *Rule) (names []string) {
	var premises []RelID
	for _, l := range r.Body {
		if l.Kind == Positive {
			premises = append(premises, l.Atom.Relation)
		}
	}
	read := p.Cone(premises, func(view *Rule, l *Literal) bool {
		return l.Kind == Positive && p.passesOn(view) && p.Relations[view.Head.Relation].Key == nil
	})
	for id := range RelID(len(p.Relations)) {
		if read[id] && p.isMessage(id) && !p.isQueued(id) {
			names = append(names, p.Relations[id].Name)
		}
	}
	return names
}
