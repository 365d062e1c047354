package datalog

import (
	"cmp"
	"fmt"
	"slices"
)

// rewriter adds relations and rules to a copy of a program. Keep it in a named field: the compiler
// generates wrappers for its more than 200 methods in each struct that embeds it.
type rewriter struct {
	*Program
	source string // the Source of the rules that add creates
}

// newRewriter copies p, without the rules and inputs that depend on the bounds or the network.
func newRewriter(p *Program) *rewriter {
	q := *p
	done := &q.rewritten
	q.Relations, q.Stable = slices.Clone(p.Relations), slices.Clone(p.Stable)
	q.Inputs = slices.Clone(p.Inputs[:len(p.Inputs)-len(done.inputs)])
	q.Rules = slices.DeleteFunc(slices.Clone(p.Rules), func(r Rule) bool {
		head := r.Head.Relation
		copied := slices.ContainsFunc(done.storedCopies, func(pair [2]RelID) bool { return pair[1] == head })
		return (copied && r.Timing == Inductive) || head == p.Failing() ||
			p.Relations[head].Purpose == StartHelper || p.Relations[head].Purpose.ofParts() ||
			(done.clocks && (head == done.offset || p.Relations[head].Name == p.LocalTime))
	})
	return &rewriter{Program: &q}
}

// finish numbers and stratifies the rules, and returns the program.
func (w *rewriter) finish() *Program {
	for i := range w.Rules {
		w.Rules[i].ID = i
	}
	slices.Sort(w.Stable)
	w.Strata, _ = Stratify(len(w.Relations), w.Dependencies())
	return w.Program
}

// relation adds a relation, with a number after its name if that is taken.
func (w *rewriter) relation(r Relation) RelID {
	name := r.Name
	for n := 2; slices.ContainsFunc(w.Relations, func(other Relation) bool { return other.Name == r.Name }); n++ {
		r.Name = fmt.Sprint(name, n)
	}
	w.Relations = append(w.Relations, r)
	return RelID(len(w.Relations) - 1)
}

// helper adds a relation that serves another. By default it has the same columns.
func (w *rewriter) helper(of RelID, purpose Purpose, types ...Type) RelID {
	served := w.Relations[of]
	if types == nil {
		types = served.Types
	}
	if purpose.HasTuples() && !served.Purpose.HasTuples() {
		purpose = served.Purpose
	}
	h := Relation{Name: served.Name + "." + string(purpose), Types: types, For: cmp.Or(served.For, served.Name), Purpose: purpose}
	if purpose.HasTuples() {
		h.Envelope = served.Envelope
	}
	return w.relation(h)
}

// builtin makes a built-in relation readable if the program does not read it already.
func (w *rewriter) builtin(id *RelID, name string, reader RelID, types ...Type) {
	if *id == NoRelation {
		*id = w.relation(Relation{Name: name, Types: types, For: w.Relations[reader].Name, Purpose: BuiltinHelper})
	}
}

// add adds the result of [rewriter.rule] to the program.
func (w *rewriter) add(timing Timing, head Literal, body ...Literal) {
	w.Rules = append(w.Rules, w.rule(timing, head, body...))
}

// rule returns a rule whose first premise is positive. Its variables can have any numbers.
func (w *rewriter) rule(timing Timing, head Literal, body ...Literal) Rule {
	r := Rule{Timing: timing, Head: Head{Relation: head.Atom.Relation}, Source: w.source}
	var numbers []VarID
	var renumber func(Term) Term
	renumber = func(t Term) Term {
		if t.Kind == Expression {
			t.Left, t.Right = new(renumber(*t.Left)), new(renumber(*t.Right))
		} else if t.Kind == Variable {
			if !slices.Contains(numbers, t.Var) {
				numbers, r.Vars = append(numbers, t.Var), append(r.Vars, fmt.Sprint("X", t.Var+1))
			}
			t.Var = VarID(slices.Index(numbers, t.Var))
		}
		return t
	}
	for _, l := range body {
		if l.Kind == Comparison {
			l.Left, l.Right = renumber(l.Left), renumber(l.Right)
		}
		l.Atom.Args = slices.Clone(l.Atom.Args)
		for i, t := range l.Atom.Args {
			l.Atom.Args[i] = renumber(t)
		}
		r.Body = append(r.Body, l)
	}
	for _, t := range head.Atom.Args {
		r.Head.Args = append(r.Head.Args, HeadTerm{Term: renumber(t)})
	}
	r.Location = &r.Body[0].Atom.Args[0]
	return r
}

// edit returns a rule of the program for modification. It keeps the original text for reports.
func (w *rewriter) edit(i int) *Rule {
	r := &w.Rules[i]
	r.Source, r.Body, r.Vars = w.SourceRule(r), slices.Clone(r.Body), slices.Clip(r.Vars)
	return r
}

// copyRule adds a copy of a rule with another head relation and timing.
func (w *rewriter) copyRule(i int, head RelID, timing Timing) {
	r := *w.edit(i)
	r.Head.Relation, r.Timing, r.Body = head, timing, slices.Clip(r.Body)
	w.Rules = append(w.Rules, r)
}

// tuple returns a variable for each column of a relation.
func (w *rewriter) tuple(r RelID) (list []Term) {
	for i := range w.Relations[r].Types {
		list = append(list, variableTerm(i))
	}
	return list
}

// terms returns the terms of a head that has no aggregates.
func (h Head) terms() (list []Term) {
	for _, a := range h.Args {
		list = append(list, a.Term)
	}
	return list
}

// headOf returns a head without aggregates.
func headOf(r RelID, columns []Term, pos Position) Head {
	h := Head{Relation: r, Pos: pos}
	for _, column := range columns {
		h.Args = append(h.Args, HeadTerm{Term: column})
	}
	return h
}

var wildcardTerm = Term{Kind: Wildcard}

func variableTerm(i int) Term { return Term{Kind: Variable, Var: VarID(i)} }

func integerTerm(n int) Term { return Term{Kind: Constant, Value: Int(int64(n))} }

func plus(t Term, n int) Term {
	return Term{Kind: Expression, Op: Add, Left: &t, Right: new(integerTerm(n))}
}

func holds(r RelID, args ...Term) Literal {
	return Literal{Kind: Positive, Atom: Atom{Relation: r, Args: args}}
}

func not(l Literal) Literal {
	l.Kind = Negative
	return l
}

func compare(left Term, op CompareOp, right Term) Literal {
	return Literal{Kind: Comparison, Op: op, Left: left, Right: right}
}
