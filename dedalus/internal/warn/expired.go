package warn

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
)

// ExpiredPremises warns about a likely missing ghost declaration: an invariant joins a relation
// that holds only in the round of an input with one that holds only after a message caused by that
// input. Premises that merely exclude each other, as in mutual exclusion, get no warning.
func ExpiredPremises(u *unit.Unit, p *datalog.Program) {
	var stored []datalog.RelID
	for i := range p.Rules {
		if r := &p.Rules[i]; r.Timing != datalog.Deductive && !p.GhostRule(r) {
			stored = append(stored, r.Head.Relation)
		}
	}
	protocol := p.Cone(stored, nil)
	checked := p.Cone([]datalog.RelID{p.Never, p.Pre}, func(_ *datalog.Rule, l *datalog.Literal) bool {
		return l.Kind == datalog.Positive
	})
	reported := map[datalog.RelID]bool{}
	for input, times := range inputOccurrences(p) {
		if times == 0 || !checked[input] || u.Canceled() {
			continue
		}
		during, after := relativeTo(p, datalog.RelID(input))
		for i := range p.Rules {
			r := &p.Rules[i]
			early := findPremise(r, func(id datalog.RelID) bool {
				return during[id] && !protocol[id] && !reported[id] && p.Relations[id].For == ""
			})
			late := findPremise(r, func(id datalog.RelID) bool { return after[id] })
			if !checked[r.Head.Relation] || early == nil || late == nil || after[early.Relation] {
				continue
			}
			reported[early.Relation] = true
			name := p.Relations[early.Relation].Name
			u.Warn(ast.Span{Pos: early.Pos, Width: utf8.RuneCountInString(name)}, "lost-history",
				fmt.Sprintf("%s holds only in the round of the input %s, but the resulting %s comes later",
					name, p.Relations[input].Name, p.Relations[late.Relation].Name),
				GhostHint(p, early.Relation, "if it records history"))
		}
	}
}

// inputOccurrences returns, for each relation, an upper bound on the number of rounds in which it
// holds. The entry is 0 unless only optional inputs (`may` clauses) define the relation.
func inputOccurrences(p *datalog.Program) []int {
	times := make([]int, len(p.Relations))
	for _, in := range p.Inputs {
		times[in.Relation] += 1 + in.Repeats
	}
	for _, facts := range [][]datalog.Fact{p.Facts, p.Lasting} {
		for _, f := range facts {
			times[f.Relation] = 0
		}
	}
	for i := range p.Rules {
		times[p.Rules[i].Head.Relation] = 0
	}
	return times
}

// relativeTo marks the relations that can hold only in a round in which an input occurs, and those
// that can hold only after a message sent in such a round has arrived.
func relativeTo(p *datalog.Program, input datalog.RelID) (during, after []bool) {
	during = underivable(p, input, func(r *datalog.Rule, empty []bool) bool {
		return r.Timing == datalog.Deductive && needsAny(r, empty)
	})
	after = underivable(p, datalog.NoRelation, func(r *datalog.Rule, empty []bool) bool {
		return needsAny(r, empty) || (r.Timing == datalog.Asynchronous && needsAny(r, during))
	})
	for id, always := range underivable(p, datalog.NoRelation, needsAny) {
		if always { // it has no base case, which is a different mistake
			during[id], after[id] = false, false
		}
	}
	return during, after
}

// underivable marks the relations that stay empty if an input is absent and blocked rules do not fire.
func underivable(p *datalog.Program, absent datalog.RelID, blocked func(r *datalog.Rule, empty []bool) bool) []bool {
	empty := make([]bool, len(p.Relations))
	readers := make([][]*datalog.Rule, len(p.Relations))
	var todo []*datalog.Rule
	for i := range p.Rules {
		r := &p.Rules[i]
		empty[r.Head.Relation], todo = true, append(todo, r)
		for _, l := range r.Body {
			if l.Kind == datalog.Positive {
				readers[l.Atom.Relation] = append(readers[l.Atom.Relation], r)
			}
		}
	}
	for f := range p.AllFacts() {
		empty[f.Relation] = false
	}
	for _, in := range p.Inputs {
		empty[in.Relation] = in.Relation == absent
	}
	for ; len(todo) > 0; todo = todo[1:] {
		if head := todo[0].Head.Relation; empty[head] && !blocked(todo[0], empty) {
			empty[head], todo = false, append(todo, readers[head]...)
		}
	}
	return empty
}

func needsAny(r *datalog.Rule, relations []bool) bool {
	return findPremise(r, func(id datalog.RelID) bool { return relations[id] }) != nil
}

// findPremise returns the first positive premise that reads an accepted relation in the current round.
func findPremise(r *datalog.Rule, accept func(datalog.RelID) bool) *datalog.Atom {
	for i := range r.Body {
		if l := &r.Body[i]; l.Kind == datalog.Positive && l.Atom.At == 0 && accept(l.Atom.Relation) {
			return &l.Atom
		}
	}
	return nil
}

// GhostHint tells how to turn a relation into history, after a condition.
func GhostHint(d *datalog.Program, id datalog.RelID, condition string) string {
	name := d.Relations[id].Name
	if CanBeGhost(d, id) {
		return fmt.Sprintf("%s, declare `ghost %s;`", condition, name)
	}
	args := ast.Arguments(d.Relations[id].Arity())
	return fmt.Sprintf("%s, let the invariant read a copy: `ghost %s_history; %[2]s_history(%[3]s) :- %[2]s(%[3]s);`",
		condition, name, args)
}

// CanBeGhost reports whether a relation is neither a message, an input nor the result of a choice,
// and whether only invariants and other ghost relations depend on it.
func CanBeGhost(d *datalog.Program, id datalog.RelID) bool {
	name := d.Relations[id].Name
	sentOrOptional := func(r datalog.Rule) bool {
		return d.SourceName(r.Head.Relation) == name && (r.Timing == datalog.Asynchronous || d.IsMayRule(&r))
	}
	return !d.ReadByProtocol(id) && !slices.Contains(d.Stable, id) && !slices.ContainsFunc(d.Rules, sentOrOptional) &&
		!slices.ContainsFunc(d.Inputs, func(in datalog.Input) bool { return in.Relation == id }) &&
		!slices.ContainsFunc(d.Relations, func(r datalog.Relation) bool {
			return (r.For == name && r.Choice != nil) || r.SyncedBy == name
		})
}
