package souffle

import (
	"fmt"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/datalog/flat"
	"molly/dedalus/rewrite"
)

// encoder writes one run.
type encoder struct {
	Execution
	text  strings.Builder
	plain *rewrite.Program
	flats []*flat.Rule   // by rule: the rule that derives its firings
	ranks map[string]int // each string's rank in byte order; nil if the program orders no strings

	defined map[string]bool // the relations that have a fact or a rule
}

func (e *encoder) section(title string) { fmt.Fprintf(&e.text, "\n// %s\n", title) }

func (e *encoder) line(format string, args ...any) {
	fmt.Fprintf(&e.text, format+"\n", args...)
}

// comment replaces control characters, so that a text stays on one line.
func comment(text string) string {
	return strings.Map(func(c rune) rune {
		if c < ' ' {
			return '?'
		}
		return c
	}, text)
}

// columns formats the column list of a declaration.
func columns(types []datalog.Type) string {
	list := make([]string, len(types))
	for i, t := range types {
		list[i] = fmt.Sprintf("c%d: %s", i+1, typeName(t))
	}
	return strings.Join(list, ", ")
}

// variables writes X1, …, Xn.
func variables(n int) string {
	list := make([]string, n)
	for i := range list {
		list[i] = fmt.Sprintf("X%d", i+1)
	}
	return strings.Join(list, ", ")
}

// timeless reports whether a relation is crash or outage, which are the same at all times.
func (e *encoder) timeless(r datalog.RelID) bool {
	return r == e.Program.Crash || r == e.Program.Outage
}

// at is the name of a relation at a time.
func (e *encoder) at(r datalog.RelID, time int) string {
	name := relation(e.Program.Relations[r].Name)
	if e.timeless(r) {
		return name
	}
	return fmt.Sprintf("t%d_%s", time, name)
}

func (e *encoder) fact(relation, args string) {
	e.defined[relation] = true
	e.line("%s(%s).", relation, args)
}

// ensureDefined adds a tautological rule for a relation without rules or facts, which Soufflé would
// otherwise warn about.
func (e *encoder) ensureDefined(relation string, columns int) {
	if !e.defined[relation] {
		x := variables(columns)
		e.line("// no rule derives %s", relation)
		e.line("%s(%s) :- %s(%s).", relation, x, relation, x)
	}
}
