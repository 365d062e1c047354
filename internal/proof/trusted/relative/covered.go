package relative

import (
	"slices"

	"molly/dedalus/datalog"
)

// A negated atom with an old time is in doubt if the relation has its image. But consider
//
//	p.delete(N, T) :- p(N, T), now(N, U), U > T + 3;
//	p(N, T)@next :- p(N, T), notin p.delete(N, T);
//
// A certain instance of the first rule holds for each real tuple of p with that image. One of those is the
// tuple that the second rule has read, so its negated atom is false. The first rule covers that atom.

// covered returns a helper with the images for which a negated atom of a rule is surely false.
func (w *rewriter) covered(reader *rule, negated datalog.Atom) (helper datalog.RelID, found bool) {
	for _, writer := range w.rules {
		if writer.Head.Relation != negated.Relation || !writer.covers(reader, negated) {
			continue
		}
		if !found {
			helper, found = w.helper(negated.Relation, w.program.Relations[negated.Relation].Types), true
			// This rule derives nothing new. It lets the helper's rules fire at the same nodes as the
			// relation's own, which depends on the readers if a node is down.
			args, names := columnVariables(len(negated.Args))
			anchor := datalog.Rule{Head: headOf(negated.Relation, args...), Vars: names, Pos: writer.Pos}
			w.add(anchor, holds(helper, args...))
		}
		writer.coverings = append(writer.coverings, helper)
	}
	return helper, found
}

// covers reports whether a rule takes each time of a negated atom from a tuple that the reader has too.
func (r *rule) covers(reader *rule, negated datalog.Atom) bool {
	// A value that is not beaten among the images can be beaten among the real ones.
	competes := slices.ContainsFunc(r.Body, func(l datalog.Literal) bool {
		return l.Kind == datalog.Negative && r.times.comparesImages(l.Atom.Relation)
	})
	if r.Timing != datalog.Deductive || r.Aggregates() || r.Aborts || competes {
		return false
	}
	for i, h := range r.Head.Args {
		floor, isTime := r.times.Floor(Column{Relation: r.Head.Relation, Index: i})
		if !isTime || negated.Args[i].Kind == datalog.Wildcard {
			continue
		}
		copies := h.Term.Kind == datalog.Variable && r.isTime(h.Term.Var) && r.floorOf(h.Term.Var) == floor
		if !copies || slices.Index(r.Head.Args, h) != i {
			return false
		}
		binder := r.Body[slices.IndexFunc(r.Body, func(l datalog.Literal) bool {
			return l.Kind == datalog.Positive && slices.Contains(l.Atom.Args, h.Term)
		})]
		shares := func(l datalog.Literal) bool { return r.canRead(binder.Atom, l, negated) }
		if !slices.ContainsFunc(reader.Body, shares) {
			return false
		}
	}
	return true
}

// canRead reports whether an atom of a rule matches the tuple of a reader's premise, if the rule's head
// is the reader's negated atom.
func (r *rule) canRead(own datalog.Atom, premise datalog.Literal, negated datalog.Atom) bool {
	uses := map[datalog.VarID]int{}
	r.EachVariable(func(v datalog.VarID) { uses[v]++ })
	matches := func(term, read datalog.Term) bool {
		if term.Kind == datalog.Wildcard || (term.Kind == datalog.Variable && uses[term.Var] == 1) {
			return true
		}
		if read.Kind != datalog.Variable && read.Kind != datalog.Constant {
			return false
		}
		column := slices.Index(r.Head.Args, datalog.HeadTerm{Term: term})
		return (term.Kind == datalog.Constant && term == read) || (column >= 0 && negated.Args[column] == read)
	}
	sameRelation := premise.Kind == datalog.Positive && premise.Atom.Relation == own.Relation
	return sameRelation && slices.EqualFunc(own.Args, premise.Atom.Args, matches)
}
