package dedalus

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Constant is a named value, declared as const K = 3;
type Constant struct {
	Name  string
	Value datalog.Value
	// Given means that [Loader.Constants] overrides the value.
	Given bool
	Use   ConstantUse
}

// Constants returns the named constants in source order. The clauses already contain their values.
func (p *Program) Constants() []Constant { return p.constants }

// WithConstants returns the program with other values for some constants. It fails like [Program.Reload].
func (p *Program) WithConstants(ctx context.Context, constants ...Constant) (*Program, Diagnostics) {
	q := *p
	q.constants = slices.Clone(p.constants)
	for _, k := range constants {
		k.Given = true
		q.constants = append(q.constants, k)
	}
	return q.Reload(ctx, p.parsed())
}

// constants substitutes the values of constants in the clauses that see them, and reports whether it succeeded.
func (ld *loading) constants() bool {
	byName := map[string]*ast.Constant{}
	ok := true
	fail := func(at ast.Span, message, hint string, notes ...report.Note) {
		ok = false
		ld.Fail(at, "const", message, hint, notes...)
	}
	for _, k := range ld.Consts {
		if first := byName[k.Name]; first != nil {
			fail(k.Span, fmt.Sprintf("constant %s is declared twice", k.Name), ld.redeclarationHint(first, k),
				ld.Note(first.Span, "first declared here"))
			if k.Value.Compare(first.Value) < 0 { // keep the smaller value, so that later diagnostics do not depend on the clause order
				first.Value = k.Value
			}
			continue
		}
		byName[k.Name] = k
	}
	for _, name := range slices.Sorted(maps.Keys(ld.loader.Constants)) {
		k := byName[name]
		if k == nil {
			if !ld.Broken {
				fail(ast.Span{}, fmt.Sprintf("constant %s is not declared in the program", syntax.Brief(name)), constantHint(name, slices.Sorted(maps.Keys(byName))))
			}
			continue
		}
		text := ld.loader.Constants[name]
		v, problem := readConstant(k, text)
		if problem != "" {
			fail(k.Span, fmt.Sprintf("invalid value %s for constant %s: %s", syntax.Brief(text), k.Name, problem), "")
			continue
		}
		k.Value, k.Given = v, true
	}
	substitute := func(v *ast.Expr) {
		switch k := byName[v.Name]; {
		case k == nil:
		case ld.Sees(v.Span, k):
			k.Used = true
			v.Kind, v.Value, v.Name = datalog.Constant, k.Value, ""
		case k.Namesake == nil:
			k.Namesake = new(v.Span)
		}
	}
	for _, e := range ld.DeclaredValues() {
		e.Variables(substitute)
	}
	for _, c := range ld.Clauses {
		if ld.Canceled() {
			return false
		}
		for _, col := range c.Cols {
			if k := byName[col.Name]; k != nil && col.Aggregate != datalog.NoAggregate && ld.Sees(c.Span, k) {
				fail(col.Expr.Span, fmt.Sprintf("%s is a constant, but %s requires a variable", k.Name, col.AggregateName()),
					"rename the variable", ld.Note(k.Span, "the constant"))
			}
		}
		ld.noteCompared(c, byName)
		ld.noteUses(c, byName)
		c.EachVariable(substitute)
		ld.constantTime(c.When, byName, fail)
		c.Atoms(func(a *ast.Atom, _ bool) { ld.constantTime(a.When, byName, fail) })
	}
	return ok
}

// redeclarationHint advises a user who declares a bundled constant again, presumably to set it.
func (ld *loading) redeclarationHint(a, b *ast.Constant) string {
	if ld.Bundled[a.Pos.File] == ld.Bundled[b.Pos.File] {
		return ""
	}
	return fmt.Sprintf("to set the constant of the bundled spec, use -D %s=VALUE; otherwise rename yours", a.Name)
}

// confinedConstants lists a file's constants that are named like a variable of a bundled file.
func (ld *loading) confinedConstants(file string) string {
	var names []string
	for _, k := range ld.Consts {
		if k.Namesake != nil && k.Pos.File == file {
			names = append(names, k.Name)
		}
	}
	return strings.Join(names, " ")
}

// noteCompared records the constants in the comparisons of a clause, before they lose their names.
func (ld *loading) noteCompared(c *ast.Clause, byName map[string]*ast.Constant) {
	for _, l := range c.Body {
		if l.Kind != datalog.Comparison {
			continue
		}
		note := func(v *ast.Expr) {
			k := byName[v.Name]
			if k == nil || !ld.Sees(v.Span, k) {
				return
			}
			if ld.compared == nil {
				ld.compared = map[datalog.Position][]string{}
			}
			if text := k.Name + "=" + k.Value.String(); !slices.Contains(ld.compared[l.Pos], text) {
				ld.compared[l.Pos] = append(ld.compared[l.Pos], text)
			}
		}
		l.Left.Variables(note)
		l.Right.Variables(note)
	}
}

// constantTime rejects a constant used as a time.
func (ld *loading) constantTime(m ast.TimeSuffix, byName map[string]*ast.Constant, fail func(ast.Span, string, string, ...report.Note)) {
	if k := byName[m.Word]; k != nil && m.Word != "next" && m.Word != "async" {
		fail(m.Span, fmt.Sprintf("constant %s cannot be used as a time", k.Name), "constants can only be arguments; a time must be a number, such as `@1`",
			ld.Note(k.Span, "the constant"))
	}
}

// readConstant parses an override for the constant: an integer or, for a string constant, a string with
// optional quotes.
func readConstant(k *ast.Constant, text string) (v datalog.Value, problem string) {
	if k.Value.Type() == datalog.Integer {
		n, err := strconv.ParseInt(text, 10, 64)
		if err != nil {
			return v, "expected a 64-bit integer"
		}
		return datalog.Int(n), ""
	}
	if len(text) > 1 && text[0] == '"' {
		s, err := strconv.Unquote(text)
		if err != nil {
			return v, "invalid quoted string"
		}
		return datalog.String(s), ""
	}
	return datalog.String(text), ""
}

func constantHint(name string, names []string) string {
	if len(names) == 0 {
		return "a constant is declared in the program: `const K = 3;`"
	}
	return ast.DidYouMean(nearest.Word(name, names))
}
