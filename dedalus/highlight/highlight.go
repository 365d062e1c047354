// Package highlight does syntax highlighting: it splits Dedalus source into classified spans and
// writes them as HTML.
//
// The classes come from the tokens and roles of package dedalus/syntax, even for invalid programs.
// The grammars in editors/ are tested against them. A page needs the output of Text.HTML and the
// CSS of Style.
package highlight

import (
	"slices"
	"strings"

	"molly/dedalus/syntax"
)

// Class is the highlighting category of a token.
type Class string

// The classes.
const (
	Comment     Class = "comment"
	Setting     Class = "setting"   // a comment that Molly interprets: // molly:, // expect:, // lint:ignore
	Keyword     Class = "keyword"   // notin, include, const, stable, may
	Timing      Class = "timing"    // next, async
	Relation    Class = "relation"  // in a head, a premise or a declaration
	Builtin     Class = "builtin"   // a built-in relation
	Invariant   Class = "invariant" // pre, post, never, sometimes
	Variable    Class = "variable"
	Wildcard    Class = "wildcard"
	Constant    Class = "constant" // a name that a const or role clause of the same file declares
	Aggregate   Class = "aggregate"
	Number      Class = "number" // a value or a time
	String      Class = "string" // a value or a file name
	Operator    Class = "operator"
	Punctuation Class = "punctuation"
	Broken      Class = "broken" // an invalid or unterminated token
)

// Classes lists all classes in declaration order.
func Classes() []Class {
	return []Class{
		Comment, Setting, Keyword, Timing, Relation, Builtin, Invariant, Variable, Wildcard, Constant,
		Aggregate, Number, String, Operator, Punctuation, Broken,
	}
}

// Span is the class of a token and its half-open byte range.
type Span struct {
	Start, End int
	Class      Class
}

// Spans classifies a file's tokens, in source order. Only white space lies between the spans.
func Spans(f *syntax.File) []Span {
	list := make([]Span, len(f.Tokens))
	for i, t := range f.Tokens {
		list[i] = Span{t.Pos.Offset, t.Pos.Offset + len(t.Value), lexicalClass(t)}
	}
	own := shadowedBuiltins(f)
	for _, c := range f.Clauses {
		roles := c.Roles()
		next := 0 // index into the clause's tokens, which exclude comments
		for i := c.First; i < c.Last && next < len(roles); i++ {
			t := f.Tokens[i]
			if t.Type == syntax.Comment {
				continue
			}
			class := roleClass(t, roles[next])
			switch {
			case class == Builtin && own[t.Value]:
				class = Relation
			case t.Value == "=" && next == 2 && c.Declares() != syntax.NoRole:
				class = Operator
			}
			if class != "" {
				list[i].Class = class
			}
			next++
		}
	}
	return list
}

// shadowedBuiltins returns the built-in names that the program shadows with its own relations.
func shadowedBuiltins(f *syntax.File) map[string]bool {
	own := map[string]bool{}
	for _, c := range f.Clauses {
		for i, r := range c.Roles() {
			if name := c.Tokens[i].Value; r == syntax.RoleHead && slices.Contains([]string{"member", "now", "localtime", "paused"}, name) {
				own[name] = true
			}
		}
	}
	return own
}

// lexicalClass returns the class of a token without considering its context.
func lexicalClass(t syntax.Token) Class {
	switch t.Type {
	case syntax.Comment:
		if isDirective(t.Value) {
			return Setting
		}
		return Comment
	case syntax.OpenComment:
		return Comment
	case syntax.Keyword:
		return Keyword
	case syntax.Ident:
		return Variable
	case syntax.Int:
		return Number
	case syntax.String:
		return String
	case syntax.Implies, syntax.Compare, syntax.Dots:
		return Operator
	case syntax.Punct:
		if strings.Contains("(),;", t.Value) {
			return Punctuation
		}
		return Operator
	}
	if strings.Contains(":[].?", t.Value) { // of a count, a named argument or an observe rule
		return Operator
	}
	return Broken
}

// isDirective reports whether Molly interprets a comment.
func isDirective(comment string) bool {
	text, line := strings.CutPrefix(comment, "//")
	text = strings.TrimLeft(text, " \t")
	for _, word := range []string{"molly:", "expect:", "lint:ignore"} {
		if line && strings.HasPrefix(text, word) {
			return true
		}
	}
	return false
}

// roleClass returns the class that a token's role implies, or "" if the role implies none.
func roleClass(t syntax.Token, r syntax.Role) Class {
	switch r {
	case syntax.RoleHead, syntax.RolePremise, syntax.RoleNegated, syntax.RoleStable:
		return relation(t.Value)
	case syntax.RoleVariable, syntax.RoleColumn:
		return Variable
	case syntax.RoleWildcard:
		return Wildcard
	case syntax.RoleConstant, syntax.RoleNodeSet:
		return Constant
	case syntax.RoleAggregate:
		return Aggregate
	case syntax.RoleWord:
		return Keyword
	case syntax.RoleTime:
		if t.Value == "next" || t.Value == "async" {
			return Timing
		}
	}
	return ""
}

func relation(name string) Class {
	switch name {
	case "crash", "outage", "boot", "member", "now", "localtime", "paused":
		return Builtin
	case "pre", "post", "never", "sometimes":
		return Invariant
	}
	return Relation
}
