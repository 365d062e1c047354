package syntax

import (
	"cmp"
	"errors"
	"fmt"
	"strings"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// maxDepth is the greatest depth of parentheses.
const maxDepth = 200

// maxTokens bounds the memory and the recursion depth needed for one clause.
const maxTokens = 500_000

const typographicQuotes = "“”‘’«»„"

// Problem is a syntax error in a clause, worded for the user.
type Problem struct {
	Pos     lexer.Position
	Width   int // the number of characters to underline, at least 1
	Message string
	Hint    string // what to do, or empty
	Fixes   []Fix  // edits that carry out the hint, if any
}

// Fix is a set of edits that corrects a problem.
type Fix struct {
	Title string // what it does, in the imperative: "write `==`"
	Edits []Edit // in source order, not overlapping
}

// Edit replaces some characters of one line by a text. A width of 0 inserts.
type Edit struct {
	Pos   lexer.Position
	Width int // in characters
	Text  string
}

// parse sets the clause's tree or its problem.
func (c *Clause) parse() {
	if len(c.Tokens) == 0 {
		c.problem = at(c.End, "there is no clause before this `;`", "")
		return
	}
	if len(c.Tokens) > maxTokens {
		c.problem = at(c.Tokens[0], fmt.Sprintf("clause has more than %d tokens", maxTokens), "end each clause with `;`")
		return
	}
	c.tree = c.parseFact()
	if c.tree != nil {
		return
	}
	c.problem = brokenToken(c.Tokens)
	if c.problem != nil {
		return
	}
	c.problem = cmp.Or(tooDeep(c.Tokens), tooManyCounts(c.Tokens))
	if c.problem != nil {
		return
	}
	if observes(c.Tokens) {
		c.parseObserve()
		return
	}
	tree, err := parseTokens(c.Tokens, c.End.Pos)
	switch {
	case err != nil:
		c.problem = c.stopped(err)
	case !c.Ended:
		c.problem = behind(c.Tokens[len(c.Tokens)-1])
		c.problem.Message = "expected `;` at the end of the last clause"
		c.problem.Fixes = []Fix{{"write `;`", []Edit{{c.problem.Pos, 0, ";"}}}}
	default:
		c.tree = tree
	}
}

// at returns a problem located at a token.
func at(t Token, message, hint string) *Problem {
	return &Problem{Pos: t.Pos, Width: Width(t), Message: message, Hint: hint}
}

// behind returns a problem located just after a token.
func behind(t Token) *Problem {
	p := &Problem{Pos: t.Pos, Width: 1}
	p.Pos.Column += Width(t)
	p.Pos.Offset += len(t.Value)
	return p
}

// brokenToken finds the first malformed string or comment.
func brokenToken(list []Token) *Problem {
	for _, t := range list {
		switch t.Type {
		case OpenString:
			if p := mixedQuotes(list); p != nil {
				return p
			}
			return at(t, "unterminated string", "a string needs a closing quote")
		case OpenComment:
			return at(t, "unterminated comment", "`/*` needs a closing `*/`")
		}
	}
	return nil
}

// mixedQuotes explains an unterminated string by a typographic quote on the same line.
func mixedQuotes(list []Token) *Problem {
	for _, t := range list {
		i := strings.IndexAny(t.Value, "“”„")
		if i < 0 || t.Pos.Line != list[len(list)-1].Pos.Line {
			continue
		}
		t.Pos.Advance(t.Value[:i])
		t.Value = Prefix(t.Value[i:], 1)
		p := at(t, "unterminated string: "+t.Value+" is a typographic quote", straightQuotes)
		p.Fixes = write(`"`, t, 1)
		return p
	}
	return nil
}

const commentHint = "a comment begins with `//`"

const straightQuotes = "enclose strings in straight double quotes (\")"

// tooDeep rejects parentheses nested deeply enough to endanger the parser's stack.
func tooDeep(list []Token) *Problem {
	depth := 0
	for _, t := range list {
		switch t.Value {
		case "(":
			depth++
		case ")":
			depth--
		}
		if depth > maxDepth {
			return at(t, fmt.Sprintf("parentheses deeper than %d", maxDepth), "")
		}
	}
	return nil
}

// stopped describes a parse error. Participle supplies the position; what was expected is inferred
// from the preceding tokens.
func (c *Clause) stopped(err error) *Problem {
	stop := len(c.Tokens)
	if perr, ok := errors.AsType[participle.Error](err); ok {
		for i, t := range c.Tokens {
			if t.Pos == perr.Position() {
				stop = i
				break
			}
		}
	}
	s := stuck{before: c.Tokens[:stop], after: c.Tokens[stop:], end: c.End}
	if p := s.nonASCIIName(); p != nil {
		return p
	}
	p := s.locate()
	expected, hint := s.sugar()
	p.Message = fmt.Sprintf("expected %s, found %s", cmp.Or(expected, s.expected()), s.found())
	for _, guess := range []func() (string, []Fix){s.pasted, s.dedalusDialect} {
		p.Hint, p.Fixes = guess()
		if p.Hint != "" {
			return p
		}
	}
	p.Hint = hint
	if hint == "" {
		p.Hint, p.Fixes = s.hint()
	}
	return p
}

// expected describes the tokens that would be valid at the error.
func (s stuck) expected() string {
	p := s.previous(1)
	inside := s.inside()
	operand := p.Type == Ident || p.Type == Int || p.Type == String
	switch {
	case len(s.before) == 0:
		return "a fact, a rule or an include"
	case s.declared() != "":
		return s.declared()
	case s.inRange() && !s.inBody():
		return "a number or `;`"
	case s.previous(2).Type == Dots && !inside && !s.inBody():
		return "`;`"
	case p.Value == "include":
		return "a file name in double quotes"
	case p.Value == "notin":
		return "a relation"
	case s.previous(2).Value == "@" || (s.previous(2).Value == "-" && s.previous(3).Value == "@"):
		if s.inBody() {
			return "`,` or `;`"
		}
		return "`:-` or `;`"
	case p.Value == "@" || (p.Value == "-" && s.previous(2).Value == "@"):
		if s.inBody() {
			return "a number"
		}
		return "`next`, `async` or a number"
	case !inside && !s.inBody() && s.before[0].Value == "include":
		return "`;`"
	case !inside && !s.inBody() && p.Type == Ident:
		return "`(` after the relation's name"
	case !inside && !s.inBody():
		return "`:-`, `@` or `;`"
	case !inside && (p.Value == ":-" || p.Value == ","):
		return "a premise"
	case !s.inBody() && s.previous(2).Type == Ident && p.Value == "<":
		return "a variable"
	case !s.inBody() && s.previous(2).Value == "<" && p.Type == Ident:
		return "`>` after the aggregate's variable"
	case p.Type == Compare && !s.inBody(), p.Value == ")" && inside, operand && inside:
		if s.inGroup() {
			return "an operator or `)`"
		}
		return "`,` or `)`"
	case p.Value == "(" && !s.inGroup(), p.Value == ",":
		return "an argument"
	case s.afterAtom():
		return "`,`, `@` or `;`"
	case (operand || p.Value == ")") && s.afterComparison():
		return "`,` or `;`"
	case operand || p.Value == ")":
		return "a comparison"
	default:
		return "a variable, a constant or `(`"
	}
}
