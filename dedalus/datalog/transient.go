package datalog

import (
	"fmt"
	"slices"

	"molly/failure"
)

// A transient relation is a progress property: from EFF on, none of its tuples may hold for long. It is
// rewritten to ghost rules that measure this, and to one tuple of pre and post that has the relation's
// name in its first column. The rules learn EFF from a fact, whose time [Program.WithFaults] sets.
//
// The added rules only read the protocol's relations, so they cannot change a run. They are ghosts so
// that a pause or a restart does not stop or erase the measurement.

// MaxWithin limits [Transient.Within], because each round needs a rule.
const MaxWithin = 200

// Transient describes a declaration such as `transient pending within 6;`.
type Transient struct {
	Relation RelID
	// Bounded means that a tuple may hold for at most Within consecutive rounds from EFF on. Otherwise
	// it must not hold in all rounds from EFF to EOT.
	Bounded bool
	Within  int
	Pos     Position

	// Overdue is the helper with the tuples that violate the property if the run ends now.
	Overdue RelID
}

// FormatTransient writes a declaration, without its semicolon.
func (p *Program) FormatTransient(t *Transient) string {
	text := "transient " + p.Relations[t.Relation].Name
	if t.Bounded {
		text += fmt.Sprint(" within ", t.Within)
	}
	return text
}

// TransientOf returns the declaration that a tuple of pre or post stands for, or nil.
func (p *Program) TransientOf(f Fact) *Transient {
	if (f.Relation != p.Pre && f.Relation != p.Post) || len(f.Args) == 0 {
		return nil
	}
	return p.TransientNamed(f.Args[0].Text())
}

// TransientNamed returns the declaration of a transient relation, or nil.
func (p *Program) TransientNamed(name string) *Transient {
	for i, t := range p.Transients {
		if p.Relations[t.Relation].Name == name {
			return &p.Transients[i]
		}
	}
	return nil
}

// StatesPrePost reports whether the program has a pre and post invariant other than its transient
// relations.
func (p *Program) StatesPrePost() bool {
	return slices.ContainsFunc(p.properties(PostProperty, p.Pre), func(q Property) bool { return q.Transient == nil })
}

// CanAddTransients reports whether the first column of pre and post, if there are any, can hold the
// names of further invariants.
func (p *Program) CanAddTransients() bool {
	return p.Pre == NoRelation ||
		(p.Relations[p.Pre].Types[0] == Text && p.Relations[p.Post].Types[0] == Text && p.separable(p.Pre) && p.separable(p.Post))
}

// WithTransients returns the program with the given declarations. It requires [Program.CanAddTransients].
func (p *Program) WithTransients(list []Transient) *Program {
	w := newRewriter(p)
	w.Lasting = slices.Clone(p.Lasting)
	first := list[0].Relation
	if w.Pre == NoRelation {
		w.Pre = w.relation(Relation{Name: "pre", Types: []Type{Text}, For: p.Relations[first].Name, Purpose: ExercisedHelper})
		w.Post = w.relation(Relation{Name: "post", Types: []Type{Text}, For: p.Relations[first].Name, Purpose: ClearedHelper})
	}
	w.builtin(&w.Crash, "crash", first, Text, Text, Integer)
	w.rewritten.calm, w.rewritten.eff = w.observer(first, CalmHelper, Integer), 1
	w.Lasting = append(w.Lasting, Fact{Relation: w.rewritten.calm, Args: []Value{nowhere.Value}, Time: 1, Pos: list[0].Pos})
	for _, t := range list {
		w.reserveName(p.Relations[t.Relation].Name, len(p.Rules))
		w.source = w.FormatTransient(&t) + ";"
		added := len(w.Rules)
		w.judgeTransient(&t)
		// The shared position is how keepTransients finds the rules of one declaration.
		for i := added; i < len(w.Rules); i++ {
			w.Rules[i].Pos, w.Rules[i].Head.Pos = t.Pos, t.Pos
		}
		w.Transients = append(w.Transients, t)
	}
	return w.finish()
}

// nowhere is the location of the helpers that describe the whole run. It is not a node, so it is never down.
var nowhere = integerTerm(0)

