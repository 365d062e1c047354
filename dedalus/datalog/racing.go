package datalog

import (
	"math/bits"
	"slices"
)

// maxUnfoldings limits the bodies in which one update is searched for a message and a read.
const maxUnfoldings = 64

// Race has the ways in which two messages that are not in one queue may update the same key of a relation in one round,
// although both read its value.
type Race struct {
	Keyed    RelID
	Messages []RelID // that take part, sorted
	// Decides means that the old value also decides another write or a message, such as a vote.
	Decides bool

	pairs [][2]*updates
}

// updates has the rules by which one message has one effect on a keyed relation. Their heads have the key that they
// update, followed by the message, and lack a relation.
type updates struct {
	message RelID
	effect  effect
	rules   []Rule
}

// racing collects the updates of one keyed relation.
type racing struct {
	source    *Program
	isMessage []bool // by relation
	keyed     RelID
	updates   []*updates
}

// Races lists the keyed relations whose rules do not rule out a race. It leaves out the updates that skip selects; nil
// selects none.
func (p *Program) Races(skip func(*Rule) bool) (list []Race) {
	var isMessage []bool
	for id, keyed := range p.Relations {
		if keyed.Key == nil || keyed.Ghost {
			continue
		}
		for len(isMessage) < len(p.Relations) { // only a program with a key needs them
			isMessage = append(isMessage, p.isMessage(RelID(len(isMessage))))
		}
		x := &racing{source: p, isMessage: isMessage, keyed: RelID(id)}
		for _, r := range p.Writers(x.keyed) {
			if r.Head.Relation != x.keyed && !r.Aggregates() && (skip == nil || !skip(r)) {
				for _, unfolded := range x.unfold(*r) {
					x.record(unfolded)
				}
			}
		}
		if race := x.race(); race.pairs != nil {
			list = append(list, race)
		}
	}
	return list
}

// race pairs the updates whose order can matter.
func (x *racing) race() Race {
	race := Race{Keyed: x.keyed}
	for i, first := range x.updates {
		for _, second := range x.updates[i:] {
			if !first.effect.commutesWith(second.effect) && !x.source.sameQueue(first.message, second.message) {
				race.pairs = append(race.pairs, [2]*updates{first, second})
				race.Messages = append(race.Messages, first.message, second.message)
				race.Decides = race.Decides || first.effect.decides || second.effect.decides
			}
		}
	}
	slices.Sort(race.Messages)
	race.Messages = slices.Compact(race.Messages)
	return race
}

// Probe fires if the race occurs. The two premises of the violation have the key, followed by a message of the relation
// that they serve.
func (race Race) Probe() Probe {
	return func(x *probing) {
		helpers := map[*updates]RelID{}
		for _, pair := range race.pairs {
			for _, u := range pair {
				if _, added := helpers[u]; !added {
					helpers[u] = x.recordUpdates(race.Keyed, u)
				}
			}
			x.forbidRace(race.Keyed, helpers[pair[0]], helpers[pair[1]], pair[0].message == pair[1].message)
		}
	}
}

func (p *Program) sameQueue(a, b RelID) bool {
	return slices.ContainsFunc(p.Queues, func(q Queue) bool {
		return slices.Contains(q.Relations, a) && slices.Contains(q.Relations, b)
	})
}

// isMessage reports whether only messages derive a relation, and each holds for one round.
func (p *Program) isMessage(id RelID) bool {
	if p.Relations[id].For != "" || p.PartOf(id) != nil || slices.Contains(p.Persistent, id) {
		return false
	}
	stated := func(f Fact) bool { return p.Delivered(f.Relation) == id }
	sent := false
	for _, r := range p.Rules {
		switch {
		case p.Delivered(r.Head.Relation) != id, !r.Pos.IsValid(), p.isQueued(id) && r.Generated():
		case r.Timing != Asynchronous, r.Aggregates():
			return false
		default:
			sent = true
		}
	}
	return sent && !slices.ContainsFunc(p.Facts, stated) && !slices.ContainsFunc(p.Lasting, stated) &&
		!slices.ContainsFunc(p.Inputs, func(in Input) bool { return p.Delivered(in.Relation) == id })
}

// passesOn reports whether each firing of a deductive rule depends on single tuples, unlike an
// aggregate or a choice, which handles the messages of a round together.
func (p *Program) passesOn(r *Rule) bool {
	return r.Timing == Deductive && !r.Aggregates() && !r.Generated() && !slices.ContainsFunc(r.Body, func(l Literal) bool {
		return l.Kind == Negative && p.Relations[l.Atom.Relation].Purpose == RejectedHelper
	})
}

// unfolding is a rule that also has the premises of some of the views that it reads.
type unfolding struct {
	Rule
	views int      // the number of those views
	via   []uint64 // by premise: a bit for each view through which it came
	next  int      // the first premise that may still be unfolded
}

// through adds the premises under which a view derives one of u's premises.
func (u unfolding) through(premise int, view Rule) unfolding {
	r := u.Rule
	r.Body, r.Vars = slices.Clone(r.Body), slices.Clip(r.Vars)
	for column := range r.Body[premise].Atom.Args {
		r.nameColumn(premise, column) // a wildcard would also match the tuples of other derivations
	}
	r = withDerivation(r, r.Body[premise].Atom, view)
	added := slices.Repeat([]uint64{u.via[premise] | 1<<u.views}, len(r.Body)-len(u.Body))
	return unfolding{r, u.views + 1, slices.Concat(u.via, added), premise + 1}
}

