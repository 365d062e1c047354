package scene

import (
	"math"
	"strings"
)

// longestWord is the width, in font sizes, above which WrapWords breaks a word after all.
const longestWord = 24

// WrapWords is like Wrap, but keeps words and identifiers whole, so a line may exceed the width.
func (f *Typeface) WrapWords(text string, size, width float64, lines int) []string {
	list := []string{""}
	for _, piece := range f.pieces(text, size, width) {
		last := len(list) - 1
		if list[last] == "" || f.Width(strings.TrimRight(list[last]+piece, " "), size, false) <= width {
			list[last] += piece
			continue
		}
		list[last] = strings.TrimRight(list[last], " ")
		if len(list) == lines {
			list[last] += "…"
			break
		}
		list = append(list, piece)
	}
	return list
}

// pieces splits a text at the spaces outside parentheses. A part that exceeds the width is split at
// all spaces, and then after punctuation.
func (f *Typeface) pieces(text string, size, width float64) []string {
	list := splitAfter(text, " ", false)
	refine := func(limit float64, split func(string) []string) {
		var finer []string
		for _, piece := range list {
			if f.Width(strings.TrimRight(piece, " "), size, false) <= limit {
				finer = append(finer, piece)
			} else {
				finer = append(finer, split(piece)...)
			}
		}
		list = finer
	}
	refine(width, func(s string) []string { return splitAfter(s, " ", true) })
	refine(width, func(s string) []string { return splitAfter(s, "(,:/", true) })
	refine(max(width, longestWord*size), func(s string) []string {
		parts := f.Wrap(s, size, width, math.MaxInt)
		parts[len(parts)-1] += s[len(strings.TrimRight(s, " ")):]
		return parts
	})
	return list
}

// splitAfter splits a text after each separator, and any spaces that follow it, outside formulas.
func splitAfter(text, separators string, inParentheses bool) (parts []string) {
	start, depth, inFormula, ended := 0, 0, false, false
	for i, r := range text {
		if ended && r != ' ' {
			parts, start, ended = append(parts, text[start:i]), i, false
		}
		switch {
		case r >= FirstTag:
		case r >= EndFormula:
			inFormula = r != EndFormula
		case inFormula:
		case strings.ContainsRune(separators, r) && (inParentheses || depth <= 0):
			ended = true
		case r == '(':
			depth++
		case r == ')':
			depth--
		}
	}
	return append(parts, text[start:])
}
