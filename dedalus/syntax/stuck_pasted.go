package syntax

import (
	"fmt"
	"unicode"
	"unicode/utf8"
)

// pasted returns a hint if the error comes from the typesetting of a paper or web page, and ""
// otherwise. The reader cannot see such an error, because the text looks right.
func (s stuck) pasted() (hint string, fixes []Fix) {
	t, next := s.token(), s.following(1)
	switch number := s.lineNumber(); {
	case number != "":
		return fmt.Sprintf("if `%s` is the line number of a pasted listing, remove the line numbers", Brief(number)), nil
	case s.at(":", "<") && !s.inBody() && !s.inside() && isTypographicDash(next) && touches(t, next):
		return fmt.Sprintf("`%s` is followed by %s: write `:-`", t.Value, describeDash(next)), write(":-", t, 2)
	case isTypographicDash(t) && len(s.before) > 0:
		return "write the ASCII hyphen `-`", write("-", t, 1)
	}
	return "", nil
}

// lineNumber returns the number at or just before the error that looks like a line number, or "".
func (s stuck) lineNumber() string {
	t, p := s.token(), s.previous(1)
	if t.Type == Int && (len(s.before) == 0 || s.beginsLine()) && !s.inside() && endsLineNumber(t, s.following(1)) {
		return t.Value
	}
	// The parser takes a number before a premise for the beginning of a comparison.
	earlier := stuck{before: s.before[:max(len(s.before)-1, 0)], after: []Token{p}}
	if p.Type == Int && earlier.beginsLine() && earlier.follows(":-", ",") && !s.inside() && endsLineNumber(p, t) {
		return p.Value
	}
	return ""
}

// endsLineNumber reports whether a token can follow the line number of a listing.
func endsLineNumber(number, next Token) bool {
	switch next.Value {
	case "", "|", "│", ":", ".", ")", ":-":
		return true
	}
	isWord := next.Type == Ident || next.Type == Keyword
	return next.Pos.Line > number.Pos.Line || (isWord && !touches(number, next))
}

func isTypographicDash(t Token) bool {
	r, _ := utf8.DecodeRuneInString(t.Value)
	return t.Type == Other && unicode.Is(unicode.Dash, r)
}

func describeDash(t Token) string {
	r, _ := utf8.DecodeRuneInString(t.Value)
	return fmt.Sprintf("the typographic dash %c (%U)", r, r)
}