// observer adds a ghost helper.
func (w *rewriter) observer(of RelID, purpose Purpose, types ...Type) RelID {
	id := w.helper(of, purpose, types...)
	w.Relations[id].Ghost = true
	if w.Relations[id].Purpose.OfTimer() { // it is no part of the timer that it observes
		w.Relations[id].Purpose = SeenHelper
	}
	return id
}

// reserveName keeps the program's own rules, which are the first n, from deriving a tuple of pre or
// post with the given name.
func (w *rewriter) reserveName(name string, n int) {
	for i := range n {
		head := w.Rules[i].Head
		if (head.Relation == w.Pre || head.Relation == w.Post) && head.Args[0].Term.Kind != Constant {
			r := w.edit(i)
			other := compare(head.Args[0].Term, NotEqual, Term{Kind: Constant, Value: String(name)})
			other.Pos = r.Pos
			r.Body = append(r.Body, other)
		}
	}
}

// sinceEFF returns a helper with the tuples of p that have held in every round since EFF:
//
//	p.overdue(X) :- p(X), calm(0), notin p.began(0);
//	p.overdue(X) :- p(X), p.lasted(X);
//	p.lasted(X)@next :- p.overdue(X);
//	p.began(0)@next :- calm(0);
func (w *rewriter) sinceEFF(p RelID) RelID { return w.heldSince(p, holds(w.rewritten.calm, nowhere)) }

// heldSince is [rewriter.sinceEFF] from the first round in which a lasting fact holds.
func (w *rewriter) heldSince(p RelID, calm Literal) RelID {
	x := w.tuple(p)
	present, overdue := holds(p, x...), holds(w.observer(p, OverdueHelper), x...)
	lasted, began := holds(w.observer(p, LastedHelper), x...), holds(w.observer(p, BeganHelper, Integer), nowhere)
	w.add(Deductive, overdue, present, calm, not(began))
	w.add(Deductive, overdue, present, lasted)
	w.add(Inductive, lasted, overdue)
	w.add(Inductive, began, calm)
	return overdue.Atom.Relation
}

// olderThan returns a helper with the tuples of p that have held for more than K consecutive rounds since
// EFF. An age is a lower bound, so a tuple has every age up to its true one.
//
//	p.age(X, 1) :- p(X), calm(0);
//	p.age(X, A + 1) :- p(X), p.aged(X, A);  // for each A from 1 to K
//	p.aged(X, A)@next :- p.age(X, A);
//	p.overdue(X) :- p.age(X, K + 1);
//	p.overdue(X)@next :- p.overdue(X);
func (w *rewriter) olderThan(p RelID, k int) RelID {
	x := w.tuple(p)
	columns := append(slices.Clone(w.Relations[p].Types), Integer)
	age, aged := w.observer(p, AgeHelper, columns...), w.observer(p, AgedHelper, columns...)
	with := func(r RelID, rounds Term) Literal { return holds(r, append(slices.Clone(x), rounds)...) }
	present, overdue := holds(p, x...), holds(w.observer(p, OverdueHelper), x...)
	w.add(Deductive, with(age, integerTerm(1)), present, holds(w.rewritten.calm, nowhere))
	// Constants instead of A + 1 keep the ages finite, which prove needs.
	for a := 1; a <= k; a++ {
		w.add(Deductive, with(age, integerTerm(a+1)), present, with(aged, integerTerm(a)))
	}
	w.add(Inductive, with(aged, variableTerm(len(x))), with(age, variableTerm(len(x))))
	w.add(Deductive, overdue, with(age, integerTerm(k+1)))
	w.add(Inductive, overdue, overdue) // post is read at EOT, and a late end must not repair it
	return overdue.Atom.Relation
}

