package linearizable

import (
	"maps"
	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/unit"
	"slices"
)

type column struct {
	relation string
	index    int
}

// stringSets holds a superset of the strings in each column.
type stringSets map[column]map[string]bool

// columnStrings follows strings through the positive premises and equalities of a program.
func columnStrings(u *unit.Unit) stringSets {
	sets := stringSets{}
	for _, r := range u.Relations {
		for i := range r.Columns {
			if role := u.Roles.Find(r.Name); role != nil {
				sets.add(column{r.Name, i}, role.Nodes)
			} else if b := u.BuiltinOf(r.Name); b != nil && b.Types[i] == datalog.Text {
				sets.add(column{r.Name, i}, u.NodeNames())
			}
		}
	}
	for grew := true; grew && !u.Canceled(); {
		grew = false
		for _, c := range u.Clauses {
			for i, col := range c.Cols {
				values := sets.valuesOf(c, col.Expr, map[*ast.Literal]bool{})
				if col.Star && c.DefaultAt != nil {
					values = u.Roles.Find(c.DefaultAt.Name).Nodes
				} else if col.Star {
					values = u.NodeNames()
				}
				grew = (!c.Deletes && sets.add(column{c.Name, i}, values)) || grew
			}
		}
	}
	return sets
}

func (s stringSets) add(to column, values []string) (grew bool) {
	if s[to] == nil {
		s[to] = map[string]bool{}
	}
	before := len(s[to])
	for _, v := range values {
		s[to][v] = true
	}
	return len(s[to]) > before
}

// valuesOf returns the strings that a term of a rule can be. seen marks the equalities that were followed.
func (s stringSets) valuesOf(c *ast.Clause, e *ast.Expr, seen map[*ast.Literal]bool) (values []string) {
	if e.Kind == datalog.Constant && e.Value.Type() == datalog.Text {
		return []string{e.Value.Text()}
	}
	bound := false
	for _, l := range c.Body {
		for i := 0; l.Kind == datalog.Positive && (l.Count == nil || l.Count.Binds) && i < len(l.Atom.Args); i++ {
			if !ast.SameTerm(l.Atom.Args[i], e) {
				continue
			}
			set := s[column{l.Atom.Name, i}]
			if !bound {
				bound, values = true, slices.Collect(maps.Keys(set))
			}
			values = slices.DeleteFunc(values, func(v string) bool { return !set[v] })
		}
	}
	for _, l := range c.Body {
		switch {
		case bound || l.Atom != nil || l.Op != datalog.Equal || seen[l]:
		case ast.SameTerm(l.Left, e):
			seen[l] = true
			values = append(values, s.valuesOf(c, l.Right, seen)...)
		case ast.SameTerm(l.Right, e):
			seen[l] = true
			values = append(values, s.valuesOf(c, l.Left, seen)...)
		}
	}
	return values
}
