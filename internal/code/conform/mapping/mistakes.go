package mapping

import (
	"fmt"
	"slices"
	"strings"

	"molly/dedalus"
	"molly/dedalus/syntax"
)

const observeHint = "begin the rule with `observe`"

func needsObserve(source syntax.Token) string {
	return "only an observe rule can read " + source.Value
}

// sourceWithoutObserve returns the name of a source in the body of an ordinary rule.
func sourceWithoutObserve(clause []syntax.Token) (source syntax.Token, found bool) {
	if len(clause) < 2 || clause[1].Value != "(" {
		return source, false
	}
	inBody, names := false, sourceNames()
	for _, t := range clause {
		inBody = inBody || t.Type == syntax.Implies
		if inBody && slices.Contains(names, t.Value) {
			return t, true
		}
	}
	return source, false
}

// Clarify rewrites the loader's errors on each line whose rule lacks the keyword observe. The loader
// reads the paths of such a rule as unbound variables or syntax errors.
func Clarify(problems dedalus.Diagnostics) dedalus.Diagnostics {
	for i := range problems {
		d := &problems[i]
		for clause := range syntax.ScanClauses(d.Pos.File, d.Line) {
			if t, found := sourceWithoutObserve(clause.Tokens); found {
				d.Code, d.Message, d.Hint = "observe", needsObserve(t), observeHint
				d.Pos.Column, d.Width = t.Pos.Column, syntax.Width(t)
			}
		}
	}
	return slices.CompactFunc(problems, func(a, b dedalus.Diagnostic) bool {
		return a.Pos == b.Pos && a.Message == b.Message
	})
}

// constantHint suggests the constant that a variable may stand for, or an alternative fix.
func constantHint(name, alternative string) string {
	switch lower := strings.ToLower(name); lower {
	case "true", "false":
		return "did you mean " + lower + "?"
	case "null", "none", "nil":
		return "did you mean null?"
	}
	return fmt.Sprintf("write %q for a string, or %s", name, alternative)
}

// checkSingleUse rejects a variable that occurs only in an equality or as a type. It looks like a
// constant, as in S.ok == True, but matches every value.
func (c *compiler) checkSingleUse(n *syntax.Observe) {
	uses := map[string]int{}
	countNames(append([]*syntax.Term{n.Head}, n.Body...), uses)
	check := func(t *syntax.Term, alternative string) {
		name := t.Token.Value
		if _, isVariable := c.slots[name]; isVariable && uses[name] == 1 && name[0] != '_' {
			c.fail(t.Token, constantHint(name, alternative),
				"the variable %s is used only once, so it matches every value", name)
		}
	}
	for _, premise := range n.Body {
		switch name := premise.Token.Value; {
		case name == "==":
			for _, side := range premise.Args {
				check(side, "!= null for any value")
			}
		case name == c.Source.String() && c.Source.Typed():
			check(premise.Args[len(premise.Args)-2], "_ for any type")
		}
	}
}

// countNames counts the occurrences of each variable and constant, but not of fields.
func countNames(terms []*syntax.Term, uses map[string]int) {
	for _, t := range terms {
		switch {
		case t.Args == nil:
			uses[t.Token.Value]++
		case t.Token.Value == ".":
			countNames(t.Args[:1], uses)
		default:
			countNames(t.Args, uses)
		}
	}
}
