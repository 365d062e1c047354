package unit

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
	"molly/protocols"
)

// Rename returns the edits that rename a relation.
func (r *Relation) Rename(name string) (edits []ast.Edit) {
	for _, u := range r.Uses() {
		edits = append(edits, u.Replace(name))
	}
	for _, row := range slices.Concat(r.Rows...) {
		if row.Name == r.Name {
			edits = append(edits, row.Span().Replace(name))
		}
	}
	return edits
}

// Uses returns the definitions, followed by the premises.
func (r *Relation) Uses() []Use { return slices.Concat(r.Defs, r.Reads) }

// FirstSpan returns the relation's first definition, or else its first use.
func (r *Relation) FirstSpan() ast.Span { return r.Uses()[0].Span }

// Ghost reports whether a relation is declared ghost.
func (u *Unit) Ghost(name string) bool {
	return u.Declared[name] != nil && u.Declared[name].Ghost
}

// Keyed reports whether a relation has a key.
func (u *Unit) Keyed(name string) bool {
	return u.Declared[name] != nil && u.Declared[name].Key != nil
}

// IsStable reports whether a relation is declared stable.
func (u *Unit) IsStable(name string) bool {
	return slices.ContainsFunc(u.Stable, func(s ast.Named) bool { return s.Name == name })
}

// WritesImmediately reports whether a clause can replace a value of a keyed relation in the same round.
// Initial values cannot, because nothing is stored yet.
func (u *Unit) WritesImmediately(c *ast.Clause) bool {
	if !u.Keyed(c.Name) || c.Timing != datalog.Deductive || len(c.Cols) == 0 {
		return false
	}
	if c.Fact {
		return c.When.Last() != 1
	}
	atBoot := slices.ContainsFunc(c.Body, func(l *ast.Literal) bool {
		return l.Kind == datalog.Positive && l.Atom.Name == ast.BootName && !l.Atom.When.Given() &&
			len(l.Atom.Args) == 1 && ast.SameTerm(l.Atom.Args[0], c.Cols[0].Expr)
	})
	return !atBoot || u.BuiltinOf(ast.BootName) == nil || u.Ghost(c.Name) || u.IsStable(c.Name)
}

// Competes reports whether a clause derives a keyed relation in the current round, so that its
// value can displace the stored value or the default.
func (u *Unit) Competes(c *ast.Clause) bool {
	d := u.Declared[c.Name]
	return u.WritesImmediately(c) ||
		(d != nil && c.Timing == datalog.Deductive && (d.Initial != nil || d.Extreme != datalog.NoAggregate))
}

// Sugared reports whether the program needs desugaring.
func (u *Unit) Sugared() bool {
	declared := len(u.Declarations) + len(u.Parts) + len(u.Roles) + len(u.Queues) + len(u.Schemas) + len(u.Transients) + len(u.Linearizables)
	return declared > 0 || slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool {
		return c.Chooses() || c.Heads != nil || c.FirstTupleColumn() >= 0 || c.Everywhere || c.Counts != nil || (c.May && !c.Fact) ||
			c.Variants != nil || c.Timer != nil || c.NamedSender || slices.ContainsFunc(c.Body, (*ast.Literal).Lexicographic)
	})
}

// Dependencies extends a set of relations by those that they depend on through the accepted rules.
func (u *Unit) Dependencies(set map[string]bool, through func(*ast.Clause) bool) {
	reads := map[string][]string{}
	for _, c := range u.Clauses {
		if through(c) {
			c.Atoms(func(a *ast.Atom, _ bool) { reads[c.Name] = append(reads[c.Name], a.Name) })
		}
	}
	for todo := slices.Collect(maps.Keys(set)); len(todo) > 0; todo = todo[1:] {
		for _, name := range reads[todo[0]] {
			if !set[name] {
				set[name], todo = true, append(todo, name)
			}
		}
	}
}

// ProtocolRelations returns the stored and sent relations, and those on which the protocol's depend.
func (u *Unit) ProtocolRelations() map[string]bool {
	protocol := map[string]bool{}
	for _, c := range u.Clauses {
		if c.Timing != datalog.Deductive || u.Declared[c.Name] != nil || u.NodeTimer(c) {
			protocol[c.Name] = true
		}
	}
	u.Dependencies(protocol, func(c *ast.Clause) bool { return !u.Ghost(c.Name) })
	return protocol
}

