package check

import (
	"fmt"
	"strings"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/form/queue"
	"molly/dedalus/internal/unit"
)

// SimilarRelations warns about relations whose names differ only in case.
func SimilarRelations(u *unit.Unit) {
	seen := map[string]*unit.Relation{}
	for _, r := range u.Relations {
		key := strings.ToLower(r.Name)
		other := seen[key]
		if other == nil {
			seen[key] = r
			continue
		}
		u.Warn(r.FirstSpan(), "case", fmt.Sprintf("%s and %s are different relations whose names differ only in case", r.Name, other.Name),
			"use the same spelling, or more distinct names", u.Note(other.FirstSpan(), other.Name+" is here"))
		if inDeclaration(u, r.Name) {
			r, other = other, r
		}
		if r.Columns == other.Columns && !inDeclaration(u, r.Name) {
			u.Fix("write `"+other.Name+"` for "+r.Name, r.Rename(other.Name)...)
		}
	}
}

// inDeclaration reports whether a declaration names a relation. Renaming only its uses would
// leave the declaration without a relation.
func inDeclaration(u *unit.Unit, name string) bool {
	return u.IsStable(name) || u.Declared[name] != nil || u.Syncs(name) || queue.Queued(u, name) ||
		u.Schemas[name] != nil
}

// similarVariables warns about variables of a rule whose names differ only in case from each other or from a
// constant.
func similarVariables(u *unit.Unit, c *ast.Clause) {
	first := map[string]*ast.Expr{}
	reported := map[string]bool{}
	c.EachVariable(func(v *ast.Expr) {
		key := strings.ToLower(v.Name)
		if reported[v.Name] {
			return
		}
		if other := first[key]; other == nil {
			first[key] = v
		} else if other.Name != v.Name {
			reported[v.Name] = true
			u.Warn(v.Span, "case", fmt.Sprintf("%s and %s are different variables whose names differ only in case", v.Name, other.Name),
				"use the same spelling, or more distinct names", u.Note(other.Span, other.Name+" is here"))
			u.FixWith(other.Name, occurrences(c, v.Name, other.Name)...)
			return
		}
		for _, k := range u.Consts {
			if k.Name != v.Name && strings.EqualFold(k.Name, v.Name) && u.Sees(v.Span, k) {
				reported[v.Name] = true
				u.Warn(v.Span, "case", fmt.Sprintf("variable %s and constant %s differ only in case", v.Name, k.Name),
					"use the constant's spelling, or rename the variable", u.Note(k.Span, k.Name+" is here"))
				u.FixWith(k.Name, occurrences(c, v.Name, k.Name)...)
				return
			}
		}
	})
}

// occurrences returns the edits that rename a variable of the clause.
func occurrences(c *ast.Clause, variable, name string) (edits []ast.Edit) {
	for _, variant := range c.Combinations() {
		variant.EachVariable(func(v *ast.Expr) {
			if v.Name == variable {
				edits = append(edits, v.Replace(name))
			}
		})
	}
	return edits
}
