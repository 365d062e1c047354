package datalog

import "slices"

// maxKeyWriters limits the rules of one keyed relation that are compared pairwise.
const maxKeyWriters = 24

// uniqueKeys returns, by relation, the keys that provably never have several values. A key alone
// does not guarantee that, because values written in the same round are all kept.
//
// The proof is by induction over rounds and strata, so the check of one relation may assume the
// keys of all relations that have not failed it.
func (t *theory) uniqueKeys() [][]int {
	if t.unique != nil {
		return t.unique
	}
	p, x := t.program, t.free()
	for id, r := range p.Relations {
		x.keys[id], x.unfolded[id] = r.Key, t.derived[id] && r.Key == nil
		if r.Name == p.LocalTime || RelID(id) == p.Now { // a node has one clock
			x.keys[id], x.unfolded[id] = []int{0}, false
		}
		for _, rule := range t.rules[id] {
			if r.Purpose == OptionHelper || r.Purpose == RejectedHelper { // these rules make a choice unique
				x.forward = append(x.forward, rule)
			}
		}
	}
	for changed := true; changed; {
		changed = false
		for id, r := range p.Relations {
			if r.Key != nil && x.keys[id] != nil && !x.writesOneValue(RelID(id)) {
				x.keys[id], changed = nil, true
			}
		}
	}
	t.unique = x.keys
	return t.unique
}

// writesOneValue reports whether no round writes two values for one key of a relation.
func (t *tableau) writesOneValue(id RelID) bool {
	p := t.program
	if p.helperOf(id, BeatenHelper) != NoRelation {
		return true // a max or min column
	}
	var immediate []*Rule
	for i := range p.Rules {
		if r := &p.Rules[i]; p.Delivered(r.Head.Relation) == id && r.Timing == Deductive && p.writes(r) {
			immediate = append(immediate, r)
		}
	}
	// Times are ignored, because a pause can deliver facts of several rounds together.
	stated := map[string][]Value{}
	for _, facts := range [][]Fact{p.Facts, p.Lasting} {
		for _, f := range facts {
			if p.Delivered(f.Relation) != id {
				continue
			}
			var key []Value
			for _, column := range p.Relations[id].Key {
				key = append(key, f.Args[column])
			}
			name := FormatTuple("", key)
			if immediate != nil || (stated[name] != nil && !slices.Equal(stated[name], f.Args)) {
				return false
			}
			stated[name] = f.Args
		}
	}
	return t.agree(id, immediate) && t.agree(id, t.helperRules(id, UpdateHelper))
}

// HasUniqueKey reports whether some columns include the key of a relation, which provably never has several values.
func (p *Program) HasUniqueKey(id RelID, columns []int) bool {
	key := p.Relations[id].Key
	isOpen := func(column int) bool { return !slices.Contains(columns, column) }
	return key != nil && !slices.ContainsFunc(key, isOpen) && newTheory(p).uniqueKeys()[id] != nil
}

// writes reports whether a deductive rule of a keyed relation derives a new value, instead of the
// stored value, the default or a value that waited during a pause.
func (p *Program) writes(r *Rule) bool {
	return !p.IsDefault(r) && !slices.ContainsFunc(r.Body, func(l Literal) bool {
		purpose := p.Relations[l.Atom.Relation].Purpose
		return l.Kind == Positive && (purpose == StoredHelper || purpose == InboxHelper)
	})
}

// agree reports whether rules that fire in the same round derive the same value for each key.
func (t *tableau) agree(id RelID, rules []*Rule) bool {
	if len(rules) > maxKeyWriters {
		return false
	}
	relation := t.program.Relations[id]
	for i, r := range rules {
		for _, other := range rules[:i+1] {
			for column := range relation.Arity() {
				differ := func(b *branch) bool {
					x, y, open := b.deriveBoth(r, other, relation.Key)
					return open && b.require(x[column], NotEqual, y[column])
				}
				if !slices.Contains(relation.Key, column) && !t.refutes(differ) {
					return false
				}
			}
		}
	}
	return true
}

// deriveBoth requires that two rules derive tuples that are equal in some columns, and returns them.
func (b *branch) deriveBoth(r, other *Rule, columns []int) (x, y []symbol, open bool) {
	for range r.Head.Args {
		x, y = append(x, b.fresh()), append(y, b.fresh())
	}
	for _, column := range columns {
		y[column] = x[column]
	}
	open = b.derive(r, tuple{r.Head.Relation, currentInstant, x}, nil) &&
		b.derive(other, tuple{other.Head.Relation, currentInstant, y}, nil)
	return x, y, open
}

// helperOf returns the first helper of a relation with some purpose, or NoRelation.
func (p *Program) helperOf(id RelID, purpose Purpose) RelID {
	for helper, r := range p.Relations {
		if r.Purpose == purpose && r.For == p.Relations[id].Name {
			return RelID(helper)
		}
	}
	return NoRelation
}

func (t *theory) helperRules(id RelID, purpose Purpose) []*Rule {
	if helper := t.program.helperOf(id, purpose); helper != NoRelation {
		return t.rules[helper]
	}
	return nil
}
