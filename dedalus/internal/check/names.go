package check

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/form/heads"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Collect finds the relations of the program.
func Collect(u *unit.Unit) {
	u.ByName = map[string]*unit.Relation{}
	get := func(name string) *unit.Relation {
		r := u.ByName[name]
		if r == nil {
			r = &unit.Relation{Name: name, ID: datalog.RelID(len(u.Relations))}
			u.ByName[name] = r
			u.Relations = append(u.Relations, r)
		}
		return r
	}
	listed := map[*unit.Relation]*ast.Clause{} // the latest clause whose rows a relation has
	for _, c := range u.Clauses {
		if u.Canceled() {
			return
		}
		r := get(c.Name)
		if head := (unit.Use{Span: c.Span, Columns: len(c.Cols)}); c.Deletes {
			r.Reads = append(r.Reads, head)
		} else {
			r.Defs = append(r.Defs, head)
		}
		c.Atoms(func(a *ast.Atom, _ bool) {
			r := get(a.Name)
			r.Reads = append(r.Reads, unit.Use{Span: a.Span, Columns: len(a.Args)})
		})
		for i, fact := range c.Rows {
			r := get(fact.Name)
			if len(r.Defs) == 0 {
				r.Defs = append(r.Defs, unit.Use{Span: fact.Span(), Columns: len(fact.Values)})
			} else if listed[r] != c {
				listed[r], r.Rows = c, append(r.Rows, c.Rows[i:])
			}
		}
	}
}

// Arities checks that a relation has the same number of columns everywhere. Its relation
// declaration determines the arity, or else its first fact or rule head, or else its first premise.
func Arities(u *unit.Unit) {
	for _, r := range u.Relations {
		if b := u.BuiltinOf(r.Name); b != nil {
			r.Columns = len(b.Types)
			continue
		}
		if u.Roles.Find(r.Name) != nil {
			r.Columns = 1
			continue
		}
		uses := r.Uses()
		if s := u.Schemas[r.Name]; s != nil {
			uses = slices.Insert(uses, 0, unit.Use{Span: s.Span, Columns: len(s.Columns)})
		}
		r.Columns, r.First = uses[0].Columns, uses[0].Span
		if r.Name == ast.NeverName && NamesEveryNever(u) {
			continue
		}
		for _, use := range uses[1:] {
			if use.Columns != r.Columns {
				u.Fail(use.Span, "arity",
					fmt.Sprintf("%s has %s here, but %d elsewhere", r.Name, ast.Columns(use.Columns), r.Columns), "",
					u.Note(r.First, fmt.Sprintf("%s here", ast.Columns(r.Columns))))
			}
		}
	}
}

// Definitions warns about relations that are read but never defined and, in a program without
// errors, about relations and constants that are never read.
func Definitions(u *unit.Unit) {
	defined := u.DefinedNames()
	for _, r := range u.Roles {
		defined = append(defined, r.Name)
	}
	failed := u.Failed()
	invariant := u.Defined(ast.PreName) || u.Defined(ast.PostName) || u.HasNever() || u.DeclaresProperty()
	for _, r := range u.Relations {
		outcome := r.Name == ast.PreName || r.Name == ast.PostName || (r.Name == ast.NeverName && u.HasNever())
		switch {
		case u.Canceled():
			return
		case r.Name == ast.SometimesName && u.HasClaims():
		case r.Name == ast.ClockName || u.BuiltinOf(r.Name) != nil || u.Roles.Find(r.Name) != nil:
		case len(r.Defs) == 0 && !(outcome && r.Name != ast.NeverName && invariant):
			near := nearest.Word(r.Name, defined)
			u.Warn(r.Reads[0].Span, "undefined", "undefined relation "+r.Name, cmp.Or(ast.DidYouMean(near), syntax.ClockHint(r.Name)))
			if meant := u.ByName[near]; meant != nil && meant.Columns == r.Columns && u.Schemas[r.Name] == nil {
				u.FixWith(near, r.Rename(near)...)
			}
		case u.Syncs(r.Name), u.IsTransient(r.Name), u.IsHistory(r.Name), slices.Contains(u.Mapped, r.Name):
		case u.IsHeader(r.Name): // it carries its parts
		case len(r.Reads) == 0 && (heads.OnlyReplies(u, r) || heads.OnlyNamesInput(u, r)) && nearest.Similar(r.Name, readNames(u)) == "":
		case len(r.Reads) == 0 && !failed && !outcome && (invariant || (r.Name != ast.GoodName && u.Declared[r.Name] == nil)):
			unread(u, r)
		}
	}
	for _, k := range u.Consts {
		if !k.Used && !failed {
			unusedConstant(u, k)
		}
	}
}

func unusedConstant(u *unit.Unit, k *ast.Constant) {
	message := "unused constant " + k.Name
	if k.Namesake == nil {
		u.Warn(k.Span, "unread", message, "")
		return
	}
	u.Warn(k.Span, "unread", message, "a constant does not replace a variable of a bundled spec",
		u.Note(*k.Namesake, k.Name+" is a variable here"))
}

func readNames(u *unit.Unit) (names []string) {
	for _, r := range u.Relations {
		if len(r.Reads) > 0 {
			names = append(names, r.Name)
		}
	}
	return names
}

// Reserved rejects the reserved name clock, and built-ins that are redefined or misused.
func Reserved(u *unit.Unit) {
	if r := u.ByName[ast.ClockName]; r != nil {
		for _, use := range r.Uses() {
			u.Fail(use.Span, "builtin", "clock cannot be used in a program",
				"the name is reserved for the Datalog translation; choose another name")
		}
	}
	for _, r := range u.Relations {
		b := u.BuiltinOf(r.Name)
		if b == nil {
			continue
		}
		for _, use := range r.Defs {
			u.Fail(use.Span, "builtin", r.Name+" is built in and cannot be defined", b.Form+" "+b.Description)
		}
		for _, use := range r.Reads {
			if use.Columns != len(b.Types) {
				u.Fail(use.Span, "builtin", fmt.Sprintf("%s has %s, not %d", r.Name, ast.Columns(len(b.Types)), use.Columns),
					b.Form+": "+typeList(b.Types))
			}
		}
	}
}

// typeList describes column types, such as "two strings and an integer".
func typeList(types []datalog.Type) string {
	number := [...]string{"", "", "two ", "three "}
	var text strings.Builder
	for i := 0; i < len(types); {
		n := 1
		for i+n < len(types) && types[i+n] == types[i] {
			n++
		}
		if i > 0 {
			text.WriteString(" and ")
		}
		if n == 1 {
			text.WriteString(ast.WithArticle(types[i]))
		} else {
			text.WriteString(number[n] + types[i].String() + "s")
		}
		i += n
	}
	return text.String()
}
