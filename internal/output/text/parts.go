package text

import (
	"strings"

	"molly/internal/output/summary"
)

// This file exports the parts of a result that a table of several results shares.

// Wrapped returns a paragraph, broken into lines that fit the screen.
func Wrapped(paragraph string) string {
	var b strings.Builder
	(&printer{w: &b}).wrapf("", "%s", paragraph)
	return b.String()
}

// Rows returns the paragraph of some rows, after an empty line. It returns "" if there are none.
func Rows(style Style, rows []summary.Row) string {
	var b strings.Builder
	(&printer{Style: style, w: &b}).rows(rows)
	return b.String()
}

// SummaryOfProof summarizes a result of prove that is no counterexample.
func SummaryOfProof(s Subject, r Proof) *summary.Summary {
	return summary.OfProof(s.summarized(), r.Result, r.Smaller)
}
