package datalog

import (
	"math/bits"
	"slices"
)

// maxUnfoldings limits the bodies in which one update is searched for a message and a read.
const maxUnfoldings = 64

// racing builds the rules that detect racing updates of one keyed relation.
type racing struct {
	w       *rewriter
	source  *Program
	keyed   RelID
	updates []updates
}

// updates is a helper with the key that a message updates, followed by the message.
type updates struct {
	helper, message RelID
	effect          effect
}

// WithRacingUpdates returns a program whose only invariant is violated if two messages that are not
// in one queue update the same key of a relation in one round, and both read its value. The two premises of
// such a violation have the key, followed by a message of the relation that they serve. The program is
// nil if no rules have that kind of race.
func (p *Program) WithRacingUpdates(keyed RelID, kind Race) *Program {
	if p.Relations[keyed].Key == nil || p.Relations[keyed].Ghost {
		return nil
	}
	x := &racing{w: p.probing(keyed), source: p, keyed: keyed}
	for _, r := range p.Rules {
		h := p.Relations[r.Head.Relation]
		if h.Purpose == UpdateHelper && h.For == p.Relations[keyed].Name && !r.Aggregates() {
			for _, unfolded := range x.unfold(r) {
				x.record(unfolded)
			}
		}
	}
	recorded := len(x.w.Rules)
	for i, first := range x.updates {
		for _, second := range x.updates[i:] {
			if first.effect.raceWith(second.effect) == kind && !p.sameQueue(first.message, second.message) {
				x.detect(first, second)
			}
		}
	}
	if len(x.w.Rules) == recorded {
		return nil
	}
	return x.w.finish()
}

// probing returns a rewriter for a copy of p whose only invariant is a new never relation. Its column is
// the location of the given relation. The caller must add no inputs.
func (p *Program) probing(of RelID) *rewriter {
	w := p.withSameInputs()
	w.Pre, w.Post = NoRelation, NoRelation
	w.Never = w.relation(Relation{Name: p.Relations[of].Name + ".probe", Types: p.Relations[of].Types[:1]})
	return w
}

// withSameInputs returns a rewriter for a copy of p that keeps the inputs of [Program.WithChoices].
func (p *Program) withSameInputs() *rewriter {
	q := *p
	q.Relations, q.Rules, q.Stable = slices.Clone(p.Relations), slices.Clone(p.Rules), slices.Clone(p.Stable)
	if p.choicesFor.program == p {
		q.choicesFor.program = &q
	}
	return &rewriter{Program: &q}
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
	views  int      // the number of those views
	via    []uint64 // by premise: a bit for each view through which it came
	next   int      // the first premise that may still be unfolded
	opened []int    // the premises that were unfolded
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
	return unfolding{r, u.views + 1, slices.Concat(u.via, added), premise + 1, append(slices.Clip(u.opened), premise)}
}

// neededFor reports whether each unfolded view leads to one of two premises. Otherwise an unfolding with
// fewer views has both, and fires whenever u does.
func (u unfolding) neededFor(i, j int) bool { return bits.OnesCount64(u.via[i]|u.via[j]) == u.views }

// unfold returns a rule, and versions of it that also have the premises of the views that it reads.
func (x *racing) unfold(r Rule) []unfolding {
	p := x.source
	leads := make([]bool, len(p.Relations)) // to a message or to the keyed relation
	for id := range leads {
		leads[id] = RelID(id) == x.keyed || p.isMessage(RelID(id))
	}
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
	p, r, key := x.source, u.Rule, x.w.Relations[x.keyed].Key
	if !p.passesOn(&r) {
		return
	}
	for j, read := range r.Body {
		if read.Kind == Comparison || read.Atom.Relation != x.keyed || read.Atom.At > 0 {
			continue
		}
		for i, message := range r.Body {
			if message.Kind != Positive || message.Atom.At > 0 || !p.isMessage(message.Atom.Relation) || !u.neededFor(i, j) {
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
			helper := x.updatesBy(message.Atom.Relation, x.effectOf(u, j, message.Atom.Relation))
			update.Head = headOf(helper, columns, r.Head.Pos)
			x.w.Rules = append(x.w.Rules, update)
		}
	}
}

func (x *racing) updatesBy(message RelID, e effect) RelID {
	for _, u := range x.updates {
		if u.message == message && u.effect == e {
			return u.helper
		}
	}
	var types []Type
	for _, column := range x.w.Relations[x.keyed].Key {
		types = append(types, x.w.Relations[x.keyed].Types[column])
	}
	id := x.w.helper(message, "updates", slices.Concat(types, x.w.Relations[message].Types)...)
	x.updates = append(x.updates, updates{id, message, e})
	return id
}

// detect derives never if two different messages update one key.
func (x *racing) detect(a, b updates) {
	first, second := a.helper, b.helper
	key, one := len(x.w.Relations[x.keyed].Key), x.w.tuple(first)
	other := slices.Clone(one[:key])
	for column := key; column < x.w.Relations[second].Arity(); column++ {
		other = append(other, variableTerm(len(one)+column))
	}
	race, both := holds(x.w.Never, one[0]), []Literal{holds(first, one...), holds(second, other...)}
	if a.message != b.message {
		x.w.add(Deductive, race, both...)
		return
	}
	differs := NotEqual
	if first == second {
		differs = Less // each pair once
	}
	for column := key; column < len(one); column++ {
		x.w.add(Deductive, race, append(slices.Clip(both), compare(one[column], differs, other[column]))...)
	}
}
