package dedalus

import (
	"fmt"
	"strconv"

	"molly/dedalus/internal/ast"
	"molly/dedalus/internal/report"
	"molly/dedalus/internal/unit"
	"molly/dedalus/syntax"
)

// Version 2 of the language made never an invariant and added the built-ins boot, outage, member
// and now. The directive "// molly: language=1" makes them ordinary names again.
const (
	languageKey    = "language"
	latestLanguage = 2
)

// setLanguage reads the value of the language directive.
func (d *directives) setLanguage(r *report.Reporter, at ast.Span, value string) {
	switch n, _ := strconv.Atoi(value); {
	case n < 1 || n > latestLanguage:
		r.Fail(at, "directive", fmt.Sprintf("unknown language version %q", syntax.Brief(value)),
			fmt.Sprintf("this version of Molly supports 1 to %d", latestLanguage))
	case d.language != 0 && d.language != n:
		r.Fail(at, "directive", "two directives disagree on "+languageKey, "")
	default:
		d.language = n
	}
}

// Language returns the language version under which the program was read.
func (p *Program) Language() int { return p.language }

// Builtin describes a built-in relation, for help texts.
type Builtin struct {
	Name string
	Form string // the signature, such as crash(Observer, Node, Time)
	Free bool   // a program may define its own relation with this name
}

// Builtins lists the built-in relations.
func Builtins() []Builtin {
	var list []Builtin
	for _, b := range unit.Builtins {
		list = append(list, Builtin{b.Name, b.Form, b.Shadowable()})
	}
	return list
}
