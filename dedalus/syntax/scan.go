package syntax

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/alecthomas/participle/v2/lexer"
)

// scan splits a text into tokens and also returns the EOF token. It never fails: malformed input
// has its own token kinds.
func scan(name, text string) (list []Token, end Token) {
	count := 0 // tokens are large, so counting them first is cheaper than growing the list
	for s := newScanner(name, text); !s.token().EOF(); {
		count++
	}
	list = make([]Token, count)
	s := newScanner(name, text)
	for i := range list {
		list[i] = s.token()
	}
	return list, s.token()
}

// scanner reads the tokens of a text one at a time.
type scanner struct {
	text string
	at   lexer.Position
}

func newScanner(name, text string) *scanner {
	return &scanner{text, lexer.Position{Filename: name, Line: 1, Column: 1}}
}

// token returns the next token, which is of kind End at the end of the text.
func (s *scanner) token() Token {
	rest := s.text[s.at.Offset:]
	if n := whiteSpace(rest); n > 0 {
		s.advance(rest[:n])
		rest = rest[n:]
	}
	if rest == "" {
		return Token{Type: End, Pos: s.at}
	}
	kind, size := next(rest)
	t := Token{Type: kind, Value: rest[:size], Pos: s.at}
	if kind == Ident && (t.Value == "notin" || t.Value == "include") {
		t.Type = Keyword
	}
	s.advance(t.Value)
	return t
}

// advance is [lexer.Position.Advance] in one pass, which is much faster on short tokens.
func (s *scanner) advance(text string) {
	s.at.Offset += len(text)
	for _, c := range text {
		s.at.Column++
		if c == '\n' {
			s.at.Line, s.at.Column = s.at.Line+1, 1
		}
	}
}

// whiteSpace returns the number of bytes of white space that a text begins with. Text pasted
// from web pages and papers contains no-break and other Unicode spaces.
func whiteSpace(text string) int {
	for i, c := range text {
		if !unicode.IsSpace(c) {
			return i
		}
	}
	return len(text)
}

// next returns the kind and the size of the token that a text begins with.
func next(text string) (Kind, int) {
	second := byte(0)
	if len(text) > 1 {
		second = text[1]
	}
	switch c := text[0]; {
	case letter(c):
		i := 1
		for i < len(text) && (letter(text[i]) || digit(text[i]) || text[i] == '.' || text[i] == '?') {
			i++
		}
		return Ident, i
	case digit(c):
		i := 1
		for i < len(text) && digit(text[i]) {
			i++
		}
		return Int, i
	case c == '"':
		return quoted(text)
	case c == '/' && second == '/':
		if i := strings.IndexByte(text, '\n'); i >= 0 {
			return Comment, i
		}
		return Comment, len(text)
	case c == '/' && second == '*':
		if i := strings.Index(text[2:], "*/"); i >= 0 {
			return Comment, i + 4
		}
		return OpenComment, len(text)
	case c == ':' && second == '-':
		return Implies, 2
	case c == '.' && second == '.':
		return Dots, 2
	case (c == '=' || c == '!' || c == '<' || c == '>') && second == '=':
		return Compare, 2
	case c == '<' || c == '>':
		return Compare, 1
	case strings.IndexByte("(),;@+*%-/", c) >= 0:
		return Punct, 1
	case c == 0: // one token for the padding of a binary or damaged file
		return Other, len(text) - len(strings.TrimLeft(text, "\x00"))
	default:
		_, size := utf8.DecodeRuneInString(text)
		return Other, size
	}
}

// quoted returns the kind and size of a string literal, which may be unterminated.
func quoted(text string) (Kind, int) {
	for i := 1; i < len(text); i++ {
		switch text[i] {
		case '"':
			return String, i + 1
		case '\n':
			return OpenString, i
		case '\\':
			if i+1 < len(text) && text[i+1] != '\n' {
				i++
			}
		}
	}
	return OpenString, len(text)
}

func letter(c byte) bool { return ('a' <= c && c <= 'z') || ('A' <= c && c <= 'Z') || c == '_' }

func digit(c byte) bool { return '0' <= c && c <= '9' }
