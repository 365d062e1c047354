// Package nearest suggests corrections for misspelt words.
package nearest

import (
	"slices"
	"strconv"
	"strings"

	"github.com/hbollon/go-edlib"
)

// Word returns the candidate with the smallest edit distance to a word, or "" if none is within a
// third of the word's length. Ties go to the first in alphabetical order. An edit inserts, deletes
// or replaces a character, or swaps two adjacent ones.
func Word(word string, candidates []string) string {
	best, fewest := "", 1+(len(word)+1)/3
	for _, c := range slices.Sorted(slices.Values(candidates)) {
		if c == word {
			continue
		}
		if d := distance(word, c, fewest); d < fewest {
			best, fewest = c, d
		}
	}
	return best
}

// Question returns "Did you mean …?" on a new line, or "" if near is empty.
func Question(near string) string {
	if near == "" {
		return ""
	}
	return "\nDid you mean " + near + "?"
}

// distance returns the edit distance between a and b, capped at limit.
func distance(a, b string, limit int) int {
	if len(a)-len(b) >= limit || len(b)-len(a) >= limit {
		return limit
	}
	return min(edlib.OSADamerauLevenshteinDistance(a, b), limit)
}

// Similar is like Word, but prefers a candidate that differs only in case.
func Similar(word string, candidates []string) string {
	for _, c := range candidates {
		if c != word && strings.EqualFold(c, word) {
			return c
		}
	}
	return Word(word, candidates)
}

// Hint returns the end of a message about an unknown word: a suggestion, or the first candidates.
func Hint(word string, candidates []string) string {
	const listed = 12
	switch near := Similar(word, candidates); {
	case near != "":
		return "; did you mean " + strconv.Quote(near) + "?"
	case len(candidates) == 0:
		return ""
	case len(candidates) > listed:
		return " (found: " + strings.Join(candidates[:listed], ", ") + ", …)"
	}
	return " (found: " + strings.Join(candidates, ", ") + ")"
}

// Typo is a stricter Similar, for words that may well be correct. A candidate must differ only in
// case, or by one edit in a word of at least four bytes that has no digits.
func Typo(word string, candidates []string) string {
	for _, c := range slices.Sorted(slices.Values(candidates)) {
		slip := len(word) >= 4 && distance(word, c, 2) == 1 && !strings.ContainsAny(word+c, "0123456789")
		if slip || (c != word && strings.EqualFold(c, word)) {
			return c
		}
	}
	return ""
}
