package datalog

import "slices"

// writtenConstants returns the values that a message writes to the keyed relation, if it has no other effect on
// that relation, and they are the same constants in every rule. Otherwise it returns nil.
//
// Two messages that write equal constants leave the same value in either order. If a message had a second rule,
// as in a count by states, that could fire only after the first message had been handled.
func (x *racing) writtenConstants(message RelID) (values []Value) {
	p, keyed := x.source, x.source.Relations[x.keyed]
	isView := func(r *Rule, _ *Literal) bool {
		return r.Timing == Deductive && p.SourceName(r.Head.Relation) != keyed.Name
	}
	handles := p.affected([]RelID{message}, nil, isView)
	for i := range p.Rules {
		r := &p.Rules[i]
		if p.SourceName(r.Head.Relation) != keyed.Name || !r.reads(handles) {
			continue
		}
		if r.Head.Relation != x.keyed && p.Relations[r.Head.Relation].Purpose != UpdateHelper {
			return nil
		}
		var written []Value
		for column, h := range r.Head.Args {
			if slices.Contains(keyed.Key, column) {
				continue
			}
			if h.Term.Kind != Constant {
				return nil
			}
			written = append(written, h.Term.Value)
		}
		if values != nil && !slices.Equal(values, written) {
			return nil
		}
		values = written
	}
	return values
}

// areIdempotent reports whether two kinds of messages only write the same constants.
func (x *racing) areIdempotent(a, b RelID) bool {
	values := x.writtenConstants(a)
	return values != nil && slices.Equal(values, x.writtenConstants(b)) && !x.hasOtherEffect(a) && !x.hasOtherEffect(b)
}
