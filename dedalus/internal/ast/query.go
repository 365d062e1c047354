package ast

import (
	"slices"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
)

// Omitted reports whether e is the wildcard that stands for an omitted column. It has no text to edit.
func (e *Expr) Omitted() bool { return e.Kind == datalog.Wildcard && e.Width == 0 }

// BoundVariables returns the variables that the body of a rule binds.
func BoundVariables(c *Clause) map[string]bool {
	bound := map[string]bool{}
	for _, k := range c.Counts {
		bound[k.Result.Name] = true
	}
	var equalities []*Literal
	for _, l := range c.Body {
		switch {
		case l.Kind == datalog.Positive:
			for _, a := range l.Atom.Args {
				if a.Kind == datalog.Variable {
					bound[a.Name] = true
				}
			}
		case l.Kind == datalog.Comparison && l.Op == datalog.Equal:
			equalities = append(equalities, l)
		}
	}
	binds := func(x, e *Expr) bool {
		if x.Kind != datalog.Variable || bound[x.Name] {
			return false
		}
		known := true
		e.Leaves(func(l *Expr) {
			if l.Kind == datalog.Wildcard || (l.Kind == datalog.Variable && !bound[l.Name]) {
				known = false
			}
		})
		if known {
			bound[x.Name] = true
		}
		return known
	}
	for again := true; again; {
		again = false
		for _, l := range equalities {
			again = binds(l.Left, l.Right) || binds(l.Right, l.Left) || again
		}
	}
	return bound
}

const ChooseName = "choose"

// Chooses reports whether the head has choose.
func (c *Clause) Chooses() bool {
	return slices.ContainsFunc(c.Cols, func(col Column) bool { return col.Choose })
}

// AggregateName returns the aggregate of a column as the source spells it.
func (col Column) AggregateName() string {
	if col.Choose {
		return ChooseName
	}
	return col.Aggregate.String()
}

// OuterPremises returns the premises that are not inside a count.
func (c *Clause) OuterPremises() []*Literal {
	return slices.DeleteFunc(slices.Clone(c.Body), func(l *Literal) bool { return l.Count != nil })
}

// VariableNames returns the variables of the head and the body.
func (c *Clause) VariableNames() map[string]bool {
	names := map[string]bool{}
	c.EachVariable(func(v *Expr) { names[v.Name] = true })
	return names
}

// Location returns the location of the count's premises, or nil if the count ranges over several.
func (k *Count) Location() *Expr {
	var plain Clause
	for _, l := range k.Premises {
		if !l.TestsRole() {
			plain.Body = append(plain.Body, &Literal{Kind: l.Kind, Atom: l.Atom})
		}
	}
	home := plain.Home()
	if home == nil {
		return nil
	}
	at := home.Args[0]
	if at.Kind == datalog.Constant || slices.ContainsFunc(k.Shared, func(v *Expr) bool { return SameTerm(v, at) }) {
		return at
	}
	return nil
}

// Args returns the columns of the head, without their aggregates.
func (c *Clause) Args() (list []*Expr) {
	for _, col := range c.Cols {
		list = append(list, col.Expr)
	}
	return list
}

// Combinations returns the clauses of c's head for all combinations of branches, including c.
func (c *Clause) Combinations() []*Clause {
	if c.Variants == nil {
		return []*Clause{c}
	}
	return c.Variants
}

// LeadsVariants reports whether c is the first of several variants.
func (c *Clause) LeadsVariants() bool { return c.Variants != nil && c.Variants[0] == c }

// Location returns the term at which a rule runs, or nil.
func (c *Clause) Location() *Expr {
	if home := c.Home(); home != nil {
		return home.Args[0]
	}
	return nil
}

// Sums reports whether the head has a sum.
func (c *Clause) Sums() bool {
	return slices.ContainsFunc(c.Cols, func(col Column) bool { return col.Aggregate == datalog.Sum })
}

// FirstTupleColumn returns the first column of an aggregate of several variables, or -1.
func (c *Clause) FirstTupleColumn() int {
	return slices.IndexFunc(c.Cols, func(col Column) bool { return col.Tuple })
}

