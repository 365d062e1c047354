package datalog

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
