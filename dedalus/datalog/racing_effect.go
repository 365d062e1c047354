package datalog

import "slices"

// effect classifies an update by the updates with which it gives the same result in every order. The zero value
// commutes with none.
type effect struct {
	constant string // the only value that the message can write
	decides  bool   // the old value also decides another write or a message
}

func (e effect) commutesWith(other effect) bool {
	return e.constant != "" && e.constant == other.constant && !e.decides && !other.decides
}

// effectOf classifies an update by a message.
func (x *racing) effectOf(update *Rule, message RelID) effect {
	own, other := x.decidedBy(message)
	e := effect{constant: x.constantOf(update), decides: other}
	// The second message would see the write of the first, so a rule with another value could undo it.
	if slices.ContainsFunc(own, func(r *Rule) bool { return x.constantOf(r) != e.constant }) {
		e.constant = ""
	}
	return e
}

// decidedBy returns the writes and deletions of the keyed relation that it decides together with a message. It also
// reports whether the two decide another write or message, such as a vote. That can depend on the order even if the
// value does not.
//
// A rule that reads only the state which the message has left does not handle the message.
func (x *racing) decidedBy(message RelID) (own []*Rule, other bool) {
	p := x.source
	isOwn := func(r *Rule) bool { return p.SourceName(r.Head.Relation) == p.Relations[x.keyed].Name }
	lasts := func(r *Rule) bool {
		return r.Timing != Deductive || p.Relations[r.Head.Relation].Key != nil || slices.Contains(p.Persistent, r.Head.Relation)
	}
	handles := p.affected([]RelID{message}, nil, func(r *Rule, _ *Literal) bool { return !lasts(r) && !isOwn(r) })
	reads := p.affected([]RelID{x.keyed}, nil, func(r *Rule, _ *Literal) bool { return r.Timing == Deductive && !isOwn(r) })
	for i := range p.Rules {
		switch r := &p.Rules[i]; {
		case !r.reads(handles) || !r.reads(reads):
		case isOwn(r):
			own = append(own, r)
		case lasts(r):
			other = true
		}
	}
	return own, other
}

// constantOf returns the constants in the head of an update, or "" if the rule is no update or computes its value.
func (x *racing) constantOf(r *Rule) string {
	writesNext := r.Head.Relation == x.keyed && r.Timing == Inductive
	if isUpdate := writesNext || x.source.Relations[r.Head.Relation].Purpose == UpdateHelper; !isUpdate || r.Aggregates() {
		return ""
	}
	keyed := x.source.Relations[x.keyed]
	values := make([]Value, len(r.Head.Args))
	for column, arg := range r.Head.Args {
		if arg.Term.Kind == Constant {
			values[column] = arg.Term.Value
		} else if !slices.Contains(keyed.Key, column) {
			return ""
		}
	}
	return FormatTuple(keyed.Name, values)
}
