package syntax

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// clockWords are names that other languages use for a clock.
var clockWords = []string{"clock", "date", "now", "time", "timestamp"}

// noClock is the hint for a program that asks for the time.
const noClock = "use `now(N, T)` for the current time, or `p(N)@1` to read a relation at an absolute time"

// ClockHint returns the Dedalus alternative if a relation is named like a clock, and "" otherwise.
func ClockHint(relation string) string {
	if slices.Contains(clockWords, relation) {
		return noClock
	}
	return ""
}

// otherDialect returns a hint if the error is syntax from another language, and "" otherwise.
func (s stuck) otherDialect() string {
	t, p := s.token(), s.previous(1)
	next := Token{}
	if len(s.after) > 1 {
		next = s.after[1]
	}
	switch {
	case s.inBody() && adjacent(p, "<", t, ">"), adjacent(t, "\\", next, "="), adjacent(p, "/", t, "="), adjacent(t, "~", next, "="), t.Value == "≠":
		return "\"not equal\" is written `!=`"
	case adjacent(t, "=", next, "<"), t.Value == "≤":
		return "\"at most\" is written `<=`"
	case adjacent(t, "=", next, ">"), t.Value == "≥":
		return "\"at least\" is written `>=`"
	case adjacent(t, ":", next, "="):
		return "equality is written `==`"
	case s.inBody() && endsOperand(p) && s.opener() < 0 && strings.EqualFold(t.Value, "or"):
		return disjunctionHint
	case s.inBody() && endsOperand(p) && s.opener() < 0 && strings.EqualFold(t.Value, "and"):
		return "premises are separated by `,`"
	case t.Value == "#" && next.Value == "include" && len(s.after) > 2:
		return "write `" + includeOf(s.after[2]) + "`"
	case len(s.before) == 1 && slices.Contains([]string{"import", "load", "require", "use"}, p.Value) && t.Value != "(":
		return "to include another file, write `" + includeOf(t) + "`"
	case s.inBody() && p.Value == orWord && s.previous(2).Value == "," && (t.Type == Ident || t.Type == Keyword):
		return disjunctionHint
	case t.Value == "(" && p.Type == Ident && !isAggregate(p.Value) && (s.inBody() || s.opener() >= 0):
		return s.call(p.Value, "")
	case s.afterAtom() && t.Type == Compare && s.inBody():
		i := stuck{before: s.before[:len(s.before)-1]}.opener()
		return s.call(s.before[i-1].Value, " "+t.Value+" …")
	}
	return ""
}

// call is the hint for a relation that is used as if it were a function.
func (s stuck) call(name, compared string) string {
	if hint := ClockHint(strings.ToLower(name)); hint != "" {
		return hint
	}
	if compared == "" {
		return fmt.Sprintf("Dedalus has no functions: `%s(…)` must be a separate premise", name)
	}
	return fmt.Sprintf("a relation has no value: bind a column to X, as in `%s(…, X), X%s`", name, compared)
}

// startsPremise reports whether a premise begins after this token of a body.
func startsPremise(t Token) bool { return t.Value == ":-" || t.Value == "," }

// adjacent reports whether a is x and b is y, with no space between them.
func adjacent(a Token, x string, b Token, y string) bool {
	return a.Value == x && b.Value == y && b.Pos.Offset == a.Pos.Offset+len(x)
}

// includeOf returns an include clause for the file that a token names.
func includeOf(t Token) string {
	file := "file.ded"
	if text, err := strconv.Unquote(t.Value); err == nil && t.Type == String {
		file = text
	} else if t.Type == Ident {
		file = t.Value
	}
	return "include " + strconv.Quote(file) + ";"
}
