package datalog

import "slices"

// A transient declaration times single tuples. This file finds the ways in which a tuple can end although
// the wait that it stands for goes on.

// Renewal fires if a tuple of a transient relation replaces one that differs only in changing columns, such as an
// attempt number. The old and the new tuple are the first premises of the violation. It also returns the other columns.
// The probe is nil if no column changes. With fromEFF, earlier replacements do not count.
func (p *Program) Renewal(t Transient, fromEFF bool) (_ Probe, steady []int) {
	id := t.Relation
	steady = p.steadyColumns(id)
	if len(steady) == p.Relations[id].Arity() {
		return nil, nil
	}
	return func(x *probing) {
		replaced := x.w.replacement(id, steady)
		if fromEFF {
			replaced = append(replaced, holds(x.w.rewritten.calm, nowhere))
		}
		x.forbid(replaced...)
	}, steady
}

// WithLongWaits returns a program whose only invariant is violated if a wait holds in every round from one
// time to another, or exceeds the bound of its declaration. A wait is a tuple of a transient relation
// without its changing columns.
func (p *Program) WithLongWaits(t Transient, from, until int) *Program {
	w := p.probing(t.Relation)
	w.Lasting = slices.Clone(w.Lasting)
	since := func(time int) Literal {
		id := w.observer(t.Relation, CalmHelper, Integer)
		w.Lasting = append(w.Lasting, Fact{Relation: id, Args: []Value{nowhere.Value}, Time: time, Pos: t.Pos})
		return holds(id, nowhere)
	}
	wait := w.waits(p, t.Relation)
	x := w.tuple(wait)
	violation := holds(w.Never, x[0])
	w.add(Deductive, violation, append(w.unexempt(w.heldSince(wait, since(from))), since(until))...)
	if t.Bounded {
		w.add(Deductive, violation, w.unexempt(w.olderThan(wait, t.Within))...)
	}
	return w.finish()
}

// waits adds a view of one of p's relations without its changing columns.
func (w *rewriter) waits(p *Program, id RelID) RelID {
	tuple := w.tuple(id)
	var columns []Term
	var types []Type
	for _, column := range p.steadyColumns(id) {
		columns = append(columns, tuple[column])
		types = append(types, p.Relations[id].Types[column])
	}
	wait := w.observer(id, SeenHelper, types...)
	w.add(Deductive, holds(wait, columns...), holds(id, tuple...))
	return wait
}

// steadyColumns lists the columns of a relation that identify a wait, unlike an attempt number.
func (p *Program) steadyColumns(id RelID) (steady []int) {
	source, r := p.WithoutFaults(), p.Relations[id]
	for column := range r.Arity() {
		replaced := r.Key != nil && !slices.Contains(r.Key, column)
		if !replaced && !source.changes(id, column, map[[2]int]bool{}) {
			steady = append(steady, column)
		}
	}
	return steady
}

// replacement returns the premises under which a tuple of a relation replaces one that has the same steady columns. The
// first two are the old and the new tuple.
func (w *rewriter) replacement(id RelID, steady []int) []Literal {
	before := w.observer(id, LastedHelper)
	old, renewed := w.pair(id, steady)
	w.add(Inductive, holds(before, old...), holds(id, old...))
	return []Literal{holds(before, old...), holds(id, renewed...), not(holds(id, old...)), not(holds(before, renewed...))}
}

// changes reports whether a column is a clock, an aggregate, a stored value that is computed from the
// relation's earlier tuples, or a view of one of these.
func (p *Program) changes(id RelID, column int, seen map[[2]int]bool) bool {
	if column == 0 || seen[[2]int{int(id), column}] {
		return false
	}
	seen[[2]int{int(id), column}] = true
	if id == p.Now || p.Relations[id].Name == p.LocalTime {
		return true
	}
	feeds := p.affected([]RelID{id}, nil, func(_ *Rule, l *Literal) bool { return l.Kind == Positive })
	return slices.ContainsFunc(p.Rules, func(r Rule) bool {
		h := p.Relations[r.Head.Relation]
		if r.Head.Relation != id && (h.Purpose != StoredHelper || h.For != p.Relations[id].Name) {
			return false
		}
		written := r.Head.Args[column]
		if r.Timing != Deductive || p.CarriesOver(id) {
			return r.Timing != Asynchronous && !r.Generated() && r.recomputes(id, column, feeds)
		}
		return written.Aggregate != NoAggregate || slices.ContainsFunc(r.Body, func(l Literal) bool {
			for i, t := range l.Atom.Args {
				if l.Kind == Positive && l.Atom.At == 0 && r.computedFrom(written.Term, t) && p.changes(l.Atom.Relation, i, seen) {
					return true
				}
			}
			return false
		})
	})
}

// recomputes reports whether a rule writes a column of a relation in response to the relation's own tuples,
// with a value that it does not copy from them. feeds marks the relations that depend on those tuples.
func (r *Rule) recomputes(id RelID, column int, feeds []bool) (responds bool) {
	written := r.Head.Args[column].Term
	for _, l := range r.Body {
		switch {
		case l.Kind != Positive || !feeds[l.Atom.Relation]:
		case l.Atom.Relation == id:
			return l.Atom.Args[column] != written
		case !slices.Contains(l.Atom.Args, written):
			responds = true
		}
	}
	return responds
}

// computedFrom reports whether a term uses a variable, directly or through an equality.
func (r *Rule) computedFrom(t, variable Term) bool {
	uses := func(t Term) (found bool) {
		t.Variables(func(v VarID) { found = found || variable == variableTerm(int(v)) })
		return found
	}
	return uses(t) || slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Comparison && l.Op == Equal && ((l.Left == t && uses(l.Right)) || (l.Right == t && uses(l.Left)))
	})
}

// LocalSources returns the relations without whose tuples a node has no tuple of r: r itself and, if r is
// a view of one node's tuples, the sources of its positive premises. With all, every rule of a view must need
// a source; otherwise one rule suffices. Only the accepted relations are returned.
func (p *Program) LocalSources(r RelID, all bool, accept func(RelID) bool) []RelID {
	known := map[RelID][]RelID{}
	var sources func(id RelID) []RelID
	sources = func(id RelID) (list []RelID) {
		if list, seen := known[id]; seen {
			return list
		}
		known[id] = nil
		if accept(id) {
			known[id] = []RelID{id}
		}
		if known[id] != nil || p.CarriesOver(id) {
			return known[id]
		}
		for _, rule := range p.Rules {
			if rule.Head.Relation != id {
				continue
			}
			found := len(list)
			for _, premise := range p.localPremises(&rule) {
				list = append(list, sources(premise)...)
			}
			if all && len(list) == found {
				return nil
			}
		}
		slices.Sort(list)
		known[id] = slices.Compact(list)
		return known[id]
	}
	return sources(r)
}

// localPremises lists the relations of a deductive rule's positive premises, if all are at its head's node.
func (p *Program) localPremises(r *Rule) (list []RelID) {
	for _, j := range p.observedPremises(r) {
		a := r.Body[j].Atom
		if r.Timing != Deductive || a.Args[0] != r.Head.Args[0].Term {
			return nil
		}
		list = append(list, a.Relation)
	}
	return list
}
