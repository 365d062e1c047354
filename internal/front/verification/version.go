package verification

import (
	"slices"
	"strings"

	"molly"
	"molly/dedalus"
	"molly/dedalus/syntax"
	"molly/verify/expect"
)

// Version is the text of a program without blank lines, and without the comments that Molly does not read.
type Version struct {
	lines   []string // the names of the files, each followed by its lines
	numbers []int    // of those lines
	// positional means that a comment applies to the clause beside it, or that a warning can be about a comment.
	positional bool
}

// VersionOf returns the version of a program.
func VersionOf(p *molly.Program) *Version {
	v := &Version{positional: len(p.Ignores()) > 0 || len(p.Warnings) > 0}
	for _, s := range p.Sources() {
		v.lines, v.numbers = append(v.lines, s.Name), append(v.numbers, 0)
		for i, line := range strings.Split(withoutProse(s), "\n") {
			line = strings.TrimRight(line, " \t\r")
			if line != "" {
				v.lines, v.numbers = append(v.lines, line), append(v.numbers, i+1)
			}
		}
	}
	return v
}

// SameProgram reports whether two versions have the same results, except for the line numbers in those.
func (v *Version) SameProgram(other *Version) bool {
	if v.positional || other.positional {
		return v.SameLines(other)
	}
	return slices.Equal(v.lines, other.lines)
}

// SameLines reports whether two versions have the same results, including their line numbers.
func (v *Version) SameLines(other *Version) bool {
	return v.positional == other.positional && slices.Equal(v.lines, other.lines) && slices.Equal(v.numbers, other.numbers)
}

// withoutProse replaces each comment that Molly does not read by a space and its line breaks.
func withoutProse(s dedalus.Source) string {
	var b strings.Builder
	copied := 0
	for _, comment := range syntax.ScanComments(s.Name, s.Text) {
		if !isProse(comment.Value) {
			continue
		}
		b.WriteString(s.Text[copied:comment.Pos.Offset])
		b.WriteString(" " + strings.Repeat("\n", strings.Count(comment.Value, "\n")))
		copied = comment.Pos.Offset + len(comment.Value)
	}
	b.WriteString(s.Text[copied:])
	return b.String()
}

// isProse reports whether a comment is no directive, expectation or lint comment, and resembles none.
func isProse(comment string) bool {
	lower := strings.ToLower(comment)
	mentions := func(keyword string) bool { return strings.Contains(lower, keyword) }
	if slices.ContainsFunc([]string{"molly:", "expect:", "lint:"}, mentions) {
		return false
	}
	return !expect.Has([]dedalus.Comment{{Text: strings.TrimPrefix(comment, "//")}})
}
