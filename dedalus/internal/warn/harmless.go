package warn

import (
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// A warning about a name is a doubt only if the author can have meant another name. This file finds the warnings for
// which the program has no such name. The test of law 27 has the evidence.

// MarkHarmless marks the warnings about names that no ordinary slip can have caused.
func MarkHarmless(u *unit.Unit, p *datalog.Program) {
	for i := range u.List {
		switch w := &u.List[i]; w.Code {
		case report.CodeSingleUse:
			w.Harmless = w.Harmless || standsAlone(u, p, w.Pos)
		case report.CodeUnread:
			w.Harmless = slices.ContainsFunc(u.Relations, func(r *unit.Relation) bool {
				return isUnread(r) && r.Defs[0].Pos == w.Pos && isSpareHelper(u, p, r)
			})
		case report.CodeUndefined:
			w.Harmless = slices.ContainsFunc(u.Relations, func(r *unit.Relation) bool {
				return len(r.Defs) == 0 && r.Reads[0].Pos == w.Pos && isHook(u, r)
			})
		}
	}
}

// standsAlone reports whether a variable is in a column whose values fit no other column of its rule.
func standsAlone(u *unit.Unit, p *datalog.Program, variable datalog.Position) bool {
	for _, c := range u.Clauses {
		for _, l := range c.Body {
			if l.Kind != datalog.Positive {
				continue
			}
			if column := slices.IndexFunc(l.Atom.Args, func(e *ast.Expr) bool { return e.Pos == variable }); column > 0 {
				return passesNoValueOn(c) && !resemblesValue(u, l.Atom.Args[column].Name) && fitsNowhere(u, p, c, l.Atom, column)
			}
		}
	}
	return false
}

// passesNoValueOn reports whether another variable in the head of a rule would change nothing but its location, or would
// add a violation.
func passesNoValueOn(c *ast.Clause) bool {
	if c.Heads != nil || c.Variants != nil || c.Counts != nil || c.Timer != nil || c.Aggregates() {
		return false
	}
	isProperty := slices.Contains([]string{ast.NeverName, ast.PreName, ast.PostName}, c.Name)
	return isProperty || (len(c.Cols) == 1 && c.Timing != datalog.Asynchronous)
}

// resemblesValue reports whether a variable can be a misspelled constant, or a string without its quotes.
func resemblesValue(u *unit.Unit, name string) bool {
	isSimilar := func(k *ast.Constant) bool { return nearest.Word(name, []string{k.Name}) != "" }
	return slices.ContainsFunc(u.Consts, isSimilar) || u.HasString(name) || u.HasString(strings.ToLower(name))
}

// fitsNowhere reports whether one column of a premise shares no value with any other column that the premises use.
func fitsNowhere(u *unit.Unit, p *datalog.Program, c *ast.Clause, own *ast.Atom, column int) bool {
	held := p.ColumnStrings(u.NodeNames())
	id, _ := p.Lookup(own.Name)
	if id == datalog.NoRelation || len(held(id, column)) == 0 {
		return false // an integer can also be a constant
	}
	for _, l := range c.Body {
		if l.Atom == nil {
			return false // the variable may belong into this comparison
		}
		other, _ := p.Lookup(l.Atom.Name)
		if other == datalog.NoRelation {
			return false
		}
		for i, argument := range l.Atom.Args {
			isText := p.Relations[other].Types[i] == datalog.Text && argument.Kind != datalog.Wildcard
			if isText && (l.Atom != own || i != column) && mayShare(held(id, column), held(other, i)) {
				return false
			}
		}
	}
	return true
}

// mayShare reports whether two sets of strings can overlap. Nothing is known about an empty one.
func mayShare(a, b map[string]bool) bool {
	for s := range a {
		if b[s] {
			return true
		}
	}
	return len(b) == 0
}

func isUnread(r *unit.Relation) bool { return len(r.Reads) == 0 && len(r.Defs) > 0 }

// isSpareHelper reports whether an unused relation is a view that resembles nothing that is used. The obsolete invariant
// good is spare too, because the program has pre and post instead.
func isSpareHelper(u *unit.Unit, p *datalog.Program, r *unit.Relation) bool {
	if r.Name == ast.GoodName {
		return u.Defined(ast.PreName) && u.Defined(ast.PostName)
	}
	id, _ := p.Lookup(r.Name)
	acts := func(c *ast.Clause) bool {
		return c.Name == r.Name && (c.Fact || c.May || c.Timing != datalog.Deductive)
	}
	if id == datalog.NoRelation || u.Declared[r.Name] != nil || slices.ContainsFunc(u.Clauses, acts) || u.InvariantShaped(r) {
		return false
	}
	names := []string{ast.NeverName, ast.SometimesName, ast.PreName, ast.PostName}
	for _, other := range u.Relations {
		twin, _ := p.Lookup(other.Name)
		if other == r || twin == datalog.NoRelation {
			continue
		}
		// The columns of never need no common type.
		if slices.Equal(p.Relations[twin].Types, p.Relations[id].Types) || (other.Name == ast.NeverName && other.Columns == r.Columns) {
			return false
		}
		names = append(names, other.Name)
	}
	return nearest.Word(r.Name, names) == ""
}

// isHook reports whether an undefined relation is an option of an included module: it only ends the module's own state,
// as timer_cancel does in `timer(N, T - 1)@next :- timer(N, T), notin timer_cancel(N)`.
func isHook(u *unit.Unit, r *unit.Relation) bool {
	file := r.Reads[0].Pos.File
	inModule := func(use unit.Use) bool { return use.Pos.File == file }
	if !u.Included[file] || nearest.Word(r.Name, u.DefinedNames()) != "" {
		return false
	}
	for _, c := range u.Clauses {
		reads := func(name string, kind datalog.LiteralKind) bool {
			return slices.ContainsFunc(c.Body, func(l *ast.Literal) bool { return l.Kind == kind && l.Atom.Name == name })
		}
		keeps := c.Timing == datalog.Inductive && !c.Deletes && reads(c.Name, datalog.Positive)
		if reads(r.Name, datalog.Positive) || (reads(r.Name, datalog.Negative) && !keeps) {
			return false
		}
	}
	return !slices.ContainsFunc(u.Relations, func(other *unit.Relation) bool {
		readHere := slices.ContainsFunc(other.Reads, inModule)
		isShared := readHere && slices.ContainsFunc(other.Reads, func(use unit.Use) bool { return !inModule(use) })
		isProperty := slices.Contains([]string{ast.GoodName, ast.PreName, ast.PostName, ast.NeverName}, other.Name)
		mayBeMeant := other != r && other.Columns == r.Columns && (readHere || (isUnread(other) && !isProperty))
		return isShared || mayBeMeant
	})
}
