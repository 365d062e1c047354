package datalog

import "slices"

// Cone marks the roots and every relation that they depend on through the atoms that follow
// accepts; nil accepts all. Roots may be NoRelation.
func (p *Program) Cone(roots []RelID, follow func(*Rule, *Literal) bool) []bool {
	reads := make([][]RelID, len(p.Relations))
	for i := range p.Rules {
		r := &p.Rules[i]
		for j := range r.Body {
			if l := &r.Body[j]; l.Kind != Comparison && (follow == nil || follow(r, l)) {
				reads[r.Head.Relation] = append(reads[r.Head.Relation], l.Atom.Relation)
			}
		}
	}
	marked := make([]bool, len(p.Relations))
	for todo := append([]RelID(nil), roots...); len(todo) > 0; todo = todo[1:] {
		if r := todo[0]; r != NoRelation && !marked[r] {
			marked[r] = true
			todo = append(todo, reads[r]...)
		}
	}
	return marked
}

// WithoutUnreadViews returns the program without the rules of the views that influence neither a later
// round nor a property. An evaluator cannot skip those that may overflow. The program must already have
// the rules for its faults, which can read views.
func (p *Program) WithoutUnreadViews() *Program {
	roots := []RelID{p.Pre, p.Post, p.Never, p.Sometimes()}
	for _, r := range p.Rules {
		if r.Timing != Deductive || p.Relations[r.Head.Relation].For != "" {
			roots = append(roots, r.Head.Relation)
		}
	}
	read, w := p.Cone(roots, nil), p.withSameInputs()
	w.Rules = slices.DeleteFunc(w.Rules, func(r Rule) bool { return !read[r.Head.Relation] })
	return w.finish()
}