// judgeTransient states the property. Its precondition is that it would be violated if no tuple ever ended,
// so it is vacuous if the tuples come too late for the bounds.
//
//	p.seen(0) :- p(X);
//	p.seen(0)@next :- p.seen(0);
//	p.late(0) :- p.overdue(N, …), notin crash(_, N, _);
//	pre("p") :- p.seen.overdue(0);
//	post("p") :- p.seen(0), notin p.late(0);
func (w *rewriter) judgeTransient(t *Transient) {
	overdue := w.sinceEFF
	if t.Bounded {
		overdue = func(p RelID) RelID { return w.olderThan(p, t.Within) }
	}
	x := w.tuple(t.Relation)
	seen := holds(w.observer(t.Relation, SeenHelper, Integer), nowhere)
	w.add(Deductive, seen, holds(t.Relation, x...))
	w.add(Inductive, seen, seen)
	exercised := holds(overdue(seen.Atom.Relation), nowhere)
	t.Overdue = overdue(t.Relation)

	late := holds(w.helper(t.Relation, LateHelper, Integer), nowhere)
	w.add(Deductive, late, w.unexempt(t.Overdue)...)

	// The program's own pre and post may have more columns, which any constant can fill.
	name := []Term{{Kind: Constant, Value: String(w.Relations[t.Relation].Name)}}
	for _, column := range w.Relations[w.Pre].Types[1:] {
		if column == Integer {
			name = append(name, integerTerm(0))
		} else {
			name = append(name, Term{Kind: Constant, Value: String("")})
		}
	}
	w.add(Deductive, holds(w.Pre, name...), exercised)
	w.add(Deductive, holds(w.Post, name...), seen, not(late))
}

// unexempt returns the premises that match the overdue tuples that count. A node that crashed for good
// cannot end its tuples, so it is exempt.
func (w *rewriter) unexempt(overdue RelID) []Literal {
	x := w.tuple(overdue)
	premises := []Literal{holds(overdue, x...)}
	if w.Relations[overdue].Types[0] == Text {
		premises = append(premises, not(holds(w.Crash, wildcardTerm, x[0], wildcardTerm)))
	}
	return premises
}

// effMissing reports whether the rules for transient relations assume another EFF than that of spec.
func (p *Program) effMissing(spec failure.Spec) bool {
	return p.Transients != nil && spec.EOT > 0 && p.rewritten.eff != max(spec.EFF, 1)
}

// setEFF moves, in a copy of a program, the fact that tells the rules about EFF.
func (p *Program) setEFF(eff int) {
	p.Lasting = slices.Clone(p.Lasting)
	for i, f := range p.Lasting {
		if f.Relation == p.rewritten.calm {
			p.Lasting[i].Time = eff
		}
	}
	p.rewritten.eff = eff
}

// WithEFF returns the program with its transient relations counted from another EFF. Unlike
// [Program.WithChoices], it keeps the inputs.
func (p *Program) WithEFF(eff int) *Program {
	q := *p
	q.setEFF(max(eff, 1))
	return &q
}

// WithAnyEFF returns the program for a caller that chooses EFF during a run. From EFF on, the caller must
// supply the given tuple in every round. Its relation is NoRelation if the program does not depend on EFF.
func (p *Program) WithAnyEFF() (*Program, Fact) {
	if p.Transients == nil {
		return p, Fact{Relation: NoRelation}
	}
	q := *p
	q.removeEFF()
	return &q, Fact{Relation: p.rewritten.calm, Args: []Value{nowhere.Value}}
}

func (p *Program) removeEFF() {
	p.Lasting = slices.DeleteFunc(slices.Clone(p.Lasting), func(f Fact) bool { return f.Relation == p.rewritten.calm })
}

// WithoutTransients returns the program without these properties, for runs that have no EFF.
func (p *Program) WithoutTransients() *Program {
	if p.Transients == nil {
		return p
	}
	q := *p
	if !p.StatesPrePost() {
		q.Pre, q.Post = NoRelation, NoRelation
	}
	if q.JudgesPersistence() {
		q.Persistent = nil
	}
	q.keepTransients(func(Transient) bool { return false })
	return &q
}

// keepTransients removes the other declarations from a copy of a program, with their rules and facts.
func (p *Program) keepTransients(keep func(Transient) bool) {
	all := p.Transients
	p.Transients = nil
	for _, t := range all {
		if keep(t) {
			p.Transients = append(p.Transients, t)
		} else {
			p.Rules = slices.DeleteFunc(slices.Clone(p.Rules), func(r Rule) bool { return r.Pos == t.Pos })
		}
	}
	if all != nil && p.Transients == nil {
		p.removeEFF()
	}
	for i := range p.Rules {
		p.Rules[i].ID = i
	}
}
