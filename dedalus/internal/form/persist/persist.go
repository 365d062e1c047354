// Package persist implements persistent, stable and ghost relations, with keys, defaults and deletion.
package persist

import (
	"fmt"
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/build"
	"molly/dedalus/internal/unit"
)

// DeleteRule checks the head of a delete rule.
func DeleteRule(u *unit.Unit, c *ast.Clause) {
	if c.Timing != datalog.Inductive {
		u.Fail(c.Span, "delete", "a delete rule needs @next", build.DeleteExample)
	}
	for i, col := range c.Cols {
		if col.Aggregate != datalog.NoAggregate && !col.Choose {
			u.Fail(col.Function, "delete", col.AggregateName()+" is not allowed in the head of a delete rule", "compute it in another rule")
		} else if i == 0 && col.Kind == datalog.Wildcard {
			u.Fail(col.Span, "wildcard", "the location of a deleted tuple cannot be a wildcard", build.DeleteExample)
		}
	}
	if d := u.Declared[c.Name]; d != nil {
		d.Deleted = true
	} else if !u.Broken {
		hint := fmt.Sprintf("declare `persistent %s;`, and remove any @next rule that only keeps its tuples", c.Name)
		if !u.Defined(c.Name) {
			hint = "no fact or rule defines " + c.Name // the warning about it suggests a name
		}
		u.Fail(c.Span, "delete", "cannot delete from "+c.Name+", which is not declared persistent", hint)
	}
}

// RewriteDeletion rewrites delete p(N, _)@next :- body to delete p(N, X)@next :- body, p(N, X).
func RewriteDeletion(s *unit.Desugaring, c *ast.Clause) []*ast.Clause {
	if !c.Deletes || !slices.ContainsFunc(c.Cols, func(col ast.Column) bool { return col.Kind == datalog.Wildcard }) {
		return []*ast.Clause{c}
	}
	taken := c.VariableNames()
	for i, col := range c.Cols {
		if col.Kind == datalog.Wildcard {
			c.Cols[i].Expr = col.Variable(ast.FreshName(taken, "Any"))
		}
	}
	c.Body = append(slices.Clip(c.Body), c.Premise(datalog.Positive, c.Name, c.Args()))
	return []*ast.Clause{c}
}

// storage holds the state of desugaring one persistent or ghost declaration.
type storage struct {
	desugaring *unit.Desugaring
	*ast.Declaration
	list    []*ast.Clause // the clauses of the whole program
	tuple   []*ast.Expr   // a variable for each column
	pattern []*ast.Expr   // the same variables, with wildcards outside the key
	floored bool          // the current writers must compete with the default of a max or min column
}

// Rewrite adds the rules for all declarations.
func Rewrite(s *unit.Desugaring, list []*ast.Clause) []*ast.Clause {
	for _, d := range s.Declarations {
		s.Quoted[d.Pos] = d.Word() + " " + d.Name + ";"
		for _, c := range d.Initial { // which can be in another declaration of the relation
			s.Quoted[c.Pos] = s.Quoted[d.Pos]
		}
		list = persist(s, list, d)
	}
	return list
}

// persist adds the rules that carry a declared relation p into the next round. With a key K:
//
//	p.delete(K, V) :- the body of each delete rule;
//	p.update(K, V) :- the body of each @next rule for p;
//	p(K, V)@next :- p(K, V), notin p.delete(K, V), notin p.update(K, _);
//
// If p is also written within a round, the @next rules derive p.stored instead, and:
//
//	p.write(K, V) :- the body of each other rule for p;
//	p(K, V) :- p.stored(K, V), notin p.write(K, _);
func persist(s *unit.Desugaring, list []*ast.Clause, d *ast.Declaration) []*ast.Clause {
	p := &storage{desugaring: s, Declaration: d, list: list, tuple: d.Variables("X", s.ByName[d.Name].Columns)}
	p.pattern = slices.Repeat([]*ast.Expr{{Span: d.Span, Kind: datalog.Wildcard}}, len(p.tuple))
	for _, i := range d.Key {
		p.pattern[i] = p.tuple[i]
	}
	if !slices.Contains(d.Columns, "_") {
		for i, name := range d.Columns {
			p.tuple[i].Name = name
		}
	}
	var deletes, later, now []*ast.Clause
	for _, c := range list {
		switch {
		case c.Name != d.Name, c.DefaultOf != nil:
		case c.Deletes:
			deletes = append(deletes, c)
		case ast.KeepsRelation(c):
			return list
		case d.Key != nil && c.Timing == datalog.Inductive:
			later = append(later, c)
		case s.Competes(c):
			now = append(now, c)
		}
	}
	frame := d.Rule(d.Name, p.tuple, p.holds(d.Name, p.tuple))
	frame.Timing = datalog.Inductive
	if deletes != nil {
		name := s.Helper(d.Name, datalog.DeleteHelper)
		for _, c := range deletes {
			c.Name, c.Timing, c.Deletes = name, datalog.Deductive, false
		}
		frame.Body = append(frame.Body, p.lacks(name, p.tuple))
	}
	survives := slices.Clip(frame.Body)
	var update, write string
	if later != nil {
		update = p.copyWriters(datalog.UpdateHelper, later)
		// Unless it is deleted, the old value is at least the default.
		p.floored = p.Deleted || p.Ghost
		frame.Body = append(frame.Body, p.displace(update, later, survives))
		update = p.notBeatenByDefault(update, datalog.UpdateHelper)
	}
	p.floored = true
	switch {
	case slices.ContainsFunc(now, s.WritesImmediately):
		stored := s.Helper(d.Name, datalog.StoredHelper)
		write = p.copyWriters(datalog.WriteHelper, now)
		for _, c := range append(later, frame) {
			c.Name = stored
		}
		old := p.holds(stored, p.tuple)
		current := d.Rule(d.Name, p.tuple, old, p.displace(write, now, []*ast.Literal{old}))
		p.list = append(p.list, current)
	case now != nil: // these writers only set initial values, so no stored value competes
		write = p.copyWriters(datalog.WriteHelper, now)
		p.displace(write, now, nil)
	}
	if d.Initial != nil {
		p.applyDefault(survives, update, p.notBeatenByDefault(write, datalog.WriteHelper))
	}
	return append(p.list, frame)
}

func (p *storage) holds(name string, args []*ast.Expr) *ast.Literal {
	return p.Premise(datalog.Positive, name, args)
}

func (p *storage) lacks(name string, args []*ast.Expr) *ast.Literal {
	return p.Premise(datalog.Negative, name, args)
}

// copyWriters generates a relation with the tuples that some clauses write, and returns its name.
func (p *storage) copyWriters(purpose datalog.Purpose, writers []*ast.Clause) string {
	name := p.desugaring.Helper(p.Name, purpose)
	for _, c := range writers {
		written := *c
		written.Name, written.Timing, written.Rows = name, datalog.Deductive, nil
		p.list = append(p.list, &written)
	}
	return name
}
