// Package slips makes the ordinary mistakes of an author in the text of a spec. Its test is law 27: a flawed spec
// with one slip still fails, or is inconclusive, unless no diagnostic can tell.
package slips

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// Kind is a kind of slip.
type Kind string

// The kinds.
const (
	Relation Kind = "misspelled relation"
	Variable Kind = "misspelled variable"
	Constant Kind = "misspelled constant"
	String   Kind = "misspelled string"
	Columns  Kind = "exchanged columns"
	Timing   Kind = "wrong or missing @next or @async"
	Other    Kind = "another variable of the rule"
	Stale    Kind = "stale name after a rename"
)

// Kinds lists all kinds.
var Kinds = []Kind{Relation, Variable, Constant, String, Columns, Timing, Other, Stale}

// Slip replaces a range of bytes in a file.
type Slip struct {
	Kind       Kind
	File       *syntax.File
	Start, End int
	Text       string
}

// Apply returns the text of the file with the slip.
func (s Slip) Apply() string { return s.File.Text[:s.Start] + s.Text + s.File.Text[s.End:] }

func (s Slip) String() string {
	line := s.File.Position(s.Start).Line
	return fmt.Sprintf("%s:%d: `%s` for `%s` in: %s",
		s.File.Name, line, s.Text, s.File.Text[s.Start:s.End], strings.TrimSpace(s.File.Line(line)))
}

// In lists the slips that a file admits, in source order.
func In(f *syntax.File) (list []Slip) {
	replace := func(kind Kind, first, last syntax.Token, text string) {
		list = append(list, Slip{kind, f, first.Pos.Offset, last.Pos.Offset + len(last.Value), text})
	}
	for _, c := range f.Clauses {
		variables := variablesOf(c)
		for i, role := range c.Roles() {
			t := c.Tokens[i]
			switch role {
			case syntax.RoleHead, syntax.RolePremise, syntax.RoleNegated, syntax.RoleStable:
				replace(Relation, t, t, misspell(t.Value))
				replace(Stale, t, t, staleName)
				for _, first := range exchangeable(c.Tokens[i+1:]) {
					a, b := c.Tokens[i+1+first], c.Tokens[i+3+first]
					replace(Columns, a, b, b.Value+", "+a.Value)
				}
			case syntax.RoleVariable:
				replace(Variable, t, t, misspell(t.Value))
				for _, other := range variables {
					if other != t.Value {
						replace(Other, t, t, other)
					}
				}
			case syntax.RoleConstant:
				replace(Constant, t, t, misspell(t.Value))
			case syntax.RoleText:
				replace(String, t, t, `"`+misspell(strings.Trim(t.Value, `"`))+`"`)
				replace(Stale, t, t, `"`+staleName+`"`)
			case syntax.RoleTime:
				if other, found := otherTiming[t.Value]; found {
					replace(Timing, t, t, other)
					replace(Timing, c.Tokens[i-1], t, "")
				}
			}
		}
	}
	return list
}

// staleName resembles no name of a spec.
const staleName = "formerly"

// variablesOf lists the distinct variables of a clause.
func variablesOf(c *syntax.Clause) (names []string) {
	for i, role := range c.Roles() {
		if name := c.Tokens[i].Value; role == syntax.RoleVariable && !slices.Contains(names, name) {
			names = append(names, name)
		}
	}
	return names
}

var otherTiming = map[string]string{"next": "async", "async": "next"}

// misspell exchanges the last two letters of a word. If that changes its first letter or nothing, it adds one.
func misspell(word string) string {
	letters := []rune(word)
	n := len(letters)
	if n < 3 || letters[n-1] == letters[n-2] {
		return word + "s"
	}
	letters[n-1], letters[n-2] = letters[n-2], letters[n-1]
	return string(letters)
}

// exchangeable finds the neighbors in an argument list that differ and are one token each. It returns the index
// of the first of each pair. The tokens begin with the opening parenthesis, if there is one.
func exchangeable(tokens []syntax.Token) (list []int) {
	if len(tokens) == 0 || tokens[0].Value != "(" {
		return nil
	}
	for i := 1; i+3 < len(tokens) && tokens[i].Value != ")"; i++ {
		before, after := tokens[i-1].Value, tokens[i+3].Value
		delimited := (before == "(" || before == ",") && tokens[i+1].Value == "," && (after == "," || after == ")")
		if delimited && tokens[i].Value != tokens[i+2].Value {
			list = append(list, i)
		}
	}
	return list
}
