package warn

import (
	"slices"
	"strings"
	"sync"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/internal/base/nearest"
)

// A warning about a name is a doubt only if the author has probably meant another name. This file finds the warnings for
// which the program has no such name. BenchmarkDoubts has the evidence.

// MarkHarmless marks the warnings that correct specs have more often than slips cause them.
func MarkHarmless(u *unit.Unit, p *datalog.Program) {
	names := sync.OnceValue(func() columnNames { return namesOfColumns(u) })
	for i := range u.List {
		switch w := &u.List[i]; w.Code {
		case report.CodeSingleUse:
			w.Harmless = w.Harmless || standsAlone(u, names(), w.Pos)
		case report.CodeSeveralPlaces:
			w.Harmless = joinsOnlyConfiguration(u, p, w.Pos)
		case report.CodeRemoteRead:
			w.Harmless = len(w.Notes) > 0 && storesExemption(u, p, w.Pos, w.Notes[0].Pos)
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

// column is a column of a relation.
type column struct {
	relation string
	index    int
}

// columnNames has the variables that the clauses write in each column, with one or two of their positions. Two suffice
// to tell whether a name occurs anywhere else.
type columnNames map[column]map[string][]datalog.Position

func namesOfColumns(u *unit.Unit) columnNames {
	names := columnNames{}
	add := func(in column, e *ast.Expr) {
		if e.Kind != datalog.Variable {
			return
		}
		if names[in] == nil {
			names[in] = map[string][]datalog.Position{}
		}
		if known := names[in][e.Name]; len(known) < 2 && !slices.Contains(known, e.Pos) {
			names[in][e.Name] = append(known, e.Pos)
		}
	}
	for _, c := range u.Clauses {
		for i, col := range c.Cols {
			add(column{c.Name, i}, col.Expr)
		}
		c.Atoms(func(a *ast.Atom, _ bool) {
			for i, e := range a.Args {
				add(column{a.Name, i}, e)
			}
		})
	}
	return names
}

// standsAlone reports whether a variable that is used once is an argument of a premise, and no other name can be meant:
// neither a similar one, nor one that the rule has elsewhere and that is usual in this column.
func standsAlone(u *unit.Unit, names columnNames, variable datalog.Position) (alone bool) {
	for _, c := range u.Clauses {
		for _, l := range c.Body {
			if l.Atom == nil {
				continue
			}
			index := slices.IndexFunc(l.Atom.Args, func(e *ast.Expr) bool { return e.Pos == variable && e.Kind == datalog.Variable })
			if index < 0 {
				continue
			}
			name, usual := l.Atom.Args[index].Name, names[column{l.Atom.Name, index}]
			isMeant := func(other string) bool {
				isSibling := slices.ContainsFunc(l.Atom.Args, func(e *ast.Expr) bool { return e.Name == other })
				return nearest.Similar(name, []string{other}) != "" || (!isSibling && usual[other] != nil)
			}
			if slices.ContainsFunc(variablesOf(c), isMeant) || (len(usual[name]) < 2 && resemblesValue(u, name)) {
				return false
			}
			alone = true
		}
	}
	return alone
}

// variablesOf returns the name of each occurrence of a variable in a clause.
func variablesOf(c *ast.Clause) (names []string) {
	c.Exprs(func(e *ast.Expr) {
		e.Variables(func(v *ast.Expr) { names = append(names, v.Name) })
	})
	return names
}

// resemblesValue reports whether a variable can be a misspelled constant, or a string without its quotes.
func resemblesValue(u *unit.Unit, name string) bool {
	isSimilar := func(k *ast.Constant) bool { return nearest.Word(name, []string{k.Name}) != "" }
	return slices.ContainsFunc(u.Consts, isSimilar) || u.HasString(name) || u.HasString(strings.ToLower(name))
}

func isUnread(r *unit.Relation) bool { return len(r.Reads) == 0 && len(r.Defs) > 0 }

// isSpareHelper reports whether an unused relation is a view or a message that resembles nothing that is used. Messages
// often have the same columns, so only their names count. The obsolete invariant good is spare too, because the program
// has pre and post instead.
func isSpareHelper(u *unit.Unit, p *datalog.Program, r *unit.Relation) bool {
	if r.Name == ast.GoodName {
		return u.Defined(ast.PreName) && u.Defined(ast.PostName)
	}
	id, _ := p.Lookup(r.Name)
	acts := func(c *ast.Clause) bool {
		return c.Name == r.Name && (c.Fact || c.May || c.Timing == datalog.Inductive)
	}
	isView := slices.ContainsFunc(u.Clauses, func(c *ast.Clause) bool { return c.Name == r.Name && c.Timing == datalog.Deductive })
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
		sameColumns := slices.Equal(p.Relations[twin].Types, p.Relations[id].Types) || (other.Name == ast.NeverName && other.Columns == r.Columns)
		if isView && sameColumns {
			return false
		}
		names = append(names, other.Name)
	}
	const short = 4 // a name of this length is near another only if one edit separates them
	if !isView && len(r.Name) > short {
		return nearest.Typo(r.Name, names) == "" // messages such as precommit and gotcommit are named alike on purpose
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
