package ast

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus/datalog"
	"molly/dedalus/syntax"
	"molly/internal/base/numeral"
)

// TokenRange is the tokens of a clause from first up to, but not including, end.
type TokenRange struct{ First, End syntax.Token }

// DidYouMean returns the hint that suggests a name, or "" if there is no suggestion.
func DidYouMean(near string) string {
	if near == "" {
		return ""
	}
	return "did you mean `" + near + "`?"
}

// Arguments returns "X1, …, Xn".
func Arguments(n int) string {
	names := make([]string, n)
	for i := range names {
		names[i] = fmt.Sprintf("X%d", i+1)
	}
	return strings.Join(names, ", ")
}

// Columns returns a phrase such as "2 columns".
func Columns(n int) string { return numeral.Count(n, "column") }

// OneLine returns the text of a clause without comments and line breaks, and with … for each omitted range.
func OneLine(c *syntax.Clause, omitted ...TokenRange) string {
	var b strings.Builder
	end, resume := c.Tokens[0].Pos.Offset, 0
	for _, t := range c.Tokens {
		if t.Pos.Offset >= resume {
			if t.Pos.Offset > end {
				b.WriteByte(' ')
			}
			text := t.Value
			if i := slices.IndexFunc(omitted, func(r TokenRange) bool { return r.First == t }); i >= 0 {
				text, resume = "…", omitted[i].End.Pos.Offset
			}
			b.WriteString(text)
		}
		end = t.Pos.Offset + len(t.Value)
	}
	return b.String() + ";"
}

// WithArticle returns "an integer" or "a string".
func WithArticle(t datalog.Type) string {
	if t == datalog.Integer {
		return "an integer"
	}
	return "a " + t.String()
}

// Persistence returns the text of the rule that persists a relation.
func Persistence(relation string, columns int) string {
	args := Arguments(columns)
	return fmt.Sprintf("%s(%s)@next :- %s(%s);", relation, args, relation, args)
}