// IsNode reports whether v is a node: one in the directive or, by default, the location of a fact.
func (u *Unit) IsNode(v datalog.Value) bool {
	return v.Type() == datalog.Text && slices.Contains(u.NodeNames(), v.Text())
}

// NodeNames returns the nodes of the directive or, by default, the locations of the facts.
func (u *Unit) NodeNames() []string {
	if u.Nodes == nil {
		u.Nodes = []string{}
		for _, c := range u.Clauses {
			if c.Fact && len(c.Cols) > 0 && !c.Everywhere {
				u.Nodes = append(u.Nodes, c.Cols[0].Value.Text())
			}
		}
		slices.Sort(u.Nodes)
		u.Nodes = slices.Compact(u.Nodes)
	}
	return u.Nodes
}

// Persistent returns the relations whose tuples persist unconditionally, in order of appearance.
func (u *Unit) Persistent() []string {
	keeps := map[string]bool{}
	for _, c := range u.Clauses {
		if ast.KeepsRelation(c) {
			keeps[c.Name] = true
		}
	}
	var names []string
	for _, r := range u.Relations {
		if keeps[r.Name] || (u.Declared[r.Name] != nil && !u.Keyed(r.Name) && !u.Declared[r.Name].Deleted) {
			names = append(names, r.Name)
		}
	}
	return names
}

// HasNever reports whether the program has a never invariant.
func (u *Unit) HasNever() bool { return u.Language >= 2 && u.Defined(ast.NeverName) }

// Defined reports whether a fact or a rule defines a relation.
func (u *Unit) Defined(name string) bool {
	r := u.ByName[name]
	return r != nil && len(r.Defs) > 0
}

// IsHeader reports whether a relation has parts.
func (u *Unit) IsHeader(name string) bool {
	return slices.ContainsFunc(u.Parts, func(d *syntax.Part) bool { return d.Header.Name.Value == name })
}

// HasClaims reports whether the relation "sometimes" states reachability claims: no rule reads it,
// and only deductive rules define it, with a name in the first column. Otherwise it is an ordinary
// relation.
func (u *Unit) HasClaims() bool {
	if u.Language < 2 || !u.Defined(ast.SometimesName) || len(u.ByName[ast.SometimesName].Reads) > 0 {
		return false
	}
	return !slices.ContainsFunc(u.Clauses, u.DisablesClaims)
}

// DisablesClaims reports whether a clause makes sometimes an ordinary relation.
func (u *Unit) DisablesClaims(c *ast.Clause) bool {
	return c.Name == ast.SometimesName && (!c.ClaimShaped() || u.IsNode(c.Cols[0].Value))
}

// ExpandRows turns the compactly stored facts of the selected relations back into clauses.
func (u *Unit) ExpandRows(of func(relation string) bool) {
	var list []*ast.Clause
	for _, c := range u.Clauses {
		rows := c.Rows
		c.Rows, list = nil, append(list, c)
		for _, r := range rows {
			if !of(r.Name) {
				c.Rows = append(c.Rows, r)
				continue
			}
			c = &ast.Clause{Span: r.Span(), Name: r.Name, Fact: true}
			c.When = ast.TimeSuffix{Span: r.TimeAt(), Word: strconv.Itoa(r.Time), Time: r.Time}
			for _, v := range r.Values {
				c.Cols = append(c.Cols, ast.Column{Expr: r.Span().Constant(v)})
			}
			list = append(list, c)
		}
	}
	u.Clauses = list
}

// UndefinedDeclaration reports a declaration of a relation that no clause defines.
func (u *Unit) UndefinedDeclaration(s ast.Named, word string) {
	near := nearest.Similar(s.Name, u.DefinedNames())
	hint := cmp.Or(ast.DidYouMean(near), "a "+word+" relation must be defined by the program's rules")
	u.Fail(s.Span, word, fmt.Sprintf("%s relation %s is not defined", word, s.Name), hint)
	if u.Schemas[s.Name] != nil {
		return // its named arguments would not fit another relation
	}
	edits := []ast.Edit{s.Span.Replace(near)}
	if r := u.ByName[s.Name]; r != nil { // delete rules and premises must follow the declaration
		edits = append(edits, r.Rename(near)...)
	}
	u.FixWith(near, edits...)
}