// neededFor reports whether each unfolded view leads to one of two premises. Otherwise an unfolding with
// fewer views has both, and fires whenever u does.
func (u unfolding) neededFor(i, j int) bool { return bits.OnesCount64(u.via[i]|u.via[j]) == u.views }

// unfold returns a rule, and versions of it that also have the premises of the views that it reads.
func (x *racing) unfold(r Rule) []unfolding {
	p := x.source
	leads := slices.Clone(x.isMessage) // to a message or to the keyed relation
	leads[x.keyed] = true
	isView := func(r *Rule) bool {
		head := &p.Relations[r.Head.Relation]
		return p.passesOn(r) && head.For == "" && head.Key == nil && !slices.Contains(p.Persistent, r.Head.Relation)
	}
	p.markHeads(leads, func(_ int, r *Rule) bool { return isView(r) && r.reads(leads) })

	list := []unfolding{{Rule: r, via: make([]uint64, len(r.Body))}}
	for i := 0; i < len(list); i++ {
		for j, l := range list[i].Body {
			if j < list[i].next || l.Kind != Positive || l.Atom.At > 0 {
				continue
			}
			for _, view := range p.Rules {
				if view.Head.Relation == l.Atom.Relation && isView(&view) && view.reads(leads) && len(list) < maxUnfoldings {
					list = append(list, list[i].through(j, view))
				}
			}
		}
	}
	return list
}

// withDerivation adds to a rule the premises under which a view derives one of its atoms.
func withDerivation(r Rule, a Atom, view Rule) Rule {
	var shift func(Term) Term
	shift = func(t Term) Term {
		if t.Kind == Expression {
			t.Left, t.Right = new(shift(*t.Left)), new(shift(*t.Right))
		} else if t.Kind == Variable {
			t.Var += VarID(len(r.Vars))
		}
		return t
	}
	body := slices.Clone(r.Body)
	for _, l := range view.Body {
		if l.Kind == Comparison {
			l.Left, l.Right = shift(l.Left), shift(l.Right)
		}
		l.Atom.Args = slices.Clone(l.Atom.Args)
		for i, t := range l.Atom.Args {
			l.Atom.Args[i] = shift(t)
		}
		body = append(body, l)
	}
	for i, t := range a.Args {
		if t.Kind != Wildcard {
			body = append(body, compare(t, Equal, shift(view.Head.Args[i].Term)))
		}
	}
	r.Body = body
	for _, name := range view.Vars {
		r.newVariable(name)
	}
	return r
}

// record adds a rule for each message that an update reads, if it also reads the key that it writes.
func (x *racing) record(u unfolding) {
	p, r, key := x.source, u.Rule, x.source.Relations[x.keyed].Key
	if !p.passesOn(&r) {
		return
	}
	for j, read := range r.Body {
		if read.Kind == Comparison || read.Atom.Relation != x.keyed || read.Atom.At > 0 {
			continue
		}
		for i, message := range r.Body {
			if message.Kind != Positive || message.Atom.At > 0 || !x.isMessage[message.Atom.Relation] || !u.neededFor(i, j) {
				continue
			}
			update := r
			update.Body, update.Vars = slices.Clone(r.Body), slices.Clip(r.Vars)
			var columns []Term
			for _, column := range key {
				written := r.Head.Args[column].Term
				columns = append(columns, written)
				if read.Atom.Args[column].Kind != Wildcard {
					update.Body = append(update.Body, compare(read.Atom.Args[column], Equal, written))
				}
			}
			for column := range message.Atom.Args {
				columns = append(columns, update.nameColumn(i, column))
			}
			update.Head = headOf(NoRelation, columns, r.Head.Pos)
			alike := x.updatesBy(message.Atom.Relation, x.effectOf(&r, message.Atom.Relation))
			alike.rules = append(alike.rules, update)
		}
	}
}

func (x *racing) updatesBy(message RelID, e effect) *updates {
	for _, u := range x.updates {
		if u.message == message && u.effect == e {
			return u
		}
	}
	u := &updates{message: message, effect: e}
	x.updates = append(x.updates, u)
	return u
}

// recordUpdates adds the rules of some updates, and returns their head.
func (x *probing) recordUpdates(keyed RelID, u *updates) RelID {
	var types []Type
	for _, column := range x.w.Relations[keyed].Key {
		types = append(types, x.w.Relations[keyed].Types[column])
	}
	helper := x.w.helper(u.message, "updates", slices.Concat(types, x.w.Relations[u.message].Types)...)
	for _, r := range u.rules {
		r.Head.Relation = helper
		x.w.Rules = append(x.w.Rules, r)
	}
	return helper
}

// forbidRace fires if two different messages update one key.
func (x *probing) forbidRace(keyed, first, second RelID, sameRelation bool) {
	key, one := len(x.w.Relations[keyed].Key), x.w.tuple(first)
	other := slices.Clone(one[:key])
	for column := key; column < x.w.Relations[second].Arity(); column++ {
		other = append(other, variableTerm(len(one)+column))
	}
	both := []Literal{holds(first, one...), holds(second, other...)}
	if !sameRelation {
		x.forbid(both...)
		return
	}
	differs := NotEqual
	if first == second {
		differs = Less // each pair once
	}
	for column := key; column < len(one); column++ {
		x.forbid(append(slices.Clip(both), compare(one[column], differs, other[column]))...)
	}
}
