package dedalus

import (
	"fmt"
	"maps"
	"slices"
	"strconv"

	"molly/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/nearest"
)

// Constant is a named value, declared as const K = 3;
type Constant struct {
	Name  string
	Value datalog.Value
	// Given means that [Loader.Constants] overrides the value.
	Given bool
}

// Constants returns the named constants in source order. The clauses already contain their values.
func (p *Program) Constants() []Constant { return p.constants }

// constant is a const clause.
type constant struct {
	span // the position of the name
	Constant
	used bool
}

// constants substitutes the values of constants in all clauses, and reports whether it succeeded.
func (ld *loading) constants() bool {
	byName := map[string]*constant{}
	ok := true
	fail := func(at span, message, hint string, notes ...Note) {
		ok = false
		ld.fail(at, "const", message, hint, notes...)
	}
	for _, k := range ld.consts {
		if first := byName[k.Name]; first != nil {
			fail(k.span, fmt.Sprintf("constant %s is declared twice", k.Name), "", ld.note(first.span, "first declared here"))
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
			if !ld.broken {
				fail(span{}, fmt.Sprintf("constant %s is not declared in the program", syntax.Brief(name)), constantHint(name, slices.Sorted(maps.Keys(byName))))
			}
			continue
		}
		text := ld.loader.Constants[name]
		v, problem := k.read(text)
		if problem != "" {
			fail(k.span, fmt.Sprintf("invalid value %s for constant %s: %s", syntax.Brief(text), k.Name, problem), "")
			continue
		}
		k.Value, k.Given = v, true
	}
	substitute := func(v *expr) {
		if k := byName[v.name]; k != nil {
			k.used = true
			v.kind, v.value, v.name = datalog.Constant, k.Value, ""
		}
	}
	for _, t := range ld.transients {
		if t.within != nil {
			t.within.variables(substitute)
		}
	}
	for _, c := range ld.list {
		if ld.canceled() {
			return false
		}
		for _, col := range c.cols {
			if k := byName[col.name]; k != nil && col.aggregate != datalog.NoAggregate {
				fail(col.expr.span, fmt.Sprintf("%s is a constant, but %s requires a variable", k.Name, col.aggregateName()),
					"rename the variable", ld.note(k.span, "the constant"))
			}
		}
		c.eachVariable(substitute)
		ld.constantTime(c.when, byName, fail)
		c.atoms(func(a *atom, _ bool) { ld.constantTime(a.when, byName, fail) })
	}
	return ok
}

// constantTime rejects a constant used as a time.
func (ld *loading) constantTime(m timeSuffix, byName map[string]*constant, fail func(span, string, string, ...Note)) {
	if k := byName[m.word]; k != nil && m.word != "next" && m.word != "async" {
		fail(m.span, fmt.Sprintf("constant %s cannot be used as a time", k.Name), "constants can only be arguments; a time must be a number, such as `@1`",
			ld.note(k.span, "the constant"))
	}
}

// read parses an override for the constant: an integer or, for a string constant, a string with
// optional quotes.
func (k *constant) read(text string) (v datalog.Value, problem string) {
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
	return didYouMean(nearest.Word(name, names))
}
