package syntax

import (
	"fmt"
	"unicode"
	"unicode/utf8"
)

// nonASCIIName returns the problem if the parser stopped at a letter that no name may contain, or else nil.
// The scanner splits such a name, so the problem covers all its parts.
func (s stuck) nonASCIIName() *Problem {
	letter := s.token()
	if !isNonASCIILetter(letter) {
		return nil
	}
	name := letter
	if before := s.previous(1); before.Type == Ident && touches(before, letter) {
		name = before
		name.Value += letter.Value
	}
	for _, t := range s.after[1:] {
		isPart := t.Type == Ident || t.Type == Int || isNonASCIILetter(t)
		if !isPart || !touches(name, t) || len(name.Value) > longestQuotedName {
			break
		}
		name.Value += t.Value
	}
	r, _ := utf8.DecodeRuneInString(letter.Value)
	return at(name, fmt.Sprintf("the name `%s` contains the non-ASCII character %#U", Brief(name.Value), r),
		"use only ASCII letters, digits and `_` in names; strings and comments can contain any character")
}

// longestQuotedName limits, in bytes, how much of a damaged file counts as one name.
const longestQuotedName = 200

// isNonASCIILetter also accepts combining marks, because some editors write ö as o and a diaeresis.
func isNonASCIILetter(t Token) bool {
	r, _ := utf8.DecodeRuneInString(t.Value)
	return t.Type == Other && unicode.In(r, unicode.Letter, unicode.Mark)
}

func touches(a, b Token) bool { return a.Pos.Offset+len(a.Value) == b.Pos.Offset }
