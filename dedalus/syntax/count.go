package syntax

import (
	"fmt"
	"slices"

	"github.com/alecthomas/participle/v2"
	"github.com/alecthomas/participle/v2/lexer"
)

// maxCounts limits the counts of one clause. Parsing is exponential in their nesting depth.
const maxCounts = 8

const countHint = "a count in a premise is written `count<M : vote(N, M)> >= 2`"

// Count is what follows the word count in a premise: <M : vote(N, M)>.
type Count struct {
	Open      Token
	Variables []Token
	Body      *Body
	Close     Token
}

// parseCount parses what follows the word count. It returns nil if the word is a variable.
func parseCount(lex *lexer.PeekingLexer) (*Count, error) {
	start := lex.MakeCheckpoint()
	n := &Count{Open: *lex.Next()}
	for separator := ","; separator != ":"; separator = lex.Next().Value {
		variable := *lex.Next()
		if n.Open.Value != "<" || separator != "," || variable.Type != Ident {
			lex.LoadCheckpoint(start)
			return nil, nil
		}
		n.Variables = append(n.Variables, variable)
	}
	var err error
	n.Body, err = parseProduction[Body](lex)
	if err != nil {
		return nil, err
	}
	if t := lex.Peek(); t.Value != ">" {
		return nil, &participle.UnexpectedTokenError{Unexpected: *t}
	}
	n.Close = *lex.Next()
	return n, nil
}

// startsCount reports whether a list of tokens begins with count<X : or count<X, Y :.
func startsCount(list []Token) bool {
	if len(list) < 4 || list[0].Value != "count" || list[1].Value != "<" {
		return false
	}
	end := 3
	for end+2 < len(list) && list[end].Value == "," {
		end += 2
	}
	return list[end].Value == ":"
}

func tooManyCounts(list []Token) *Problem {
	n := 0
	for i, t := range list {
		if startsCount(list[i:]) {
			n++
			if n > maxCounts {
				return at(t, fmt.Sprintf("this rule has more than %d counts", maxCounts), "move some of them to another rule")
			}
		}
	}
	return nil
}

// Counts returns the counts in the premises, including nested ones. The body may be nil.
func (b *Body) Counts() (list []*Count) {
	var visit func(...*Expr)
	visit = func(exprs ...*Expr) {
		for _, e := range exprs {
			if e.Count != nil {
				list = append(append(list, e.Count), e.Count.Body.Counts()...)
			} else if e.Left != nil {
				visit(e.Left, e.Right)
			}
		}
	}
	for i := 0; b != nil && i < len(b.Literals); i++ {
		switch l := b.Literals[i]; {
		case l.Compare != nil:
			visit(l.Compare.Left, l.Compare.Right)
		case l.Or != nil:
			for _, branch := range l.Or.Branches {
				list = append(list, branch.Body.Counts()...)
			}
		case l.Tuples != nil:
			visit(slices.Concat(l.Tuples.Left.Items, l.Tuples.Right.Items)...)
		case l.Atom != nil:
			visit(l.Atom.Args...)
		default:
			visit(l.Negated.Args...)
		}
	}
	return list
}

// inCount reports whether the parser stopped in or after a count of the last line that it read.
func (s stuck) inCount() bool {
	for i, t := range s.before {
		opens := t.Value == "count" && i+1 < len(s.before) && s.before[i+1].Value == "<"
		if opens && t.Pos.Line == s.token().Pos.Line && (stuck{before: s.before[:i]}).inBody() {
			return true
		}
	}
	return false
}
