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

// WithKeyConflict returns a program whose only invariant is violated if a key of a relation has two values.
// They are the premises of the violation. If writer is not nil, it must write one of them.
func (p *Program) WithKeyConflict(keyed RelID, writer *Rule) *Program {
	w := p.probing(keyed)
	first, second, differs := keyed, keyed, Less
	if writer != nil {
		first, second, differs = w.helper(keyed, "written"), writer.Head.Relation, NotEqual
		w.copyRule(writer.ID, first, Deductive)
	}
	one, other := w.pair(keyed, p.Relations[keyed].Key)
	for column := range one {
		if one[column] != other[column] {
			w.add(Deductive, holds(w.Never, one[0]),
				holds(first, one...), holds(second, other...), compare(one[column], differs, other[column]))
		}
	}
	return w.finish()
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
