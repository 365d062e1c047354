package syntax

import (
	"iter"
	"strings"
)

// ScanComments returns the comments of a text without storing its other tokens.
func ScanComments(name, text string) []Token {
	var list []Token
	s := newScanner(name, text)
	last := max(strings.LastIndex(text, "//"), strings.LastIndex(text, "/*")) // no comment begins later
	for t := s.token(); !t.EOF() && t.Pos.Offset <= last; t = s.token() {
		if t.Type == Comment {
			list = append(list, t)
		}
	}
	return list
}

// ScanClauses yields the clauses that [Parse] finds, holding only one in memory at a time. They
// have no comments, and each clause and its tree are valid only until the next is yielded.
func ScanClauses(name, text string) iter.Seq[*Clause] {
	return func(yield func(*Clause) bool) {
		window, clause := &File{Name: name, Text: text}, new(Clause)
		for s := newScanner(name, text); ; {
			t := s.token()
			ended := t.Value == ";"
			if ended || (t.Type != Comment && !t.EOF() && len(window.Tokens) <= maxTokens) {
				window.Tokens = append(window.Tokens, t)
			}
			if !ended && t.Type != OpenString && !t.EOF() {
				continue
			}
			n := len(window.Tokens)
			if n == 0 || !yield(clause.set(window, 0, n, t, ended)) {
				return
			}
			window.Tokens = window.Tokens[:0]
		}
	}
}