// Written reports whether an @next rule derives a relation.
func (u *Unit) Written(name string) bool {
	return slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool {
		return c.Name == name && !c.Fact && c.Timing == datalog.Inductive
	})
}

// DefinedNames lists the relations that facts or rules define, in order of appearance.
func (u *Unit) DefinedNames() []string {
	var names []string
	for _, r := range u.Relations {
		if len(r.Defs) > 0 {
			names = append(names, r.Name)
		}
	}
	return names
}

// Syncs reports whether a relation follows `synced by` in a declaration.
func (u *Unit) Syncs(name string) bool {
	return slices.ContainsFunc(u.Declarations, func(d *ast.Declaration) bool { return d.Synced != nil && d.Synced.Name == name })
}

// IsTransient reports whether a relation is declared transient.
func (u *Unit) IsTransient(name string) bool {
	return slices.ContainsFunc(u.Transients, func(t ast.Transient) bool { return t.Name == name })
}

// OnlyObserves reports whether a clause derives a ghost relation or states a property.
func (u *Unit) OnlyObserves(c *ast.Clause) bool {
	return u.Ghost(c.Name) || slices.Contains([]string{ast.NeverName, ast.PreName, ast.PostName, ast.SometimesName}, c.Name)
}

// NodeTimer reports whether a rule has a timer that is part of a node's state.
func (u *Unit) NodeTimer(c *ast.Clause) bool {
	return c.Timer != nil && slices.ContainsFunc(c.AllHeads(), func(h *ast.Clause) bool { return !u.OnlyObserves(h) })
}

// DeclaresProperty reports whether a declaration states an invariant.
func (u *Unit) DeclaresProperty() bool { return u.Transients != nil || u.Linearizables != nil }

// IsHistory reports whether a relation has the calls or returns of a linearizable declaration.
func (u *Unit) IsHistory(name string) bool {
	return slices.ContainsFunc(u.Linearizables, func(l *ast.Linearizable) bool { return l.Call.Name == name || l.Done.Name == name })
}

// Sees reports whether a constant is visible at a position. The user's files see every constant. A
// bundled file sees only those that it was written for, so that its variables remain variables.
func (u *Unit) Sees(at ast.Span, k *ast.Constant) bool {
	file := at.Pos.File
	// A second declaration in another file is an error, which must not cause further ones.
	declaredHere := func(own *ast.Constant) bool { return own.Name == k.Name && own.Pos.File == file }
	return !u.Bundled[file] || slices.ContainsFunc(u.Consts, declaredHere) || protocols.Imports(file, k.Name)
}

// DeclaredValues lists the expressions in declarations, in which constants can occur.
func (u *Unit) DeclaredValues() (list []*ast.Expr) {
	for _, t := range u.Transients {
		list = append(list, t.Within)
	}
	for _, l := range u.Linearizables {
		list = append(append(list, l.Initial...), l.Open)
	}
	return slices.DeleteFunc(list, func(e *ast.Expr) bool { return e == nil })
}

// HasString reports whether a fact or a head has a string. Other languages write such values without quotes.
func (u *Unit) HasString(text string) bool {
	matches := func(col ast.Column) bool { return col.Kind == datalog.Constant && col.Value == datalog.String(text) }
	return slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool { return slices.ContainsFunc(c.Cols, matches) })
}

// InvariantShaped reports whether a relation was probably meant as an invariant: a deductive rule
// defines it, and it has a name such as "violation" or a phrase in its location column.
func (u *Unit) InvariantShaped(r *Relation) bool {
	names := []string{"always", "assert", "bad", "forbidden", "invariant", "unsafe", "violated", "violation"}
	return slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool {
		return c.Name == r.Name && !c.Fact && c.Timing == datalog.Deductive && (slices.Contains(names, r.Name) ||
			(len(c.Cols) > 0 && strings.Contains(c.Cols[0].Value.Text(), " ") && !u.IsNode(c.Cols[0].Value)))
	})
}
