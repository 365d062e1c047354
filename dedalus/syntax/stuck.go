package syntax

import (
	"fmt"
	"slices"
	"strings"
)

// stuck is the location of a parse error: the clause's tokens before and after it.
type stuck struct {
	before, after []Token
	end           Token // what follows the clause: a semicolon or the end
}

// token returns the token that the parser rejected.
func (s stuck) token() Token {
	if len(s.after) > 0 {
		return s.after[0]
	}
	return s.end
}

// locate returns a problem located at the error, with no message yet.
func (s stuck) locate() *Problem {
	t := s.token()
	if t.EOF() && len(s.before) > 0 {
		return behind(s.before[len(s.before)-1])
	}
	return at(t, "", "")
}

// previous returns the n-th token before the error, counted from 1.
func (s stuck) previous(n int) Token {
	if n > len(s.before) {
		return Token{}
	}
	return s.before[len(s.before)-n]
}

// following returns the n-th token after the error, counted from 1.
func (s stuck) following(n int) Token {
	if n >= len(s.after) {
		return Token{}
	}
	return s.after[n]
}

// at reports whether the rejected token is any of the given ones, and follows whether the previous token is.
func (s stuck) at(tokens ...string) bool      { return slices.Contains(tokens, s.token().Value) }
func (s stuck) follows(tokens ...string) bool { return slices.Contains(tokens, s.previous(1).Value) }

func (s stuck) atName() bool { return s.token().Type == Ident }
func (s stuck) atEnd() bool  { return s.at(";") || s.token().EOF() }

func (s stuck) atOtherQuote() bool {
	return s.token().Type == Other && strings.Contains("'`"+typographicQuotes, s.token().Value)
}

func (s stuck) betweenNumbers() bool { return s.previous(1).Type == Int && s.following(1).Type == Int }

func (s stuck) touchesPrevious() bool { return s.token().Pos.Offset == stop(s.previous(1)) }

// beginsLine reports whether the error begins a later line of its clause.
func (s stuck) beginsLine() bool {
	return len(s.before) > 0 && s.token().Pos.Line > s.previous(1).Pos.Line
}

// inside reports whether a parenthesis is open.
func (s stuck) inside() bool { return s.opener() >= 0 }

// wantsPremise reports whether the author may have meant a premise to begin at the error.
func (s stuck) wantsPremise() bool { return s.follows(":-", ",") || (s.inBody() && s.atPremise()) }

func (s stuck) found() string {
	t := s.token()
	switch {
	case t.EOF():
		return "the end of the file"
	case t.Type == Other && strings.Contains(typographicQuotes, t.Value):
		return "the typographic quote " + t.Value
	case isTypographicDash(t):
		return describeDash(t)
	case t.Type == Other && (t.Value[0] < ' ' || t.Value[0] > '~'):
		return fmt.Sprintf("the character %U", []rune(Prefix(t.Value, 1))[0])
	default:
		return "`" + Brief(t.Value) + "`"
	}
}

// inBody reports whether the error comes after the clause's :-.
func (s stuck) inBody() bool {
	for _, t := range s.before {
		if t.Value == ":-" {
			return true
		}
	}
	return false
}

// opener returns the index of the innermost open parenthesis, or -1.
func (s stuck) opener() int {
	depth := 0
	for i, v := range slices.Backward(s.before) {
		switch v.Value {
		case ")":
			depth++
		case "(":
			if depth == 0 {
				return i
			}
			depth--
		}
	}
	return -1
}

// inGroup reports whether the innermost open parenthesis belongs to an expression or a disjunction,
// not to an atom.
func (s stuck) inGroup() bool {
	i := s.opener()
	if i > 1 && joinsBranches(s.before[i-2], s.before[i-1], s.before[i]) {
		return true
	}
	return i >= 0 && (i == 0 || s.before[i-1].Type != Ident)
}

// afterComparison reports whether the current premise already has a comparison operator.
func (s stuck) afterComparison() bool {
	depth := 0
	for i, t := range slices.Backward(s.before) {

		switch {
		case t.Value == ")":
			depth++
		case t.Value == "(" && depth == 0:
			return false
		case t.Value == "(":
			depth--
		case depth != 0:
		case t.Value == "," || t.Value == ":-" || (t.Value == orWord && i > 0 && endsOperand(s.before[i-1])):
			return false
		case t.Type == Compare:
			return true
		}
	}
	return false
}

// afterAtom reports whether the parenthesis before the error closes an atom.
func (s stuck) afterAtom() bool {
	if s.previous(1).Value != ")" {
		return false
	}
	shut := stuck{before: s.before[:len(s.before)-1]}
	return !shut.inGroup()
}

func isAggregate(word string) bool {
	return strings.Contains(" count sum min max choose ", " "+word+" ") && word != ""
}

func (s stuck) followsAggregate() bool { return isAggregate(s.previous(1).Value) }

// openAggregate returns the name of the aggregate whose variable is at or just before the error, or "".
func (s stuck) openAggregate() string {
	for n := 1; n <= 2; n++ {
		if name := s.previous(n + 1).Value; s.previous(n).Value == "<" && isAggregate(name) {
			return name
		}
	}
	return ""
}

// operandBefore reports whether an operand ends right before the error.
func (s stuck) operandBefore() bool { return endsOperand(s.previous(1)) }

// operandBeforeSign reports whether an operand ends before the previous token.
func (s stuck) operandBeforeSign() bool { return endsOperand(s.previous(2)) }

func endsOperand(t Token) bool {
	return t.Type == Ident || t.Type == Int || t.Type == String || t.Value == ")"
}