// OtherHeads returns the other clauses that share the body of c.
func (c *Clause) OtherHeads() []*Clause {
	return slices.DeleteFunc(slices.Clone(c.Heads), func(h *Clause) bool { return h.Pos == c.Pos })
}

// EachSharedVariable calls yield for the variables of the clause and of its other heads.
func (c *Clause) EachSharedVariable(yield func(*Expr)) {
	c.EachVariable(yield)
	for _, h := range c.OtherHeads() {
		(&Clause{Cols: h.Cols}).EachVariable(yield)
	}
}

// KeepsRelation recognizes p(X1, …, Xk)@next :- p(X1, …, Xk).
func KeepsRelation(c *Clause) bool {
	if c.Fact || c.May || c.Timer != nil || c.Deletes || c.Timing != datalog.Inductive || len(c.Body) != 1 || c.Body[0].Kind != datalog.Positive {
		return false
	}
	from := c.Body[0].Atom
	if from.Name != c.Name || from.When.Given() || len(from.Args) != len(c.Cols) {
		return false
	}
	seen := map[string]bool{}
	for i, col := range c.Cols {
		if col.Aggregate != datalog.NoAggregate || col.Kind != datalog.Variable || seen[col.Name] || !SameTerm(col.Expr, from.Args[i]) {
			return false
		}
		seen[col.Name] = true
	}
	return true
}

// Home returns the atom whose first column is the rule's location: the first positive atom without
// an absolute time, else the first positive one, else nil. Roles come last.
func (c *Clause) Home() *Atom {
	var timed *Atom
	for _, l := range c.Body {
		if l.Kind != datalog.Positive || len(l.Atom.Args) == 0 || l.Atom.Role || (l.Count != nil && (!l.Count.Binds || l.Count.Location() == nil)) {
			continue
		}
		if !l.Atom.When.Given() {
			return l.Atom
		}
		if timed == nil {
			timed = l.Atom
		}
	}
	if timed == nil {
		return c.roleHome()
	}
	return timed
}

// ColumnOf returns the first column of a pattern that a variable names, or -1.
func ColumnOf(n *syntax.Pattern, variable string) int {
	return slices.IndexFunc(n.Columns, func(c *syntax.Name) bool { return c.Name.Value == variable && variable != "_" })
}

// ClaimShaped reports whether a clause is a deductive rule with the head sometimes("name", …).
func (c *Clause) ClaimShaped() bool {
	return c.Name == SometimesName && !c.Fact && c.Timing == datalog.Deductive &&
		len(c.Cols) > 0 && c.Cols[0].Value.Type() == datalog.Text
}

// TestsRole reports whether the premise names a role.
func (l *Literal) TestsRole() bool { return l.Atom != nil && l.Atom.Role }

// OnlyRoles reports whether some premises test a role, and no other premise gives them a location.
func OnlyRoles(premises []*Literal) bool {
	return slices.ContainsFunc(premises, (*Literal).TestsRole) &&
		!slices.ContainsFunc(premises, func(l *Literal) bool { return l.Kind == datalog.Positive && !l.TestsRole() })
}

// roleHome returns the role premise that gives a rule its location if no other premise does: the
// one for the location of a head that is not a message, or else the first.
func (c *Clause) roleHome() (home *Atom) {
	heads := c.AllHeads()
	for _, l := range c.Body {
		if l.Kind != datalog.Positive || !l.TestsRole() || l.Count != nil || len(l.Atom.Args) == 0 {
			continue
		}
		local := func(h *Clause) bool {
			return h.When.Word != "async" && len(h.Cols) > 0 && SameTerm(h.Cols[0].Expr, l.Atom.Args[0])
		}
		if slices.ContainsFunc(heads, local) {
			return l.Atom
		}
		if home == nil {
			home = l.Atom
		}
	}
	return home
}

// Lexicographic reports whether the premise begins a tuple comparison.
func (l *Literal) Lexicographic() bool { return l.Tuple > 1 }
