package datalog

import "slices"

// TransientOrigin returns the position of the first fact, input, @next rule or @async rule for a
// relation. Their tuples last one round unless a rule carries them over.
func (p *Program) TransientOrigin(r RelID) (Position, bool) {
	for _, f := range p.Facts {
		if f.Relation == r {
			return f.Pos, true
		}
	}
	for _, in := range p.Inputs {
		if in.Relation == r {
			return in.Pos, true
		}
	}
	for i := range p.Rules {
		if rule := &p.Rules[i]; rule.Head.Relation == r && rule.Timing != Deductive {
			return rule.Pos, true
		}
	}
	return Position{}, false
}

// CarriesOver reports whether some @next rule derives a relation from itself, or the relation has
// a key.
func (p *Program) CarriesOver(r RelID) bool {
	reads := func(l Literal) bool { return l.Kind == Positive && l.Atom.Relation == r }
	return p.Relations[r].Key != nil || slices.ContainsFunc(p.Rules, func(rule Rule) bool {
		return rule.Head.Relation == r && rule.Timing == Inductive && slices.ContainsFunc(rule.Body, reads)
	})
}

// ReadByProtocol reports whether a message, or the stored state of another relation, depends on r.
func (p *Program) ReadByProtocol(r RelID) bool {
	var heads []RelID
	for i := range p.Rules {
		rule := &p.Rules[i]
		if rule.Timing != Deductive && !p.GhostRule(rule) && p.SourceName(rule.Head.Relation) != p.Relations[r].Name {
			heads = append(heads, rule.Head.Relation)
		}
	}
	return p.Cone(heads, nil)[r]
}
